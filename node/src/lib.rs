//! Run one node by wiring the rooms together.
//!
//! [`run`] reads the configuration, opens the store, replays the consensus
//! log, and starts, in order: gossip, bus and door, effects, pipeline, API. It
//! stops intake first: API, effects, then the pipeline, which finishes what is
//! queued, and the network last. Every room is its own crate; this one only
//! hands them channels, and [`pipeline`] drives consensus and ledger. [`opaque`] runs the same engine without a
//! ledger, to measure it.
//!
//! Deliberately absent: business, wire formats, and any second way in.

pub mod admission;
pub mod backup;
mod boot;
mod chains;
mod checker;
mod clerk;
pub mod config;
mod control;
pub mod crash;
pub mod crash_report;
pub mod db;
mod disk;
mod door;
mod effects;
mod engine;
pub mod exit;
mod fill;
mod frames;
mod hint;
mod inbox;
pub mod lightning;
mod live;
pub mod log_folder;
mod machines;
pub mod membership;
mod office;
pub mod opaque;
mod pages;
mod partners;
pub mod pipeline;
mod play_money;
mod premises;
mod previous;
pub mod read_only;
mod renewal;
mod run;
mod scrub;
mod signals;
mod signatures;
mod space;
mod stopping;
pub mod vault;
pub mod void;
mod waiting;
mod webhooks;

pub use disk::{Disk, DiskError};
pub use effects::{EffectKind, run_effect};
pub use engine::EngineError;
pub use fill::{Fill, fill_bulk};
pub use run::{RunError, check, run, run_filled, vouch};
pub use stopping::UNSTOPPED;

/// Ends at SIGTERM or Ctrl-C; a second one ends the process at once.
pub async fn shutdown() {
    signals::shutdown().await;
}
