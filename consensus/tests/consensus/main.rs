//! Tests of consensus through its public interface.

#![allow(clippy::unwrap_used, reason = "a failure in a test is a panic")]

mod bytes_and_proofs;
mod common;
mod digests;
mod epochs;
mod federation;
mod fork_bomb;
mod home;
mod instances;
mod rest;
mod roster_chain;
mod standbys;
mod take_over;
