//! Peers' messages: decoded and their signatures checked before the core.
//!
//! What is short is checked on the pipeline's own thread, in one batch of all
//! that has come: a change of threads costs more than a few signatures. What
//! is long, or much, goes to a pool of threads, where batches are checked
//! in parallel with the pipeline's work. Messages with very many signatures go to a
//! thread of their own there, so that they never stand in the way of others.
//! Cheap checks come first: length, form, digests, epoch and roster, then what
//! was verified before.
//!
//! Deliberately absent: the core. What it would do with a message is not known
//! here.

mod pool;
#[cfg(test)]
mod tests;

use std::{
    sync::{Arc, PoisonError, RwLock},
    time::{Duration, Instant},
};

use bytes::Bytes;
use dctrl_consensus::{
    EpochStart, Limits, PublicKey, Verifier,
    event::EventProblem,
    message::{self, Message, VerifiedMessage, VerifyError},
};
use dctrl_pipeline::frame;

use self::pool::Pool;
use crate::{
    inbox::{Complaint, Cost, Inbox, PeerMessages, Taken},
    pipeline::Meter,
};

/// Signatures that are checked on the pipeline's thread at once: half a
/// millisecond's work. It makes an event and takes one of each peer in a
/// layer, so that a small federation stays below.
const HERE_SIGNATURES_MAX: usize = 24;

/// Bytes that are decoded on the pipeline's thread at once: hashing them takes
/// some fifty microseconds.
const HERE_BYTES_MAX: usize = 64 << 10;

/// How often in one turn the inbox is asked: bounds the turn.
const TAKES_PER_TURN_MAX: usize = 16;

/// The rules that messages are checked against: those of one epoch.
struct EpochRules {
    verifier: Verifier,
    limits: Limits,
}

impl EpochRules {
    fn new(epoch: EpochStart, limits: Limits) -> Self {
        Self {
            verifier: Verifier::new(epoch),
            limits,
        }
    }
}

/// The present rules. Clones share them.
#[derive(Clone)]
pub(crate) struct Rules(Arc<RwLock<Arc<EpochRules>>>);

impl Rules {
    /// The rules of the first epoch after the start.
    pub(crate) fn new(epoch: EpochStart, limits: Limits) -> Self {
        Self(Arc::new(RwLock::new(Arc::new(EpochRules::new(
            epoch, limits,
        )))))
    }

    /// From now on messages are checked by the roster of this epoch.
    pub(crate) fn begin(&self, epoch: EpochStart) {
        let rules = EpochRules::new(epoch, self.present().limits);
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(rules);
    }

    fn present(&self) -> Arc<EpochRules> {
        Arc::clone(&self.0.read().unwrap_or_else(PoisonError::into_inner))
    }
}

/// Takes a peer's checked message of this many bytes; false when it never will
/// again.
pub(crate) trait Sink: Fn(PublicKey, VerifiedMessage, usize) -> bool + Send + Sync {}

impl<T: Fn(PublicKey, VerifiedMessage, usize) -> bool + Send + Sync> Sink for T {}

/// One peer's messages, decoded.
struct Decoded {
    from: PublicKey,
    /// Each with its length.
    messages: Vec<(Message, usize)>,
    signatures: usize,
    /// Of decoding, beyond the bytes.
    cost: Cost,
}

/// What each thread needs to check.
#[derive(Clone)]
struct CheckerContext {
    inbox: Inbox,
    rules: Rules,
    took: Arc<Meter>,
}

/// Checks what is in an inbox.
pub(crate) struct Checker {
    checker_context: CheckerContext,
    pool: Pool,
}

/// What a turn of the pipeline's thread left in the inbox.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Left {
    /// Much: come back at once.
    More,
    /// Nothing for so long, unless something comes.
    NothingFor(Option<Duration>),
}

impl Checker {
    /// With a pool of `threads` threads, 0 for as many as there are cores. They
    /// hand what they checked to `sink`, and call `wake` when more of a peer
    /// may be taken; `took` notes how long each batch takes.
    ///
    /// # Errors
    /// If the system gives no threads.
    pub(crate) fn start(
        inbox: Inbox,
        rules: Rules,
        took: Arc<Meter>,
        threads: usize,
        sink: impl Sink + 'static,
        wake: impl Fn() + Send + Sync + 'static,
    ) -> std::io::Result<Self> {
        let checker_context = CheckerContext { inbox, rules, took };
        let pool = Pool::start(&checker_context, threads, sink, wake)?;
        Ok(Self {
            checker_context,
            pool,
        })
    }

    /// Where peers' messages are put.
    pub(crate) fn inbox(&self) -> &Inbox {
        &self.checker_context.inbox
    }

    /// Takes what waits: checks what is short and hands it to `sink`, and gives
    /// the rest to the pool. With `gathers`, what one peer sent may wait a
    /// moment for what others send.
    pub(crate) fn take(
        &self,
        gathers: bool,
        sink: &mut dyn FnMut(PublicKey, VerifiedMessage, usize),
    ) -> Left {
        if gathers && let Some(timeout) = self.checker_context.inbox.gathers() {
            return Left::NothingFor(Some(timeout));
        }
        for _ in 0..TAKES_PER_TURN_MAX {
            match self.checker_context.inbox.take() {
                Taken::Some(batches) => self.check(batches, sink),
                Taken::NothingFor(timeout) => return Left::NothingFor(timeout),
            }
        }
        Left::More
    }

    fn check(
        &self,
        batches: Vec<PeerMessages>,
        sink: &mut dyn FnMut(PublicKey, VerifiedMessage, usize),
    ) {
        let bytes = |of: &PeerMessages| of.messages.iter().map(Vec::len).sum::<usize>();
        if batches.iter().map(bytes).sum::<usize>() > HERE_BYTES_MAX {
            return self.pool.take(batches);
        }
        let rules = self.checker_context.rules.present();
        let decoded = batches.into_iter();
        let decoded: Vec<Decoded> = decoded
            .map(|of| self.checker_context.decode(of, &rules.limits))
            .collect();
        let signatures: usize = decoded.iter().map(|of| of.signatures).sum();
        if signatures > HERE_SIGNATURES_MAX {
            return self.pool.take_decoded(decoded);
        }
        let mut take = |from, message, bytes| {
            sink(from, message, bytes);
            true
        };
        self.checker_context.check(decoded, &rules, &mut take);
    }
}

impl CheckerContext {
    fn decode(&self, batches: PeerMessages, limits: &Limits) -> Decoded {
        let from = batches.from;
        let mut messages = Vec::with_capacity(batches.messages.len());
        let mut cost = Cost::default();
        for bytes in batches.messages {
            let bytes = Bytes::from(bytes);
            let decode = |part| message::decode_shared(bytes.slice_ref(part), limits);
            let decoded = frame::split(&bytes).and_then(|parts| {
                let decoded = parts.into_iter();
                let decoded = decoded.map(|part| Ok((decode(part)?, part.len())));
                decoded.collect::<Result<Vec<_>, _>>()
            });
            match decoded {
                Ok(decoded) => messages.extend(decoded),
                Err(error) => {
                    cost += Cost::malformed(bytes.len());
                    self.inbox.complain(from, &Complaint::Malformed(error));
                }
            }
        }
        for (message, _) in &messages {
            if let Message::Events(events) = message {
                cost += Cost::transactions(events.iter().map(|it| it.transactions().len()).sum());
            }
        }
        let count = |(message, _): &(Message, usize)| message.signature_count();
        Decoded {
            from,
            signatures: messages.iter().map(count).sum(),
            cost,
            messages,
        }
    }

    /// Checks and hands on, each peer's in order; true if more of one of
    /// the peers waits in the inbox.
    fn check(
        &self,
        all: Vec<Decoded>,
        rules: &EpochRules,
        sink: &mut dyn FnMut(PublicKey, VerifiedMessage, usize) -> bool,
    ) -> bool {
        let mut peers = Vec::with_capacity(all.len());
        let mut messages = Vec::new();
        for decoded in all {
            let (of_peer, lengths): (Vec<_>, Vec<_>) = decoded.messages.into_iter().unzip();
            messages.extend(of_peer);
            peers.push((decoded.from, lengths, decoded.signatures, decoded.cost));
        }
        let begun = Instant::now();
        let mut verdicts = rules.verifier.verify_all(messages).into_iter();
        if peers.iter().any(|(_, _, signatures, _)| *signatures > 0) {
            self.took.note(begun.elapsed());
        }
        let mut more = false;
        for (from, lengths, signatures, mut cost) in peers {
            cost += Cost::signatures(signatures);
            for (length, verdict) in lengths.into_iter().zip(verdicts.by_ref()) {
                match verdict {
                    Ok(message) => {
                        if !sink(from, message, length) {
                            return false;
                        }
                    }
                    Err(problem) => {
                        if is_bad_signature(problem) {
                            cost += Cost::bad_signature();
                        }
                        self.inbox.complain(from, &Complaint::Refused(problem));
                    }
                }
            }
            more |= self.inbox.done(from, cost);
        }
        more
    }
}

/// Whether the sender must have known better. A message of another epoch or
/// roster may be honest: nodes reach a new epoch one after the other.
fn is_bad_signature(problem: VerifyError) -> bool {
    matches!(
        problem,
        VerifyError::Event(EventProblem::Signature(_)) | VerifyError::BlockSignature(_)
    )
}
