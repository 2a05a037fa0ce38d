//! The process of the built-in Lightning node. [`dctrl_lightning::ldk`] starts it and talks to it.
//!
//! It is a crate of its own because ldk-node takes long to compile, and the demo does without it.

mod folder;
mod holds;
mod log;
mod orders;
mod process;
mod source;
mod typed;
mod wallet;

use dctrl_lightning::ldk::Settings;

pub use process::run;
