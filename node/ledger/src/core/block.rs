//! What goes into a block, and what comes out of it.

use dctrl_proto::v1::{NodeRoster, Receipt};

use crate::ChangeSet;

/// The result of applying a block or the genesis.
#[derive(Clone, Debug, PartialEq)]
pub struct Applied {
    /// The state changes, which must be written atomically.
    pub changes: ChangeSet,
    /// Encoded `BusBody` messages; the position is the sub-index.
    pub outputs: Vec<Vec<u8>>,
    /// Receipts of the actions that finished in this block, in order.
    pub receipts: Vec<Receipt>,
    /// Positions of the transactions that did not fit. They had no effect and must be resubmitted.
    pub deferred: Vec<usize>,
    /// Units of work that the block took.
    pub work: u64,
    /// The actions and deadlines whose declared cost was too low. No digest depends on it.
    pub underdeclared: Vec<crate::Underdeclared>,
    /// The new roster, if this block changes the nodes and so ends its epoch. It includes all of
    /// the block's changes, keeps the remaining nodes in order, and has the next roster number.
    pub next_roster: Option<NodeRoster>,
    /// Digest of the state after the changes.
    pub state_digest: [u8; 32],
    /// The consensus time of the next deadline.
    pub next_deadline_ms: Option<u64>,
}

/// One ordered block.
#[derive(Clone, Copy, Debug)]
pub struct BlockInput<'a> {
    /// The block's height, starting at 1.
    pub height: u64,
    /// Consensus time.
    pub time_ms: u64,
    /// Encoded `SignedAction` messages, in order.
    pub transactions: &'a [&'a [u8]],
}
