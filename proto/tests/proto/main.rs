//! Tests that the wire contract and its reference have not changed by accident.

#![allow(clippy::unwrap_used, reason = "a failure in a test is a panic")]

mod golden;
mod json;
mod reference;
mod schema;
