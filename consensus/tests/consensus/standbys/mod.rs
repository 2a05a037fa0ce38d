//! A seeded simulation of standbys, recoveries and one-way links.
//!
//! In every run, `audit` checks that no node signs two headers for one height under one roster,
//! and `world` that nobody forks, diverges, or signs after it was superseded.

#![allow(unreachable_pub, reason = "the modules of one test crate")]

mod audit;
mod disk;
mod encoding;
mod following;
mod missed_rosters;
mod recovering;
mod steps;
mod world;

use std::panic::{RefUnwindSafe, catch_unwind};

/// Runs a scenario with each seed, and names the seed that fails.
fn for_seeds<T>(seeds: u64, scenario: impl Fn(u64) -> T + RefUnwindSafe) -> Vec<T> {
    let run = |seed| catch_unwind(|| scenario(seed)).unwrap_or_else(|_| panic!("seed {seed}"));
    (0..seeds).map(run).collect()
}
