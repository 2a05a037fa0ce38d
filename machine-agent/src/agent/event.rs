//! What the agent's other threads tell its loop.

use dctrl_client::follow::{Position, Verified};
use dctrl_proto::v1::DoorEntries;

use crate::machine::Report;
use crate::{mqtt, reader, workshop};

/// What the loop hears.
pub(crate) enum Event {
    Frame(Box<Verified>),
    CaughtUp(Position),
    Skipped(Position),
    Sensed(Box<Report>),
    /// What the file of the sensor with this name holds.
    Gauge(String, Result<i64, String>),
    /// Of the reader with this number.
    Read(usize, reader::Read),
    /// The number of a fob that a driver has read.
    Fob(u128),
    /// Of the driver with this name.
    Driver(String, dctrl_driver::Event),
    Broker(mqtt::Heard),
    /// What a plug has said outside MQTT.
    Device(dctrl_proto::workshop::Device, Vec<workshop::plug::Signal>),
    /// The time at a node that has refused an action as expired.
    NodeClock(u64),
    /// A sign of life was not enough for the nodes.
    Submitted,
    /// Every node has refused this machine's key.
    Refused,
    /// A data custodian's answer about the door's entries.
    Explained(DoorEntries),
    Tick,
}
