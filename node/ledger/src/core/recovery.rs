//! The recovery block, which lets one node continue after later blocks were lost.
//!
//! The lost blocks may have issued addresses, numbers and orders, so each feature's `recovered`
//! hook moves its counters well past anything they could have used. The hooks may walk whole
//! tables, because no participant can cause such a block.
//!
//! Its transactions are two empty ones and a `Recovery`. Consensus never orders an empty
//! transaction, so no block of any protocol version has had that form by accident.

use dctrl_proto::v1::Recovery;
use prost::Message;

use super::scope::Scope;
use super::tables;
use crate::StateRead;

/// How many recoveries there have been.
pub(crate) const COUNT: &[u8] = b"recoveries";

/// The transactions of a recovery block.
#[must_use]
pub fn transactions(recovery: &Recovery) -> [Vec<u8>; 3] {
    [Vec::new(), Vec::new(), recovery.encode_to_vec()]
}

/// Returns the `Recovery` if these are the transactions of a recovery block.
pub(super) fn parse(transactions: &[&[u8]]) -> Option<Recovery> {
    match transactions {
        [[], [], bytes] => Recovery::decode(*bytes).ok(),
        _ => None,
    }
}

pub(crate) fn count(state: &dyn StateRead) -> u32 {
    tables::read(state, COUNT).unwrap_or(0)
}

pub(super) fn carry_out(scope: &mut Scope<'_>, recovery: &Recovery) {
    scope.put(COUNT.to_vec(), &(count(scope) + 1));
    scope
        .features()
        .for_each(|feature| (feature.recovered)(scope, recovery));
}
