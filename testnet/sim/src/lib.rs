//! Simulate a whole federation deterministically.
//!
//! The pipelines of real nodes run in virtual time over a network that loses, duplicates, replays,
//! delays, congests and partitions, on disks that forget what was not synced, with clocks that are
//! years off, among nodes that lie. A seed decides everything, so a failing seed is a bug report.
//!
//! Data flow: `scenario` (generated from the seed) → `world` (time and events) → `process` (a
//! node's pipeline and its environment) and `actors` (the liars, with a bare core in `engine`) →
//! `checks` (what must hold) → [`Report`] → [`Campaign`].
//!
//! There are several worlds. The smallest one replaces the ledger by a hash and covers Byzantine
//! behaviour in consensus; [`full`] has the real ledger, machines with their agents, a chain and
//! people; [`payouts`] has the ledger without consensus, and everything that can happen to a
//! payout; [`insiders`] has the ledger with a dishonest operator and a dishonest member.
//!
//! Absent: real sockets and disks. Signatures are real in a few runs only; in
//! the others messages are taken as verified, and liars keep to their own keys.

mod actors;
mod agenda;
mod app;
mod campaign;
mod checks;
mod clock;
mod copayer_keys;
mod costs;
pub mod devices;
mod disk;
pub mod dues;
mod engine;
pub mod full;
pub mod grid;
pub mod home;
pub mod insiders;
mod lab;
pub mod latency;
mod marks;
mod network;
mod node;
pub mod partners;
pub mod payouts;
mod people;
mod prng;
mod process;
pub mod programs;
mod puppet;
mod report;
mod rules;
mod runner;
mod scenario;
pub mod seals;
mod setting;
mod states;
mod toy;
mod trace;
pub mod twins;
mod world;

pub use campaign::{Campaign, RUNS_FOR_COVERAGE, Total};
pub use marks::{Group, Mark, Marks};
pub use prng::Prng;
pub use report::{Picture, Report};
pub use rules::Rules;

/// Runs one seed with this many nodes, 1 to 16, under these rules.
///
/// # Panics
/// If `nodes` is outside that range.
#[must_use]
pub fn simulate(seed: u64, nodes: usize, rules: Rules) -> Report {
    assert!((1..=16).contains(&nodes), "1 to 16 nodes are simulated");
    world::World::new(seed, nodes, rules).run(seed, rules)
}
