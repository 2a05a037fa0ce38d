//! Years of a club, hour by hour, on the real ledger.
//!
//! Members pay early, late, in parts or twice, on the chain or at the bank. Blocks are undone,
//! debits go back, and prices, the chain's feed or the whole federation are away for up to six
//! weeks. [`truth`] knows what was really paid, and judges each invoice and each lock by that.

mod chain;
mod ledger;
mod truth;
mod world;

use std::collections::BTreeMap;

use anyhow::{Result, ensure};
use dctrl_ledger::query;

const HOUR_MS: u64 = 60 * 60 * 1000;
const SITE: &str = "club";
const NOTICE_DAYS: u32 = 14;
const GRACE_DAYS: u32 = 10;
const LOCK_DAYS: u32 = 7;

/// How often each thing has happened.
pub type Counts = BTreeMap<&'static str, u64>;

/// One run. Without bitcoin there is no chain and no exchange rate, and everybody pays at the bank.
///
/// # Errors
/// The first thing that is wrong.
pub fn run(seed: u64, years: u64, members: usize, has_bitcoin: bool) -> Result<Counts> {
    let mut world = world::World::new(seed, members, has_bitcoin)?;
    let hours = years * 8_766;
    world.live(hours / 2, true)?;
    let reports = world.ledger.reports(0)?;
    let height = query::meta(&world.ledger.state).height;
    world.live(hours / 2, true)?;
    // All that is planned gets paid, but by those who have stopped paying.
    world.live(24 * 120, false)?;
    world.settle()?;
    ensure!(
        reports == world.ledger.reports(height)?,
        "the reports of height {height} have changed"
    );
    dctrl_ledger::audit::full(&world.ledger.state)?;
    world.truth.close(&world.ledger)
}

#[cfg(test)]
mod tests {
    #[test]
    fn in_a_rough_year_nobody_is_locked_wrongly_and_the_books_are_exact() {
        let counts = super::run(1, 1, 200, true).unwrap();
        for what in [
            "locks",
            "locks_held_back",
            "unlocks",
            "reopened",
            "part_payments",
            "quorum_outages",
            "locked_in_the_end",
        ] {
            assert!(counts[what] > 0, "{counts:?}");
        }
    }

    #[test]
    fn without_bitcoin_the_bank_statement_alone_locks_and_unlocks() {
        let counts = super::run(1, 1, 100, false).unwrap();
        for what in [
            "locks",
            "unlocks",
            "reopened",
            "part_payments",
            "locked_in_the_end",
        ] {
            assert!(counts[what] > 0, "{counts:?}");
        }
    }
}
