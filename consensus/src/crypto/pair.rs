//! SHA-256 (FIPS 180-4) of two messages at once, with the SHA extensions of x86.
//!
//! Each round of one message waits for the round before, and the processor has room for those of another
//! in between. No library that we know offers that. The digests are ring's, which the test of
//! [`sha256_each`](super::sha256_each) holds them to.

use std::arch::is_x86_feature_detected;
use std::arch::x86_64::{
    __m128i, _mm_add_epi32, _mm_alignr_epi8, _mm_extract_epi64, _mm_set_epi32, _mm_set_epi64x,
    _mm_sha256msg1_epu32, _mm_sha256msg2_epu32, _mm_sha256rnds2_epu32, _mm_shuffle_epi8,
    _mm_shuffle_epi32,
};

use crate::id::Digest;

const BLOCK_BYTES: usize = 64;

/// The first 32 bits of the fractions of the square roots of the first primes, and of the cube roots.
const START: [i32; 8] = roots(2);
const ROUNDS: [i32; 64] = roots(3);

const fn roots<const N: usize>(degree: u32) -> [i32; N] {
    let (mut roots, mut found, mut number) = ([0; N], 0, 1_u128);
    while found < N {
        number += 1;
        let mut divisor = 2;
        while number % divisor != 0 {
            divisor += 1;
        }
        if divisor < number {
            continue;
        }
        let (mut root, mut bit) = (0_u128, 1 << 36);
        while bit > 0 {
            if (root | bit).pow(degree) <= number << (32 * degree) {
                root |= bit;
            }
            bit >>= 1;
        }
        roots[found] = root as i32;
        found += 1;
    }
    roots
}

/// The words a, b, e, f and the words c, d, g, h, as the instructions want them.
type State = [__m128i; 2];

/// One message on its way.
#[derive(Default)]
struct Lane {
    padded: Vec<u8>,
    /// Blocks that are hashed.
    done: usize,
    /// Where its digest goes; `None` where the lane has no message.
    digest_index: Option<usize>,
}

impl Lane {
    fn begin(&mut self, parts: &[&[u8]], digest_index: usize) {
        let length: usize = parts.iter().map(|part| part.len()).sum();
        let padded = (length + 9).next_multiple_of(BLOCK_BYTES);
        self.padded.clear();
        self.padded.reserve(padded);
        for part in parts {
            self.padded.extend_from_slice(part);
        }
        self.padded.push(0x80);
        self.padded.resize(padded - 8, 0);
        self.padded
            .extend_from_slice(&(8 * length as u64).to_be_bytes());
        (self.done, self.digest_index) = (0, Some(digest_index));
    }

    fn left(&self) -> Option<&[[u8; BLOCK_BYTES]]> {
        self.digest_index
            .map(|_| &self.padded.as_chunks().0[self.done..])
    }
}

/// The digest of each message; nothing, and no message is taken, on another processor.
#[allow(unsafe_code, reason = "instructions are chosen when the program runs")]
pub(super) fn each<'m, const N: usize>(
    messages: &mut impl Iterator<Item = [&'m [u8]; N]>,
) -> Option<Vec<Digest>> {
    let can = is_x86_feature_detected!("sha") && is_x86_feature_detected!("sse4.1");
    // SAFETY: the processor has these instructions.
    can.then(|| unsafe { in_pairs(messages) })
}

#[target_feature(enable = "sha,sse4.1")]
fn in_pairs<'m, const N: usize>(messages: &mut impl Iterator<Item = [&'m [u8]; N]>) -> Vec<Digest> {
    let [a, b, c, d, e, f, g, h] = START;
    let start = [_mm_set_epi32(a, b, e, f), _mm_set_epi32(c, d, g, h)];
    let mut digests = Vec::with_capacity(messages.size_hint().0);
    let (mut lanes, mut states) = (<[Lane; 2]>::default(), [start; 2]);
    loop {
        for (lane, state) in lanes.iter_mut().zip(&mut states) {
            if lane.digest_index.is_none()
                && let Some(parts) = messages.next()
            {
                lane.begin(&parts, digests.len());
                digests.push(Digest::ZERO);
                *state = start;
            }
        }
        // A lane without a message goes along with the other one.
        let (one, other) = (lanes[0].left(), lanes[1].left());
        let Some((one, other)) = one.or(other).zip(other.or(one)) else {
            return digests;
        };
        let blocks = one.len().min(other.len());
        compress(&mut states, one, other);
        for (lane, state) in lanes.iter_mut().zip(states) {
            lane.done += blocks;
            let is_over = lane.done * BLOCK_BYTES == lane.padded.len();
            if let Some(digest_index) = lane.digest_index.take_if(|_| is_over) {
                digests[digest_index] = digest(state);
            }
        }
    }
}

#[target_feature(enable = "sha,sse4.1")]
fn digest([abef, cdgh]: State) -> Digest {
    let pairs = [
        _mm_extract_epi64::<1>(abef),
        _mm_extract_epi64::<1>(cdgh),
        _mm_extract_epi64::<0>(abef),
        _mm_extract_epi64::<0>(cdgh),
    ];
    let mut digest = Digest::ZERO;
    digest
        .0
        .copy_from_slice(pairs.map(i64::to_be_bytes).as_flattened());
    digest
}

/// Four words of a block.
#[target_feature(enable = "sha,sse4.1")]
#[inline]
fn words(block: &[u8; BLOCK_BYTES], quarter: usize) -> __m128i {
    let half = |at: usize| i64::from_le_bytes(block.as_chunks().0[2 * quarter + at]);
    let big_endian = _mm_set_epi64x(0x0C0D_0E0F_0809_0A0B, 0x0405_0607_0001_0203);
    _mm_shuffle_epi8(_mm_set_epi64x(half(1), half(0)), big_endian)
}

/// Four rounds for each number, in both lanes, written out so that all stays in registers.
macro_rules! rounds {
    ($one:ident $v:ident, $other:ident $w:ident, $($at:literal)*) => {$(
        rounds!(lane $one $v $at);
        rounds!(lane $other $w $at);
    )*};
    (lane $state:ident $w:ident $at:literal) => {
        if $at >= 4 {
            let (second, third, last) = ($w[($at + 1) % 4], $w[($at + 2) % 4], $w[($at + 3) % 4]);
            let begun = _mm_sha256msg1_epu32($w[$at % 4], second);
            let sum = _mm_add_epi32(begun, _mm_alignr_epi8::<4>(last, third));
            $w[$at % 4] = _mm_sha256msg2_epu32(sum, last);
        }
        let [k0, k1, k2, k3] = const { ROUNDS.as_chunks::<4>().0[$at] };
        let sum = _mm_add_epi32($w[$at % 4], _mm_set_epi32(k3, k2, k1, k0));
        $state[1] = _mm_sha256rnds2_epu32($state[1], $state[0], sum);
        $state[0] = _mm_sha256rnds2_epu32($state[0], $state[1], _mm_shuffle_epi32::<0x0E>(sum));
    };
}

/// As many blocks as both have.
#[target_feature(enable = "sha,sse4.1")]
fn compress(states: &mut [State; 2], ones: &[[u8; BLOCK_BYTES]], others: &[[u8; BLOCK_BYTES]]) {
    let all = |block| {
        [
            words(block, 0),
            words(block, 1),
            words(block, 2),
            words(block, 3),
        ]
    };
    let add = |a: State, b: State| [_mm_add_epi32(a[0], b[0]), _mm_add_epi32(a[1], b[1])];
    for (v, w) in ones.iter().zip(others) {
        let ([mut one, mut other], mut v, mut w) = (*states, all(v), all(w));
        rounds!(one v, other w, 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15);
        *states = [add(states[0], one), add(states[1], other)];
    }
}
