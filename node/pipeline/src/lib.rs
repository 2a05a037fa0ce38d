//! Order, execute and keep: what one node does, over any clock, network and
//! disk.
//!
//! [`Pipeline`] owns the consensus core. It performs what the core asks for,
//! executes ordered blocks, and collects everything that follows in one batch.
//! One sync serves everything that waits, and nothing waits for a disk but what
//! must. Only after its batch is durable may the world know of something: own
//! events and block signatures are released, and the application is notified.
//!
//! What flows where: an input → [`Pipeline::step`] → outputs →
//! [`Pipeline::settle`], which performs them (`perform`, `execute`), sends what
//! is to be sent (`outgoing`), and hands the batch to the disk when it is due
//! (`pending`).
//!
//! What is around it are the small traits of `surroundings`. There are two of
//! each: those of a node, with threads and sockets, and those of the simulator,
//! which so drives the code that nodes run. What the ordered bytes mean is the
//! business of an [`Application`].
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

/// f+1 nodes signed another block than this one computed.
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
