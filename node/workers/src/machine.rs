//! Turns machines' reports, and their silence, into alerts.
//!
//! Begins with the node's current records of `machine.` and `vend.`, so that its view of
//! each machine is whole after every start; what a sensor reported last is no
//! record, but the alert that it raised is known from the file. An alert is raised once and
//! cleared once: both are lines of a JSON file, from which a restarted
//! notifier also knows what it has raised before.
//!
//! This module submits no actions. Alerts are for people, and the ledger decides for itself which
//! machines may sell.

mod alerts;
mod notifier;
mod view;

pub use alerts::{Alert, AlertFile, AlertKind, Alerts};
pub use notifier::{MachineNotifierConfig, start};
