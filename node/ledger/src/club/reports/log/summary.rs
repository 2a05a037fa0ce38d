//! What is left of the log's first rows for a report about a later time.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    BusBody, Machine, MachineChanged, MachineId, MemberId, Membership, SiteId, SlotChanged,
};
use serde::{Deserialize, Serialize};

use super::{LAST, LOG, key};
use crate::StateRead;
use crate::core::tables;

/// By machine: from which height on it stood at which site.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Places(BTreeMap<MachineId, Vec<(u64, SiteId)>>);

impl Places {
    pub(crate) fn add(&mut self, height: u64, machine: Machine) {
        self.0
            .entry(machine.id)
            .or_default()
            .push((height, machine.site));
    }

    /// Before the log, a machine stood where that first saw it.
    pub(crate) fn site_of(&self, id: &MachineId, height: u64) -> Option<&SiteId> {
        let places = self.0.get(id)?;
        let place = places.iter().rfind(|(since, _)| *since <= height);
        place.or(places.first()).map(|(_, site)| site)
    }

    pub(crate) fn has_site(&self, site_id: &SiteId) -> bool {
        self.0.values().flatten().any(|(_, site)| site == site_id)
    }
}

/// Which of the log's first rows still matter to a report about a later time. Only their numbers are
/// kept, because rows change when a member's data is erased.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Summary {
    /// The number of the last row that is taken in.
    last: u64,
    kept: BTreeSet<u64>,
    /// For a slot or a cash box, only the newest row matters.
    newest: BTreeMap<[String; 3], u64>,
    /// While a membership runs on the same terms, only its first and last rows matter. These are the
    /// first, and the last if it is another one.
    running: BTreeMap<MemberId, (u64, Option<u64>)>,
    pub(crate) places: Places,
}

impl Summary {
    fn later<'s>(&self, state: &'s dyn StateRead) -> impl Iterator<Item = BusBody> + use<'s> {
        tables::rows_after(state, LOG.to_vec(), key(self.last))
    }

    /// The rows that it has kept, and then all later ones.
    pub(crate) fn rows<'s>(
        &self,
        state: &'s dyn StateRead,
    ) -> impl Iterator<Item = BusBody> + use<'s> {
        let mut numbers = self.kept.clone();
        numbers.extend(self.newest.values().chain(&[self.last.min(1), self.last]));
        let kept = numbers
            .into_iter()
            .filter_map(|number| tables::read(state, &key(number)));
        kept.chain(self.later(state))
    }

    /// One that keeps nothing of the log so far.
    pub(crate) fn closed(state: &dyn StateRead) -> Self {
        Self {
            last: tables::read(state, LAST).unwrap_or(0),
            ..Self::default()
        }
    }

    /// Takes in the rows before this time.
    pub(crate) fn extend(&mut self, state: &dyn StateRead, until_ms: u64) {
        for row in self.later(state).take_while(|row| row.time_ms < until_ms) {
            self.last += 1;
            let mut newest = |about: [&str; 3]| {
                self.newest.insert(about.map(str::to_owned), self.last);
            };
            match row.event {
                Some(Event::Slot(SlotChanged { slot: Some(it) })) => {
                    newest(["slot", &it.machine_id, &it.slot])
                }
                Some(Event::Condition(it)) => {
                    for cash in &it.cash {
                        newest(["cash", &it.machine_id, &cash.currency]);
                    }
                }
                Some(Event::Machine(MachineChanged { machine: Some(it) })) => {
                    self.places.add(row.height, it);
                }
                Some(Event::Membership(it)) => self.take_membership(state, it),
                _ => {}
            }
        }
    }

    fn take_membership(&mut self, state: &dyn StateRead, row: Membership) {
        self.kept.insert(self.last);
        let before = self.running.remove(&row.member_id);
        if !row.standing().runs() {
            return;
        }
        let has_same_terms = |(first, _): &(u64, Option<u64>)| {
            let first = tables::read(state, &key(*first)).and_then(|it: BusBody| it.event);
            let standing = row.standing;
            matches!(first, Some(Event::Membership(first)) if Membership { standing, ..first.clone() } == row)
        };
        let same = before.filter(has_same_terms);
        if let Some((_, Some(between))) = same {
            self.kept.remove(&between);
        }
        let run = same.map_or((self.last, None), |(first, _)| (first, Some(self.last)));
        self.running.insert(row.member_id, run);
    }
}
