//! Two messages at once, with the SHA instructions of x86.

use std::arch::x86_64::{
    __m128i, _mm_add_epi32, _mm_alignr_epi8, _mm_extract_epi32, _mm_set_epi32, _mm_set_epi64x,
    _mm_sha256msg1_epu32, _mm_sha256msg2_epu32, _mm_sha256rnds2_epu32, _mm_shuffle_epi8,
    _mm_shuffle_epi32,
};

use crate::constants::ROUNDS;
use crate::lanes::{Block, State};

/// The words a, b, e, f and the words c, d, g, h, as the instructions want them.
type Packed = [__m128i; 2];

#[target_feature(enable = "sha,sse4.1")]
fn pack(state: State) -> Packed {
    let [a, b, c, d, e, f, g, h] = state.map(u32::cast_signed);
    [_mm_set_epi32(a, b, e, f), _mm_set_epi32(c, d, g, h)]
}

#[target_feature(enable = "sha,sse4.1")]
fn unpack([abef, cdgh]: Packed) -> State {
    let words = [
        _mm_extract_epi32::<3>(abef),
        _mm_extract_epi32::<2>(abef),
        _mm_extract_epi32::<3>(cdgh),
        _mm_extract_epi32::<2>(cdgh),
        _mm_extract_epi32::<1>(abef),
        _mm_extract_epi32::<0>(abef),
        _mm_extract_epi32::<1>(cdgh),
        _mm_extract_epi32::<0>(cdgh),
    ];
    words.map(i32::cast_unsigned)
}

/// Four words of a block.
#[target_feature(enable = "sha,sse4.1")]
#[inline]
fn words(block: &Block, quarter: usize) -> __m128i {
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
        let [k0, k1, k2, k3] = const { ROUNDS.as_chunks::<4>().0[$at] }.map(u32::cast_signed);
        let sum = _mm_add_epi32($w[$at % 4], _mm_set_epi32(k3, k2, k1, k0));
        $state[1] = _mm_sha256rnds2_epu32($state[1], $state[0], sum);
        $state[0] = _mm_sha256rnds2_epu32($state[0], $state[1], _mm_shuffle_epi32::<0x0E>(sum));
    };
}

/// Takes in the blocks of both lanes.
#[target_feature(enable = "sha,sse4.1")]
pub(crate) fn compress(states: &mut [State; 2], [ones, others]: [&[Block]; 2]) {
    let all = |block| {
        [
            words(block, 0),
            words(block, 1),
            words(block, 2),
            words(block, 3),
        ]
    };
    let add = |a: Packed, b: Packed| [_mm_add_epi32(a[0], b[0]), _mm_add_epi32(a[1], b[1])];
    let mut both = [pack(states[0]), pack(states[1])];
    for (v, w) in ones.iter().zip(others) {
        let ([mut one, mut other], mut v, mut w) = (both, all(v), all(w));
        rounds!(one v, other w, 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15);
        both = [add(both[0], one), add(both[1], other)];
    }
    *states = [unpack(both[0]), unpack(both[1])];
}
