//! Digest of the whole state, kept up with each change by [`dctrl_lthash`].
//!
//! The accumulator itself is kept under [`keys::DIGEST`], which it does not cover. If the
//! state has a [tree](super::tree), the digest is that of the accumulator's and the tree's root.

use dctrl_lthash::Accumulator;
use dctrl_proto::proof::state_digest;

use crate::core::{keys, tables};
use crate::{ChangeSet, Changed, Overlay, StateRead};

fn load(state: &dyn StateRead) -> Accumulator {
    state.get(keys::DIGEST).map_or(Accumulator::EMPTY, |bytes| {
        Accumulator::from_bytes(&bytes).expect("the digest's accumulator is not damaged")
    })
}

fn with_root(accumulator: &Accumulator, root: Option<Vec<u8>>) -> [u8; 32] {
    match root.and_then(|root| root.try_into().ok()) {
        Some(root) => state_digest(&accumulator.digest(), &root),
        None => accumulator.digest(),
    }
}

/// The changes of a block, with the new accumulator among them, and the digest
/// of the state with all of them carried out.
pub(crate) fn close(overlay: Overlay<'_>) -> (ChangeSet, [u8; 32]) {
    // What the block has read is not read again.
    let (mut changes, base) = overlay.into_parts();
    let digest = advance(&base, &mut changes);
    (changes, digest)
}

/// Digest of `base` with `changes` carried out; adds the new accumulator to
/// `changes`.
fn advance(base: &dyn StateRead, changes: &mut ChangeSet) -> [u8; 32] {
    let mut accumulator = load(base);
    for (key, value) in changes.iter() {
        development_assert!(key != keys::DIGEST);
        let before = base.get(key);
        if before == *value {
            continue;
        }
        if let Some(before) = before {
            accumulator.remove(key, &before);
        }
        if let Some(after) = value {
            accumulator.add(key, after);
        }
    }
    changes.insert(keys::DIGEST.to_vec(), Some(accumulator.to_bytes()));
    with_root(&accumulator, Changed::new(base, changes).get(keys::ROOT))
}

/// Digest of the whole state as its accumulator has it.
pub(crate) fn kept(state: &dyn StateRead) -> [u8; 32] {
    with_root(&load(state), state.get(keys::ROOT))
}

/// What a proof needs in addition to the tree's root.
pub(crate) fn rest(state: &dyn StateRead) -> [u8; 32] {
    load(state).digest()
}

/// What only those can know who have the whole state before the block.
pub(crate) fn secret(state: &dyn StateRead) -> [u8; 32] {
    blake3::derive_key(
        "dctrl 2026 state salt",
        &state.get(keys::DIGEST).unwrap_or_default(),
    )
}

/// Digest of the whole state, from every entry.
pub(crate) fn from_scratch(state: &dyn StateRead) -> [u8; 32] {
    let mut accumulator = Accumulator::EMPTY;
    for (key, value) in tables::walk(state, b"") {
        if key != keys::DIGEST {
            accumulator.add(&key, &value);
        }
    }
    with_root(&accumulator, state.get(keys::ROOT))
}

/// Computes the digest of a state received from other nodes. Add each entry once, in any order.
#[derive(Clone)]
pub struct StateDigest {
    sum: Accumulator,
    /// The accumulator that the state says it has.
    kept: Option<Vec<u8>>,
    root: Option<Vec<u8>>,
}

impl Default for StateDigest {
    fn default() -> Self {
        Self {
            sum: Accumulator::EMPTY,
            kept: None,
            root: None,
        }
    }
}

impl StateDigest {
    /// Adds one entry of the state.
    pub fn entry(&mut self, key: &[u8], value: &[u8]) {
        if key == keys::ROOT {
            self.root = Some(value.to_vec());
        }
        if key == keys::DIGEST {
            self.kept = Some(value.to_vec());
        } else {
            self.sum.add(key, value);
        }
    }

    /// The key and value that store the accumulator for the entries added so far.
    #[must_use]
    pub fn kept_entry(&self) -> (Vec<u8>, Vec<u8>) {
        (keys::DIGEST.to_vec(), self.sum.to_bytes())
    }

    /// The digest of all entries. Returns `None` if the stored accumulator does not match them,
    /// because the next block would then produce a wrong digest.
    #[must_use]
    pub fn finish(self) -> Option<[u8; 32]> {
        let kept = self.kept.unwrap_or_else(|| Accumulator::EMPTY.to_bytes());
        (kept == self.sum.to_bytes()).then(|| with_root(&self.sum, self.root))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::MemoryState;
    use proptest::prelude::*;

    fn changes() -> impl Strategy<Value = ChangeSet> {
        let key = proptest::collection::vec(97u8..100, 1..4);
        let value = proptest::option::of(proptest::collection::vec(any::<u8>(), 0..4));
        proptest::collection::btree_map(key, value, 0..12)
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(64))]
        #[test]
        fn the_kept_digest_is_the_digest_of_all_entries(
            blocks in proptest::collection::vec(changes(), 0..6)
        ) {
            let mut state = MemoryState::default();
            for mut block in blocks {
                let digest = advance(&state, &mut block);
                state.apply(&block);
                prop_assert_eq!(digest, from_scratch(&state));
                prop_assert_eq!(digest, kept(&state));
                let mut arriving = StateDigest::default();
                for (key, value) in tables::walk(&state, b"") {
                    arriving.entry(&key, &value);
                }
                prop_assert_eq!(Some(digest), arriving.finish());
            }
        }
    }

    #[test]
    fn bytes_moved_between_key_and_value_change_the_digest() {
        let of = |key: &[u8], value: &[u8]| {
            let mut changes = ChangeSet::from([(key.to_vec(), Some(value.to_vec()))]);
            advance(&MemoryState::default(), &mut changes)
        };
        assert_ne!(of(b"ab", b"c"), of(b"a", b"bc"));
        assert_ne!(of(b"a", b""), from_scratch(&MemoryState::default()));
    }
}
