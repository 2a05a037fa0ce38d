//! Tests of the bitcoin backends against real and simulated servers.

#![allow(clippy::unwrap_used, reason = "a failure in a test is a panic")]

mod bitcoind;
mod conformance;
