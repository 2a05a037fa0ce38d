//! The parts of the benchmarks that run inside a node's process.
//!
//! [`opaque`] runs the consensus engine alone, and [`fill`] gives a node a long history. The
//! program `dctrl-bench-node` offers both as commands.

pub mod fill;
pub mod opaque;
