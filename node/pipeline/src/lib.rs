//! Orders, executes and stores a node's blocks, over any clock, network and disk.
//!
//! [`Pipeline`] owns the consensus core. It performs what the core asks for, executes ordered
//! blocks, and collects the resulting writes in one batch. One sync covers all pending writes, and
//! only work that needs durability waits for it. The node releases its own events and block
//! signatures, and notifies the application, only after their batch is durable.
//!
//! Data flow: an input → [`Pipeline::step`] → outputs → [`Pipeline::settle`], which performs them
//! (`perform`, `execute`), sends messages (`outgoing`), and hands the batch to the disk when it is
//! due (`pending`).
//!
//! The pipeline reaches its environment through the small traits in `surroundings`. The node
//! implements them with threads and sockets. The simulator implements them too, so it tests the
//! code that real nodes run. An [`Application`] interprets the ordered bytes.
//!
//! Deliberately absent: threads, sockets, files, clocks, and any inspection of what
//! peers sent before the core sees it.

mod application;
mod blocks;
mod crash;
mod execute;
pub mod frame;
mod history;
mod ledger;
mod outgoing;
mod payload;
mod pending;
mod perform;
mod pipeline;
mod restore;
mod settle;
mod surroundings;
mod take_over;

pub use application::{Application, Execution};
pub use blocks::{BlockServer, serve_blocks};
pub use crash::CRASH_POINTS;
pub use history::{History, Unusable};
pub use ledger::{apply, roster_of};
pub use pipeline::{Pipeline, Rules};
pub use restore::{Restored, restore};
pub use surroundings::{Archive, Batch, Clock, Disk, Network, Part, Question, Surroundings, Watch};

/// f+1 nodes signed a block that differs from the one this node computed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "this node's block {index} differs from the one that at least one honest node signed; \
     it stops before it can mislead anyone. Compare versions, then rebuild it from its peers"
)]
pub struct Diverged {
    /// Height of the first block that differs.
    pub index: u64,
}

/// A recovery has replaced the roster that this node was in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("another node has taken over at block {index}")]
pub struct Superseded {
    /// Height of the recovery block. This node's own blocks from there on are abandoned.
    pub index: u64,
    /// When it was made, in milliseconds.
    pub time_ms: u64,
}

#[cfg(test)]
mod tests;
