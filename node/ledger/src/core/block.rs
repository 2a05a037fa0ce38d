//! What goes into a block, and what comes out of it.

use dctrl_proto::v1::{NodeRoster, Receipt};

use crate::ChangeSet;

/// What a block, or the genesis, made of the state.
#[derive(Clone, Debug, PartialEq)]
pub struct Applied {
    /// To be carried out in one batch.
    pub changes: ChangeSet,
    /// Encoded `BusBody` messages; the position is the sub-index.
    pub outputs: Vec<Vec<u8>>,
    /// Receipts of actions that came to their end in this block, in order.
    pub receipts: Vec<Receipt>,
    /// Positions of the transactions that the block had no room for. They have left no trace,
    /// and whoever submitted them has to submit them again.
    pub deferred: Vec<usize>,
    /// Units of work that the block took.
    pub work: u64,
    /// The nodes from the next block on, exactly if this block changes
    /// them: the block is the last of its epoch. All changes of the block are
    /// in it, remaining nodes keep their order, and its number is one more
    /// than that of the roster before.
    pub next_roster: Option<NodeRoster>,
    /// Digest of the state with the changes carried out.
    pub state_digest: [u8; 32],
    /// When consensus time alone changes something next.
    pub next_deadline_ms: Option<u64>,
}

/// One ordered block.
#[derive(Clone, Copy, Debug)]
pub struct BlockInput<'a> {
    /// 1 for the first.
    pub height: u64,
    /// Consensus time.
    pub time_ms: u64,
    /// Encoded `SignedAction` messages, in order.
    pub transactions: &'a [&'a [u8]],
}
