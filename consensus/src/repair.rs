//! Which missing events to ask whom for, and when.
//!
//! For each creator this keeps how far every peer has come, as far as their
//! messages show it. If a peer is ahead of the graph, the gap is asked for
//! by range: after a short grace (it may be on its way), first from whoever
//! showed it last, then from whoever was not asked for the longest time. Who
//! was asked in vain is given ever more time, and that delays nobody else: a
//! liar that claims what it does not give keeps no node from those that have it.
//! Memory: n x n counters.

use crate::id::{NodeIndex, Timestamp};
use crate::limits::Pace;

/// How often the wait for one peer doubles.
const TIMEOUT_DOUBLINGS: u32 = 4;

#[derive(Debug, Clone, Copy, Default)]
struct Want {
    /// When to ask; `None` while nothing is missing.
    ask_at: Option<Timestamp>,
    /// When somebody was asked for what is still missing.
    asked_at: Option<Timestamp>,
    /// What was there when last asked, and what there would be if the answer
    /// is full.
    had: u64,
    upto: u64,
    /// Who showed last that there is more.
    shown_by: usize,
}

/// A peer that may be asked for one creator's events.
#[derive(Debug, Clone, Copy, Default)]
struct Holder {
    /// How many it has.
    count: u64,
    /// When it was asked last, since there was progress.
    asked_at: Option<Timestamp>,
    /// How often it was asked in vain since it was heard.
    in_vain: u32,
}

/// What peers have, and what was asked for.
#[derive(Debug)]
pub(crate) struct Repair {
    /// `holders[c][p]`: peer p as one that has events of creator c.
    holders: Vec<Vec<Holder>>,
    wants: Vec<Want>,
}

impl Repair {
    pub(crate) fn new(members: usize) -> Self {
        Self {
            holders: vec![vec![Holder::default(); members]; members],
            wants: vec![Want::default(); members],
        }
    }

    /// The peer showed that it has this many events of the creator.
    pub(crate) fn shown(&mut self, peer: NodeIndex, creator: NodeIndex, count: u64) {
        let holder = &mut self.holders[creator.position()][peer.position()];
        if count > holder.count {
            holder.count = count;
            self.wants[creator.position()].shown_by = peer.position();
        }
    }

    /// The peer says itself what it has; it may have lost what it had before.
    pub(crate) fn stated(&mut self, peer: NodeIndex, counts: &[u64]) {
        for (creator, &count) in counts.iter().enumerate().take(self.wants.len()) {
            let holder = &mut self.holders[creator][peer.position()];
            if count > holder.count {
                self.wants[creator].shown_by = peer.position();
            }
            holder.count = count;
            holder.in_vain = 0;
        }
    }

    /// Whom to ask now for which range of the creator's events, `have` of
    /// which are there; `None` if nothing is to be asked now.
    pub(crate) fn ask(
        &mut self,
        creator: NodeIndex,
        have: u64,
        now: Timestamp,
        pace: &Pace,
        events_max: u64,
    ) -> Option<(NodeIndex, u64, u64)> {
        let want = &mut self.wants[creator.position()];
        let holders = &mut self.holders[creator.position()];
        if want.asked_at.is_some() && have > want.had {
            for holder in holders.iter_mut() {
                (holder.asked_at, holder.in_vain) = (None, 0);
            }
            if have >= want.upto {
                // Answered in full: if there is more, go on at once.
                (want.asked_at, want.ask_at) = (None, Some(now));
            }
        }
        let first = want.shown_by;
        let next = (0..holders.len())
            .filter(|&peer| holders[peer].count > have)
            .min_by_key(|&peer| (holders[peer].asked_at, peer != first));
        let Some(peer) = next else {
            self.forget(creator);
            return None;
        };
        let holder = &mut holders[peer];
        let ask_at = if let Some(asked_at) = want.asked_at {
            let doublings = holder.in_vain.saturating_sub(1).min(TIMEOUT_DOUBLINGS);
            asked_at.after(pace.request_retry << doublings)
        } else {
            want.ask_at.unwrap_or(now.after(pace.request_grace))
        };
        want.ask_at = Some(ask_at);
        if now < ask_at {
            return None;
        }
        let upto = holder.count.min(have.saturating_add(events_max));
        holder.asked_at = Some(now);
        holder.in_vain = holder.in_vain.saturating_add(1);
        want.asked_at = Some(now);
        want.ask_at = Some(now.after(pace.request_retry));
        want.had = have;
        want.upto = upto;
        u16::try_from(peer)
            .ok()
            .map(|peer| (NodeIndex(peer), have, upto))
    }

    /// Nothing of this creator is asked for by range any more.
    pub(crate) fn forget(&mut self, creator: NodeIndex) {
        let want = &mut self.wants[creator.position()];
        *want = Want {
            shown_by: want.shown_by,
            ..Want::default()
        };
    }

    /// When the next request is due.
    pub(crate) fn next_at(&self) -> Option<Timestamp> {
        self.wants.iter().filter_map(|want| want.ask_at).min()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::MILLISECOND;

    const CREATOR: NodeIndex = NodeIndex(0);
    const LIAR: NodeIndex = NodeIndex(1);
    const HONEST: NodeIndex = NodeIndex(2);

    /// Who is asked at which millisecond, where one event of the creator is here
    /// and no answer comes.
    fn asked(repair: &mut Repair, milliseconds: std::ops::Range<u64>) -> Vec<(u64, NodeIndex)> {
        let pace = Pace::default();
        let ask = |at: u64| {
            let (peer, ..) = repair.ask(CREATOR, 1, Timestamp(at * MILLISECOND), &pace, 512)?;
            Some((at, peer))
        };
        milliseconds.filter_map(ask).collect()
    }

    #[test]
    fn a_liar_delays_no_question_to_others() {
        let mut repair = Repair::new(4);
        repair.shown(LIAR, CREATOR, u64::MAX);
        let liars = asked(&mut repair, 0..10_000);
        assert!(liars.len() < 20, "ever more rarely: {liars:?}");
        // Whoever comes to have it is asked at once.
        repair.stated(HONEST, &[2, 0, 0, 0]);
        assert_eq!(asked(&mut repair, 10_000..10_001), [(10_000, HONEST)]);
    }

    #[test]
    fn all_who_have_it_are_asked_in_turn() {
        let mut repair = Repair::new(4);
        for peer in [LIAR, HONEST, NodeIndex(3)] {
            repair.shown(peer, CREATOR, 2);
        }
        let peers: Vec<u16> = asked(&mut repair, 0..300).iter().map(|it| it.1.0).collect();
        assert_eq!(peers, [3, 1, 2, 3, 1]);
    }

    #[test]
    fn after_a_full_answer_the_next_question_follows_at_once() {
        let mut repair = Repair::new(4);
        let (now, pace) = (Timestamp(0), Pace::default());
        repair.shown(HONEST, CREATOR, 5);
        assert_eq!(repair.ask(CREATOR, 0, now, &pace, 3), None, "on its way");
        let now = now.after(pace.request_grace);
        assert_eq!(repair.ask(CREATOR, 0, now, &pace, 3), Some((HONEST, 0, 3)));
        assert_eq!(repair.ask(CREATOR, 2, now, &pace, 3), None, "a part of it");
        assert_eq!(repair.ask(CREATOR, 3, now, &pace, 3), Some((HONEST, 3, 5)));
        assert_eq!(repair.ask(CREATOR, 5, now, &pace, 3), None);
        assert_eq!(repair.next_at(), None);
    }
}
