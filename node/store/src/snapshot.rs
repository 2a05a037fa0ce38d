//! Read everything at one height.

use std::sync::OnceLock;

use dctrl_ledger::StateRead;
use rocksdb::perf::{PerfStatsLevel, set_perf_stats};
use rocksdb::{DBPinnableSlice, Direction, IteratorMode, ReadOptions};

use crate::columns::{self, cursor_key, key_number, number_key};
use crate::error::{StoreError, damaged, read_error};
use crate::limits::{ROSTER_STEPS_BYTES_MAX, ROSTER_STEPS_MAX};
use crate::store::Store;

/// A key and its value.
pub(crate) type Entry = (Box<[u8]>, Box<[u8]>);

/// An answer of [`Snapshot::roster_steps`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RosterSteps {
    /// Oldest first.
    pub steps: Vec<Vec<u8>>,
    /// There are more after the last one.
    pub more: bool,
}

/// The store as it was when the snapshot was taken.
///
/// As [`StateRead`] it has no way to report that the disk cannot be read, and
/// a ledger that went on with a missing value would diverge from the other
/// nodes: the process then ends with a message. All other reads return errors.
pub struct Snapshot<'s> {
    store: &'s Store,
    snapshot: rocksdb::Snapshot<'s>,
    /// For reading one value in the snapshot; made once, since a block reads
    /// very many.
    one: ReadOptions,
    /// The column family of the state.
    state: &'static str,
    /// That of the queues' heads, before it was taken.
    version: u64,
    /// Its height, once a query has asked for the cache.
    executed: OnceLock<Option<u64>>,
}

impl<'s> Snapshot<'s> {
    pub(crate) fn new(
        store: &'s Store,
        snapshot: rocksdb::Snapshot<'s>,
        state: &'static str,
        version: u64,
    ) -> Self {
        // RocksDB counts each step of a read unless the thread says otherwise.
        set_perf_stats(PerfStatsLevel::Disable);
        let mut one = ReadOptions::default();
        one.set_snapshot(&snapshot);
        Self {
            store,
            snapshot,
            one,
            state,
            version,
            executed: OnceLock::new(),
        }
    }

    /// The height of the state: the last block that was executed. 0 is the
    /// state of genesis, `None` a store without one.
    ///
    /// # Errors
    /// If the disk cannot be read or holds invalid data.
    pub fn executed(&self) -> Result<Option<u64>, StoreError> {
        let Some(value) = self.read(columns::META, columns::EXECUTED_KEY)? else {
            return Ok(None);
        };
        let height = key_number(&value).ok_or_else(|| damaged(columns::META, 0))?;
        Ok(Some(height))
    }

    /// As [`Snapshot::executed`], with 0 before genesis too.
    ///
    /// # Errors
    /// If the disk cannot be read or holds invalid data.
    pub fn height(&self) -> Result<u64, StoreError> {
        Ok(self.executed()?.unwrap_or(0))
    }

    /// The first height whose block and outputs are kept; more than
    /// [`Snapshot::height`] if the state was just taken over from peers.
    ///
    /// # Errors
    /// If the disk cannot be read or holds invalid data.
    pub fn first_block(&self) -> Result<u64, StoreError> {
        let Some(value) = self.read(columns::META, columns::FIRST_BLOCK_KEY)? else {
            return Ok(1);
        };
        key_number(&value).ok_or_else(|| damaged(columns::META, 0))
    }

    /// The last height with a certificate; 0 for none.
    ///
    /// # Errors
    /// If the disk cannot be read or holds invalid data.
    pub fn final_height(&self) -> Result<u64, StoreError> {
        let what = columns::CERTIFICATES;
        let family = self.store.family(what);
        match self.snapshot.iterator_cf(family, IteratorMode::End).next() {
            Some(Ok((key, _))) => key_number(&key).ok_or_else(|| damaged(what, 0)),
            Some(Err(source)) => Err(read_error(what)(source)),
            None => Ok(0),
        }
    }

    /// The encoded header of a block.
    ///
    /// # Errors
    /// If the disk cannot be read.
    pub fn header(&self, height: u64) -> Result<Option<Vec<u8>>, StoreError> {
        self.read(columns::HEADERS, &number_key(height))
    }

    /// A block as it was committed. Of very old ones only the header is kept.
    ///
    /// # Errors
    /// If the disk cannot be read or holds invalid data.
    pub fn block(&self, height: u64) -> Result<Option<Vec<u8>>, StoreError> {
        match self.read(columns::BLOCKS, &number_key(height))? {
            Some(location) => self.store.read_block(height, &location),
            None => Ok(None),
        }
    }

    /// The encoded certificate of a block, if it is final here.
    ///
    /// # Errors
    /// If the disk cannot be read.
    pub fn certificate(&self, height: u64) -> Result<Option<Vec<u8>>, StoreError> {
        self.read(columns::CERTIFICATES, &number_key(height))
    }

    /// Changes of membership after roster `after`, oldest first, as they were
    /// committed; a bounded number of them.
    ///
    /// # Errors
    /// If the disk cannot be read or holds invalid data.
    pub fn roster_steps(&self, after: u64) -> Result<RosterSteps, StoreError> {
        let mut answer = RosterSteps::default();
        let mut bytes = 0;
        let Some(first) = after.checked_add(1) else {
            return Ok(answer);
        };
        let start = number_key(first);
        let entries = self.entries(columns::ROSTERS, &start, None);
        for (expected, entry) in (first..=u64::MAX).zip(entries) {
            let (key, step) = entry?;
            if key_number(&key) != Some(expected) {
                return Err(damaged(columns::ROSTERS, expected));
            }
            if answer.steps.len() >= ROSTER_STEPS_MAX || bytes >= ROSTER_STEPS_BYTES_MAX {
                answer.more = true;
                break;
            }
            bytes += step.len();
            answer.steps.push(step.into_vec());
        }
        Ok(answer)
    }

    /// A follower's cursor.
    ///
    /// # Errors
    /// If the disk cannot be read.
    pub fn cursor(&self, name: &str) -> Result<Option<Vec<u8>>, StoreError> {
        self.read(columns::META, &cursor_key(name))
    }

    /// What [`Batch::pinned`](crate::Batch::pinned) has kept.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn pinned(&self) -> Result<Vec<dctrl_consensus::Digest>, StoreError> {
        let bytes = self.cursor(columns::PINNED_CURSOR)?.unwrap_or_default();
        Ok(bytes
            .as_chunks()
            .0
            .iter()
            .copied()
            .map(dctrl_consensus::Digest)
            .collect())
    }

    pub(crate) fn store(&self) -> &Store {
        self.store
    }

    /// The column family of the state.
    pub(crate) fn state_name(&self) -> &'static str {
        self.state
    }

    pub(crate) fn read(
        &self,
        what: &'static str,
        key: &[u8],
    ) -> Result<Option<Vec<u8>>, StoreError> {
        let family = self.store.family(what);
        let found = self.store.db().get_pinned_cf_opt(family, key, &self.one);
        let found = found.map_err(read_error(what))?;
        Ok(found.map(|value| value.to_vec()))
    }

    /// Entries from `start` on, below `end` if there is one.
    pub(crate) fn entries<'a>(
        &'a self,
        what: &'static str,
        start: &[u8],
        end: Option<Vec<u8>>,
    ) -> impl Iterator<Item = Result<Entry, StoreError>> + use<'a, 's> {
        let mut options = ReadOptions::default();
        options.set_verify_checksums(true);
        if let Some(end) = end {
            options.set_iterate_upper_bound(end);
        }
        let mode = IteratorMode::From(start, Direction::Forward);
        let family = self.store.family(what);
        let entries = self.snapshot.iterator_cf_opt(family, options, mode);
        entries.map(move |entry| entry.map_err(read_error(what)))
    }
}

impl StateRead for Snapshot<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.read(self.state, key)
            .unwrap_or_else(|error| end_process(&error))
    }

    fn cache(&self) -> Option<(&dctrl_ledger::Cache, u64)> {
        let height = *self.executed.get_or_init(|| self.executed().ok().flatten());
        Some((self.store.cache(), height?))
    }

    fn get_all(&self, keys: &[&[u8]]) -> Vec<Option<Vec<u8>>> {
        let (db, family) = (self.store.db(), self.store.family(self.state));
        let found = db.batched_multi_get_cf_opt(family, keys.iter().copied(), false, &self.one);
        let value = |found: Result<Option<DBPinnableSlice<'_>>, _>| match found {
            Ok(value) => value.map(|value| value.to_vec()),
            Err(source) => end_process(&read_error(self.state)(source)),
        };
        found.into_iter().map(value).collect()
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        let heads = self.store.queue_heads();
        let Some(head) = heads.start(prefix, self.version).filter(|_| limit > 0) else {
            return Vec::new();
        };
        let mut options = ReadOptions::default();
        if let Some(end) = end_of(prefix) {
            options.set_iterate_upper_bound(end);
        }
        let mut cursor = self
            .snapshot
            .raw_iterator_cf_opt(self.store.family(self.state), options);
        cursor.seek(after.map_or(head.as_slice(), |after| after.max(&head)));
        let mut rows = Vec::new();
        while let Some((key, value)) = cursor.item() {
            if after != Some(key) {
                rows.push((key.to_vec(), value.to_vec()));
            }
            // One more step could lead over many deleted rows.
            if rows.len() == limit {
                break;
            }
            cursor.next();
        }
        if let Err(source) = cursor.status() {
            end_process(&read_error(self.state)(source));
        }
        if after.is_none() {
            heads.found(
                prefix,
                self.version,
                rows.first().map(|(key, _)| key.as_slice()),
            );
        }
        rows
    }
}

/// The first key that is greater than all keys with `prefix`, if there is one.
fn end_of(prefix: &[u8]) -> Option<Vec<u8>> {
    let last = prefix.iter().rposition(|byte| *byte != u8::MAX)?;
    let mut end = prefix[..=last].to_vec();
    end[last] += 1;
    Some(end)
}

type Ending = Box<dyn Fn(&StoreError) + Send + Sync>;
static ENDING: std::sync::OnceLock<Ending> = std::sync::OnceLock::new();

/// Sets how this process ends if a state cannot be read. If `end` returns, the process aborts.
pub fn when_unreadable(end: impl Fn(&StoreError) + Send + Sync + 'static) {
    drop(ENDING.set(Box::new(end)));
}

/// Ends the process at once: no destructor must write what was half read.
fn end_process(error: &StoreError) -> ! {
    tracing::error!(%error, "the state cannot be read; the process ends");
    eprintln!("The state cannot be read, so this node stops: {error}");
    if let Some(end) = ENDING.get() {
        end(error);
    }
    std::process::abort()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_end_of_a_prefix_is_the_next_key_of_its_length_or_shorter() {
        assert_eq!(end_of(b"ab"), Some(b"ac".to_vec()));
        assert_eq!(end_of(&[1, 255, 255]), Some(vec![2]));
        assert_eq!(end_of(&[255]), None);
        assert_eq!(end_of(b""), None);
    }
}
