//! The long output of BLAKE3, eight blocks at a time.
//!
//! The crate makes one after the other unless the processor has AVX-512, and each changed row of the
//! state needs 32. The bytes are the crate's, which the test here holds it to. The names are those of
//! "BLAKE3: one function, fast everywhere" (O'Connor, Aumasson, Neves and Wilcox-O'Hearn, 2020), section 2.

use std::arch::is_x86_feature_detected;
use std::arch::x86_64::{
    __m256i, _mm256_add_epi32, _mm256_extract_epi64, _mm256_or_si256, _mm256_set1_epi32,
    _mm256_setr_epi32, _mm256_slli_epi32, _mm256_srli_epi32, _mm256_xor_si256,
};

use blake3::{BLOCK_LEN, CHUNK_LEN};

const IV: [u32; 4] = [0x6A09_E667, 0xBB67_AE85, 0x3C6E_F372, 0xA54F_F53A];
const PERMUTATION: [usize; 16] = [2, 6, 3, 10, 7, 0, 4, 13, 1, 11, 12, 5, 9, 14, 15, 8];

const CHUNK_START: u32 = 1;
const CHUNK_END: u32 = 2;
const ROOT: u32 = 8;
const DERIVE_KEY_MATERIAL: u32 = 64;

/// Bytes of eight blocks.
const STEP: usize = 8 * BLOCK_LEN;

/// Fills `out` with what is derived from the joined `parts` under the key of a context. False if
/// that is left to the crate: on another processor, for more than one chunk, and for a part of a step.
#[allow(unsafe_code, reason = "instructions are chosen when the program runs")]
pub(super) fn derive(key: &[u8; 32], parts: &[&[u8]], out: &mut [u8]) -> bool {
    let length: usize = parts.iter().map(|part| part.len()).sum();
    let fits = (1..=CHUNK_LEN).contains(&length)
        && out.len().is_multiple_of(STEP)
        && is_x86_feature_detected!("avx2");
    if fits {
        // SAFETY: the processor has AVX2.
        unsafe { of_chunk(key, &parts.concat(), out) };
    }
    fits
}

#[target_feature(enable = "avx2")]
fn of_chunk(key: &[u8; 32], chunk: &[u8], out: &mut [u8]) {
    let mut chaining: [__m256i; 8] = words(key);
    let mut flags = DERIVE_KEY_MATERIAL | CHUNK_START;
    let (before, last) = chunk.split_at((chunk.len() - 1) / BLOCK_LEN * BLOCK_LEN);
    for block in before.chunks(BLOCK_LEN) {
        let state = compress(&chaining, &words(block), all(0), BLOCK_LEN, flags);
        chaining.copy_from_slice(&state[..8]);
        flags = DERIVE_KEY_MATERIAL;
    }
    let (block, flags) = (words(last), flags | CHUNK_END | ROOT);
    let mut counters = _mm256_setr_epi32(0, 1, 2, 3, 4, 5, 6, 7);
    for eight in out.as_chunks_mut::<STEP>().0 {
        let state = compress(&chaining, &block, counters, last.len(), flags);
        for (at, word) in state.into_iter().enumerate() {
            let pairs = [
                _mm256_extract_epi64::<0>(word),
                _mm256_extract_epi64::<1>(word),
                _mm256_extract_epi64::<2>(word),
                _mm256_extract_epi64::<3>(word),
            ];
            for (pair, two) in pairs
                .into_iter()
                .zip(eight.as_chunks_mut::<{ 2 * BLOCK_LEN }>().0)
            {
                let bytes = pair.to_le_bytes();
                two[4 * at..][..4].copy_from_slice(&bytes[..4]);
                two[BLOCK_LEN + 4 * at..][..4].copy_from_slice(&bytes[4..]);
            }
        }
        counters = _mm256_add_epi32(counters, all(8));
    }
}

#[target_feature(enable = "avx2")]
fn all(word: u32) -> __m256i {
    _mm256_set1_epi32(word.cast_signed())
}

/// Each in all eight places; zeros behind the bytes.
#[target_feature(enable = "avx2")]
fn words<const N: usize>(bytes: &[u8]) -> [__m256i; N] {
    let mut padded = [[0; 4]; N];
    padded.as_flattened_mut()[..bytes.len()].copy_from_slice(bytes);
    let mut words = [all(0); N];
    for (word, bytes) in words.iter_mut().zip(padded) {
        *word = all(u32::from_le_bytes(bytes));
    }
    words
}

/// The quarter-round, written out so that the state stays in registers.
macro_rules! g {
    ($v:ident, $a:literal $b:literal $c:literal $d:literal, $x:expr, $y:expr) => {
        g!(half $v, $a $b $c $d, $x, 16 12);
        g!(half $v, $a $b $c $d, $y, 8 7);
    };
    (half $v:ident, $a:literal $b:literal $c:literal $d:literal, $m:expr, $r:literal $s:literal) => {
        $v[$a] = _mm256_add_epi32(_mm256_add_epi32($v[$a], $m), $v[$b]);
        $v[$d] = g!(right _mm256_xor_si256($v[$d], $v[$a]), $r);
        $v[$c] = _mm256_add_epi32($v[$c], $v[$d]);
        $v[$b] = g!(right _mm256_xor_si256($v[$b], $v[$c]), $s);
    };
    (right $word:expr, $bits:literal) => {{
        let word = $word;
        _mm256_or_si256(_mm256_srli_epi32::<$bits>(word), _mm256_slli_epi32::<{ 32 - $bits }>(word))
    }};
}

/// Which word of the block stands where, in each round.
const SCHEDULE: [[usize; 16]; 7] = {
    let mut rounds = [[0; 16]; 7];
    let mut at = 0;
    while at < 7 * 16 {
        let (round, position) = (at / 16, at % 16);
        rounds[round][position] = if round == 0 {
            position
        } else {
            rounds[round - 1][PERMUTATION[position]]
        };
        at += 1;
    }
    rounds
};

#[target_feature(enable = "avx2")]
fn compress(
    chaining: &[__m256i; 8],
    block: &[__m256i; 16],
    counters: __m256i,
    length: usize,
    flags: u32,
) -> [__m256i; 16] {
    let mut v = [all(0); 16];
    v[..8].copy_from_slice(chaining);
    [v[8], v[9], v[10], v[11]] = [all(IV[0]), all(IV[1]), all(IV[2]), all(IV[3])];
    [v[12], v[14], v[15]] = [counters, all(length as u32), all(flags)];
    for order in &SCHEDULE {
        let m = |position: usize| block[order[position] % 16];
        g!(v, 0 4 8 12, m(0), m(1));
        g!(v, 1 5 9 13, m(2), m(3));
        g!(v, 2 6 10 14, m(4), m(5));
        g!(v, 3 7 11 15, m(6), m(7));
        g!(v, 0 5 10 15, m(8), m(9));
        g!(v, 1 6 11 12, m(10), m(11));
        g!(v, 2 7 8 13, m(12), m(13));
        g!(v, 3 4 9 14, m(14), m(15));
    }
    for at in 0..8 {
        v[at] = _mm256_xor_si256(v[at], v[at + 8]);
        v[at + 8] = _mm256_xor_si256(v[at + 8], chaining[at]);
    }
    v
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_length_gives_the_bytes_of_the_crate_or_is_left_to_it() {
        let key = blake3::hazmat::hash_derive_key_context("a context");
        let mut input = [0; CHUNK_LEN + 2];
        for length in 0..input.len() {
            let (mut ours, mut theirs) = ([0; 2048], [0; 2048]);
            let mut hasher = blake3::Hasher::new_derive_key("a context");
            hasher
                .update(&input[..length])
                .finalize_xof()
                .fill(&mut theirs);
            let (one, other) = input[..length].split_at(length / 3);
            let taken = derive(&key, &[one, other], &mut ours);
            let fits = length > 0 && length <= CHUNK_LEN;
            assert_eq!(taken, fits && is_x86_feature_detected!("avx2"));
            assert!(!taken || ours == theirs, "{length} bytes");
            input.copy_from_slice(&theirs[..CHUNK_LEN + 2]);
        }
    }
}
