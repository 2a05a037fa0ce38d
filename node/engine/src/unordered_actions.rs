//! The actions that this node has taken and that are not ordered yet, so that
//! whoever asks by id hears RECEIVED and not that there is no such action.
//!
//! Kept in memory only: RECEIVED promises nothing, and a restart forgets it.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Mutex, MutexGuard, PoisonError},
};

/// Actions remembered at a time: more than the pool and the undecided events
/// hold in a flood. What comes beyond is ordered like the rest, but unknown here
/// until then.
const WAITING_MAX: usize = 262_144;

/// Bytes that one signer may have waiting: about a thousand ordinary actions, and a quarter of what
/// the pool holds while it is overrun.
const SIGNER_BYTES_MAX: usize = 256 << 10;

/// The list. An action leaves it when it has a receipt or when its expiry has
/// passed.
#[derive(Debug, Default)]
pub(crate) struct Waiting {
    lists: Mutex<Lists>,
}

#[derive(Debug, Default)]
struct Lists {
    actions: BTreeMap<[u8; 32], Entry>,
    by_expiry: BTreeSet<(u64, [u8; 32])>,
    /// The bytes that each signer has waiting.
    by_signer: BTreeMap<String, usize>,
}

#[derive(Debug)]
struct Entry {
    expires_at_ms: u64,
    /// Its signer, and the bytes of all its copies, if it counts against one.
    charged: Option<(String, usize)>,
}

impl Waiting {
    /// Notes an action that is about to be handed on; whether it is new here.
    pub(crate) fn add(&self, id: [u8; 32], expires_at_ms: u64) -> bool {
        let mut lists = self.lock();
        if lists.actions.len() >= WAITING_MAX || lists.actions.contains_key(&id) {
            return false;
        }
        let charged = None;
        lists.actions.insert(
            id,
            Entry {
                expires_at_ms,
                charged,
            },
        );
        lists.by_expiry.insert((expires_at_ms, id));
        true
    }

    /// Counts a copy of a waiting action against its signer, until the action leaves the list.
    /// Returns false if the signer has too much waiting already.
    pub(crate) fn charge(&self, id: &[u8; 32], signer: &str, bytes: usize) -> bool {
        let lists = &mut *self.lock();
        if lists.by_signer.get(signer).unwrap_or(&0) + bytes > SIGNER_BYTES_MAX {
            return false;
        }
        if let Some(entry) = lists.actions.get_mut(id) {
            let (signer, own) = entry.charged.get_or_insert_with(|| (signer.to_owned(), 0));
            *own += bytes;
            *lists.by_signer.entry(signer.clone()).or_default() += bytes;
        }
        true
    }

    /// The action was not taken after all.
    pub(crate) fn withdraw(&self, id: &[u8; 32]) {
        self.lock().remove(id);
    }

    /// Whether the action waits here.
    pub(crate) fn has(&self, id: &[u8; 32]) -> bool {
        self.lock().actions.contains_key(id)
    }

    /// Whether nothing waits.
    pub(crate) fn is_empty(&self) -> bool {
        self.lock().actions.is_empty()
    }

    /// A block at this consensus time is durable in which these actions ended.
    pub(crate) fn ordered<'i>(&self, ids: impl IntoIterator<Item = &'i [u8]>, now_ms: u64) {
        let mut lists = self.lock();
        if lists.actions.is_empty() {
            return;
        }
        for id in ids {
            lists.remove(id);
        }
        while let Some((expires_at_ms, id)) = lists.by_expiry.first().copied()
            && expires_at_ms <= now_ms
        {
            lists.remove(&id);
        }
    }

    fn lock(&self) -> MutexGuard<'_, Lists> {
        self.lists.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Lists {
    fn remove(&mut self, id: &[u8]) {
        let Some((id, entry)) = self.actions.remove_entry(id) else {
            return;
        };
        self.by_expiry.remove(&(entry.expires_at_ms, id));
        if let Some((signer, bytes)) = entry.charged
            && let Some(total) = self.by_signer.get_mut(&signer)
        {
            *total -= bytes;
            if *total == 0 {
                self.by_signer.remove(&signer);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_action_waits_until_it_is_ordered_or_void() {
        let waiting = Waiting::default();
        waiting.add([1; 32], 100);
        waiting.add([2; 32], 200);
        waiting.add([3; 32], 300);
        waiting.ordered([[1; 32].as_slice()], 50);
        assert!(!waiting.has(&[1; 32]));
        waiting.ordered([[9; 32].as_slice()], 200);
        assert!(!waiting.has(&[2; 32]), "its expiry has passed");
        assert!(waiting.has(&[3; 32]));
    }

    #[test]
    fn what_was_not_taken_is_waited_for_no_more_and_a_second_copy_is_not_new() {
        let waiting = Waiting::default();
        assert!(waiting.add([1; 32], 100));
        assert!(!waiting.add([1; 32], 100), "it waits already");
        waiting.withdraw(&[1; 32]);
        assert!(waiting.is_empty() && waiting.lock().by_expiry.is_empty());
    }

    #[test]
    fn one_signer_cannot_fill_the_pool_even_with_copies_of_one_action() {
        let (waiting, half) = (Waiting::default(), SIGNER_BYTES_MAX / 2);
        for id in 1..=3 {
            waiting.add([id; 32], 100);
        }
        assert!(waiting.charge(&[1; 32], "member/bob", half));
        assert!(waiting.charge(&[1; 32], "member/bob", half));
        assert!(!waiting.charge(&[2; 32], "member/bob", 1));
        assert!(waiting.charge(&[3; 32], "member/alice", half));
        waiting.ordered([[1; 32].as_slice()], 50);
        assert!(waiting.charge(&[2; 32], "member/bob", SIGNER_BYTES_MAX));
        waiting.ordered([], 100);
        assert!(waiting.lock().by_signer.is_empty());
    }

    #[test]
    fn the_list_is_bounded_and_loses_nothing_that_it_holds() {
        let waiting = Waiting::default();
        let id = |number: usize| {
            let mut id = [0; 32];
            id[..8].copy_from_slice(&number.to_be_bytes());
            id
        };
        for number in 0..=WAITING_MAX {
            waiting.add(id(number), 1);
        }
        assert!(waiting.has(&id(0)) && !waiting.has(&id(WAITING_MAX)));
        waiting.ordered([], 1);
        assert!(!waiting.has(&id(0)));
        assert!(waiting.lock().by_expiry.is_empty());
    }
}
