//! The benchmarks.
//!
//! Criterion measures one node's work on one core: how consensus handles a federation's events
//! ([`recording`]) and how the ledger applies a block ([`workload`]). Everything else is measured
//! with real processes by `dctrl-bench`, which has a module for each of its commands.

mod buyer;
pub mod consensus;
pub mod crowd;
pub mod door;
pub mod idle;
pub mod import;
pub mod large;
pub mod lockstep;
pub mod pages;
pub mod recording;
pub mod restart;
pub mod tool;
pub mod vend;
pub mod wan;
pub mod workload;
