//! Connects consensus, which orders opaque bytes, to the ledger, which interprets them.

use dctrl_consensus::{Block, Roster};
use dctrl_ledger::{Applied, BlockInput, Signatures, StateRead, apply_with};
use dctrl_proto::v1::NodeRoster;

/// Applies a block to the ledger's state.
pub fn apply(block: &Block, state: &dyn StateRead, signatures: &dyn Signatures) -> Applied {
    let transactions: Vec<&[u8]> = block
        .transactions
        .iter()
        .map(|transaction| transaction.bytes.as_ref())
        .collect();
    let input = BlockInput {
        height: block.index,
        time_ms: block.time.as_millis(),
        transactions: &transactions,
    };
    apply_with(state, &input, signatures)
}

/// Converts the ledger's roster to a consensus roster. The ledger admits no node that makes this
/// fail; if it did, all nodes would keep the roster they have.
pub fn roster_of(nodes: &NodeRoster) -> Option<Roster> {
    let roster = dctrl_ledger::replay::committed(nodes);
    if roster.is_none() {
        tracing::error!(nodes.number, "the ledger named members that are no roster");
    }
    roster
}
