//! Final blocks from a peer, for a node that has no seat, whose epoch is over elsewhere, or that
//! stays behind what is final elsewhere.
//!
//! A peer that has dropped an epoch's graph still has its blocks with their
//! certificates, and these prove themselves: no graph and no trust is needed,
//! only the roster that signed. Blocks travel as one stream of encoded blocks
//! from a given index on, cut into answers; a peer is asked from where its
//! last answer ended. Another peer may hold other signatures, so each has a stream of its own.
//!
//! `flow` decides whose turn it is. A peer whose stream begins a very long block is set aside until the
//! others have said how long they think it is, so a liar cannot hold a node with an endless one.
//!
//! Deliberately absent: graphs of old epochs, and states (see `take_over`).

mod stream;

use std::collections::{BTreeMap, BTreeSet};

use self::stream::Stream;
use crate::final_block::{BlockProblem, FinalBlock};
use crate::flow::{Flows, Topic, Worth};
use crate::id::{PublicKey, Timestamp};
use crate::limits::{Limits, Pace, SECOND};
use crate::message::{BlockRequest, Blocks};
use crate::roster::Roster;

/// All answers with blocks are rivals.
pub(crate) const BLOCKS: (Topic, Option<u32>) = (Topic::Blocks, Some(0));
/// For how long arriving events may keep a node from fetching blocks of their epoch.
const EVENTS_FIRST_MAX: u64 = 30 * SECOND;
/// A block that needs more answers than this is very long.
const ANSWERS_NEAR: usize = 8;
/// A peer that was asked in vain so often does not keep worse ones from being asked.
const IN_VAIN_MAX: u32 = 3;

/// What is being fetched, and from whom.
#[derive(Debug, Default)]
pub(crate) struct CatchUp {
    /// Members that say they are in a later epoch: which one, and since when they say so.
    ahead: BTreeMap<PublicKey, (u64, Timestamp)>,
    /// The last final blocks of members of the same epoch that have more than this node, as they say.
    reached: BTreeMap<PublicKey, u64>,
    /// Since when nothing has become final here although they have more.
    behind_since: Option<Timestamp>,
    /// When events that were asked for last brought something.
    repaired_at: Timestamp,
    streams: BTreeMap<PublicKey, Stream>,
    /// Who does not keep the block that is wanted, since the last answer.
    gone: BTreeSet<PublicKey>,
    /// The index of an unusually long block, and the peers who have begun to send it so.
    long: (u64, BTreeSet<PublicKey>),
}

/// Who asks.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Requester<'a> {
    pub(crate) key: &'a PublicKey,
    pub(crate) roster: &'a Roster,
    /// Peers outside the roster that may be asked, too.
    pub(crate) helpers: &'a [PublicKey],
    /// The first block that is not final here.
    pub(crate) next: u64,
    /// Whether this node has no seat.
    pub(crate) follows: bool,
    /// Whether it hears too few members directly to collect a certificate from their signatures.
    pub(crate) lacks_signers: bool,
}

/// What to do next.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Next {
    Ask(PublicKey, BlockRequest),
    /// Nothing until then, or until something arrives.
    Wait(Option<Timestamp>),
}

impl CatchUp {
    /// A member of the roster is in this epoch, which is later than ours.
    pub(crate) fn is_ahead(&mut self, peer: PublicKey, epoch: u64, now: Timestamp) {
        self.ahead.entry(peer).or_insert((epoch, now)).0 = epoch;
    }

    /// A member in the same epoch says that it has final blocks which this node
    /// lacks. Mostly they are final here at once: only if nothing becomes
    /// final for a while are they fetched.
    pub(crate) fn is_behind(&mut self, peer: PublicKey, index: u64, now: Timestamp) {
        self.reached.insert(peer, index);
        self.behind_since.get_or_insert(now);
    }

    /// A peer tells a node without a seat that it has the block `next`, so it may be asked at once.
    /// That happens once for each block, so a liar gains no turns by repeating it.
    pub(crate) fn is_offered(&mut self, peer: PublicKey, next: u64, flows: &mut Flows) {
        let stream = self.streams.entry(peer).or_default();
        if stream.offered < next && flows.arriving(&peer, Topic::Blocks).is_none() {
            stream.offered = next;
            flows.answered(&peer, Topic::Blocks, Worth::Some);
        }
    }

    /// A block became final here by what this node has itself.
    pub(crate) fn moved(&mut self) {
        self.behind_since = None;
    }

    /// Events have arrived that may lead to the same blocks, which then need not be fetched as well.
    pub(crate) fn repaired(&mut self, now: Timestamp) {
        self.repaired_at = now;
    }

    /// A new epoch begins. Peers that are neither members nor known otherwise are forgotten.
    pub(crate) fn begin(
        &mut self,
        epoch: u64,
        roster: &Roster,
        is_known: impl Fn(&PublicKey) -> bool,
    ) {
        self.reached.clear();
        self.gone.clear();
        self.ahead
            .retain(|peer, (theirs, _)| *theirs > epoch && roster.index_of(peer).is_some());
        self.streams.retain(|peer, _| is_known(peer));
    }

    /// From when on the blocks of this epoch are fetched.
    fn stuck_at(&self, requester: Requester<'_>, flows: &Flows, pace: &Pace) -> Option<Timestamp> {
        let since = self.behind_since?;
        let latest = since.after(EVENTS_FIRST_MAX);
        Some(if requester.lacks_signers {
            since
        } else if flows.is_busy(Topic::Events) {
            latest
        } else {
            latest.min(since.max(self.repaired_at).after(pace.request_longest()))
        })
    }

    /// The peers that have the next block, each with the time from which it may be asked.
    fn holders(
        &mut self,
        requester: Requester<'_>,
        flows: &Flows,
        now: Timestamp,
        pace: &Pace,
    ) -> Vec<(PublicKey, Timestamp)> {
        if requester.follows {
            let members = requester.roster.members.iter().map(|member| &member.key);
            let others = members
                .chain(requester.helpers)
                .filter(|it| *it != requester.key);
            return others.map(|peer| (*peer, now)).collect();
        }
        self.reached.retain(|_, index| *index >= requester.next);
        self.behind_since.take_if(|_| self.reached.is_empty());
        let stuck_at = self.stuck_at(requester, flows, pace);
        let reached = self
            .reached
            .keys()
            .filter_map(|peer| Some((*peer, stuck_at?)));
        let ahead = self.ahead.iter();
        let ahead = ahead.map(|(peer, (_, since))| (*peer, since.after(pace.request_retry)));
        ahead.chain(reached).collect()
    }

    /// Whom to ask now for the next block and those behind it. Nobody is asked while a whole block waits.
    pub(crate) fn next(
        &mut self,
        requester: Requester<'_>,
        flows: &Flows,
        now: Timestamp,
        pace: &Pace,
    ) -> Next {
        if self.streams.values().any(Stream::holds_block) {
            return Next::Wait(None);
        }
        let holders = self.holders(requester, flows, now, pace);
        let later = holders.iter().map(|it| it.1).filter(|at| *at > now).min();
        let due = || holders.iter().filter(|it| it.1 <= now).map(|it| it.0);
        let cost = |peer: &PublicKey| {
            let room = flows.room(peer, Topic::Blocks);
            let stream = self.streams.get(peer);
            let cost = stream.map_or(0, |it| it.answers_left(requester.next, room, now));
            cost.max(ANSWERS_NEAR)
        };
        // An answer that is arriving may take for ever, so its peer rules out no other.
        let answering = due().filter(|peer| {
            flows.in_vain(peer, Topic::Blocks) < IN_VAIN_MAX
                && flows.arriving(peer, Topic::Blocks).is_none()
        });
        let least = answering.map(|peer| cost(&peer)).min();
        let peers = due().filter(|peer| least.is_none_or(|least| cost(peer) <= least));
        let longest = if requester.follows {
            pace.idle_summary_interval
        } else {
            pace.request_longest()
        };
        match flows.turn(Topic::Blocks, peers, longest, now) {
            Some((peer, at)) if at <= now => Next::Ask(
                peer,
                self.streams.entry(peer).or_default().ask(requester.next),
            ),
            turn => Next::Wait(turn.map(|it| it.1).into_iter().chain(later).min()),
        }
    }

    /// Takes a part of a peer's stream, if it is the one asked for, however late it is.
    pub(crate) fn take(&mut self, from: &PublicKey, part: &Blocks, flows: &mut Flows) -> bool {
        let Some(stream) = self.streams.get_mut(from) else {
            return false;
        };
        if !stream.take(part) {
            return false;
        }
        self.gone.clear();
        let is_full = part.bytes.len() >= flows.room(from, Topic::Blocks);
        let worth = match (is_full, stream.holds_block()) {
            (true, _) => Worth::Full,
            (false, true) => Worth::Some,
            (false, false) => Worth::Nothing,
        };
        flows.answered(from, Topic::Blocks, worth);
        if worth != Worth::Nothing {
            let beats_others = is_full && stream.holds_block();
            flows.drop_rivals(BLOCKS, if beats_others { part.bytes.len() } else { 0 });
        }
        true
    }

    /// Whoever was asked does not keep the block. Returns how many have said so in a row.
    pub(crate) fn gone(&mut self, from: &PublicKey, index: u64, flows: &mut Flows) -> usize {
        if !self.streams.get_mut(from).is_some_and(|it| it.gone(index)) {
            return 0;
        }
        flows.answered(from, Topic::Blocks, Worth::Nothing);
        self.gone.insert(*from);
        self.gone.len()
    }

    /// Drops what has been fetched. A whole block that nobody takes would keep this node from asking again.
    pub(crate) fn drop_streams(&mut self) {
        self.streams.clear();
    }

    /// What was on its way is of no use any more.
    pub(crate) fn forget(&mut self) {
        *self = Self {
            ahead: std::mem::take(&mut self.ahead),
            ..Self::default()
        };
    }

    /// Takes the next whole block out of any stream, with its sender and the index that it should have.
    /// `fault_bound` is how many peers may lie.
    pub(crate) fn next_block(
        &mut self,
        limits: &Limits,
        fault_bound: usize,
    ) -> Option<(PublicKey, u64, Result<FinalBlock, BlockProblem>)> {
        self.streams.iter_mut().find_map(|(peer, stream)| {
            let index = stream.index();
            if stream.length()? > limits.fetch_block_bytes_max {
                // No liar alone makes this node hold so much, and no real block is out of reach.
                if self.long.0 != index {
                    self.long = (index, BTreeSet::new());
                }
                self.long.1.insert(*peer);
                if self.long.1.len() <= fault_bound {
                    return Some((*peer, index, Err(BlockProblem::TooLarge)));
                }
            }
            let block = FinalBlock::decode(stream.next_block()?, limits);
            Some((*peer, index, block.map_err(|_| BlockProblem::Malformed)))
        })
    }

    /// The peer sent what does not hold, so others are asked first for a while.
    pub(crate) fn distrust(&mut self, peer: &PublicKey, now: Timestamp, flows: &mut Flows) {
        self.streams.entry(*peer).or_default().distrust(now);
        flows.distrust(peer, Topic::Blocks);
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;
    use crate::flow::Transfer;
    use crate::{Ed25519Signer, RosterMember, Signer};

    #[test]
    fn a_peer_that_never_ends_its_answer_rules_out_no_other() {
        let [own, honest, liar] =
            [1, 2, 3].map(|it| Ed25519Signer::from_seed(&[it; 32]).public_key());
        let roster = Roster::new(
            0,
            [("a", own), ("b", honest), ("c", liar)]
                .map(|(name, key)| RosterMember::new(name, key))
                .to_vec(),
        )
        .unwrap();
        let (mut catch_up, mut flows) = (CatchUp::default(), Flows::default());
        let (start, limits) = (Timestamp(0), Limits::STANDARD);
        for peer in [honest, liar] {
            catch_up.streams.entry(peer).or_default().ask(1);
            flows.ask(peer, BLOCKS, start, &limits);
        }
        // The beginning of a block of 1 MiB.
        let bytes = [0, 16, 0, 0].repeat(4096).into();
        assert!(catch_up.take(
            &honest,
            &Blocks {
                index: 1,
                offset: 0,
                bytes
            },
            &mut flows
        ));
        let opening = Transfer::Opening {
            asked_at: start,
            answer: 1,
            length: 1 << 18,
            bytes: Bytes::new(),
        };
        flows.take(&liar, (Topic::Blocks, opening), start, &limits);
        let requester = Requester {
            key: &own,
            roster: &roster,
            helpers: &[],
            next: 1,
            follows: true,
            lacks_signers: false,
        };
        let next = catch_up.next(requester, &flows, Timestamp(60 * SECOND), &Pace::default());
        assert!(
            matches!(next, Next::Ask(peer, _) if peer == honest),
            "{next:?}"
        );
    }
}
