//! The parts of the benchmarks that run inside a node's process.
//!
//! `dctrl-node` offers them as the hidden commands `opaque`, `fill` and `run --fill`, so that a
//! benchmark measures the very program that is shipped, and can compare it with a released one.

pub mod fill;
pub mod opaque;
