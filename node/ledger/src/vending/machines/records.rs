//! The events that publish the current records of machines.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Machine, MachineChanged};

use crate::core::audience::Audience;
use crate::core::records::{RecordEvent, Source};
use crate::core::tables;
use crate::identity::machine_records;

pub(crate) const MACHINES: Source = Source {
    number: 7,
    topic: "machine.",
    audience: Audience::Machine,
    table: machine_records::MACHINES,
    record: |_, key, value| Some(machine(tables::decode(key, value))),
    ..Source::DEFAULT
};

pub(crate) fn machine(machine: Machine) -> RecordEvent {
    let topic = format!("machine.{}.status", machine.id);
    let machine = Some(machine);
    RecordEvent::new(topic, Event::Machine(MachineChanged { machine }))
}
