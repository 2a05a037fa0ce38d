//! Final blocks from a peer, for a node that has no seat, whose epoch is over elsewhere, or that
//! stays behind what is final elsewhere.
//!
//! A peer that has dropped an epoch's graph still has its blocks with their
//! certificates, and these prove themselves: no graph and no trust is needed,
//! only the roster that signed. Blocks travel as one stream of encoded blocks
//! from a given index on, cut into messages; a peer is asked from where its
//! last answer ended. Another peer may hold other signatures, so its stream
//! differs and is read from the start of a block.
//!
//! A peer keeps its turn only while it fills each answer, so a liar cannot hold a node by sending
//! a byte at a time. The wait for the others grows until a block has proved itself.
//!
//! Deliberately absent: graphs of old epochs, and states (see `take_over`).

use std::collections::{BTreeMap, BTreeSet};

use bytes::{Buf, BytesMut};

use crate::final_block::{BlockProblem, FinalBlock};
use crate::id::{PublicKey, Timestamp};
use crate::limits::{Limits, Pace};
use crate::message::Blocks;
use crate::roster::Roster;

/// The longest wait for a peer, and for oneself: the shortest one doubled so
/// often.
const TIMEOUT_DOUBLINGS: u32 = 4;

/// How the last question was answered.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
enum Answer {
    /// Not yet.
    Awaited,
    /// With a full message, so the peer may have more.
    Full,
    /// With all that the peer has. An honest one has ended at the end of a block.
    #[default]
    Short,
}

/// What is being fetched, and from whom.
#[derive(Debug, Default)]
pub(crate) struct CatchUp {
    /// The epochs of peers that are ahead, as they say: an entry per member.
    ahead: BTreeMap<PublicKey, u64>,
    /// The last final blocks of peers of the same epoch that have more than
    /// this node, as they say: an entry per member.
    reached: BTreeMap<PublicKey, u64>,
    /// Until when this node may find out by itself what they have.
    behind_until: Option<Timestamp>,
    peer: Option<PublicKey>,
    /// The block that the peer's stream is read from, and the part of that
    /// stream that is here.
    index: u64,
    buffer: BytesMut,
    ask_at: Option<Timestamp>,
    /// Whose turn it is among those who can be asked.
    turn: usize,
    answer: Answer,
    /// The block that was asked for last, and how many turns have begun since.
    wanted: u64,
    asked: u32,
    /// Who does not keep the block that is wanted, since the last answer.
    gone: BTreeSet<PublicKey>,
    /// The index of an unusually long block, and the peers who have begun to send it so.
    long: (u64, BTreeSet<PublicKey>),
    /// The last block that was asked for early, because a peer offered it.
    offered: u64,
}

/// A question to a peer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Ask {
    pub(crate) peer: PublicKey,
    pub(crate) index: u64,
    pub(crate) offset: u64,
}

/// Who asks: its key, the roster, the epoch, and whether this node is no member.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Requester<'a> {
    pub(crate) key: &'a PublicKey,
    pub(crate) roster: &'a Roster,
    /// Peers outside the roster that may be asked, too.
    pub(crate) helpers: &'a [PublicKey],
    pub(crate) epoch: u64,
    /// The first block that is not final here.
    pub(crate) next: u64,
    pub(crate) follows: bool,
}

impl CatchUp {
    /// A member of the roster is in this epoch, which is later than ours.
    pub(crate) fn is_ahead(&mut self, peer: PublicKey, epoch: u64, now: Timestamp, pace: &Pace) {
        self.ahead.insert(peer, epoch);
        self.ask_at.get_or_insert(now.after(pace.request_retry));
    }

    /// A member in the same epoch says that it has final blocks which this node
    /// lacks. Mostly they are final here at once: only if nothing becomes
    /// final for a while are they fetched.
    pub(crate) fn is_behind(&mut self, peer: PublicKey, index: u64, now: Timestamp, pace: &Pace) {
        self.reached.insert(peer, index);
        let timeout = now.after(pace.request_retry << TIMEOUT_DOUBLINGS);
        self.behind_until.get_or_insert(timeout);
    }

    /// A member tells a node without a seat that the blocks up to `index` are final, so the next
    /// peer in turn is asked at once. That happens once for each block, so a liar cannot keep
    /// interrupting a slow answer.
    pub(crate) fn is_offered(&mut self, index: u64, now: Timestamp) {
        if index >= self.index && self.offered < self.index && self.buffer.is_empty() {
            self.offered = self.index;
            self.asked = 0;
            self.ask_at = Some(now);
        }
    }

    /// A block became final here by what this node has itself.
    pub(crate) fn moved(&mut self) {
        self.behind_until = None;
    }

    /// Forgets who is no member any more.
    pub(crate) fn begin(&mut self, roster: &Roster) {
        self.reached.clear();
        self.gone.clear();
        self.ahead.retain(|peer, _| roster.index_of(peer).is_some());
    }

    fn candidates(&self, requester: Requester<'_>, now: Timestamp) -> Vec<PublicKey> {
        let keys = requester.roster.members.iter().map(|member| member.key);
        let stuck = self.behind_until.is_some_and(|until| until <= now);
        let ahead = |key: &PublicKey| {
            let epoch = self.ahead.get(key);
            let reached = self.reached.get(key).filter(|_| stuck);
            requester.follows
                || epoch.is_some_and(|epoch| *epoch > requester.epoch)
                || reached.is_some_and(|reached| *reached >= requester.next)
        };
        let others = keys.filter(|key| key != requester.key);
        others
            .filter(ahead)
            .chain(requester.helpers.iter().copied())
            .collect()
    }

    /// When there is something to ask; never while a whole block waits here.
    pub(crate) fn due(&mut self, follows: bool, now: Timestamp) -> Option<Timestamp> {
        if follows {
            self.ask_at.get_or_insert(now);
        }
        let at = self.ask_at.or(self.behind_until);
        at.filter(|_| !self.holds_block())
    }

    /// Whom to ask now for the block `next` and those behind it.
    pub(crate) fn ask(
        &mut self,
        requester: Requester<'_>,
        next: u64,
        now: Timestamp,
        pace: &Pace,
    ) -> Option<Ask> {
        if self.due(requester.follows, now).is_none_or(|at| now < at) {
            return None;
        }
        let peers = self.candidates(requester, now);
        if peers.is_empty() {
            self.ask_at = (requester.follows).then(|| now.after(pace.idle_summary_interval));
            self.behind_until = self.behind_until.filter(|until| now < *until);
            self.restart(next);
            return None;
        }
        if self.wanted != next {
            (self.wanted, self.asked) = (next, 0);
        }
        let stays = (self.peer).filter(|peer| self.answer == Answer::Full && peers.contains(peer));
        let (peer, timeout) = match stays {
            // Another peer would have to begin the block again, so this one gets the longest wait.
            Some(peer) => (peer, pace.idle_summary_interval),
            None => self.next_turn(&peers, requester.follows, pace),
        };
        if self.peer != Some(peer) || self.index != next {
            self.peer = Some(peer);
            self.restart(next);
        }
        self.ask_at = Some(now.after(timeout));
        self.answer = Answer::Awaited;
        Some(Ask {
            peer,
            index: next,
            offset: self.buffer.len() as u64,
        })
    }

    /// The next one of `peers`, and how long to wait for its answer.
    fn next_turn(&mut self, peers: &[PublicKey], follows: bool, pace: &Pace) -> (PublicKey, u64) {
        let slowest = if follows {
            pace.idle_summary_interval
        } else {
            pace.request_retry << TIMEOUT_DOUBLINGS
        };
        let peer = peers[self.turn % peers.len()];
        let timeout = (pace.request_retry << self.asked.min(8)).min(slowest);
        self.turn += 1;
        self.asked = self.asked.saturating_add(1);
        (peer, timeout)
    }

    fn restart(&mut self, index: u64) {
        self.index = index;
        self.buffer = BytesMut::new();
    }

    /// Takes a part of the stream, if it is the one asked for; true if
    /// something is new.
    pub(crate) fn take(
        &mut self,
        from: &PublicKey,
        part: &Blocks,
        now: Timestamp,
        limits: &Limits,
    ) -> bool {
        // One answer for each question: nobody fills the buffer unasked.
        let fits = self.answer == Answer::Awaited
            && self.peer.as_ref() == Some(from)
            && part.index == self.index
            && part.offset == self.buffer.len() as u64
            && !part.bytes.is_empty();
        if fits {
            self.buffer.extend_from_slice(&part.bytes);
            let is_full = part.bytes.len() >= limits.message_room();
            self.answer = if is_full { Answer::Full } else { Answer::Short };
            self.ask_at = Some(now);
            self.gone.clear();
        }
        fits
    }

    /// Whoever was asked does not keep the block; another one is asked soon.
    /// Returns how many have said so in a row.
    pub(crate) fn gone(
        &mut self,
        from: &PublicKey,
        index: u64,
        now: Timestamp,
        pace: &Pace,
    ) -> usize {
        if self.answer != Answer::Awaited || self.peer.as_ref() != Some(from) || self.index != index
        {
            return 0;
        }
        self.gone.insert(*from);
        self.answer = Answer::Short;
        self.ask_at = Some(now.after(pace.request_retry));
        self.gone.len()
    }

    /// What was on its way is of no use any more.
    pub(crate) fn forget(&mut self) {
        *self = Self {
            ahead: std::mem::take(&mut self.ahead),
            turn: self.turn,
            ..Self::default()
        };
    }

    fn holds_block(&self) -> bool {
        self.length()
            .is_some_and(|length| self.buffer.len() >= 4 + length)
    }

    fn length(&self) -> Option<usize> {
        let length = self.buffer.get(..4)?;
        let length = u32::from_be_bytes([length[0], length[1], length[2], length[3]]);
        usize::try_from(length).ok()
    }

    /// Takes the next whole block out of the buffer; the stream is the one
    /// from the block behind it then. `fault_bound` is how many peers may lie.
    pub(crate) fn next_block(
        &mut self,
        limits: &Limits,
        fault_bound: usize,
    ) -> Option<Result<FinalBlock, BlockProblem>> {
        let length = self.length()?;
        if length > limits.fetch_block_bytes_max {
            // No liar alone makes this node hold so much, and no real block is out of reach.
            if self.long.0 != self.index {
                self.long = (self.index, BTreeSet::new());
            }
            self.long.1.extend(self.peer);
            if self.long.1.len() <= fault_bound {
                return Some(Err(BlockProblem::TooLarge));
            }
        }
        if !self.holds_block() {
            return None;
        }
        self.buffer.advance(4);
        let body = self.buffer.split_to(length).freeze();
        self.index += 1;
        Some(FinalBlock::decode(body, limits).map_err(|_| BlockProblem::Malformed))
    }

    /// The block that the stream is at.
    pub(crate) fn index(&self) -> u64 {
        self.index
    }

    /// The peer sent what does not hold: another one is asked.
    pub(crate) fn distrust(&mut self, next: u64, now: Timestamp, pace: &Pace) {
        self.restart(next);
        self.peer = None;
        self.ask_at = Some(now.after(pace.request_retry));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::crypto::{Ed25519Signer, Signer};
    use crate::roster::RosterMember;

    const NOW: Timestamp = Timestamp(0);

    fn roster(nodes: u8) -> Roster {
        let member = |seed: u8| {
            RosterMember::new(
                format!("node-{seed}"),
                Ed25519Signer::from_seed(&[seed; 32]).public_key(),
            )
        };
        Roster::new(0, (1..=nodes).map(member).collect()).unwrap()
    }

    /// The roster's first node, without its seat, asks for block 7.
    fn ask(catch_up: &mut CatchUp, roster: &Roster, now: Timestamp) -> Option<Ask> {
        let requester = Requester {
            key: &roster.members[0].key,
            roster,
            helpers: &[],
            epoch: 0,
            next: 7,
            follows: true,
        };
        catch_up.ask(requester, 7, now, &Pace::default())
    }

    /// Whether so many bytes of a block that never ends are taken as the answer.
    fn answer(catch_up: &mut CatchUp, ask: Ask, length: usize) -> bool {
        let part = Blocks {
            index: ask.index,
            offset: ask.offset,
            bytes: vec![1; length].into(),
        };
        catch_up.take(&ask.peer, &part, NOW, &Limits::STANDARD)
    }

    #[test]
    fn an_offer_interrupts_the_wait_for_a_block_only_once() {
        let (mut catch_up, roster) = (CatchUp::default(), roster(4));
        ask(&mut catch_up, &roster, NOW).unwrap();
        let mut interrupts = |index| {
            catch_up.is_offered(index, NOW);
            ask(&mut catch_up, &roster, NOW).is_some()
        };
        assert!(!interrupts(6), "it does not have the block");
        assert!(interrupts(7));
        assert!(!interrupts(8));
    }

    #[test]
    fn a_peer_keeps_its_turn_only_while_it_fills_its_answers() {
        let (mut catch_up, roster) = (CatchUp::default(), roster(4));
        let room = Limits::STANDARD.message_room();
        let first = ask(&mut catch_up, &roster, NOW).unwrap();
        assert!(answer(&mut catch_up, first, room));
        let second = ask(&mut catch_up, &roster, NOW).unwrap();
        assert_eq!((second.peer, second.offset), (first.peer, room as u64));
        catch_up.is_offered(7, NOW);
        assert_eq!(
            ask(&mut catch_up, &roster, NOW),
            None,
            "a block is arriving"
        );

        assert!(answer(&mut catch_up, second, room - 1));
        let third = ask(&mut catch_up, &roster, NOW).unwrap();
        assert_ne!(third.peer, first.peer);
        assert_eq!(third.offset, 0);
    }

    #[test]
    fn a_peer_cannot_keep_its_turn_by_repeating_that_the_block_is_gone() {
        let (mut catch_up, roster, pace) = (CatchUp::default(), roster(4), Pace::default());
        let liar = ask(&mut catch_up, &roster, NOW).unwrap().peer;
        let later = NOW.after(pace.request_retry);
        catch_up.gone(&liar, 7, NOW, &pace);
        catch_up.gone(&liar, 7, later, &pace);
        assert!(ask(&mut catch_up, &roster, later).is_some_and(|ask| ask.peer != liar));
    }

    #[test]
    fn a_node_asks_the_others_in_turn_and_never_itself() {
        let (mut catch_up, four) = (CatchUp::default(), roster(4));
        for position in [1, 2, 3, 1] {
            let now = catch_up.due(true, NOW).unwrap();
            let peer = ask(&mut catch_up, &four, now).unwrap().peer;
            assert_eq!(peer, four.members[position].key);
        }
        let mut alone = CatchUp::default();
        assert_eq!(ask(&mut alone, &roster(1), NOW), None);
        assert!(alone.due(true, NOW) > Some(NOW), "it does not spin");
    }

    #[test]
    fn an_unusually_long_block_is_fetched_once_an_honest_peer_must_have_offered_it() {
        let mut catch_up = CatchUp::default();
        let mut offer = |index, peer| {
            catch_up.restart(index);
            catch_up.peer = Some(PublicKey([peer; 32]));
            catch_up
                .buffer
                .extend_from_slice(&(200_u32 << 20).to_be_bytes());
            catch_up.next_block(&Limits::STANDARD, 1)
        };
        let refused = Some(Err(BlockProblem::TooLarge));
        assert_eq!(offer(7, 1), refused);
        assert_eq!(offer(7, 1), refused, "the same peer again");
        assert_eq!(offer(7, 2), None, "it waits for the rest");
        assert_eq!(offer(8, 2), refused, "that was for one block only");
    }

    #[test]
    fn each_question_takes_one_answer_and_only_of_the_peer_that_was_asked() {
        let (mut catch_up, roster) = (CatchUp::default(), roster(4));
        let asked = ask(&mut catch_up, &roster, NOW).unwrap();
        let peer = roster.members[3].key;
        assert!(
            !answer(&mut catch_up, Ask { peer, ..asked }, 4),
            "was not asked"
        );
        assert!(answer(&mut catch_up, asked, 4));
        let more = Ask { offset: 4, ..asked };
        assert!(!answer(&mut catch_up, more, 4), "nobody asked for more");
    }
}
