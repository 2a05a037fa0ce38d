//! Changes that take effect on a chosen day: a plan's price, a member's plan, and a pause.
//!
//! Each only records what holds from which day, and takes the affected days off the invoices.
//! Closing the member's [`dues::File`] then bills them anew.

mod pause;
mod plan;
pub(crate) mod preview;
mod price;

pub(crate) use plan::join as join_household;

use dctrl_proto::calendar::Day;
use dctrl_proto::membership::NOTICE_DAYS;
use dctrl_proto::v1::{Club, Days, MemberEvent, MemberId, Membership, Refusal};

use crate::club::{contracts, dues};
use crate::core::clock;
use crate::core::feature::Feature;
use crate::core::refuse::{ensure, exhausted, precond};
use crate::core::scope::{Scope, View};
use crate::identity::club_records;
use crate::identity::members::limits::PerDay;

/// How far ahead a change can lie, and how far back the club can date a pause or a notice.
const AHEAD_DAYS_MAX: i64 = 731;
pub(crate) const BACK_DAYS_MAX: i64 = 92;
/// For one member, because each can cause invoices and emails.
const PER_DAY_MAX: u64 = 10;

pub(crate) static FEATURE: Feature = Feature {
    name: "dated-changes",
    tables: &[price::TABLES],
    actions: actions![MembershipChange, MembershipPause, PlanPriceSet],
    deadlines: &[&price::STARTS],
    waits_after_leap: true,
    ..Feature::NONE
};

/// Refuses a day before `earliest`, or too far after today.
pub(crate) fn require_day(day: Day, earliest: Day, today: Day) -> Result<(), Refusal> {
    let latest = today.plus(AHEAD_DAYS_MAX);
    ensure((earliest..=latest).contains(&day), || {
        precond(reason!("membership.day", earliest, latest))
    })
}

/// The member and the club are counted apart, so that neither can use up the other's changes.
fn counter(member_id: &MemberId, by_id: &MemberId) -> PerDay {
    let what = if member_id == by_id {
        "own-change"
    } else {
        "change"
    };
    PerDay::new(member_id, what, PER_DAY_MAX)
}

/// Refuses to change somebody's billing while the date is in doubt, or too often.
pub(crate) fn require_turn(
    view: &View<'_>,
    member_id: &MemberId,
    by_id: &MemberId,
) -> Result<(), Refusal> {
    ensure(!clock::has_leapt_at(view.state, view.time_ms), || {
        precond(reason!("membership.clock"))
    })?;
    ensure(counter(member_id, by_id).allows(view), || {
        exhausted(reason!("membership.changes"))
    })
}

pub(crate) fn count(scope: &mut Scope<'_>, member_id: &MemberId, by_id: &MemberId) {
    counter(member_id, by_id).count(scope);
}

/// A running membership that no contract holds, with its club and today's date there.
pub(crate) fn changeable(
    view: &View<'_>,
    member_id: &MemberId,
    by_id: &MemberId,
) -> Result<(Membership, Club, Day), Refusal> {
    let membership = club_records::membership(view.state, member_id)?;
    ensure(membership.standing().runs(), || {
        precond(reason!("membership.running"))
    })?;
    contracts::membership::require_none(view.state, member_id, &membership.site_id)?;
    require_turn(view, member_id, by_id)?;
    let club = club_records::require(view.state, &membership.site_id)?;
    let today = club.clocks().day(view.time_ms);
    Ok((membership, club, today))
}

/// For two weeks, lets a member leave before the day from which the club bills them anew.
pub(crate) fn allow_objection(member: &mut Membership, from: Day, today: Day) {
    let earlier = member.objection.take();
    let earlier = earlier.filter(|it| it.to_on >= today.to_string());
    member.objection = Some(Days {
        from_on: earlier
            .map_or(from, |it| dues::day(&it.from_on).min(from))
            .to_string(),
        to_on: today.plus(NOTICE_DAYS).to_string(),
    });
}

/// The entry in a member's history for the terms that they have from a day on.
pub(crate) fn terms_event(
    club: &Club,
    member: &Membership,
    from: Day,
    by_id: &MemberId,
) -> MemberEvent {
    let terms = member.terms_on(from);
    let plan = club.plan(&terms.plan_id);
    let kind = if plan.is_some() { "plan" } else { "household" };
    MemberEvent {
        site_id: club.site_id.clone(),
        from_on: from.to_string(),
        names: Vec::from_iter(plan.map(|it| it.name.clone())),
        amount: plan.map_or(0, |it| it.reduced_price(&terms, from)),
        other_member_id: terms.payer_id,
        ..MemberEvent::new(kind, &member.member_id, by_id)
    }
}
