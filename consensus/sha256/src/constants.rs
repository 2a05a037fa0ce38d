//! The constants of SHA-256, computed from their definition.

/// The first 32 bits of the fractions of the square roots of the first primes, and of the cube roots.
pub(crate) const START: [u32; 8] = roots(2);
pub(crate) const ROUNDS: [u32; 64] = roots(3);

const fn roots<const N: usize>(degree: u32) -> [u32; N] {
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
        roots[found] = root as u32;
        found += 1;
    }
    roots
}
