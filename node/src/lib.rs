//! A node's settings, its start and stop, and the commands of `dctrl-node`.
//!
//! [`run`] reads the configuration, opens the store, replays the consensus log, and starts, in
//! order: gossip, bus and RPC socket, workers, pipeline, API. It stops intake first: the API, the
//! workers, then the pipeline, which finishes what is queued, and the network last.
//!
//! Every part is a crate of its own. This one only connects them, and has no business logic.

#[macro_use]
extern crate dctrl_ui;

pub mod backup;
mod check;
pub mod config;
mod control;
pub mod crash;
pub mod db;
pub mod exit;
mod frames;
pub mod home;
mod hosting;
mod https;
mod join;
pub mod lightning;
pub mod log_folder;
pub mod memory;
mod operations;
mod pages;
mod play_money;
mod previous;
pub mod read_only;
mod recovery;
mod run;
pub mod setup;
pub mod sign_in;
mod signals;
pub mod vault;
pub mod void;
mod workers;

pub use check::check;
pub use control::{Operation, operate};
pub use run::{RunError, Started, run, start, vouch};
pub use signals::shutdown;
pub use workers::on_bus::{WorkerKind, run_worker};
