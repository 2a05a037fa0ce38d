//! Limits the work that a partner causes here, and what one member or operator uses of a partner.

use dctrl_proto::v1::{MemberId, Partner, Refusal, Sats};

use super::{guests, visits};
use crate::StateRead;
use crate::core::keys::text;
use crate::core::money::HOUR_MS;
use crate::core::refuse::{ensure, exhausted};
use crate::core::scope::{Scope, View};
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
/// A guest keeps their place at a partner for ever, so one operator gets only half of them.
const VISITORS_MAX: u32 = guests::GUESTS_MAX / 2;
/// Each visit puts messages into a queue that all members share.
const VISITS_PER_DAY: u64 = 100;

/// All guests of a partner use one share of a block, because it can invent as many as it likes.
pub(crate) fn charged_to(state: &dyn StateRead, member_id: &MemberId) -> Option<MemberId> {
    foreign_members::guest(state, member_id).map(|guest| guest.partner_id.into())
}

/// Refuses a delivery once the partner has used up this hour. Its nodes try again by themselves.
pub(super) fn require_delivery(view: &View<'_>, partner: &Partner) -> Result<(), Refusal> {
    let has_room = MESSAGES.allows(
        view.state,
        &text(DELIVERED, &partner.id),
        view.time_ms,
        Sats(1),
    );
    ensure(has_room, || exhausted(reason!("partner.busy")))
}

/// Counts a delivery's messages. One without any counts as one.
pub(super) fn count_delivery(scope: &mut Scope<'_>, partner: &Partner, messages: u64) {
    MESSAGES.add(scope, text(DELIVERED, &partner.id), Sats(messages.max(1)));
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
