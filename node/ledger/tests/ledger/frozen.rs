//! Neither a newer dependency nor a new action or field changes what a released version says.
//!
//! Most tests here feed seeded inputs to the ledger and compare a digest of all answers with the
//! one from the release. If such a test fails after an update, old blocks would get other digests:
//! adapt our code until it passes, or do not update. Never change the expected digest.

mod libraries;
mod payloads;
mod schema;
mod wording;

use ring::digest::{SHA256, digest};

/// Whether the build still uses this version of a crate, so that it can serve as the reference.
fn is_locked(name: &str, version: &str) -> bool {
    let lock = include_str!("../../../../Cargo.lock");
    lock.contains(&format!("name = \"{name}\"\nversion = \"{version}\"\n"))
}

#[track_caller]
fn assert_released(answers: &[String], expected: &str) {
    let found = digest(&SHA256, answers.join("\n").as_bytes());
    let found = hex::encode(&found.as_ref()[..8]);
    assert_eq!(found, expected, "this is not what the release answered");
}

/// Guards against inputs that miss a case.
#[track_caller]
fn assert_covers(answers: &[String], phrases: &[&str]) {
    let is_missing = |phrase: &&&str| !answers.iter().any(|answer| answer.contains(**phrase));
    let missing: Vec<_> = phrases.iter().filter(is_missing).collect();
    assert!(missing.is_empty(), "no input led to {missing:?}");
}

/// Seeded numbers that depend on no crate.
struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        usize::try_from((self.0 >> 16) % bound as u64).unwrap()
    }

    fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }

    fn byte(&mut self) -> u8 {
        u8::try_from(self.below(256)).unwrap()
    }

    fn bytes(&mut self, length: usize) -> Vec<u8> {
        (0..length).map(|_| self.byte()).collect()
    }

    /// Changes, removes or inserts one byte, or cuts off the end.
    fn damage(&mut self, bytes: &mut Vec<u8>) {
        let at = self.below(bytes.len() + 1);
        match self.below(5) {
            0 => bytes.truncate(at),
            1 if at < bytes.len() => bytes[at] = self.byte(),
            2 if at < bytes.len() => bytes[at] ^= 1 << self.below(8),
            3 if at < bytes.len() => drop(bytes.remove(at)),
            _ => bytes.insert(at, self.byte()),
        }
    }
}
