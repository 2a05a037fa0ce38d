//! The crate as the node uses it.
#![allow(clippy::unwrap_used, reason = "what helps tests fails as they do")]

mod filter;
#[path = "../fixtures/mod.rs"]
mod fixtures;
mod journal;
mod metrics;
mod postgres;
mod redact;
mod sink;
