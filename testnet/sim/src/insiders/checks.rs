//! What must hold after every block.

pub(super) mod money;
pub(super) mod names;
mod offline;
mod ownership;
mod probes;
mod reads;
mod reversals;

use dctrl_ledger::Applied;
use dctrl_proto::action::Role;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BusBody, JournalEntry};
use prost::Message;

use super::Violation;
use super::cast::Side;
use super::federation::{Act, Federation};

/// The work of a block with one signer: their share, and the one action that may go past it.
const WORK_MAX: u64 = 1_100_000;

pub(super) struct Block<'a> {
    pub(super) side: Side,
    /// Those that were carried out.
    pub(super) acts: &'a [&'a Act],
    pub(super) applied: &'a Applied,
    pub(super) bodies: &'a [BusBody],
}

impl Block<'_> {
    pub(super) fn events(&self) -> impl Iterator<Item = &Event> {
        self.bodies.iter().filter_map(|body| body.event.as_ref())
    }

    /// The entries that it makes in the federation's books.
    pub(super) fn journal(&self) -> impl Iterator<Item = JournalEntry> {
        let rows = self.applied.changes.iter();
        rows.filter(|(key, _)| key.starts_with(b"journal/"))
            .filter_map(|(_, row)| JournalEntry::decode(row.as_deref()?).ok())
    }

    /// Whether the name of one of its actions starts like this.
    pub(super) fn has(&self, start: &str) -> bool {
        self.acts
            .iter()
            .any(|act| act.action.name.starts_with(start))
    }

    /// The entries that it makes in the sites' own books, other than for members' own bitcoin.
    pub(super) fn site_entries(&self) -> usize {
        use dctrl_proto::v1::EntryKind;
        let is_entry = |body: &&BusBody| matches!(&body.event, Some(Event::SiteEntry(it)) if it.kind() != EntryKind::Bitcoin);
        self.bodies.iter().filter(is_entry).count()
    }

    /// The name of its last action.
    fn name(&self) -> &'static str {
        self.acts.last().map_or("time", |act| act.action.name)
    }
}

fn violation(kind: impl Into<String>, detail: impl Into<String>) -> Violation {
    Violation {
        kind: kind.into(),
        detail: detail.into(),
    }
}

#[derive(Clone, Default)]
pub(super) struct Checks {
    ownership: ownership::Ownership,
    money: money::Money,
    pub(super) probes: probes::Probes,
    reads: reads::Reads,
    offline: offline::Offline,
    reversals: reversals::Reversals,
    pub(super) freed_keys: names::FreedKeys,
    /// The hostile side has been given a say, so it may change and read what is not its own.
    pub(super) is_trusting: bool,
}

impl Checks {
    /// What has just come to an honest member's tab was their own money, and no gift.
    pub(super) fn note_own_deposit(&mut self, id: &str, sats: i64) {
        self.money.gifts -= sats;
        *self.reversals.gifts.entry(id.to_owned()).or_default() -= sats;
    }

    /// Checks a block against the state before it.
    pub(super) fn before(&mut self, block: &Block<'_>, federation: &Federation) -> Vec<Violation> {
        let mut found = self.ownership.check(block, &federation.state);
        found.extend(self.probes.check(block, federation));
        found.retain(|_| !self.is_trusting);
        found.extend(self.freed_keys.check(block, &federation.state));
        found.extend(self.reversals.check(block, &federation.state));
        found.extend(self.offline.check(block, &federation.state));
        if block.applied.work > WORK_MAX {
            found.push(violation(
                "a block is over its budget",
                block.applied.work.to_string(),
            ));
        }
        found
    }

    /// Checks the state after it. `hostile_keys` are all that the hostile side signs with.
    pub(super) fn after(
        &mut self,
        block: &Block<'_>,
        federation: &Federation,
        hostile_keys: &[(Role, Vec<u8>)],
    ) -> Vec<Violation> {
        let mut found = self.money.check(block, federation);
        self.reads.note(block);
        if !self.is_trusting {
            found.extend(self.reads.check(block, &federation.state, hostile_keys));
        }
        found
    }
}
