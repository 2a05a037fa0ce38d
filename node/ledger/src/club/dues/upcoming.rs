//! Works out which days the next invoice is for, and what they cost.

use std::ops::Range;

use dctrl_proto::bank::OPEN_MAX;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Club, DuesInvoice, DuesState, Membership, Standing};

use super::{day, invoices};
use crate::StateRead;
use crate::club::contracts;
use crate::core::scope::Change;
use crate::core::tables;
use crate::identity::club_records;

/// Whether a member has an invoice for this day or a later one, as after a change of plan.
fn was_billed_since(state: &dyn StateRead, membership: &Membership, first: Day) -> bool {
    let mut recent = invoices::newest(state, membership).take(OPEN_MAX);
    recent.any(|one| !one.is_fee() && one.site_id == membership.site_id && day(&one.to_on) >= first)
}

fn length(days: Range<Day>) -> u64 {
    days.start.until(days.end).max(0).unsigned_abs()
}

/// The first day after `from` on which a member's dues change or stop.
fn next_break(member: &Membership, from: Day) -> Option<Day> {
    let starts = member
        .pause
        .iter()
        .map(|it| &it.from_on)
        .chain(member.next_change.iter().map(|it| &it.from_on));
    let end = Day::parse(&member.last_on).map(|last| last.plus(1));
    starts
        .map(|it| day(it))
        .chain(end)
        .filter(|it| *it > from)
        .min()
}

/// On how many of these days a member of a household has left or pauses.
fn days_absent(member: &Membership, days: Range<Day>) -> u64 {
    let end = Day::parse(&member.last_on).map_or(days.end, |last| last.plus(1).min(days.end));
    let paused = member.pause.as_ref().map_or(0, |it| {
        length(day(&it.from_on).max(days.start)..day(&it.to_on).plus(1).min(end))
    });
    paused + length(end.max(days.start)..days.end)
}

/// A preview of the next invoice, without the fields that are set when it is issued.
pub(crate) fn upcoming(
    state: &dyn StateRead,
    protocol_version: u32,
    club: &Club,
    membership: &Membership,
) -> Option<DuesInvoice> {
    let unbilled = Day::parse(&membership.next_on)?;
    let pause = membership.pause.as_ref().filter(|it| it.contains(unbilled));
    let from = pause.map_or(unbilled, |it| day(&it.to_on).plus(1));
    let (from_on, standing) = (from.to_string(), membership.standing());
    let lasts = |one: &Membership| one.last_on.is_empty() || from_on <= one.last_on;
    if standing.has_ended() || standing == Standing::Applied || !lasts(membership) {
        return None;
    }
    let terms = membership.terms_on(from);
    let plan = club.plan(&terms.plan_id)?;
    let (period, is_dated) = (
        plan.period_of(membership, from),
        Change::DatedChanges.is_in(protocol_version),
    );
    let ends = next_break(membership, from)
        .filter(|_| is_dated)
        .map_or(period.end, |it| it.min(period.end));
    let as_issued = Change::InvoicesAsIssued.is_in(protocol_version);
    // Somebody with a renewal day has paid the days before it in another program.
    let is_whole = plan.whole_periods
        && pause.is_none()
        && terms.renews_on.is_empty()
        && !(as_issued && from > period.start && was_billed_since(state, membership, period.start));
    let days = |from: Day| (if is_whole { period.start } else { from })..ends;
    let percent = |one: &Membership| 100 - u64::from(one.terms_on(from).reduction_percent);
    let by_contract =
        contracts::membership::month_amount(state, club, &membership.member_id, &from_on);
    let price = by_contract.map_or(plan.price_for(&terms, from), |month| {
        month * u64::from(plan.months)
    });
    let mut parts = price * percent(membership) * length(days(from));
    for id in &membership.family {
        let one = tables::must(club_records::membership(state, id));
        if lasts(&one) && day(&one.next_on) < ends {
            let own = days(from.max(day(&one.next_on)));
            let absent = if is_dated {
                days_absent(&one, own.clone())
            } else {
                0
            };
            parts += plan.prices_on(from).1 * percent(&one) * (length(own) - absent);
        }
    }
    // Rounded once, half up.
    let whole = 100 * length(period);
    let amount = (parts + whole / 2) / whole;
    let rebate_amount = membership.rebate_amount.min(amount);
    Some(DuesInvoice {
        id: invoices::id(
            &membership.member_id,
            invoices::next_count(state, membership),
        ),
        member_id: membership.member_id.clone(),
        site_id: club.site_id.clone(),
        plan_id: plan.id.clone(),
        plan_name: String::from_iter(as_issued.then_some(&*plan.name)),
        to_on: ends.plus(-1).to_string(),
        due_on: from_on.clone(),
        from_on,
        amount: amount - rebate_amount,
        rebate_amount,
        currency: club.currency.clone(),
        decimals: club.decimals,
        state: DuesState::Upcoming.into(),
        ..DuesInvoice::default()
    })
}
