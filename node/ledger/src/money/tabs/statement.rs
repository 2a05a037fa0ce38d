//! Finds the journal entries of one tab, without reading the whole journal each time.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use dctrl_proto::v1::{JournalEntry, MemberId};

use crate::StateRead;
use crate::core::cache::Cached;
use crate::core::page::PAGE_ROWS_MAX;
use crate::core::tables;
use crate::money::books::{self, keys};

/// The numbers of the entries, by member. The journal only grows, so a state that is older than the
/// index lacks some of them.
#[derive(Clone, Default)]
struct Numbers(BTreeMap<String, BTreeSet<u64>>);

impl Numbers {
    fn add(&mut self, entry: &JournalEntry) {
        for member_id in entry
            .postings
            .iter()
            .filter_map(|one| one.account.strip_prefix(books::TABS))
        {
            self.0
                .entry(member_id.to_owned())
                .or_default()
                .insert(entry.number);
        }
    }
}

impl Cached for Numbers {
    const TABLE: &'static [u8] = keys::JOURNAL;

    fn build(state: &dyn StateRead) -> Self {
        let mut index = Self::default();
        books::query::entries(state).for_each(|entry| index.add(&entry));
        index
    }

    fn update(index: &mut Arc<Self>, state: &dyn StateRead, key: &[u8]) {
        if let Some(entry) = tables::read(state, key) {
            Arc::make_mut(index).add(&entry);
        }
    }
}

/// Up to `count` entries of a tab, the newest first, each with only its posting to that tab. They
/// have lower numbers than `before`, unless that is 0.
#[must_use]
pub fn tab_statement(
    state: &dyn StateRead,
    member_id: &MemberId,
    count: usize,
    before: u64,
) -> Vec<JournalEntry> {
    if count == 0 {
        return Vec::new();
    }
    let (index, account) = (Numbers::of(state), format!("{}{member_id}", books::TABS));
    let numbers = index
        .0
        .get(member_id.as_str())
        .into_iter()
        .flat_map(|all| all.range(..=before.wrapping_sub(1)).rev());
    let own = |mut entry: JournalEntry| {
        entry.postings.retain(|one| one.account == account);
        entry
    };
    numbers
        .filter_map(|number| tables::read(state, &keys::journal(*number)))
        .map(own)
        .take(count.min(PAGE_ROWS_MAX))
        .collect()
}
