//! State as keys and values: how it is read, and how changes are collected.
//!
//! The ledger never writes. It reads through [`StateRead`] and returns a
//! [`ChangeSet`], which the store applies in one batch. [`Changed`] shows a
//! state with such changes on top; it is a state itself, so that several sets
//! lie on top of each other. While a block is applied, an [`Overlay`] collects
//! its changes and shows them.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

use crate::Cache;

/// Read access to one version of the state, in the order of the keys' bytes.
pub trait StateRead {
    /// The value at `key`.
    fn get(&self, key: &[u8]) -> Option<Vec<u8>>;

    /// The value at each key. Override this if a batch read is cheaper than separate reads.
    fn get_all(&self, keys: &[&[u8]]) -> Vec<Option<Vec<u8>>> {
        keys.iter().map(|key| self.get(key)).collect()
    }

    /// At most `limit` entries whose key starts with `prefix`, ascending;
    /// only keys greater than `after` if it is given.
    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)>;

    /// Like `get`, for a row that a scan of an index has led to. It costs as much as a scanned row.
    fn get_listed(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.get(key)
    }

    /// The node's cache for queries and the height of this state, if it is a stored one.
    fn cache(&self) -> Option<(&Cache, u64)> {
        None
    }
}

/// Changes to the state: each key's new value, or `None` to delete it.
pub type ChangeSet = BTreeMap<Vec<u8>, Option<Vec<u8>>>;

/// A state in memory, for tests and the simulator.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MemoryState {
    entries: BTreeMap<Vec<u8>, Vec<u8>>,
}

impl MemoryState {
    /// Writes `changes` to the state.
    pub fn apply(&mut self, changes: &ChangeSet) {
        for (key, value) in changes {
            match value {
                Some(value) => self.entries.insert(key.clone(), value.clone()),
                None => self.entries.remove(key),
            };
        }
    }
}

impl StateRead for MemoryState {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.entries.get(key).cloned()
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        range(&self.entries, prefix, after)
            .take(limit)
            .map(|(key, value)| (key.clone(), value.clone()))
            .collect()
    }
}

/// The entries of `map` under `prefix` and beyond `after`.
fn range<'m, V>(
    map: &'m BTreeMap<Vec<u8>, V>,
    prefix: &[u8],
    after: Option<&[u8]>,
) -> impl Iterator<Item = (&'m Vec<u8>, &'m V)> {
    let start = match after {
        Some(after) if after >= prefix => Bound::Excluded(after.to_vec()),
        _ => Bound::Included(prefix.to_vec()),
    };
    let prefix = prefix.to_vec();
    map.range((start, Bound::Unbounded))
        .take_while(move |(key, _)| key.starts_with(&prefix))
}

/// The changes that a scan for `limit` rows has to read.
fn reached<'c>(
    changes: &'c ChangeSet,
    prefix: &[u8],
    after: Option<&[u8]>,
    limit: usize,
) -> impl Iterator<Item = (&'c Vec<u8>, &'c Option<Vec<u8>>)> {
    let mut there = 0;
    range(changes, prefix, after).take_while(move |(_, value)| {
        let is_reached = there < limit;
        there += usize::from(value.is_some());
        is_reached
    })
}

/// A state with pending changes on top. It stays correct if they are written in the meantime.
#[derive(Clone, Copy)]
pub struct Changed<'s> {
    base: &'s dyn StateRead,
    changes: &'s ChangeSet,
}

impl<'s> Changed<'s> {
    /// `base` with `changes` on top.
    #[must_use]
    pub fn new(base: &'s dyn StateRead, changes: &'s ChangeSet) -> Self {
        Self { base, changes }
    }
}

impl StateRead for Changed<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        match self.changes.get(key) {
            Some(change) => change.clone(),
            None => self.base.get(key),
        }
    }

    fn get_all(&self, keys: &[&[u8]]) -> Vec<Option<Vec<u8>>> {
        let below = keys.iter().zip(self.base.get_all(keys));
        below
            .map(|(key, value)| self.changes.get(*key).map_or(value, Clone::clone))
            .collect()
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        let changed: Vec<_> = reached(self.changes, prefix, after, limit).collect();
        // Each deletion hides at most one entry of the base, so that at least
        // `limit` of these remain if the base has more.
        let hidden = changed.iter().filter(|(_, value)| value.is_none()).count();
        let below = self.base.scan(prefix, after, limit + hidden);
        if changed.is_empty() {
            return below;
        }
        let mut merged: BTreeMap<Vec<u8>, Vec<u8>> = below.into_iter().collect();
        for (key, value) in changed {
            match value {
                Some(value) => merged.insert(key.clone(), value.clone()),
                None => merged.remove(key),
            };
        }
        merged.into_iter().take(limit).collect()
    }
}

/// A state whose rows are read once each: a block asks for the same ones again
/// and again, and its digest for what they were before. It lives as long as a
/// block, which bounds it.
pub(crate) struct Remembered<'s> {
    base: &'s dyn StateRead,
    rows: RefCell<Rows>,
    /// Prefixes that have no row.
    empty: RefCell<BTreeSet<Vec<u8>>>,
}

#[allow(
    clippy::disallowed_types,
    reason = "it is asked by key, and never gone through"
)]
type Rows = std::collections::HashMap<Vec<u8>, Option<Vec<u8>>>;

impl StateRead for Remembered<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        if let Some(value) = self.rows.borrow().get(key) {
            return value.clone();
        }
        let value = self.base.get(key);
        self.rows.borrow_mut().insert(key.to_vec(), value.clone());
        value
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        if self.empty.borrow().contains(prefix) {
            return Vec::new();
        }
        let rows = self.base.scan(prefix, after, limit);
        if rows.is_empty() && after.is_none() && limit > 0 {
            self.empty.borrow_mut().insert(prefix.to_vec());
        }
        rows
    }
}

/// A state, and the changes that are collected on top of it.
pub struct Overlay<'s> {
    base: Remembered<'s>,
    changes: ChangeSet,
    /// What each write since the savepoint has replaced in `changes`, while there is a savepoint.
    undo: Option<Vec<Replaced>>,
}

/// A key, and the change that it had, if any.
type Replaced = (Vec<u8>, Option<Option<Vec<u8>>>);

impl<'s> Overlay<'s> {
    /// Creates an empty overlay on `base`.
    #[must_use]
    pub fn new(base: &'s dyn StateRead) -> Self {
        Self {
            base: Remembered {
                base,
                rows: RefCell::default(),
                empty: RefCell::default(),
            },
            changes: ChangeSet::new(),
            undo: None,
        }
    }

    /// The state below the changes.
    #[must_use]
    pub fn base(&self) -> &dyn StateRead {
        &self.base
    }

    /// Sets the value at `key`.
    pub fn put(&mut self, key: Vec<u8>, value: Vec<u8>) {
        self.change(key, Some(value));
    }

    fn change(&mut self, key: Vec<u8>, value: Option<Vec<u8>>) {
        match &mut self.undo {
            Some(undo) => undo.push((key.clone(), self.changes.insert(key, value))),
            None => drop(self.changes.insert(key, value)),
        }
    }

    /// From now on, changes can be rolled back.
    pub(crate) fn set_savepoint(&mut self) {
        self.undo = Some(Vec::new());
    }

    /// Keeps the changes since the savepoint.
    pub(crate) fn release_savepoint(&mut self) {
        self.undo = None;
    }

    /// Takes back the changes since the savepoint.
    pub(crate) fn roll_back(&mut self) {
        for (key, replaced) in self.undo.take().into_iter().flatten().rev() {
            match replaced {
                Some(change) => self.changes.insert(key, change),
                None => self.changes.remove(&key),
            };
        }
    }

    /// Reads together the rows that will be asked for one by one.
    pub(crate) fn read_ahead(&self, mut keys: Vec<Vec<u8>>) {
        // A store finds them in this order anyway, and sorts slowly.
        keys.sort_unstable();
        let asked: Vec<&[u8]> = keys.iter().map(Vec::as_slice).collect();
        let values = self.base.base.get_all(&asked);
        let mut rows = self.base.rows.borrow_mut();
        // Rows that are written come to these.
        rows.reserve(2 * keys.len());
        rows.extend(keys.into_iter().zip(values));
    }

    /// Avoids reading a row that the state below cannot have.
    pub(crate) fn know_absent(&self, key: Vec<u8>) {
        development_assert!(self.base.get(&key).is_none());
        self.base.rows.borrow_mut().insert(key, None);
    }

    /// Removes `key`.
    pub fn delete(&mut self, key: Vec<u8>) {
        self.change(key, None);
    }

    /// How many rows that were deleted here such a scan has to step over.
    pub(crate) fn skipped(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> usize {
        let changes = reached(&self.changes, prefix, after, limit);
        changes.filter(|(_, value)| value.is_none()).count()
    }

    /// The changes so far.
    #[must_use]
    pub fn changes(&self) -> &ChangeSet {
        &self.changes
    }

    /// At the end, the changes and the state below them.
    pub(crate) fn into_parts(self) -> (ChangeSet, Remembered<'s>) {
        // The digest needs the old value of each.
        let rows = self.base.rows.borrow();
        let unread = self.changes.keys().filter(|key| !rows.contains_key(*key));
        let unread = Vec::from_iter(unread.cloned());
        drop(rows);
        self.read_ahead(unread);
        (self.changes, self.base)
    }
}

impl StateRead for Overlay<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        Changed::new(&self.base, &self.changes).get(key)
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        Changed::new(&self.base, &self.changes).scan(prefix, after, limit)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn key() -> impl Strategy<Value = Vec<u8>> {
        proptest::collection::vec(97u8..100, 1..4)
    }

    fn changes() -> impl Strategy<Value = ChangeSet> {
        let value = proptest::option::of((0u8..9).prop_map(|value| vec![value]));
        proptest::collection::btree_map(key(), value, 0..20)
    }

    proptest! {
        #[test]
        fn changes_on_top_of_each_other_read_like_the_state_they_will_make(
            base in proptest::collection::btree_map(key(), 0u8..9, 0..20),
            layers in proptest::collection::vec(changes(), 3),
            prefix in proptest::collection::vec(97u8..100, 0..3),
            after in proptest::option::of(key()),
            limit in 1usize..8,
        ) {
            let mut below = MemoryState::default();
            below.apply(&base.into_iter().map(|(k, v)| (k, Some(vec![v]))).collect());
            let oldest = Changed::new(&below, &layers[0]);
            let older = Changed::new(&oldest, &layers[1]);
            let mut overlay = Overlay::new(&older);
            for (key, value) in &layers[2] {
                match value {
                    Some(value) => overlay.put(key.clone(), value.clone()),
                    None => overlay.delete(key.clone()),
                }
            }
            let mut after_all = below.clone();
            layers.iter().for_each(|layer| after_all.apply(layer));
            overlay.read_ahead(layers.iter().flat_map(|layer| layer.keys().step_by(2)).cloned().collect());
            overlay.scan(&prefix, None, 0);
            overlay.scan(&prefix, Some(b"z"), 1);
            overlay.scan(&prefix, after.as_deref(), 1);
            prop_assert_eq!(
                overlay.scan(&prefix, after.as_deref(), limit),
                after_all.scan(&prefix, after.as_deref(), limit)
            );
            for key in layers.iter().flat_map(|layer| layer.keys()) {
                prop_assert_eq!(overlay.get(key), after_all.get(key));
            }
            // Their being carried out is not seen.
            let mut carried_out = below.clone();
            carried_out.apply(&layers[0]);
            let again = Changed::new(&carried_out, &layers[0]);
            prop_assert_eq!(
                again.scan(&prefix, after.as_deref(), limit),
                carried_out.scan(&prefix, after.as_deref(), limit)
            );
        }
    }

    /// Counts how many rows it is asked for.
    struct Counted {
        state: MemoryState,
        asked: RefCell<usize>,
    }

    impl StateRead for Counted {
        fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
            *self.asked.borrow_mut() += 1;
            self.state.get(key)
        }

        fn scan(&self, _: &[u8], _: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
            *self.asked.borrow_mut() += limit;
            Vec::new()
        }
    }

    #[test]
    fn the_first_row_costs_no_more_below_many_new_ones() {
        let counted = Counted {
            state: MemoryState::default(),
            asked: RefCell::default(),
        };
        let row = |key| (vec![key], (key % 100 != 0).then(Vec::new));
        let changes: ChangeSet = (0..=255_u8).map(row).collect();
        let first = Changed::new(&counted, &changes).scan(b"", None, 1);
        assert_eq!(first, [(vec![1], Vec::new())]);
        assert_eq!(*counted.asked.borrow(), 2, "one more for the deletion");
    }

    #[test]
    fn an_overlay_reads_each_row_of_its_base_once_whether_it_is_there_or_not() {
        let mut state = MemoryState::default();
        let row = ChangeSet::from([(b"there".to_vec(), Some(b"1".to_vec()))]);
        state.apply(&row);
        let counted = Counted {
            state,
            asked: RefCell::default(),
        };
        let mut overlay = Overlay::new(&counted);
        for _ in 0..3 {
            assert_eq!(overlay.get(b"there"), Some(b"1".to_vec()));
            assert_eq!(overlay.get(b"absent"), None);
        }
        overlay.put(b"absent".to_vec(), b"2".to_vec());
        assert_eq!(overlay.get(b"absent"), Some(b"2".to_vec()));
        assert_eq!(overlay.base().get(b"absent"), None, "below the change");
        assert_eq!(*counted.asked.borrow(), 2);
    }
}
