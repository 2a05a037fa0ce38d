//! Cancels a member's requests for refunds and cash, which a thief may have made before a freeze.

use dctrl_proto::v1::{MemberId, Refund, RefundState};

use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::index::Index;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::members::limits;
use crate::identity::responsibility::shares;
use crate::money::tabs::{keys, refunds};

pub(crate) const TABLES: &[&[u8]] = &[b"tab-cancel/", b"tab-cancel-at/"];

/// How many requests of each kind are cancelled at once.
const STEP_MAX: usize = 32;

/// Refunds from a tab that no payout has taken up, by member.
pub(crate) static OPEN_REFUNDS: Index = Index {
    name: "open-refunds-by-member",
    table: keys::REFUNDS,
    groups: |key, value| {
        let refund: Refund = tables::decode(key, value);
        let counts = refund.state() == RefundState::RefundOpen && !refund.member_id.is_empty();
        Vec::from_iter(counts.then(|| refund.member_id.to_string()))
    },
};

/// By member who has more requests left.
pub(crate) static QUEUE: Queue = Queue {
    table: TABLES[0],
    times: Some(TABLES[1]),
    operator_of: Some(shares::of_member),
    fire: |scope, id| cancel(scope, &id.into()),
};

/// Cancels the first requests now, and any others in the next blocks.
pub(crate) fn cancel(scope: &mut Scope<'_>, member_id: &MemberId) {
    let open: Vec<Refund> = OPEN_REFUNDS.first(scope, member_id, STEP_MAX);
    let cash = scope.scan(&keys::payable(member_id, &MemberId::NONE), None, STEP_MAX);
    if open.len().max(cash.len()) == STEP_MAX {
        QUEUE.set(scope, member_id, Some(scope.time_ms() + 1));
    }
    for refund in open {
        refunds::withdraw(scope, refund);
    }
    for (key, _) in cash {
        scope.delete(key);
    }
}

/// A payout has let go of a refund, which a freeze could not cancel while the payout had it.
pub(crate) fn cancel_if_frozen(scope: &mut Scope<'_>, member_id: &MemberId) {
    if limits::freeze(&scope.view(), member_id).is_some() {
        // Its sats are back in the refund's account only by the next block.
        QUEUE.set(scope, member_id, Some(scope.time_ms() + 1));
    }
}
