//! Short simulations that every change must pass.

#![allow(clippy::unwrap_used, reason = "a failure in a test is a panic")]

mod federation;
mod grid;
mod insiders;
mod payouts;
mod whole;
