//! Take part in a federation from a thread of one's own: read, report, stop.
//!
//! Whoever watches the world for the ledger, or does what the ledger ordered, is an
//! ordinary subscriber of the bus: it knows the federation only through facts of its
//! node and certified frames ([`frames`]), and speaks to it only through signed
//! actions at a node's door ([`outbox`]). Each has `start(Common, config) -> Running`
//! and runs on threads of its own; what is wrong with it stands in its [`Health`].
//!
//! Deliberately absent: what is watched or done. That is the business of the crates
//! that use this one.

mod common;
pub mod frames;
mod health;
pub mod outbox;
mod running;
pub mod sealed;
#[cfg(any(test, feature = "testing"))]
pub mod testing;

pub use common::{Clock, Common, Seat};
pub use health::Health;
pub use running::{AT_REST, Running, StartError, Stop};
