//! Runs members' WebAssembly in a sandbox, with a fuel limit.
//!
//! The same module and the same [`World`] give the same outcome on every node. Each run has a fresh
//! instance, so that nothing carries over from the previous run.
//!
//! Floats, clocks and randomness are not available. The interpreter's own error messages are never
//! returned, because they would end up in the ledger.

mod fault;
mod host;
mod limits;
mod module;
mod world;

pub use fault::{Fault, Unfit};
pub use limits::{ANSWER_BYTES_MAX, MEMOS_MAX, MODULE_BYTES_MAX, NAME_BYTES_MAX};
pub use module::{Entry, Module};
pub use world::{Ask, Number, Outcome, Text, World};
