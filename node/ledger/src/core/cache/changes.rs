//! Which keys have changed lately, and at which height last.

use std::collections::{BTreeMap, BTreeSet};

/// Keys that are remembered: about 10 MB. Whoever needs older changes walks the table instead.
const KEYS_MAX: usize = 50_000;

#[derive(Default)]
pub(super) struct Changes {
    /// All changes after the height `first` and up to `last` are known.
    first: u64,
    last: u64,
    heights: BTreeMap<Vec<u8>, u64>,
    by_height: BTreeSet<(u64, Vec<u8>)>,
}

impl Changes {
    pub(super) fn note(&mut self, from: u64, to: u64, keys: Vec<Vec<u8>>) {
        // After a start, or after the node has taken over a state from its peers.
        if from != self.last {
            *self = Self::default();
            self.first = from;
        }
        self.last = to;
        for key in keys {
            if let Some(before) = self.heights.insert(key.clone(), to) {
                self.by_height.remove(&(before, key.clone()));
            }
            self.by_height.insert((to, key));
        }
        while self.heights.len() > KEYS_MAX
            && let Some((height, key)) = self.by_height.pop_first()
        {
            self.heights.remove(&key);
            self.first = height;
        }
    }

    /// At least the keys of `table` that changed after `low` and up to `high`, if they are known.
    pub(super) fn between(&self, table: &[u8], low: u64, high: u64) -> Option<Vec<Vec<u8>>> {
        if low == high {
            return Some(Vec::new());
        }
        (self.first <= low && high <= self.last).then(|| {
            let later = self.by_height.range((low + 1, Vec::new())..);
            let keys = later.map(|(_, key)| key);
            keys.filter(|key| key.starts_with(table)).cloned().collect()
        })
    }
}
