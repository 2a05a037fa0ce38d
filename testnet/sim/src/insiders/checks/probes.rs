//! Whatever the honest side could do before a hostile block, it can do after it.

use std::cell::RefCell;
use std::sync::Arc;

use dctrl_ledger::{ChangeSet, MemoryState, StateRead};
use dctrl_proto::v1::{Refusal, RefusalCode};

use super::{Block, violation};
use crate::insiders::Violation;
use crate::insiders::cast::Side;
use crate::insiders::federation::{Act, Federation};

/// By the start of a hostile action's name: the refusals that it may rightly cause, besides that a
/// name is taken.
const EXCUSED: &[(&str, &str)] = &[
    // One operator can pull the brake. That the others can release it is checked apart.
    ("federation.pause", "federation.paused"),
    // Take another name or port.
    ("chains.create", "chain.name chain.port"),
    ("site.set", "site.together"),
    // Somebody has sent a gift or a proposal, which the owner can pass on or decline.
    ("", "site.empty member.tab person.password"),
    // Cash that was recorded is taken back. The check of ownership allows no more than that.
    ("tab.cash", "tab.balance"),
    // The other party has done it already.
    ("contract.notice", "contract.ends"),
    // Mallory's node is the only one that takes Lightning, and she can use up her own limit.
    ("", "lightning.room"),
    // A proposed payout holds coins and surplus until the copayers reject it.
    ("payout.", "payout.nothing payout.cover payout.funds"),
    // An unpaid quote holds one item until it expires.
    ("vend.quote", "slot.stock"),
];

fn is_excused(block: &Block<'_>, refusal: &Refusal) -> bool {
    let has_rule = |rules: &str| rules.split(' ').any(|rule| rule == refusal.rule);
    refusal.code() == RefusalCode::Exists
        || EXCUSED
            .iter()
            .any(|(start, rules)| has_rule(rules) && block.has(start))
}

/// An honest action that is only ever tried, and never carried out.
#[derive(Clone)]
struct Probe {
    act: Arc<Act>,
    verdict: Result<(), Refusal>,
    /// The keys and prefixes that the verdict depends on.
    read: Arc<Vec<Vec<u8>>>,
}

/// A state that notes what is read from it.
struct Watched<'a>(&'a MemoryState, RefCell<Vec<Vec<u8>>>);

impl StateRead for Watched<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        // Every block changes the height.
        if key != b"meta" {
            self.1.borrow_mut().push(key.to_vec());
        }
        self.0.get(key)
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        self.1.borrow_mut().push(prefix.to_vec());
        self.0.scan(prefix, after, limit)
    }
}

impl Probe {
    fn new(act: Arc<Act>, federation: &Federation) -> Self {
        let state = Watched(&federation.state, RefCell::default());
        let verdict = federation.admit(&state, &act);
        let mut read = state.1.into_inner();
        read.retain(|key| !key.starts_with(b"receipt/") && !key.starts_with(b"request/"));
        Self {
            act,
            verdict,
            read: Arc::new(read),
        }
    }

    fn depends_on(&self, changes: &ChangeSet) -> bool {
        let is_changed = |start: &Vec<u8>| {
            changes
                .range::<Vec<u8>, _>(start..)
                .next()
                .is_some_and(|(key, _)| key.starts_with(start))
        };
        self.read.iter().any(is_changed)
    }
}

#[derive(Clone, Default)]
pub(crate) struct Probes(Vec<Probe>);

impl Probes {
    pub(crate) fn add(&mut self, act: Act, federation: &Federation) {
        self.0.push(Probe::new(Arc::new(act), federation));
    }

    /// Time has passed, so any verdict may have changed.
    pub(crate) fn refresh(&mut self, federation: &Federation) {
        for probe in &mut self.0 {
            *probe = Probe::new(Arc::clone(&probe.act), federation);
        }
    }

    pub(super) fn check(&mut self, block: &Block<'_>, federation: &Federation) -> Vec<Violation> {
        let mut found = Vec::new();
        for probe in self
            .0
            .iter_mut()
            .filter(|one| one.depends_on(&block.applied.changes))
        {
            let before = std::mem::replace(probe, Probe::new(Arc::clone(&probe.act), federation));
            if let (Side::Hostile, Ok(()), Err(refusal)) =
                (block.side, before.verdict, &probe.verdict)
                && !is_excused(block, refusal)
            {
                let kind = format!(
                    "a hostile {} blocks an honest {}: {}",
                    block.name(),
                    probe.act.action.name,
                    refusal.rule
                );
                found.push(violation(
                    kind,
                    format!("{}: {}", probe.act, refusal.message),
                ));
            }
        }
        found
    }
}
