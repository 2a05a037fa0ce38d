//! The answers that peers are pulling from this node.

use std::collections::BTreeMap;

use bytes::Bytes;

use super::wire::{Topic, Transfer, Wish, narrow};
use crate::id::{PublicKey, Timestamp};
use crate::limits::{Limits, SECOND};

/// A wish and its answer are kept for so long after their last use.
const KEPT: u64 = 60 * SECOND;

#[derive(Debug)]
struct Served {
    wish: Wish,
    used_at: Timestamp,
    /// The latest answer, with its number.
    answer: Option<(u32, Bytes)>,
}

/// Memory: one message for each peer and topic.
#[derive(Debug, Default)]
pub(crate) struct Answers {
    served: BTreeMap<(PublicKey, Topic), Served>,
    count: u32,
}

impl Answers {
    pub(crate) fn wish(&mut self, peer: PublicKey, topic: Topic, wish: Wish, now: Timestamp) {
        let served = Served {
            wish,
            used_at: now,
            answer: None,
        };
        self.served.insert((peer, topic), served);
    }

    /// Bytes of events or blocks for the peer's next answer.
    pub(crate) fn room(&self, peer: PublicKey, topic: Topic, limits: &Limits) -> usize {
        let wished = self.served.get(&(peer, topic)).map(|it| it.wish.room);
        wished
            .map_or(usize::MAX, |room| room as usize)
            .min(limits.message_room())
    }

    /// Keeps an answer and returns its opening, or nothing if the peer has not wished for pieces.
    pub(crate) fn open(
        &mut self,
        peer: PublicKey,
        topic: Topic,
        answer: &Bytes,
        limits: &Limits,
    ) -> Option<Transfer> {
        let served = self.served.get_mut(&(peer, topic))?;
        self.count = self.count.wrapping_add(1);
        let bytes = piece(answer, 0, served.wish.first, limits);
        served.answer = (bytes.len() < answer.len()).then(|| (self.count, answer.clone()));
        Some(Transfer::Opening {
            asked_at: served.wish.asked_at,
            answer: self.count,
            length: narrow(answer.len()),
            bytes,
        })
    }

    /// The answer with this number, if it is still kept.
    fn kept(&mut self, key: (PublicKey, Topic), number: u32, now: Timestamp) -> Option<&Bytes> {
        let served = self.served.get_mut(&key)?;
        served.used_at = now;
        let (kept, answer) = served.answer.as_ref()?;
        (*kept == number).then_some(answer)
    }

    /// The piece that a peer pulls.
    pub(crate) fn pull(
        &mut self,
        key: (PublicKey, Topic),
        (answer, offset, length): (u32, u32, u32),
        now: Timestamp,
        limits: &Limits,
    ) -> Transfer {
        let kept = self.kept(key, answer, now);
        Transfer::Piece {
            answer,
            offset,
            bytes: kept.map_or_else(Bytes::new, |kept| piece(kept, offset, length, limits)),
        }
    }

    pub(crate) fn forget_old(&mut self, now: Timestamp) {
        self.served.retain(|_, it| now.since(it.used_at) < KEPT);
    }
}

fn piece(answer: &Bytes, offset: u32, length: u32, limits: &Limits) -> Bytes {
    let start = answer.len().min(offset as usize);
    let length = limits.message_room().min(length as usize);
    answer.slice(start..answer.len().min(start + length))
}
