//! Hands signed actions in at a node's RPC socket until the ledger has them.
//!
//! One entry for each subject (a payment, the tip, a currency): a newer view of the same subject
//! takes the place of the older one, so the queue is as short as the list of subjects. A submitted
//! action is checked after a while, and resubmitted unchanged until it has a receipt; the ledger
//! answers a repeated request id with the first answer.

use std::{collections::BTreeMap, time::Duration};

use crate::follow::{RpcClient, RpcError};
use dctrl_proto::{
    action::{Payload, action_id},
    v1::{Receipt, Refusal, RefusalCode, SignedAction},
};

use crate::subscriber::Common;

/// Most subjects at a time.
pub const SUBJECTS_MAX: usize = 10_000;
/// Actions handed in before the caller turns to its other work.
const CALLS_PER_TURN: usize = 64;
/// How long one call at the RPC socket may take.
const CALL_TIMEOUT: Duration = Duration::from_secs(3);
/// How long an action may wait for its order before it is void.
const EXPIRY_MS: u64 = 120_000;
/// When a taken action is first asked for.
const CONFIRM_AFTER_MS: u64 = 10_000;
const BACKOFF_MS_MIN: u64 = 500;
const BACKOFF_MS_MAX: u64 = 30_000;

/// How an action ended.
#[derive(Debug, PartialEq)]
pub enum Ended {
    /// The ledger has applied it.
    Applied,
    /// A node or the ledger refused it for good.
    Refused(Refusal),
    /// It was never ordered and is void now: the caller may submit it again.
    Expired,
}

#[derive(Debug)]
struct Entry {
    action: SignedAction,
    expires_at_ms: u64,
    taken: bool,
    attempts: u32,
    due_ms: u64,
}

/// What the outbox needs of a node's RPC socket.
pub trait Submitter {
    /// Hands an action in; its receipt, if it was applied before.
    ///
    /// # Errors
    /// If the node refuses, or no node is reachable.
    fn submit(&self, action: &SignedAction) -> Result<Option<Receipt>, RpcError>;
    /// The receipt of an action, if it was applied.
    ///
    /// # Errors
    /// If no node is reachable.
    fn receipt(&self, id: &[u8; 32]) -> Result<Option<Receipt>, RpcError>;
}

impl Submitter for RpcClient {
    fn submit(&self, action: &SignedAction) -> Result<Option<Receipt>, RpcError> {
        RpcClient::submit(self, action, CALL_TIMEOUT).map(|submitted| submitted.receipt)
    }

    fn receipt(&self, id: &[u8; 32]) -> Result<Option<Receipt>, RpcError> {
        RpcClient::receipt(self, id, CALL_TIMEOUT)
    }
}

/// The actions that are still waiting for a receipt.
#[derive(Debug)]
pub struct Outbox<K> {
    entries: BTreeMap<K, Entry>,
    /// While the RPC socket is unreachable, nothing is tried before this.
    closed_until_ms: u64,
    failures: u32,
}

impl<K> Default for Outbox<K> {
    fn default() -> Self {
        Self {
            entries: BTreeMap::new(),
            closed_until_ms: 0,
            failures: 0,
        }
    }
}

impl<K: Ord + Clone> Outbox<K> {
    /// Signs `payload` as the newest view of `subject`. False when there are
    /// too many subjects; the caller keeps it and comes back.
    pub fn put<P: Payload>(&mut self, common: &Common, subject: K, payload: &P) -> bool {
        self.put_dated(common, subject, payload, 0)
    }

    /// Like [`Self::put`], for something that a person has been waiting for since `received_at_ms`.
    pub fn put_dated<P: Payload>(
        &mut self,
        common: &Common,
        subject: K,
        payload: &P,
        received_at_ms: u64,
    ) -> bool {
        let (cluster, request_id) = (&common.federation.cluster, dctrl_auth::fresh_request_id());
        self.put_signed(subject, (common.clock)(), |expires_at_ms| SignedAction {
            received_at_ms,
            ..(common.identity).sign_action(cluster, request_id, expires_at_ms, payload)
        })
    }

    /// Like [`Self::put`], with a custom signer. `sign` receives the expiry time.
    pub fn put_signed(
        &mut self,
        subject: K,
        now_ms: u64,
        sign: impl FnOnce(u64) -> SignedAction,
    ) -> bool {
        if self.entries.len() >= SUBJECTS_MAX && !self.entries.contains_key(&subject) {
            return false;
        }
        let expires_at_ms = now_ms + EXPIRY_MS;
        let entry = Entry {
            action: sign(expires_at_ms),
            expires_at_ms,
            taken: false,
            attempts: 0,
            due_ms: now_ms,
        };
        self.entries.insert(subject, entry);
        true
    }

    /// Whether an action about `subject` may have been accepted and is still pending. If so, its
    /// next check is brought forward. A retraction must wait for it, because the ledger refuses to
    /// retract what it has not seen yet.
    pub fn hurries(&mut self, subject: &K, now_ms: u64) -> bool {
        let entry = self.entries.get_mut(subject);
        let Some(entry) = entry.filter(|entry| entry.attempts > 0) else {
            return false;
        };
        entry.due_ms = entry.due_ms.min(now_ms + BACKOFF_MS_MIN);
        true
    }

    /// Whether nothing is on its way.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Forgets what is on its way for `subject`.
    pub fn cancel(&mut self, subject: &K) {
        self.entries.remove(subject);
    }

    /// How many actions are on their way.
    #[must_use]
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Whether something is on its way for `subject`.
    #[must_use]
    pub fn holds(&self, subject: &K) -> bool {
        self.entries.contains_key(subject)
    }

    /// How many consecutive attempts could not reach an RPC socket.
    #[must_use]
    pub fn failures(&self) -> u32 {
        self.failures
    }

    /// When there is work again; `None` when nothing is on its way.
    #[must_use]
    pub fn due_ms(&self) -> Option<u64> {
        let earliest = self.entries.values().map(|entry| entry.due_ms).min()?;
        Some(earliest.max(self.closed_until_ms))
    }

    /// Submits what is due and returns what has ended.
    pub fn work(&mut self, now_ms: u64, submitter: &dyn Submitter) -> Vec<(K, Ended)> {
        let mut ended = Vec::new();
        if now_ms < self.closed_until_ms {
            return ended;
        }
        let due = self.entries.iter().filter(|(_, one)| one.due_ms <= now_ms);
        let due: Vec<K> = due
            .map(|(key, _)| key.clone())
            .take(CALLS_PER_TURN)
            .collect();
        for subject in due {
            let Some(entry) = self.entries.get_mut(&subject) else {
                continue;
            };
            if now_ms > entry.expires_at_ms {
                self.entries.remove(&subject);
                ended.push((subject, Ended::Expired));
                continue;
            }
            match entry.attempt(now_ms, submitter) {
                Attempt::Ended(how) => {
                    self.failures = 0;
                    self.entries.remove(&subject);
                    ended.push((subject, how));
                }
                Attempt::Later => self.failures = 0,
                Attempt::NoRpc(error) => {
                    self.failures += 1;
                    self.closed_until_ms = now_ms + backoff_ms(self.failures);
                    tracing::debug!(%error, "the RPC socket does not answer");
                    break;
                }
            }
        }
        ended
    }
}

enum Attempt {
    Ended(Ended),
    Later,
    NoRpc(RpcError),
}

impl Entry {
    fn attempt(&mut self, now_ms: u64, submitter: &dyn Submitter) -> Attempt {
        self.attempts += 1;
        if self.taken {
            match submitter.receipt(&action_id(&self.action)) {
                Ok(Some(receipt)) => return Attempt::Ended(ended(receipt)),
                // Perhaps lost on its way to the others: hand it in again.
                Ok(None) => {}
                Err(RpcError::Refused(_)) => {}
                Err(error) => return Attempt::NoRpc(error),
            }
        }
        match submitter.submit(&self.action) {
            Ok(Some(receipt)) => Attempt::Ended(ended(receipt)),
            Ok(None) => {
                self.taken = true;
                self.due_ms = now_ms + CONFIRM_AFTER_MS;
                Attempt::Later
            }
            Err(RpcError::Refused(refusal)) if passes(&refusal) => {
                self.due_ms = now_ms + backoff_ms(self.attempts);
                Attempt::Later
            }
            Err(RpcError::Refused(refusal)) => Attempt::Ended(Ended::Refused(refusal)),
            Err(error) => Attempt::NoRpc(error),
        }
    }
}

fn ended(receipt: Receipt) -> Ended {
    match receipt.refusal {
        None => Ended::Applied,
        Some(refusal) => Ended::Refused(refusal),
    }
}

/// Whether a refusal is only for now.
fn passes(refusal: &Refusal) -> bool {
    matches!(
        refusal.code(),
        RefusalCode::Exhausted | RefusalCode::Unavailable
    )
}

fn backoff_ms(attempts: u32) -> u64 {
    let doubled = BACKOFF_MS_MIN << attempts.saturating_sub(1).min(10);
    doubled.min(BACKOFF_MS_MAX)
}

#[cfg(test)]
mod tests;
