//! Read a node's state over the bus, and report to the ledger.
//!
//! A subscriber needs no access to the node's store, so it can run in another process. It learns
//! the state from its node's records and from certified frames ([`frames`]), and reports with signed
//! actions ([`outbox`]). [`crate::worker`] gives it a thread.

mod common;
pub mod frames;
pub mod outbox;
pub mod sealed;
#[cfg(any(test, feature = "testing"))]
pub mod testing;

pub use common::{Clock, Common, Seat};
