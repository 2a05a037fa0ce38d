//! Keeps things between two requests of one person, such as an upload until it is reviewed.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::{Duration, Instant},
};

const LIFE: Duration = Duration::from_secs(60 * 60);
/// What an entry counts at least, which limits their number.
const ENTRY_BYTES_MIN: usize = 4 << 10;

/// A bounded store. The oldest entries make room for new ones.
pub(crate) struct Memory<T> {
    entries: Mutex<VecDeque<Entry<T>>>,
    per_owner_max: usize,
    bytes_max: usize,
}

struct Entry<T> {
    id: String,
    /// Whoever may have it back: a key, or what [`owner`] makes of a name.
    owner: [u8; 32],
    at: Instant,
    bytes: usize,
    value: Arc<T>,
}

/// The owner that has this name.
pub(crate) fn owner(name: &str) -> [u8; 32] {
    let digest = ring::digest::digest(&ring::digest::SHA256, name.as_bytes());
    digest.as_ref().try_into().unwrap_or_default()
}

impl<T> Memory<T> {
    pub(crate) fn new(per_owner_max: usize, bytes_max: usize) -> Self {
        Self {
            entries: Mutex::default(),
            per_owner_max,
            bytes_max,
        }
    }

    fn lock(&self) -> MutexGuard<'_, VecDeque<Entry<T>>> {
        let mut entries = self.entries.lock().unwrap_or_else(PoisonError::into_inner);
        entries.retain(|entry| entry.at.elapsed() < LIFE);
        entries
    }

    /// Adds or replaces an entry. `bytes` is about how large it is.
    pub(crate) fn put(&self, owner: [u8; 32], id: &str, bytes: usize, value: T) -> Arc<T> {
        let (mut entries, value) = (self.lock(), Arc::new(value));
        entries.retain(|entry| (entry.owner, entry.id.as_str()) != (owner, id));
        entries.push_front(Entry {
            id: id.to_owned(),
            owner,
            at: Instant::now(),
            bytes: bytes.max(ENTRY_BYTES_MIN),
            value: Arc::clone(&value),
        });
        let (mut own, mut total) = (0, 0);
        entries.retain(|entry| {
            own += usize::from(entry.owner == owner);
            let is_kept = entry.owner != owner || own <= self.per_owner_max;
            total += if is_kept { entry.bytes } else { 0 };
            is_kept && total <= self.bytes_max
        });
        value
    }

    pub(crate) fn get(&self, owner: [u8; 32], id: &str) -> Option<Arc<T>> {
        let entries = self.lock();
        let found = entries
            .iter()
            .find(|entry| (entry.owner, entry.id.as_str()) == (owner, id));
        found.map(|entry| Arc::clone(&entry.value))
    }

    /// Whether one more entry of this owner would displace one of theirs.
    pub(crate) fn is_full_for(&self, owner: [u8; 32]) -> bool {
        self.lock()
            .iter()
            .filter(|entry| entry.owner == owner)
            .count()
            >= self.per_owner_max
    }

    /// Finds an entry by its id alone, for ids that only the right person can know.
    pub(crate) fn get_of_anybody(&self, id: &str) -> Option<Arc<T>> {
        let entries = self.lock();
        entries
            .iter()
            .find(|entry| entry.id == id)
            .map(|entry| Arc::clone(&entry.value))
    }

    /// Removes and returns the newest entry of an owner.
    pub(crate) fn take(&self, owner: [u8; 32]) -> Option<Arc<T>> {
        let mut entries = self.lock();
        let at = entries.iter().position(|entry| entry.owner == owner)?;
        entries.remove(at).map(|entry| entry.value)
    }
}

impl Memory<()> {
    /// Counts one more use by an owner in this hour. False if they have had all of theirs.
    pub(crate) fn count(&self, owner: [u8; 32]) -> bool {
        let has_room = !self.is_full_for(owner);
        if has_room {
            self.put(owner, &hex::encode(dctrl_auth::fresh_request_id()), 0, ());
        }
        has_room
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_owner_displaces_their_own_entries_first_and_reads_no_others() {
        let memory = Memory::new(2, 4 * ENTRY_BYTES_MIN);
        memory.put([1; 32], "kept", 0, ());
        for id in ["a", "b", "c", "d", "e"] {
            memory.put([2; 32], id, 0, ());
        }
        assert!(memory.get([1; 32], "kept").is_some() && memory.get([2; 32], "kept").is_none());
        assert!(memory.get([2; 32], "d").is_some() && memory.get([2; 32], "c").is_none());
        memory.put([3; 32], "large", 2 * ENTRY_BYTES_MIN, ());
        assert!(memory.get([1; 32], "kept").is_none());
    }
}
