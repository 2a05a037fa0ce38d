//! Whether the federation makes blocks, and whether this node keeps up with it.
//!
//! The verdict rests on what becomes final. Whom a node hears matters only while nothing does, and then a
//! peer that others hear counts as up.

use crate::id::{NodeIndex, Timestamp};
use crate::limits::SECOND;

/// A peer that nobody has heard for this long is down. Idle nodes speak every three seconds.
pub const SILENCE_MAX: u64 = 10 * SECOND;
/// A node is behind once blocks have been final elsewhere for this long.
const BEHIND_AFTER: u64 = 2 * SECOND;
/// Work that brings no block for this long is stalled. The largest event needs 24 seconds to reach
/// three peers at 256 kbit/s.
const STALLED_AFTER: u64 = 60 * SECOND;

/// How the federation and this node are doing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Standing {
    /// Blocks are made, or would be if there were work.
    #[default]
    Working,
    /// Others have final blocks that this node is still fetching.
    Behind(Behind),
    /// No blocks are made, and too many voters are down for any to be made.
    NoQuorum,
    /// Enough voters are up, but work has waited for a block for a minute.
    Stalled,
}

/// How far behind a node is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Behind {
    /// Final blocks that it lacks.
    pub blocks: u64,
    /// How long they will take at the speed so far; `None` while that is unknown.
    pub seconds: Option<u64>,
}

/// The facts from which a [`Standing`] follows at any later time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Pulse {
    /// This node's position among the voters, even if the roster names another disk.
    pub(crate) own: Option<NodeIndex>,
    /// When the last block became final here, or the node started.
    pub(crate) moved_at: Timestamp,
    /// Since when work has waited without a block becoming final.
    pub(crate) waiting_since: Option<Timestamp>,
    pub(crate) behind: Option<Behind>,
}

impl Pulse {
    pub(crate) fn standing(&self, last_heard: &[Option<Timestamp>], now: Timestamp) -> Standing {
        let is_down = |(node, heard): &(u16, &Option<Timestamp>)| {
            self.own != Some(NodeIndex(*node)) && heard.is_none_or(|at| now.since(at) > SILENCE_MAX)
        };
        let down = (0..).zip(last_heard).filter(is_down).count();
        let is_waiting = self
            .waiting_since
            .is_some_and(|at| now.since(at) > STALLED_AFTER);
        let lacks_quorum = down > last_heard.len().saturating_sub(1) / 3;
        match self.behind {
            // A single liar cannot hide a lost quorum by claiming blocks that never come.
            Some(behind) if !lacks_quorum || behind.seconds.is_some() => Standing::Behind(behind),
            _ if lacks_quorum && now.since(self.moved_at) > SILENCE_MAX => Standing::NoQuorum,
            _ if is_waiting => Standing::Stalled,
            _ => Standing::Working,
        }
    }
}

/// A stretch of time in which others have had more final blocks than this node.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Lag {
    since: Timestamp,
    /// This node's last final block at the beginning, and the one that ends the lag.
    from: u64,
    to: u64,
}

impl Lag {
    /// The lag now that `own` blocks are final here and `theirs` elsewhere.
    pub(crate) fn follow(lag: Option<Self>, own: u64, theirs: u64, now: Timestamp) -> Option<Self> {
        match lag {
            _ if own >= theirs => None,
            Some(lag) if lag.counts(now) => Some(Self { to: theirs, ..lag }),
            Some(lag) if own < lag.to => Some(lag),
            _ => Some(Self {
                since: now,
                from: own,
                to: theirs,
            }),
        }
    }

    fn counts(&self, now: Timestamp) -> bool {
        now.since(self.since) >= BEHIND_AFTER
    }

    /// How far behind the node is, if it has been for long enough to say so.
    pub(crate) fn behind(&self, own: u64, now: Timestamp) -> Option<Behind> {
        let blocks = self.to.saturating_sub(own);
        let spent = now.since(self.since) / SECOND;
        let seconds = spent
            .saturating_mul(blocks)
            .checked_div(own.saturating_sub(self.from));
        (self.counts(now) && blocks > 0).then_some(Behind { blocks, seconds })
    }
}
