//! Runs the pipeline of `dctrl-pipeline` on a real clock, disk and network.
//!
//! Actions come in through [`admission`], and peers' messages through gossip. The thread in
//! [`pipeline`] orders and applies them, writes each block to the store, and then publishes it on
//! the bus. [`engine`] starts and stops these threads. The other modules look after what they
//! depend on: the disk, the node's seat in the roster, and the side chains. On data of a retired
//! protocol version, [`switch`] runs in place of the pipeline.
//!
//! This crate reads no settings and serves no pages. `dctrl-node` hands it what it needs.

pub mod admission;
pub mod boot;
mod checker;
pub mod crash;
pub mod crash_report;
pub mod disk;
pub mod disk_space;
pub mod engine;
pub mod height_beacon;
mod inbox;
pub mod machines;
pub mod membership;
pub mod peers;
pub mod pipeline;
pub mod recovery;
pub mod renewal;
pub mod rpc;
pub mod scrub;
pub mod side_chains;
pub mod signatures;
pub mod status;
pub mod stopping;
pub mod switch;
#[cfg(test)]
mod testing;
mod trace;
mod unordered_actions;
pub mod void;
