//! Run members' WebAssembly with fuel and without any power.
//!
//! The same module and the same [`World`] give the same outcome on every node. Each run has a
//! fresh instance, so that nothing is left of the one before.
//!
//! Deliberately absent: floats, clocks, randomness, and the interpreter's own words, which would
//! stand in the ledger.

mod fault;
mod host;
mod limits;
mod module;
mod world;

pub use fault::{Fault, Unfit};
pub use limits::{ANSWER_BYTES_MAX, MEMOS_MAX, MODULE_BYTES_MAX, NAME_BYTES_MAX};
pub use module::{Entry, Module};
pub use world::{Ask, Number, Outcome, Text, World};
