//! Several messages at once, with one word of each in a vector register. The names are those of
//! FIPS 180-4, section 6.2.2.

#[cfg_attr(target_arch = "x86_64", path = "wide/avx2.rs")]
#[cfg_attr(target_arch = "aarch64", path = "wide/neon.rs")]
mod vector;

use std::array;

use crate::constants::ROUNDS;
use crate::lanes::{Block, State};
use vector::{LANES, add, and, choose, from_words, or, rotate, shift, to_words, xor};

/// Takes in the blocks of all lanes.
#[cfg_attr(target_arch = "x86_64", target_feature(enable = "avx2"))]
#[cfg_attr(target_arch = "aarch64", target_feature(enable = "neon"))]
pub(crate) fn compress(states: &mut [State; LANES], blocks: [&[Block]; LANES]) {
    let mut sums = [from_words([0; LANES]); 8];
    for (word, sum) in sums.iter_mut().enumerate() {
        *sum = from_words(column(states, word));
    }
    let xor3 = |x, y, z| xor(xor(x, y), z);
    let mut w = [sums[0]; 64];
    for at in 0..blocks[0].len() {
        for (next, words) in w.iter_mut().zip(&message_words(blocks, at)) {
            *next = from_words(*words);
        }
        for t in 16..64 {
            let (x, y) = (w[t - 15], w[t - 2]);
            let sigma0 = xor3(rotate::<7, 25>(x), rotate::<18, 14>(x), shift::<3>(x));
            let sigma1 = xor3(rotate::<17, 15>(y), rotate::<19, 13>(y), shift::<10>(y));
            w[t] = add(add(w[t - 16], w[t - 7]), add(sigma0, sigma1));
        }
        let mut after = sums;
        for (constant, word) in ROUNDS.iter().zip(&w) {
            let [a, b, c, d, e, f, g, h] = after;
            let sigma0 = xor3(rotate::<2, 30>(a), rotate::<13, 19>(a), rotate::<22, 10>(a));
            let sigma1 = xor3(rotate::<6, 26>(e), rotate::<11, 21>(e), rotate::<25, 7>(e));
            let known = add(h, add(*word, from_words([*constant; LANES])));
            let t1 = add(add(known, choose(e, f, g)), sigma1);
            let t2 = add(sigma0, or(and(a, b), and(c, or(a, b))));
            after = [add(t1, t2), a, b, c, add(d, t1), e, f, g];
        }
        for (sum, more) in sums.iter_mut().zip(after) {
            *sum = add(*sum, more);
        }
    }
    let sums = sums.map(to_words);
    *states = array::from_fn(|lane| column(&sums, lane));
}

fn column<const N: usize, const M: usize>(rows: &[[u32; M]; N], at: usize) -> [u32; N] {
    array::from_fn(|row| rows[row][at])
}

/// The sixteen words of each lane's block at a position.
fn message_words(blocks: [&[Block]; LANES], at: usize) -> [[u32; LANES]; 16] {
    let mut all = [[0; LANES]; 16];
    for (lane, own) in blocks.iter().enumerate() {
        for (words, bytes) in all.iter_mut().zip(own[at].as_chunks().0) {
            words[lane] = u32::from_be_bytes(*bytes);
        }
    }
    all
}
