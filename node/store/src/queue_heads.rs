//! Remembers where each of the ledger's queues begins.
//!
//! Every block reads the first row of every queue. RocksDB would step over all rows that were deleted
//! in front of it, until a compaction has dropped them. In a busy federation that took more time than
//! the block's actions.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use dctrl_ledger::ChangeSet;

/// For each queue that a batch adds rows to: its table, and the lowest of their keys.
pub(crate) type Added = Vec<(&'static [u8], Vec<u8>)>;

/// The lowest keys that these changes add to queues.
pub(crate) fn added(changes: &ChangeSet) -> impl Iterator<Item = (&'static [u8], Vec<u8>)> {
    dctrl_ledger::queue_tables().filter_map(|table| {
        let mut own = changes
            .range(table.to_vec()..)
            .take_while(|(key, _)| key.starts_with(table));
        Some((table, own.find(|(_, value)| value.is_some())?.0.clone()))
    })
}

#[derive(Default)]
pub(crate) struct QueueHeads(Mutex<Heads>);

struct Heads {
    /// Goes up before and after each write, so it is odd while one is under way.
    version: u64,
    by_table: BTreeMap<&'static [u8], Head>,
}

/// In all states from the version `since` on, the queue has no row below `first`.
struct Head {
    since: u64,
    /// `None` if it has no rows at all.
    first: Option<Vec<u8>>,
}

impl Head {
    fn unknown(table: &[u8]) -> Self {
        Self {
            since: 0,
            first: Some(table.to_vec()),
        }
    }
}

impl Default for Heads {
    fn default() -> Self {
        let all = dctrl_ledger::queue_tables().map(|table| (table, Head::unknown(table)));
        Self {
            version: 0,
            by_table: all.collect(),
        }
    }
}

impl QueueHeads {
    fn lock(&self) -> MutexGuard<'_, Heads> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Ask before taking a snapshot, which then shows this version or a later one.
    pub(crate) fn version(&self) -> u64 {
        self.lock().version
    }

    /// Runs a write that adds these rows. `None` stands for a write that may add any.
    pub(crate) fn around<T>(&self, added: Option<Added>, write: impl FnOnce() -> T) -> T {
        let mut heads = self.lock();
        heads.version += 1;
        if added.is_none() {
            heads.by_table = Heads::default().by_table;
        }
        for (table, key) in added.unwrap_or_default() {
            let head = heads
                .by_table
                .get_mut(table)
                .expect("each queue has a head");
            if head.first.as_ref().is_none_or(|first| key < *first) {
                head.first = Some(key);
            }
        }

        drop(heads);
        let result = write();
        self.lock().version += 1;
        result
    }

    /// Where a snapshot of this version can begin to read a table. `None` if the table is empty.
    pub(crate) fn start(&self, table: &[u8], version: u64) -> Option<Vec<u8>> {
        match self.lock().by_table.get(table) {
            Some(head) if head.since <= version => head.first.clone(),
            _ => Some(table.to_vec()),
        }
    }

    /// Notes the first key that a snapshot of this version has found in a table.
    pub(crate) fn found(&self, table: &[u8], version: u64, first: Option<&[u8]>) {
        let mut heads = self.lock();
        // Otherwise a write may have added a lower key since.
        let is_current = heads.version == version && version.is_multiple_of(2);
        if let Some(head) = heads.by_table.get_mut(table)
            && is_current
            && head.first.as_deref() != first
        {
            *head = Head {
                since: version,
                first: first.map(<[u8]>::to_vec),
            };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_head_is_learnt_only_from_the_current_state_and_used_only_for_later_ones() {
        let (heads, table) = (
            QueueHeads::default(),
            dctrl_ledger::queue_tables().next().unwrap(),
        );
        let key = |last: u8| [table, &[last]].concat();
        heads.around(Some(vec![]), || heads.found(table, heads.version(), None));
        heads.found(table, 0, None);
        assert_eq!(heads.start(table, 2), Some(table.to_vec()));

        heads.found(table, 2, Some(&key(7)));
        assert_eq!(heads.start(table, 2), Some(key(7)));
        assert_eq!(heads.start(table, 1), Some(table.to_vec()));
        heads.around(Some(vec![(table, key(9)), (table, key(5))]), || {
            assert_eq!(heads.start(table, 2), Some(key(5)));
        });

        heads.found(table, 4, None);
        assert_eq!(heads.start(table, 4), None);
        heads.around(None, || ());
        assert_eq!(heads.start(table, 6), Some(table.to_vec()));
    }
}
