//! A small generator of pseudo-random numbers (Steele, Lea and Flood's
//! splitmix64), so that a seed names a graph for ever.

/// The generator.
#[derive(Debug, Clone)]
pub struct Prng(u64);

impl Prng {
    /// Starts at a seed.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Self(seed ^ 0x6a09_e667_f3bc_c908)
    }

    /// The next number.
    fn word(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// A number below `bound`, which is not 0.
    pub fn below(&mut self, bound: usize) -> usize {
        let bound = bound as u64;
        usize::try_from(self.word() % bound).unwrap_or(0)
    }

    /// Returns true with this probability, in percent.
    pub fn percent(&mut self, share: usize) -> bool {
        self.below(100) < share
    }
}
