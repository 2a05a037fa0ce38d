//! Drive real processes, a real bitcoind and faults.
//!
//! One harness serves `cargo xtask demo`, the benchmarks in `benches` and the system tests: a
//! [`Federation`] is made with `dctrl testnet init`, its nodes, chain and agent are child
//! processes, and tests use only the public entry points: gRPC, the `dctrl` command line, and the
//! pin trace of the agent.
//!
//! Invariants: every wait has a deadline; every process is stopped by its own
//! id, at the latest when its owner is dropped; ports are free ones, so that
//! several federations can run side by side.
//!
//! The harness links none of the node's crates, so that it tests the programs as shipped.

#![cfg_attr(
    not(feature = "scenarios"),
    allow(dead_code, reason = "journeys and campaigns use it")
)]

mod chain;
#[cfg(feature = "scenarios")]
pub mod chaos;
mod cli;
mod client;
pub mod clock;
#[cfg(feature = "scenarios")]
pub mod crash_points;
pub mod demo;
mod electrumx;
mod federation;
mod files;
#[cfg(feature = "scenarios")]
pub mod journey;
pub mod lightning;
#[cfg(feature = "scenarios")]
pub mod lines;
pub mod mail_sink;
mod namespace;
mod operator;
pub mod payout;
mod ports;
mod process;
mod programs;
mod random;
#[cfg(feature = "scenarios")]
pub mod reorgs;
pub mod server;
pub mod socket;
mod story;
mod trace;
mod wait;
pub mod web;
pub mod workshop;

pub use chain::{Bitcoind, Chain, ChainKind, Payer, Simulated, Txid};
pub use cli::{Cli, Said};
pub use client::{Client, Grpc};
pub use electrumx::ElectrumX;
pub use federation::disk::read_all;
pub use federation::{Federation, MACHINE, NODE_NAMES, Options, SLOT_EMPTY, SLOT_FIAT, SLOT_SATS};
pub use files::read_used;
pub use operator::{Wire, prints, refit, run};
pub use ports::{Ports, free_ports};
pub use process::{Process, STOP_LIMIT};
pub use programs::{Programs, bitcoind};
pub use random::Random;
pub use story::Story;
pub use trace::{Pulse, Trace, now_ms};
pub use wait::{POLL, until, within};
