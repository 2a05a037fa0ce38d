//! The answers that peers are pulling from this node.

use std::collections::BTreeMap;

use bytes::Bytes;

use super::wire::{Topic, Transfer, Wish, narrow};
use crate::id::{PublicKey, Timestamp};
use crate::limits::{Limits, SECOND};

/// A wish and its answer are kept for so long after their last use.
const KEPT: u64 = 60 * SECOND;
/// An answer is dropped once it has been pulled so many times over, since pulls cost their sender little.
const COPIES_MAX: usize = 3;

#[derive(Debug)]
struct Served {
    wish: Wish,
    used_at: Timestamp,
    /// The latest answer, with its number.
    answer: Option<(u32, Bytes)>,
    /// Bytes of it that have been pulled, including repeats.
    pulled: usize,
}

/// Memory: one message for each peer and topic.
#[derive(Debug, Default)]
pub(crate) struct Answers {
    served: BTreeMap<(PublicKey, Topic), Served>,
    count: u32,
}

impl Answers {
    pub(crate) fn wish(&mut self, peer: PublicKey, topic: Topic, wish: Wish, now: Timestamp) {
        // The kept answer stays, because the wish may have been overtaken by its question.
        let fresh = Served {
            wish,
            used_at: now,
            answer: None,
            pulled: 0,
        };
        let served = self.served.entry((peer, topic)).or_insert(fresh);
        (served.wish, served.used_at) = (wish, now);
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
        served.pulled = 0;
        Some(Transfer::Opening {
            asked_at: served.wish.asked_at,
            answer: self.count,
            length: narrow(answer.len()),
            bytes,
        })
    }

    /// The piece that a peer pulls.
    pub(crate) fn pull(
        &mut self,
        key: (PublicKey, Topic),
        (answer, offset, length): (u32, u32, u32),
        now: Timestamp,
        limits: &Limits,
    ) -> Transfer {
        let bytes = self.served.get_mut(&key).and_then(|served| {
            served.used_at = now;
            let (_, kept) = served.answer.as_ref().filter(|it| it.0 == answer)?;
            let bytes = piece(kept, offset, length, limits);
            served.pulled = served.pulled.saturating_add(bytes.len());
            (served.pulled <= COPIES_MAX * kept.len()).then_some(bytes)
        });
        Transfer::Piece {
            answer,
            offset,
            bytes: bytes.unwrap_or_default(),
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
