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

/// The time of the last one.
pub(crate) const LAST: &[u8] = b"last-recovery";
/// When a fob or a key was last revoked.
pub(crate) const REVOKED: &[u8] = b"last-revocation";
const LOST_MAX: u32 = 20;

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

/// How many recoveries there have been, including those that are known to have been lost.
#[must_use]
pub fn count(state: &dyn StateRead) -> u32 {
    tables::read(state, COUNT).unwrap_or(0)
}

/// When access was last revoked. A backup from before then would grant it again.
#[must_use]
pub fn last_revocation_ms(state: &dyn StateRead) -> u64 {
    tables::read(state, REVOKED).unwrap_or(0)
}

pub(crate) fn note_revocation(scope: &mut Scope<'_>) {
    scope.put(REVOKED.to_vec(), &scope.time_ms());
}

pub(super) fn carry_out(scope: &mut Scope<'_>, recovery: Recovery) {
    scope.put(LAST.to_vec(), &scope.time_ms());
    // Each lost recovery has skipped numbers, too, and those after them may have been used.
    for _ in 0..=recovery.lost_recoveries.min(LOST_MAX) {
        scope.put(COUNT.to_vec(), &(count(scope) + 1));
        scope
            .features()
            .for_each(|feature| (feature.recovered)(scope, &recovery));
    }
}
