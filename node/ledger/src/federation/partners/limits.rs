//! Limits the work that a partner causes here, and what one member or operator uses of a partner.

use dctrl_proto::v1::{MemberId, Partner, Refusal, Sats};

use super::{guests, visits};
use crate::StateRead;
use crate::core::keys::text;
use crate::core::money::{DAY_MS, HOUR_MS};
use crate::core::refuse::{ensure, exhausted};
use crate::core::scope::{Change, Scope, View};
use crate::core::spent::Cap;
use crate::core::tables;
use crate::identity::members::{self, limits::PerDay};
use crate::identity::{foreign_members, responsibility};

/// By partner: what it has delivered in this hour.
const DELIVERED: &[u8] = b"partner-delivered/";
/// By partner and operator: how many of that operator's members have ever visited it.
const VISITORS: &[u8] = b"partner-visitors/";
pub(crate) const TABLES: &[&[u8]] = &[DELIVERED, VISITORS];

/// A partner's messages per hour, ten for each guest. The `Sats` value is a plain count here.
const MESSAGES: Cap = Cap {
    period_ms: HOUR_MS,
    before: 0,
    sats_max: Sats(20_000),
};
/// Once this side has ended the contract, only guests' money and statements are left to exchange.
const MESSAGES_AFTER_END: Cap = Cap {
    period_ms: 30 * DAY_MS,
    ..MESSAGES
};
/// A guest keeps their place at a partner for ever, so one operator gets only half of them.
const VISITORS_MAX: u32 = guests::GUESTS_MAX / 2;
/// Each visit puts messages into a queue that all members share.
const VISITS_PER_DAY: u64 = 100;

/// All guests of a partner use one share of a block, because it can invent as many as it likes.
pub(crate) fn charged_to(state: &dyn StateRead, member_id: &MemberId) -> Option<MemberId> {
    foreign_members::guest(state, member_id).map(|guest| guest.partner_id.into())
}

/// The limit on a partner's messages, and the key of its counter.
fn cap(view: &View<'_>, partner: &Partner) -> (Cap, Vec<u8>) {
    match view.has(Change::PartnerHistoryEnds) && !partner.ended_by.is_empty() {
        true => (
            MESSAGES_AFTER_END,
            text(DELIVERED, &format!("{}/ended", partner.id)),
        ),
        false => (MESSAGES, text(DELIVERED, &partner.id)),
    }
}

/// Refuses a delivery once the partner has used up its limit. Its nodes try again by themselves.
pub(super) fn require_delivery(view: &View<'_>, partner: &Partner) -> Result<(), Refusal> {
    let (cap, key) = cap(view, partner);
    ensure(cap.allows(view.state, &key, view.time_ms, Sats(1)), || {
        exhausted(reason!("partner.busy"))
    })
}

/// Counts a delivery's messages. One without any counts as one.
pub(super) fn count_delivery(scope: &mut Scope<'_>, partner: &Partner, messages: u64) {
    let (cap, key) = cap(&scope.view(), partner);
    cap.add(scope, key, Sats(messages.max(1)));
}

fn visits_of(member_id: &MemberId) -> PerDay {
    PerDay::new(member_id, "visit", VISITS_PER_DAY)
}

/// For a member's first visit to a partner, the key and the value of their operator's counter.
fn visitors(state: &dyn StateRead, partner_id: &str, id: &MemberId) -> Option<(Vec<u8>, u32)> {
    visits::find(state, partner_id, id).is_none().then(|| {
        let key = text(
            VISITORS,
            &format!("{partner_id}/{}", members::counted_for(state, id)),
        );
        let count = tables::read(state, &key).unwrap_or(0);
        (key, count)
    })
}

/// Checks that a member may begin another visit.
pub(super) fn require_visit(
    view: &View<'_>,
    partner_id: &str,
    member_id: &MemberId,
) -> Result<(), Refusal> {
    ensure(visits_of(member_id).allows(view), || {
        exhausted(reason!("visit.count", max = VISITS_PER_DAY))
    })?;
    let has_room =
        visitors(view.state, partner_id, member_id).is_none_or(|(_, count)| count < VISITORS_MAX);
    ensure(has_room || !responsibility::is_enforced(view), || {
        exhausted(reason!("visit.quota"))
    })
}

/// Counts a visit that is about to begin.
pub(super) fn count_visit(scope: &mut Scope<'_>, partner_id: &str, member_id: &MemberId) {
    visits_of(member_id).count(scope);
    if let Some((key, count)) = visitors(scope, partner_id, member_id) {
        scope.put(key, &(count + 1));
    }
}
