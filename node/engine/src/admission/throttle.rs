//! Keeps one signer from taking up the node with expensive actions.
//!
//! Each signer has an allowance of work that refills over time. Ordinary actions are free, so an
//! import of many members is never slowed down. This is each node's own policy, and works under
//! every protocol version. What a dishonest node lets through is limited by the ledger's budgets.

use std::{
    collections::BTreeMap,
    sync::{Mutex, MutexGuard, PoisonError},
    time::{Duration, Instant},
};

use dctrl_ledger::Allowance;
use dctrl_proto::v1::{Refusal, RefusalCode};

/// The time in which one unit of work is earned back: 10,000 units a second.
const UNIT_TIME: Duration = Duration::from_micros(100);

/// How far a signer may be in debt and still start an expensive action: 250,000 units.
const BURST: Duration = Duration::from_secs(25);

/// For each signer who is in debt, when that will be paid off.
#[derive(Debug, Default)]
pub(super) struct Throttle(Mutex<BTreeMap<String, Instant>>);

/// The throttle at one moment.
pub(super) struct At<'t>(&'t Throttle, Instant);

impl Throttle {
    pub(super) fn at(&self, now: Instant) -> At<'_> {
        At(self, now)
    }

    fn debts(&self) -> MutexGuard<'_, BTreeMap<String, Instant>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Allowance for At<'_> {
    fn check(&self, signer: &str) -> Result<(), Refusal> {
        let Self(throttle, now) = self;
        let paid_at = throttle.debts().get(signer).copied().unwrap_or(*now);
        let wait = paid_at.saturating_duration_since(*now + BURST);
        if wait.is_zero() {
            return Ok(());
        }
        let seconds = wait.as_secs() + 1;
        let message =
            format!("You have made many large changes in a short time. Try again in {seconds} s.");
        Err(Refusal::rule(
            RefusalCode::Exhausted,
            "node.signer_rate",
            message,
        ))
    }

    fn charge(&self, signer: &str, work: u64) {
        let Self(throttle, now) = self;
        let mut debts = throttle.debts();
        debts.retain(|_, paid_at| *paid_at > *now);
        let cost = UNIT_TIME * u32::try_from(work).unwrap_or(u32::MAX);
        *debts.entry(signer.to_owned()).or_insert(*now) += cost;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_signer_in_debt_is_told_how_long_to_wait_and_others_are_not_affected() {
        let (throttle, start) = (Throttle::default(), Instant::now());
        let now = throttle.at(start);
        now.charge("member/bob", 225_000);
        now.check("member/bob").unwrap();
        now.charge("member/bob", 225_000);
        let refusal = now.check("member/bob").unwrap_err();
        assert_eq!(refusal.rule, "node.signer_rate");
        assert!(refusal.message.contains("in 21 s"), "{refusal}");
        now.check("member/alice").unwrap();
        let later = throttle.at(start + Duration::from_secs(21));
        later.check("member/bob").unwrap();
    }
}
