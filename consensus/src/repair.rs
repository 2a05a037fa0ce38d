//! Which missing events to ask whom for.
//!
//! This keeps how many events of each creator every peer has, as far as its messages show it. A peer that
//! is ahead of the graph may be asked after a short grace, since the events may be on their way. It is
//! asked for all creators at once, so that its answer brings parents before their children. `flow`
//! decides whose turn it is. Memory: n x n counters.

use crate::id::{NodeIndex, Timestamp};
use crate::limits::Pace;

/// The widest gap between a peer and the graph, at the time when it was noticed.
#[derive(Debug, Clone, Copy)]
struct Gap {
    creator: usize,
    count: u64,
    /// The end of the grace.
    ask_at: Timestamp,
}

#[derive(Debug, Clone)]
struct Holder {
    /// By creator.
    counts: Vec<u64>,
    gap: Option<Gap>,
}

/// What peers have.
#[derive(Debug)]
pub(crate) struct Repair {
    holders: Vec<Holder>,
}

impl Repair {
    pub(crate) fn new(members: usize) -> Self {
        let holder = Holder {
            counts: vec![0; members],
            gap: None,
        };
        Self {
            holders: vec![holder; members],
        }
    }

    /// The peer showed that it has this many events of the creator.
    pub(crate) fn shown(&mut self, peer: NodeIndex, creator: NodeIndex, count: u64) {
        let known = &mut self.holders[peer.position()].counts[creator.position()];
        *known = count.max(*known);
    }

    /// The peer says itself what it has; it may have lost what it had before.
    pub(crate) fn stated(&mut self, peer: NodeIndex, counts: &[u64]) {
        self.holders[peer.position()].counts = counts.to_vec();
    }

    /// Compares the peer with the graph, which has so many events of each creator. Returns whether its
    /// last gap has closed, and from when on it may be asked.
    pub(crate) fn compare(
        &mut self,
        peer: NodeIndex,
        have: &[u64],
        now: Timestamp,
        pace: &Pace,
    ) -> (bool, Option<Timestamp>) {
        let Holder { counts, gap } = &mut self.holders[peer.position()];
        let closed = gap.take_if(|it| have[it.creator] >= it.count.min(counts[it.creator]));
        if gap.is_none() {
            let width = |creator: &usize| counts[*creator].saturating_sub(have[*creator]);
            let widest = (0..have.len()).max_by_key(width);
            *gap = widest.filter(|it| width(it) > 0).map(|creator| Gap {
                creator,
                count: counts[creator],
                ask_at: now.after(pace.request_grace),
            });
        }
        // A peer that only takes its claim back has delivered nothing.
        let is_filled = closed.is_some_and(|it| have[it.creator] >= it.count);
        (is_filled, gap.map(|it| it.ask_at))
    }

    /// The ranges to ask the peer for, each of at most `events_max` events.
    pub(crate) fn ranges(
        &self,
        peer: NodeIndex,
        have: &[u64],
        events_max: u64,
    ) -> Vec<(NodeIndex, u64, u64)> {
        let counts = &self.holders[peer.position()].counts;
        let all = (0..).map(NodeIndex).zip(have.iter().zip(counts));
        all.filter(|(_, (have, count))| count > have)
            .map(|(creator, (&have, &count))| {
                (creator, have, count.min(have.saturating_add(events_max)))
            })
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PEER: NodeIndex = NodeIndex(1);

    #[test]
    fn a_peer_is_asked_for_all_that_it_has_once_the_grace_is_over() {
        let (mut repair, pace) = (Repair::new(3), Pace::default());
        let (start, later) = (Timestamp(0), Timestamp(pace.request_grace));
        repair.stated(PEER, &[9, 1, 2]);
        let mut compare = |have: [u64; 3], now| repair.compare(PEER, &have, now, &pace);
        assert_eq!(compare([0, 1, 0], start), (false, Some(later)));
        assert_eq!(compare([3, 1, 0], later), (false, Some(later)), "at once");
        assert_eq!(compare([9, 1, 2], later), (true, None));
        assert_eq!(
            repair.ranges(PEER, &[3, 1, 0], 4),
            [(NodeIndex(0), 3, 7), (NodeIndex(2), 0, 2)]
        );
        repair.compare(PEER, &[0; 3], later, &pace);
        repair.stated(PEER, &[0; 3]);
        assert_eq!(
            repair.compare(PEER, &[0; 3], later, &pace),
            (false, None),
            "taken back"
        );
    }
}
