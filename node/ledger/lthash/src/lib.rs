//! LtHash, the hash of the ledger's state.
//!
//! The state is a set of (key, value) entries. Each entry is expanded by
//! BLAKE3 to 1024 lanes of 16 bits, and the accumulator is the lane-wise sum
//! of all entries: adding or removing one costs the same however large the
//! state is, and the order of changes does not matter. Bellare and Micciancio,
//! "A new paradigm for collision-free hashing" (1997); Lewi, Kim, Maykov and
//! Weis, "Securing update propagation with homomorphic hashing" (2019).
//!
//! It is a crate of its own so that it can be optimised in development builds too.

#[cfg(target_arch = "x86_64")]
mod wide;

use std::sync::LazyLock;

use blake3::hazmat::{ContextKey, HasherExt, hash_derive_key_context};

/// Lanes of the accumulator; 1024 of 16 bits give 200 bits of security.
const LANES: usize = 1024;

/// Sum of the expansions of all entries.
#[derive(Clone, PartialEq, Eq)]
pub struct Accumulator([u16; LANES]);

impl Accumulator {
    /// The accumulator of an empty state.
    pub const EMPTY: Self = Self([0; LANES]);

    /// Reads what [`Self::to_bytes`] wrote. Returns nothing if the length is wrong.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let mut lanes = Self::EMPTY;
        for (lane, pair) in lanes.0.iter_mut().zip(bytes.chunks_exact(2)) {
            *lane = u16::from_le_bytes([pair[0], pair[1]]);
        }
        (bytes.len() == 2 * LANES).then_some(lanes)
    }

    /// The lanes, each in little-endian order.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        self.0.iter().flat_map(|lane| lane.to_le_bytes()).collect()
    }

    /// Adds an entry.
    pub fn add(&mut self, key: &[u8], value: &[u8]) {
        for (lane, term) in self.0.iter_mut().zip(&expand(key, value)) {
            *lane = lane.wrapping_add(u16::from_le_bytes(*term));
        }
    }

    /// Removes an entry that was added.
    pub fn remove(&mut self, key: &[u8], value: &[u8]) {
        for (lane, term) in self.0.iter_mut().zip(&expand(key, value)) {
            *lane = lane.wrapping_sub(u16::from_le_bytes(*term));
        }
    }

    /// A short hash of the lanes.
    #[must_use]
    pub fn digest(&self) -> [u8; 32] {
        blake3::derive_key("dctrl 2026 state digest", &self.to_bytes())
    }
}

/// An entry's lanes. The key's length comes first, so that no two entries
/// share their bytes.
fn expand(key: &[u8], value: &[u8]) -> [[u8; 2]; LANES] {
    let mut lanes = [[0; 2]; LANES];
    derive(
        &[&(key.len() as u64).to_le_bytes(), key, value],
        lanes.as_flattened_mut(),
    );
    lanes
}

fn derive(parts: &[&[u8]], bytes: &mut [u8]) {
    static KEY: LazyLock<ContextKey> =
        LazyLock::new(|| hash_derive_key_context("dctrl 2026 state entry"));
    // With AVX-512, the `blake3` crate is faster than `wide`.
    #[cfg(target_arch = "x86_64")]
    if !std::arch::is_x86_feature_detected!("avx512vl") && wide::derive(&KEY, parts, bytes) {
        return;
    }
    let mut hasher = blake3::Hasher::new_from_context_key(&KEY);
    for part in parts {
        hasher.update(part);
    }
    hasher.finalize_xof().fill(bytes);
}
