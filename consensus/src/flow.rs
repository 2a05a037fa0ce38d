//! Flow control for everything that a node fetches: events, blocks, states and files.
//!
//! A question brings only the opening of its answer. The asker pulls the rest in pieces
//! ([`Download`]), at the [`Speed`] that it measures for that peer. So a question costs little, and one
//! that seems late is simply put to the next peer as well. Whichever answer is complete first is used.
//!
//! Answers to the same question are *rivals*. The oldest is pulled, and another one only if its peer
//! is more than twice as fast or has yet to be measured. Honest peers therefore send little twice.
//! A slow or silent liar is overtaken, and a fast one cannot pause an honest answer that came before.
//!
//! Deliberately absent: what an answer means. Whoever asked says what it was [`Worth`].

mod answers;
mod download;
mod speed;
#[cfg(test)]
mod tests;
mod wire;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use bytes::Bytes;

pub(crate) use self::answers::Answers;
pub use self::download::Download;
pub use self::speed::Speed;
use self::wire::narrow;
pub use self::wire::{Topic, Transfer, Wish};
use crate::id::{PublicKey, Timestamp};
use crate::limits::{Limits, MESSAGE_OVERHEAD_BYTES, SECOND};

/// An answer holds so many seconds of its peer's rate: the round trip between two then costs little,
/// and no peer keeps its turn for long.
const ANSWER_SECONDS: u64 = 3;
const ROOM_BYTES_MIN: usize = 16 << 10;
/// Questions to one peer on one topic whose openings are still taken.
const UNANSWERED_MAX: u8 = 8;
/// The time for the answer of a peer that sends no pieces, like those of the previous release. Nothing shows
/// that such an answer is on its way until all of it has arrived.
const WHOLE_ANSWER: u64 = 4 * SECOND;
/// How often the pause for a peer that is asked in vain doubles at most.
const DOUBLINGS_MAX: u32 = 6;

/// What an answer has brought.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Worth {
    /// Nothing of use, so the peer is asked ever more rarely.
    Nothing,
    /// Less than there was room for, so the next peer has its turn.
    Some,
    /// As much as there was room for, so the turn stays with the fastest such peer.
    Full,
}

/// The questions to one peer on one topic.
#[derive(Debug, Default)]
struct Lane {
    /// Answers with the same subject are rivals.
    subject: Option<u32>,
    room: usize,
    /// Whether the peer is so fast that it is given the room of a whole message.
    is_fast: bool,
    asked_at: Option<Timestamp>,
    /// How many questions have no opening yet, and the time of the first of them.
    unanswered: (u8, Timestamp),
    /// Questions since the last answer that was of use.
    in_vain: u32,
    /// `None` while the answer to the last question is awaited.
    worth: Option<Worth>,
    arriving: Option<Arriving>,
}

impl Lane {
    /// When others are asked too. A whole message has its time, since measuring rivals would cost more.
    fn late_at(&self, wait: u64) -> Option<Timestamp> {
        let least = if self.is_fast && self.arriving.is_some() {
            ANSWER_SECONDS * SECOND
        } else {
            0
        };
        Some(self.asked_at?.after(wait.max(least)))
    }
}

#[derive(Debug)]
struct Arriving {
    answer: u32,
    since: Timestamp,
    download: Download,
    /// Whether a rival is pulled instead.
    is_parked: bool,
}

#[derive(Debug, Default)]
struct Peer {
    sends_pieces: bool,
    speed: Speed,
    lanes: BTreeMap<Topic, Lane>,
}

/// This node's questions to its peers, and the answers that are arriving.
#[derive(Debug, Default)]
pub(crate) struct Flows {
    peers: BTreeMap<PublicKey, Peer>,
}

impl Flows {
    fn lane(&self, peer: &PublicKey, topic: Topic) -> Option<&Lane> {
        self.peers.get(peer)?.lanes.get(&topic)
    }

    fn lane_mut(&mut self, peer: &PublicKey, topic: Topic) -> Option<&mut Lane> {
        self.peers.get_mut(peer)?.lanes.get_mut(&topic)
    }

    fn lanes(&self, topic: Topic) -> impl Iterator<Item = &Lane> {
        self.peers
            .values()
            .filter_map(move |it| it.lanes.get(&topic))
    }

    /// Notes that the peer answers in pieces, which any message of a kind that 0.4 lacks shows.
    pub(crate) fn sends_pieces(&mut self, peer: PublicKey) {
        self.peers.entry(peer).or_default().sends_pieces = true;
    }

    /// How long the peer's answer may take before it counts as late.
    pub(crate) fn timeout(&self, peer: &PublicKey) -> u64 {
        let known = self.peers.get(peer).map(|it| it.speed.timeout());
        known.unwrap_or_else(|| Speed::default().timeout())
    }

    /// Bytes a second that the peer has delivered lately.
    pub(crate) fn rate(&self, peer: &PublicKey) -> u64 {
        self.peers.get(peer).map_or(0, |it| it.speed.rate())
    }

    /// Bytes of events or blocks that the peer was last asked for.
    pub(crate) fn room(&self, peer: &PublicKey, topic: Topic) -> usize {
        self.lane(peer, topic).map_or(ROOM_BYTES_MIN, |it| it.room)
    }

    pub(crate) fn in_vain(&self, peer: &PublicKey, topic: Topic) -> u32 {
        self.lane(peer, topic).map_or(0, |it| it.in_vain)
    }

    pub(crate) fn asked_at(&self, peer: &PublicKey, topic: Topic) -> Option<Timestamp> {
        self.lane(peer, topic)?.asked_at
    }

    /// Bytes that are left of the peer's answer, if one is arriving.
    pub(crate) fn arriving(&self, peer: &PublicKey, topic: Topic) -> Option<usize> {
        Some(self.lane(peer, topic)?.arriving.as_ref()?.download.left())
    }

    pub(crate) fn is_busy(&self, topic: Topic) -> bool {
        self.lanes(topic).any(|lane| lane.arriving.is_some())
    }

    /// Which of these peers to ask next, and from when on. A peer that was asked in vain is given ever
    /// more time, up to `longest`, and delays no question to a better one.
    pub(crate) fn turn(
        &self,
        topic: Topic,
        peers: impl Iterator<Item = PublicKey>,
        longest: u64,
        now: Timestamp,
    ) -> Option<(PublicKey, Timestamp)> {
        let fresh = Lane::default();
        let rivals = self.lanes(topic).filter(|it| it.arriving.is_some()).count();
        let rank = |peer: PublicKey| {
            let (lane, timeout) = (
                self.lane(&peer, topic).unwrap_or(&fresh),
                self.timeout(&peer),
            );
            let sends_pieces = self.peers.get(&peer).is_some_and(|it| it.sends_pieces);
            let pause = match lane.in_vain.checked_sub(1) {
                Some(_) if !sends_pieces => WHOLE_ANSWER,
                Some(doublings) => {
                    (timeout << doublings.min(DOUBLINGS_MAX)).min(longest.max(timeout))
                }
                None => 0,
            };
            let (has_turn, rate) = (lane.worth == Some(Worth::Full), self.rate(&peer));
            // A rival that is being measured does not hold up a much faster peer.
            let matter = self
                .peers
                .values()
                .filter(|it| !has_turn || 2 * it.speed.rate() >= rate);
            let wait = timeout << (2 * rivals).min(8);
            let late_at = |other: &Peer| {
                let awaited = other.lanes.get(&topic).filter(|it| {
                    it.worth.is_none() && it.in_vain <= lane.in_vain.saturating_add(1)
                })?;
                awaited.late_at(if sends_pieces || other.sends_pieces {
                    wait
                } else {
                    WHOLE_ANSWER
                })
            };
            let others_at = matter.filter_map(late_at).max();
            let at = others_at.max(lane.asked_at.map(|at| at.after(pause)));
            let at = at.map_or(now, |at| at.max(now));
            (
                at,
                lane.in_vain,
                Reverse(has_turn.then_some(rate)),
                lane.asked_at,
                peer,
            )
        };
        let free = peers.filter(|peer| self.arriving(peer, topic).is_none());
        free.map(rank).min().map(|(at, .., peer)| (peer, at))
    }

    /// Notes a question, and returns the wish that goes ahead of it.
    pub(crate) fn ask(
        &mut self,
        peer: PublicKey,
        (topic, subject): (Topic, Option<u32>),
        now: Timestamp,
        limits: &Limits,
    ) -> Wish {
        let Peer { speed, lanes, .. } = self.peers.entry(peer).or_default();
        let lane = lanes.entry(topic).or_default();
        let room = usize::try_from(speed.rate() * ANSWER_SECONDS).unwrap_or(usize::MAX);
        lane.room = room.max(ROOM_BYTES_MIN).min(limits.message_room());
        lane.is_fast = room >= limits.message_room();
        lane.unanswered = match lane.unanswered {
            (0, _) => (1, now),
            (count, since) => (UNANSWERED_MAX.min(count + 1), since),
        };
        lane.in_vain = lane.in_vain.saturating_add(1);
        (lane.subject, lane.asked_at) = (subject, Some(now));
        (lane.worth, lane.arriving) = (None, None);
        Wish {
            asked_at: now,
            first: narrow(2 * speed.piece()),
            room: narrow(lane.room),
        }
    }

    /// Takes an opening or a piece, and returns the answer if it is now complete.
    pub(crate) fn take(
        &mut self,
        from: &PublicKey,
        (topic, transfer): (Topic, Transfer),
        now: Timestamp,
        limits: &Limits,
    ) -> Option<Bytes> {
        let Peer { speed, lanes, .. } = self.peers.get_mut(from)?;
        let lane = lanes.get_mut(&topic)?;
        match transfer {
            Transfer::Opening {
                asked_at,
                answer,
                length,
                bytes,
            } => {
                let (count, since) = &mut lane.unanswered;
                *count = count.checked_sub(1)?;
                if asked_at >= *since {
                    speed.answered(now.since(asked_at));
                }
                let length_max = match topic {
                    Topic::Events | Topic::Parents => lane.room.max(limits.event_bytes_max + 4),
                    Topic::Blocks | Topic::State => limits.message_room(),
                };
                let fits = length as usize <= length_max + MESSAGE_OVERHEAD_BYTES;
                lane.arriving = fits.then(|| Arriving {
                    answer,
                    since: now,
                    download: Download::new(length as usize, &bytes),
                    is_parked: true,
                });
            }
            Transfer::Piece {
                answer,
                offset,
                bytes,
            } => {
                let arriving = lane.arriving.as_mut().filter(|it| it.answer == answer)?;
                arriving.download.take(speed, offset as usize, &bytes, now);
                lane.arriving.take_if(|_| bytes.is_empty());
            }
            Transfer::Wish(_) | Transfer::Pull { .. } => {}
        }
        let complete = lane.arriving.take_if(|it| it.download.left() == 0)?;
        Some(complete.download.into_bytes().into())
    }

    /// Notes what the peer's answer has brought, or that it is no longer needed.
    pub(crate) fn answered(&mut self, peer: &PublicKey, topic: Topic, worth: Worth) {
        if let Some(lane) = self.lane_mut(peer, topic) {
            lane.in_vain = if worth == Worth::Nothing {
                lane.in_vain
            } else {
                0
            };
            (lane.worth, lane.arriving) = (Some(worth), None);
        }
    }

    /// The peer's answer has turned out to be false, so it is given the longest pause.
    pub(crate) fn distrust(&mut self, peer: &PublicKey, topic: Topic) {
        if let Some(lane) = self.lane_mut(peer, topic) {
            (lane.worth, lane.in_vain) = (Some(Worth::Nothing), DOUBLINGS_MAX + 1);
        }
    }

    /// Drops the answers on this subject that are parked, or of which less than `bytes` have arrived. So a
    /// short answer cannot undo the work on a longer one.
    pub(crate) fn drop_rivals(&mut self, (topic, subject): (Topic, Option<u32>), bytes: usize) {
        for lane in self
            .peers
            .values_mut()
            .filter_map(|it| it.lanes.get_mut(&topic))
        {
            let goes = |it: &mut Arriving| {
                lane.subject == subject && (it.is_parked || it.download.arrived() < bytes)
            };
            if lane.arriving.take_if(goes).is_some() {
                // It has answered in time, so it only has to wait for its next turn.
                (lane.worth, lane.in_vain) = (Some(Worth::Some), lane.in_vain.saturating_sub(1));
            }
        }
    }

    /// Forgets the peers that are no longer known.
    pub(crate) fn retain(&mut self, is_known: impl Fn(&PublicKey) -> bool) {
        self.peers.retain(|peer, _| is_known(peer));
    }

    /// The rate of the oldest rival on each subject, and whose it is.
    fn leaders(&self) -> BTreeMap<(Topic, u32), (Timestamp, PublicKey, u64)> {
        let mut leaders = BTreeMap::new();
        for (key, peer) in &self.peers {
            for (topic, lane) in &peer.lanes {
                if let (Some(subject), Some(arriving)) = (lane.subject, &lane.arriving) {
                    let this = (arriving.since, *key, peer.speed.rate());
                    let leader = leaders.entry((*topic, subject)).or_insert(this);
                    *leader = this.min(*leader);
                }
            }
        }
        leaders
    }

    /// Passes the pulls that are due to `send`, and returns when the next one is due.
    pub(crate) fn pull(
        &mut self,
        now: Timestamp,
        mut send: impl FnMut(PublicKey, Topic, Transfer),
    ) -> Option<Timestamp> {
        let (leaders, mut next) = (self.leaders(), None::<Timestamp>);
        for (key, Peer { speed, lanes, .. }) in &mut self.peers {
            for (topic, lane) in lanes {
                let Some(arriving) = &mut lane.arriving else {
                    continue;
                };
                let leader = lane.subject.and_then(|it| leaders.get(&(*topic, it)));
                arriving.is_parked = leader.is_some_and(|(_, leader, rate)| {
                    leader != key && speed.is_measured() && speed.rate() <= 2 * rate
                });
                if arriving.is_parked {
                    continue;
                }
                while let Some(range) = arriving.download.request(speed, now) {
                    let pull = Transfer::Pull {
                        answer: arriving.answer,
                        offset: narrow(range.start),
                        length: narrow(range.len()),
                    };
                    send(*key, *topic, pull);
                }
                let lost = lane.arriving.take_if(|it| it.download.is_lost());
                let due = lane.arriving.as_ref().map(|it| it.download.due(speed, now));
                next = next.into_iter().chain(due).chain(lost.map(|_| now)).min();
            }
        }
        next
    }
}
