//! The vector instructions of 64-bit Arm processors.

pub(super) use std::arch::aarch64::{
    uint32x4_t as Vector, vaddq_u32 as add, vandq_u32 as and, veorq_u32 as xor, vorrq_u32 as or,
    vshrq_n_u32 as shift,
};
use std::arch::aarch64::{vbslq_u32, vshlq_n_u32, vsriq_n_u32};

pub(crate) const LANES: usize = 4;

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
#[target_feature(enable = "neon")]
pub(super) fn rotate<const RIGHT: i32, const LEFT: i32>(x: Vector) -> Vector {
    vsriq_n_u32::<RIGHT>(vshlq_n_u32::<LEFT>(x), x)
}

/// The bits of `one` where `mask` has a one, and those of `zero` elsewhere.
#[target_feature(enable = "neon")]
pub(super) fn choose(mask: Vector, one: Vector, zero: Vector) -> Vector {
    vbslq_u32(mask, one, zero)
}
