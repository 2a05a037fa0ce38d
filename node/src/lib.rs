//! Starts, connects and stops the parts of a node.
//!
//! [`run`] opens the store, replays the consensus log, and starts, in
//! order: gossip, bus and RPC socket, workers, pipeline, API. It stops intake first: the API, the
//! workers, then the pipeline, which finishes what is queued, and the network last.
//!
//! Every part is a crate of its own. This one only connects them, and has no business logic.

#[macro_use]
extern crate dctrl_ui;

mod check;
pub mod crash;
pub mod damage;
pub mod exit;
mod hosting;
pub mod lightning;
mod listeners;
pub mod memory;
mod operations;
mod payout_inputs;
mod play_money;
pub mod read_only;
mod run;
mod signals;
mod vault;
mod workers;

pub use check::check;
pub use run::{RunError, Started, run, start, vouch};
pub use signals::shutdown;
pub use workers::on_bus::{WorkerKind, run_worker};
