//! Cancels a member's requests for refunds and cash, which a thief may have made before a freeze.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{MemberId, Refund, RefundState};

use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::index::Index;
use crate::core::keys::text;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::members::limits;
use crate::identity::responsibility::shares;
use crate::money::payouts::stops;
use crate::money::tabs::{keys, refunds};

pub(crate) const TABLES: &[&[u8]] = &[b"tab-cancel/", b"tab-cancel-at/"];

/// By member: the time of their last freeze, which has ended all earlier requests.
pub(crate) const FROZEN_AT: &[u8] = b"tab-frozen-at/";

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

/// A member has frozen their spending.
pub(crate) fn cancel_all(scope: &mut Scope<'_>, member_id: &MemberId) {
    if scope.has(Change::FreezeReachesPayouts) {
        scope.put(text(FROZEN_AT, member_id), &scope.time_ms());
        stops::review_soon(scope);
    }
    cancel(scope, member_id);
}

/// The time of a member's last freeze, or 0.
pub(super) fn frozen_ms(view: &View<'_>, member_id: &MemberId) -> u64 {
    // A freeze from before the upgrade has no such row.
    tables::read(view.state, &text(FROZEN_AT, member_id))
        .unwrap_or_else(|| limits::freeze(view, member_id).map_or(0, |it| it.since_ms))
}

/// Whether a refund's member has frozen their spending since it was asked for.
pub(crate) fn is_stopped(view: &View<'_>, refund: &Refund) -> bool {
    view.has(Change::FreezeReachesPayouts) && refund.time_ms < frozen_ms(view, &refund.member_id)
}

/// Cancels the first requests now, and any others in the next blocks.
fn cancel(scope: &mut Scope<'_>, member_id: &MemberId) {
    let open: Vec<Refund> = OPEN_REFUNDS.first(scope, member_id, STEP_MAX);
    let cash = match scope.has(Change::FreezeReachesPayouts) {
        true => Vec::new(),
        false => scope.scan(&keys::payable(member_id, &MemberId::NONE), None, STEP_MAX),
    };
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

/// Saves a refund that a payout has let go of, or withdraws it if a freeze has stopped it.
pub(crate) fn let_go(scope: &mut Scope<'_>, refund: Refund) {
    if is_stopped(&scope.view(), &refund) {
        return refunds::withdraw(scope, refund);
    }
    if !scope.has(Change::FreezeReachesPayouts)
        && limits::freeze(&scope.view(), &refund.member_id).is_some()
    {
        QUEUE.set(scope, &refund.member_id, Some(scope.time_ms() + 1));
    }
    refunds::save(scope, refund);
}
