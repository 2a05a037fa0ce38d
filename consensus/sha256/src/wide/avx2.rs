//! The vector instructions of x86 processors.

use std::arch::x86_64::_mm256_slli_epi32;
pub(super) use std::arch::x86_64::{
    __m256i as Vector, _mm256_add_epi32 as add, _mm256_and_si256 as and, _mm256_or_si256 as or,
    _mm256_srli_epi32 as shift, _mm256_xor_si256 as xor,
};

pub(crate) const LANES: usize = 8;

#[allow(unsafe_code, reason = "a register is an array of words")]
pub(super) fn from_words(words: [u32; LANES]) -> Vector {
    // SAFETY: both have the same size, and any bits are valid in both.
    unsafe { std::mem::transmute(words) }
}

#[allow(unsafe_code, reason = "a register is an array of words")]
pub(super) fn to_words(vector: Vector) -> [u32; LANES] {
    // SAFETY: as in `from_words`.
    unsafe { std::mem::transmute(vector) }
}

/// Rotates each word to the right. `LEFT` is what `RIGHT` lacks of 32.
#[target_feature(enable = "avx2")]
pub(super) fn rotate<const RIGHT: i32, const LEFT: i32>(x: Vector) -> Vector {
    or(shift::<RIGHT>(x), _mm256_slli_epi32::<LEFT>(x))
}

/// The bits of `one` where `mask` has a one, and those of `zero` elsewhere.
#[target_feature(enable = "avx2")]
pub(super) fn choose(mask: Vector, one: Vector, zero: Vector) -> Vector {
    xor(zero, and(mask, xor(one, zero)))
}
