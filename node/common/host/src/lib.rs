//! What the node, the machine agent and the command line need from the computer they run on.
//!
//! This crate knows nothing about the federation, so every other crate may use it.

pub mod clock;
pub mod crash;
pub mod files;
pub mod process;
pub mod settings;
