//! Controls one machine: carries out certified orders and reports the results.
//!
//! The agent trusts the federation, but no single node. It pulses a line at most once per order,
//! even across crashes and outages, and reports the result in a receipt that it signs once.
//!
//! Where to look
//! - [`machine`]: the decisions, a pure state machine `step(now, input) -> effects`.
//! - [`journal`]: what survives a power cut; written and synced before the operation.
//! - [`actuator`]: the outputs, a closed set: GPIO line, local program, driver, fake.
//! - [`sensor`]: door, drop and tilt, debounced and numbered.
//! - [`alarms`]: turns sensor values into alarms.
//! - [`door`]: the decisions of a door, also without a network.
//! - [`workshop`]: the decisions about tools, which never cut the power of one that is working.
//! - [`mqtt`]: plugs, their readers and Home Assistant, through a broker.
//! - [`reader`]: fobs and keypads, by Wiegand, as a keyboard or on a serial port.
//! - [`screen`]: what people see and press; it gives no orders to the machine.
//! - [`stopping`]: the phases of an orderly shutdown, and how a pulse is cut short.
//! - [`check`]: describes how the settings affect the goods.
//! - [`agent`]: the loop that performs effects, with the two threads that talk
//!   to the federation.
//!
//! Hardware requirement: a guard process puts the GPIO lines to rest when the agent
//! dies, but nothing does if the agent or the kernel hangs. The motor must be behind
//! a hardware one-shot or watchdog relay that bounds its on-time.
//!
//! By design, a pulse is never retried, and the code that dispenses goods knows nothing about
//! prices, members or payments.

mod access_log;
pub mod actuator;
pub mod agent;
pub mod alarms;
pub mod check;
pub mod clock;
pub mod config;
pub mod crash;
pub mod door;
pub mod journal;
pub mod link;
pub mod machine;
pub mod mqtt;
mod offline;
pub mod pairing;
pub mod phone;
pub mod reader;
pub mod screen;
pub mod sensor;
pub mod stopping;
mod telemetry;
mod waiting;
pub mod workshop;
