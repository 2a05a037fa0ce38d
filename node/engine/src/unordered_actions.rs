//! The actions that this node has taken and that are not ordered yet, so that
//! whoever asks by id hears RECEIVED and not that there is no such action.
//!
//! Kept in memory only: RECEIVED promises nothing, and a restart forgets it.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    sync::{Mutex, MutexGuard, PoisonError},
    time::{Duration, Instant},
};

/// Actions remembered at a time: more than the pool and the undecided events
/// hold in a flood. What comes beyond is ordered like the rest, but unknown here
/// until then.
const WAITING_MAX: usize = 262_144;

/// Bytes that one signer may have waiting: about a thousand ordinary actions, and a quarter of what
/// the pool holds while it is overrun.
const SIGNER_BYTES_MAX: usize = 256 << 10;

/// The node is overloaded once it has more actions waiting than it got ordered in this time, which
/// is about as long as a new one would wait.
const DELAY_MAX: Duration = Duration::from_millis(300);

/// With fewer waiting it never is, so that a burst or a short stall refuses nothing.
const OVERLOAD_MIN: usize = 256;

/// What each key may have waiting even then, so that one signer's flood refuses nobody else.
const KEY_ACTIONS_MIN: usize = 4;

/// An action that has waited this long is no longer load. It may have been ordered without a receipt,
/// because its key was revoked, and then it stays in the list until it expires.
const LOAD_LASTS: Duration = Duration::from_secs(10);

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
    /// The actions that count as load, by when they came, with their keys.
    load: BTreeMap<(Instant, [u8; 32]), Vec<u8>>,
    /// How many of those each key has.
    by_key: BTreeMap<Vec<u8>, usize>,
    /// When how many of them were ordered lately.
    ordered: VecDeque<(Instant, usize)>,
}

#[derive(Debug)]
struct Entry {
    expires_at_ms: u64,
    came: Instant,
    /// Its signer, and the bytes of all its copies, if it counts against one.
    charged: Option<(String, usize)>,
}

impl Waiting {
    /// For the key of each action that has come, whether there is room for it.
    pub(crate) fn have_room<'k>(
        &self,
        keys: impl Iterator<Item = &'k [u8]>,
        now: Instant,
    ) -> Vec<bool> {
        let mut lists = self.lock();
        while let Some((&oldest, _)) = lists.load.first_key_value()
            && oldest.0 + LOAD_LASTS < now
        {
            lists.unload(oldest);
        }
        let recent = lists.ordered.iter().filter(|(at, _)| now < *at + DELAY_MAX);
        let most = recent
            .map(|(_, count)| count)
            .sum::<usize>()
            .max(OVERLOAD_MIN);
        let (mut waiting, mut added) = (lists.load.len(), BTreeMap::new());
        let has_room = |key: &'k [u8]| {
            let own = added
                .entry(key)
                .or_insert_with(|| lists.by_key.get(key).copied().unwrap_or(0));
            let has_room = waiting < most || *own < KEY_ACTIONS_MIN;
            waiting += usize::from(has_room);
            *own += usize::from(has_room);
            has_room
        };
        keys.map(has_room).collect()
    }

    /// Notes an action that is about to be handed on; whether it is new here.
    pub(crate) fn add(&self, id: [u8; 32], key: &[u8], expires_at_ms: u64) -> bool {
        let mut lists = self.lock();
        if lists.actions.len() >= WAITING_MAX || lists.actions.contains_key(&id) {
            return false;
        }
        let came = Instant::now();
        lists.load.insert((came, id), key.to_vec());
        *lists.by_key.entry(key.to_vec()).or_default() += 1;
        let charged = None;
        lists.actions.insert(
            id,
            Entry {
                expires_at_ms,
                came,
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
        let (before, now) = (lists.actions.len(), Instant::now());
        for id in ids {
            lists.remove(id);
        }
        let count = before - lists.actions.len();
        lists.ordered.push_back((now, count));
        while lists
            .ordered
            .pop_front_if(|(at, _)| *at + DELAY_MAX < now)
            .is_some()
        {}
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
    fn unload(&mut self, action: (Instant, [u8; 32])) {
        if let Some(key) = self.load.remove(&action)
            && let Some(count) = self.by_key.get_mut(&key)
        {
            *count -= 1;
            if *count == 0 {
                self.by_key.remove(&key);
            }
        }
    }

    fn remove(&mut self, id: &[u8]) {
        let Some((id, entry)) = self.actions.remove_entry(id) else {
            return;
        };
        self.by_expiry.remove(&(entry.expires_at_ms, id));
        self.unload((entry.came, id));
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
        waiting.add([1; 32], b"key", 100);
        waiting.add([2; 32], b"key", 200);
        waiting.add([3; 32], b"key", 300);
        waiting.ordered([[1; 32].as_slice()], 50);
        assert!(!waiting.has(&[1; 32]));
        waiting.ordered([[9; 32].as_slice()], 200);
        assert!(!waiting.has(&[2; 32]), "its expiry has passed");
        assert!(waiting.has(&[3; 32]));
    }

    #[test]
    fn what_was_not_taken_is_waited_for_no_more_and_a_second_copy_is_not_new() {
        let waiting = Waiting::default();
        assert!(waiting.add([1; 32], b"key", 100));
        assert!(!waiting.add([1; 32], b"key", 100), "it waits already");
        waiting.withdraw(&[1; 32]);
        assert!(waiting.is_empty() && waiting.lock().by_expiry.is_empty());
    }

    #[test]
    fn one_signer_cannot_fill_the_pool_even_with_copies_of_one_action() {
        let (waiting, half) = (Waiting::default(), SIGNER_BYTES_MAX / 2);
        for id in 1..=3 {
            waiting.add([id; 32], b"key", 100);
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
            waiting.add(id(number), b"key", 1);
        }
        assert!(waiting.has(&id(0)) && !waiting.has(&id(WAITING_MAX)));
        waiting.ordered([], 1);
        assert!(!waiting.has(&id(0)));
        assert!(waiting.lock().by_expiry.is_empty());
    }

    #[test]
    fn a_flood_is_refused_beyond_what_was_ordered_lately_and_other_keys_are_not() {
        let (waiting, start) = (Waiting::default(), Instant::now());
        let room = |key: &[u8], now| {
            let all = waiting.have_room(std::iter::repeat_n(key, 2_000), now);
            all.into_iter().filter(|has_room| *has_room).count()
        };
        assert_eq!(room(b"flood", start), OVERLOAD_MIN);
        let ids = Vec::from_iter((0..1_300_u16).map(|at| [at.to_be_bytes(); 16].concat()));
        for id in &ids {
            waiting.add(id.clone().try_into().unwrap(), b"flood", u64::MAX);
        }
        assert_eq!(
            (room(b"flood", start), room(b"buyer", start)),
            (0, KEY_ACTIONS_MIN)
        );
        waiting.ordered(ids[..1_000].iter().map(Vec::as_slice), 0);
        assert_eq!(room(b"flood", start), 700);
        assert_eq!(room(b"flood", Instant::now() + DELAY_MAX), 0);
        assert_eq!(
            room(b"flood", Instant::now() + 2 * LOAD_LASTS),
            OVERLOAD_MIN,
            "the rest ended without receipts"
        );
        assert!(waiting.lock().by_key.is_empty());
    }
}
