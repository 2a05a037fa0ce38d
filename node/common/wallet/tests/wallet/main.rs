//! Tests of the wallet through its public interface.

#![allow(clippy::unwrap_used, reason = "a failure in a test is a panic")]

mod child;
mod peers;
mod returned;
mod room;
mod signers;
mod standards;
