//! Whatever the honest side could do before a hostile block, it can do after it.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound::Included;
use std::sync::Arc;

use dctrl_ledger::{ChangeSet, Changed, MemoryState, StateRead, query};
use dctrl_proto::v1::{PayoutPropose, Refusal, RefusalCode};
use prost::Message;

use super::ownership::{lists, table};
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
    (
        "payout.",
        "payout.nothing payout.cover payout.funds payout.coins payout.consolidations",
    ),
    // A freeze takes the member's own refund out of a payout, which gets another transaction.
    ("member.freeze", "payout.stopped payout.txid payout.state"),
    (
        "recovery.request",
        "payout.stopped payout.txid payout.state",
    ),
    ("partner.pay", "payout.cover payout.funds payout.coins"),
    // The surplus stands for the credit that the operators have granted the partner.
    ("partner.deliver", "payout.cover"),
    // An unpaid quote holds one item until it expires.
    ("vend.quote", "slot.stock"),
];

/// Building a payout's transaction takes as long as a hundred other probes. A payout depends on these
/// tables through the wallet's surplus, so it is tried again when that falls, and not on each booking.
const SURPLUS: &str = "account index-total debt unbacked partner";

fn lowers_surplus(state: &MemoryState, changes: &ChangeSet) -> bool {
    let surplus = |state: &dyn StateRead| query::cover(state).surplus_sats;
    changes.keys().any(|key| lists(SURPLUS, key))
        && surplus(&Changed::new(state, changes)) < surplus(state)
}

fn is_excused(block: &Block<'_>, refusal: &Refusal) -> bool {
    let has_rule = |rules: &str| rules.split(' ').any(|rule| rule == refusal.rule);
    refusal.code() == RefusalCode::Exists
        || EXCUSED
            .iter()
            .any(|(start, rules)| has_rule(rules) && block.has(start))
}

/// By a key or prefix: the numbers of the probes that have ever read it.
type Readers = BTreeMap<Vec<u8>, BTreeSet<usize>>;

/// A state that notes what one probe reads from it.
struct Watched<'a> {
    state: &'a dyn StateRead,
    probe: usize,
    is_payout: bool,
    keys: RefCell<&'a mut Readers>,
    prefixes: RefCell<&'a mut Readers>,
}

impl Watched<'_> {
    fn note(&self, readers: &mut Readers, key: &[u8]) {
        if self.is_payout && lists(SURPLUS, key) {
            return;
        }
        if !readers
            .get(key)
            .is_some_and(|all| all.contains(&self.probe))
        {
            readers.entry(key.to_vec()).or_default().insert(self.probe);
        }
    }
}

impl StateRead for Watched<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        // Every block changes the height, and every try is another request.
        if key != b"meta" && !key.starts_with(b"receipt/") && !key.starts_with(b"request/") {
            self.note(&mut self.keys.borrow_mut(), key);
        }
        self.state.get(key)
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        self.note(&mut self.prefixes.borrow_mut(), prefix);
        self.state.scan(prefix, after, limit)
    }
}

/// Honest actions that are only ever tried, and only when a row that they read has changed.
#[derive(Clone, Default)]
pub(crate) struct Probes {
    acts: Vec<Arc<Act>>,
    keys: Readers,
    prefixes: Readers,
    /// Those that were refused when they were last tried.
    refused: BTreeSet<usize>,
    /// Those that may read other rows by now, and are tried with the next hostile block.
    stale: BTreeSet<usize>,
    /// Those that propose a payout.
    payouts: BTreeSet<usize>,
}

impl Probes {
    pub(crate) fn add(&mut self, act: Act, federation: &Federation) {
        if act.action.name == "payout.propose" {
            self.payouts.insert(self.acts.len());
        }
        self.acts.push(Arc::new(act));
        self.attempt(self.acts.len() - 1, &federation.state, federation);
    }

    /// Time has passed, so a probe that was refused may get further.
    pub(crate) fn note_wait(&mut self) {
        self.stale.extend(&self.refused);
    }

    fn attempt(
        &mut self,
        probe: usize,
        state: &dyn StateRead,
        federation: &Federation,
    ) -> Option<Refusal> {
        let watched = Watched {
            state,
            probe,
            is_payout: self.payouts.contains(&probe),
            keys: RefCell::new(&mut self.keys),
            prefixes: RefCell::new(&mut self.prefixes),
        };
        federation.admit(&watched, &self.acts[probe]).err()
    }

    /// The probes that have read a row which really changes.
    fn touched(&self, changes: &ChangeSet, state: &MemoryState) -> BTreeSet<usize> {
        let mut touched = BTreeSet::new();
        for (key, after) in changes {
            let scans = self
                .prefixes
                .range::<[u8], _>((Included(table(key).as_bytes()), Included(&key[..])));
            let scans =
                scans.filter_map(|(prefix, probes)| key.starts_with(prefix).then_some(probes));
            let mut probes = scans.chain(self.keys.get(key)).flatten().peekable();
            if probes.peek().is_some() && state.get(key) != *after {
                touched.extend(probes);
            }
        }
        touched
    }

    /// Checks a block whose changes have not been written yet.
    pub(super) fn check(&mut self, block: &Block<'_>, federation: &Federation) -> Vec<Violation> {
        let (state, changes) = (&federation.state, &block.applied.changes);
        let (mut found, mut touched) = (Vec::new(), self.touched(changes, state));
        if block.side != Side::Hostile {
            self.stale.append(&mut touched);
            return found;
        }
        if lowers_surplus(state, changes) {
            let spends = |probe: &&usize| {
                PayoutPropose::decode(&*self.acts[**probe].encoded).is_ok_and(|it| !it.consolidate)
            };
            touched.extend(self.payouts.iter().filter(spends));
        }
        let stale = std::mem::take(&mut self.stale);
        // Payouts read whole tables, so they would find no other rows.
        touched.extend(stale.difference(&self.payouts));
        self.refused
            .retain(|probe| !stale.contains(probe) && !self.payouts.contains(probe));
        for probe in touched {
            let Some(refusal) = self.attempt(probe, &Changed::new(state, changes), federation)
            else {
                self.refused.remove(&probe);
                continue;
            };

            let act = &self.acts[probe];
            if self.refused.insert(probe)
                && !is_excused(block, &refusal)
                && federation.admit(state, act).is_ok()
            {
                let kind = format!(
                    "a hostile {} blocks an honest {}: {}",
                    block.name(),
                    act.action.name,
                    refusal.rule
                );
                found.push(violation(kind, format!("{act}: {}", refusal.message)));
            }
        }
        found
    }
}
