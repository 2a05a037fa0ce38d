//! SHA-256 (FIPS 180-4) of many short messages at once, such as the leaves of a Merkle tree.
//!
//! Each round of one message waits for the round before, so a single message leaves most of a processor
//! idle. We know of no Rust library that hashes several side by side. The digests are the same as ring's.
//!
//! It is a crate of its own so that it can be optimised in development builds too.

#[cfg(any(target_arch = "x86_64", target_arch = "aarch64"))]
mod constants;
#[cfg(any(target_arch = "x86_64", target_arch = "aarch64"))]
mod lanes;
#[cfg(target_arch = "x86_64")]
mod pair;
#[cfg(any(target_arch = "x86_64", target_arch = "aarch64"))]
mod wide;

use ring::digest::{Context, SHA256};

/// The digest of the parts, joined.
#[must_use]
pub fn one(prefix: &[u8], parts: &[&[u8]]) -> [u8; 32] {
    let mut context = Context::new(&SHA256);
    context.update(prefix);
    for part in parts {
        context.update(part);
    }
    let mut digest = [0; 32];
    digest.copy_from_slice(context.finish().as_ref());
    digest
}

/// The digest of each message, with `prefix` in front of it.
#[must_use]
#[allow(unsafe_code, reason = "instructions are chosen when the program runs")]
pub fn each(prefix: &[u8], messages: &[&[u8]]) -> Vec<[u8; 32]> {
    #[cfg(target_arch = "x86_64")]
    if has_sha_instructions() {
        // SAFETY: the processor has these instructions.
        return lanes::each(prefix, messages, |states, blocks| unsafe {
            pair::compress(states, blocks);
        });
    }
    #[cfg(any(target_arch = "x86_64", target_arch = "aarch64"))]
    if !has_sha_instructions()
        && let Some(digests) = in_vectors(prefix, messages)
    {
        return digests;
    }
    Vec::from_iter(messages.iter().map(|message| one(prefix, &[message])))
}

/// Returns `None` if the processor lacks the vector instructions.
#[cfg(any(target_arch = "x86_64", target_arch = "aarch64"))]
#[allow(unsafe_code, reason = "instructions are chosen when the program runs")]
fn in_vectors(prefix: &[u8], messages: &[&[u8]]) -> Option<Vec<[u8; 32]>> {
    #[cfg(target_arch = "x86_64")]
    std::arch::is_x86_feature_detected!("avx2").then_some(())?;
    // SAFETY: this x86 processor has AVX2, and every 64-bit Arm processor has NEON.
    Some(lanes::each(prefix, messages, |states, blocks| unsafe {
        wide::compress(states, blocks);
    }))
}

#[cfg(target_arch = "aarch64")]
fn has_sha_instructions() -> bool {
    std::arch::is_aarch64_feature_detected!("sha2")
}

#[cfg(target_arch = "x86_64")]
fn has_sha_instructions() -> bool {
    std::arch::is_x86_feature_detected!("sha") && std::arch::is_x86_feature_detected!("sse4.1")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks one way of hashing on messages of all lengths around the ends of blocks.
    fn check(each: impl Fn(&[u8], &[&[u8]]) -> Vec<[u8; 32]>) {
        let bytes = Vec::from_iter((0..200_u8).flat_map(|it| one(&[it], &[])));
        let short = || 0..200;
        let lists: [Vec<usize>; 6] = [
            vec![],
            vec![55],
            vec![64; 9],
            short().collect(),
            short().rev().chain([3200, 6400]).collect(),
            [6400, 3200]
                .into_iter()
                .chain(short().step_by(17))
                .collect(),
        ];
        for (lengths, prefix) in lists.iter().flat_map(|it| [(it, &b""[..]), (it, b"\x01")]) {
            let messages = Vec::from_iter(lengths.iter().map(|length| &bytes[6400 - length..]));
            let alone = Vec::from_iter(messages.iter().map(|message| one(prefix, &[message])));
            assert_eq!(each(prefix, &messages), alone);
        }
    }

    #[test]
    fn many_messages_have_the_digests_that_each_has_alone() {
        check(each);
    }

    #[test]
    #[cfg(any(target_arch = "x86_64", target_arch = "aarch64"))]
    fn processors_without_sha_instructions_get_the_same_digests() {
        check(|prefix, all| in_vectors(prefix, all).unwrap_or_else(|| each(prefix, all)));
    }
}
