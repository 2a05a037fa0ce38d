//! Tests of the node as a whole.

#![allow(clippy::unwrap_used, reason = "a failure in a test is a panic")]

mod corruption;
mod refusals;
