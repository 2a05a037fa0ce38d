//! Measure what the design promises.
//!
//! Criterion measures one node's work on one core: what the consensus engine
//! does with a federation's events ([`recording`]) and what the ledger does
//! with a block of actions ([`workload`]). All else is measured on the programs
//! as they are shipped, by `dctrl-bench`: a module for each of its commands.

pub mod consensus;
pub mod crowd;
pub mod idle;
pub mod import;
pub mod large;
pub mod lockstep;
pub mod pages;
pub mod recording;
pub mod restart;
pub mod vend;
pub mod workload;
