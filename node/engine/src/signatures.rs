//! Signatures of actions, checked once per node and together.
//!
//! A valid signature stays valid, so what was verified at admission or when a peer's event came in
//! is not verified again when the block is applied. The cache is keyed by the hash of key, message
//! and signature, and contains only signatures that were valid. So it changes no verdict and may be
//! of any size on any node.
//!
//! Uncached signatures are checked in batches, large ones on all cores: a block's actions, and
//! those that are admitted together.
//!
//! Deliberately absent: any meaning of an action.

mod cache;
#[cfg(test)]
mod tests;

use std::{
    num::NonZero,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    thread,
};

use dctrl_consensus::{
    Digest, PublicKey, Signature,
    crypto::{Check, sha256, verify_batch},
};
use dctrl_ledger::{Claim, Signatures};

use cache::{Keys, Verified};

/// Signatures that are worth a thread of their own: a few milliseconds' work.
const PER_THREAD_MIN: usize = 256;

/// Threads for one block's signatures at most.
const THREADS_MAX: usize = 8;

/// The node's signature verifier. Clones share what they know.
#[derive(Clone, Default)]
pub struct ActionSignatures(Arc<Shared>);

#[derive(Default)]
struct Shared {
    verified: Mutex<Verified>,
    keys: Mutex<Keys>,
}

impl Signatures for ActionSignatures {
    fn hold(&self, claims: &[Claim<'_>]) -> Vec<bool> {
        let digests: Vec<Digest> = claims.iter().map(cache_key).collect();
        let mut verdicts = self.known(&digests);
        let (indices, checks) = self.prepare(claims, &verdicts);
        if checks.is_empty() {
            return verdicts;
        }
        let found = in_parallel(&checks);
        let mut verified = lock(&self.0.verified);
        for (at, _) in indices.into_iter().zip(found).filter(|(_, holds)| *holds) {
            verdicts[at] = true;
            verified.insert(digests[at]);
        }
        verdicts
    }
}

impl ActionSignatures {
    fn known(&self, digests: &[Digest]) -> Vec<bool> {
        let verified = lock(&self.0.verified);
        digests
            .iter()
            .map(|cache_key| verified.contains(cache_key))
            .collect()
    }

    /// The checks of the claims that are not known and whose key is one, and their indices.
    fn prepare(&self, claims: &[Claim<'_>], known: &[bool]) -> (Vec<usize>, Vec<Check>) {
        let count = known.iter().filter(|known| !**known).count();
        let (mut indices, mut checks) = (Vec::with_capacity(count), Vec::with_capacity(count));
        for (at, claim) in claims.iter().enumerate().filter(|(at, _)| !known[*at]) {
            let key = lock(&self.0.keys).prepare(PublicKey(*claim.key));
            if let Some(key) = key {
                let signature = Signature(*claim.signature);
                indices.push(at);
                checks.push(Check::new(&key, &claim.message(), &signature));
            }
        }
        (indices, checks)
    }
}

/// The key under which a valid claim is cached. Each part has a fixed length but
/// the last.
fn cache_key(claim: &Claim<'_>) -> Digest {
    let domain = b"dctrl/verified-action/1\0";
    sha256(domain, &[claim.key, claim.signature, claim.body])
}

/// [`verify_batch`] on as many cores as the work is worth.
fn in_parallel(checks: &[Check]) -> Vec<bool> {
    let worth = checks.len() / PER_THREAD_MIN;
    if worth <= 1 {
        return verify_batch(checks);
    }
    // Asked only for much work: the answer reads files.
    let cores = thread::available_parallelism().map_or(1, NonZero::get);
    let threads = worth.min(cores).min(THREADS_MAX);
    thread::scope(|scope| {
        let parts: Vec<_> = checks
            .chunks(checks.len().div_ceil(threads))
            .map(|part| (part, scope.spawn(|| verify_batch(part))))
            .collect();
        parts
            .into_iter()
            // A thread that failed says nothing about the signatures.
            .flat_map(|(part, verdicts)| verdicts.join().unwrap_or_else(|_| verify_batch(part)))
            .collect()
    })
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    // What these hold is whole after every step.
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
