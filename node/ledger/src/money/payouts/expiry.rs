//! What consensus time alone does to payouts: a proposal becomes void.

use dctrl_proto::v1::{Payout, PayoutState};

use super::keep::{close, find};
use crate::core::deadlines::Queue;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::payouts::keys;

pub(super) static QUEUE: Queue = Queue {
    table: keys::PAYOUT_DEADLINES,
    times: None,
    operator_of: None,
    fire: |scope, id| {
        let payout = tables::must(find(scope, id));
        let detail = "Not approved in time.";
        close(scope, payout, PayoutState::Expired, detail);
    },
};

/// Brings the deadline in line: only what is not approved can become void.
pub(super) fn schedule(scope: &mut Scope<'_>, payout: &Payout) {
    let key = QUEUE.key(payout.expires_at_ms, &payout.id);
    if payout.state() == PayoutState::Proposed {
        scope.put_bytes(key, &[]);
    } else {
        scope.delete(key);
    }
}
