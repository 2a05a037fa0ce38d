//! Works out which days the next invoice is for, and what they cost.

use std::ops::Range;

use dctrl_proto::bank::OPEN_MAX;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    Club, DuesInvoice, DuesPlan, DuesState, Membership, MembershipTerms, Standing,
};

use super::{day, dependant, invoices, money};
use crate::StateRead;
use crate::club::contracts;

/// Whether a member has an invoice for this day or a later one, as after a change of plan.
fn was_billed_since(state: &dyn StateRead, membership: &Membership, first: Day) -> bool {
    let mut recent = invoices::newest(state, membership).take(OPEN_MAX);
    recent.any(|one| !one.is_fee() && one.site_id == membership.site_id && day(&one.to_on) >= first)
}

/// The prices at which a part of this day's period was billed before. The period keeps them.
fn earlier_prices(
    state: &dyn StateRead,
    member: &Membership,
    plan: &DuesPlan,
    from: Day,
) -> Option<(u64, u64)> {
    let period = plan.period_of(member, from);
    if from == period.start && from.to_string() >= member.rebill_before {
        return None;
    }
    let earlier = money::recent(state, member).into_iter().find(|it| {
        (&it.plan_id, it.plan_months) == (&plan.id, plan.months)
            && it.from_on >= member.billed_from
            && period.contains(&day(&it.from_on))
    })?;
    Some((earlier.plan_amount, earlier.plan_family_amount))
}

fn lasts(member: &Membership, until: Day) -> bool {
    member.last_on.is_empty() || until.to_string() <= member.last_on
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

/// The days that the next invoice is for, and their terms.
struct Bill<'c> {
    plan: &'c DuesPlan,
    terms: MembershipTerms,
    days: Range<Day>,
    /// The earlier days of the period are charged too.
    is_whole: bool,
}

impl<'c> Bill<'c> {
    fn next(state: &dyn StateRead, club: &'c Club, member: &Membership) -> Option<Self> {
        let unbilled = Day::parse(&member.next_on)?;
        let pause = member.pause.as_ref().filter(|it| it.contains(unbilled));
        let from = pause.map_or(unbilled, |it| day(&it.to_on).plus(1));
        let standing = member.standing();
        if standing.has_ended() || standing == Standing::Applied || !lasts(member, from) {
            return None;
        }
        let terms = member.terms_on(from);
        let plan = club.plan(&terms.plan_id)?;
        let period = plan.period_of(member, from);
        let end = next_break(member, from);

        // Somebody with a renewal day has paid the days before it in another program.
        let is_whole = plan.whole_periods
            && pause.is_none()
            && terms.renews_on.is_empty()
            && !(from > period.start && was_billed_since(state, member, period.start));
        Some(Self {
            plan,
            terms,
            days: from..end.map_or(period.end, |it| it.min(period.end)),
            is_whole,
        })
    }

    /// What the days cost a household at the plan's price and that for each `further` member.
    fn amount(
        &self,
        state: &dyn StateRead,
        club: &Club,
        member: &Membership,
        (listed, further): (u64, u64),
    ) -> u64 {
        let Range { start: from, end } = self.days;
        let period = self.plan.period_of(member, from);
        let days = |from: Day| (if self.is_whole { period.start } else { from })..end;
        let percent = |one: &Membership| 100 - u64::from(one.terms_on(from).reduction_percent);
        let by_contract =
            contracts::membership::month_amount(state, club, &member.member_id, &from.to_string());
        let price = by_contract.map_or(self.plan.price_for(&self.terms, listed), |month| {
            month * u64::from(self.plan.months)
        });
        let mut parts = price * percent(member) * length(days(from));
        for one in member.family.iter().filter_map(|id| dependant(state, id)) {
            if lasts(&one, from) && day(&one.next_on) < end {
                let own = days(from.max(day(&one.next_on)));
                let absent = days_absent(&one, own.clone());
                parts += further * percent(&one) * (length(own) - absent);
            }
        }
        // Rounded once, half up.
        let whole = 100 * length(period);
        (parts + whole / 2) / whole
    }
}

/// A preview of the next invoice, without the fields that are set when it is issued.
pub(crate) fn upcoming(
    state: &dyn StateRead,

    club: &Club,
    membership: &Membership,
) -> Option<DuesInvoice> {
    let bill = Bill::next(state, club, membership)?;
    let (plan, from) = (bill.plan, bill.days.start);
    let prices = earlier_prices(state, membership, plan, from).unwrap_or(plan.prices_on(from));
    let amount = bill.amount(state, club, membership, prices);
    let rebate_amount = membership.rebate_amount.min(amount);

    Some(DuesInvoice {
        id: invoices::id(
            &membership.member_id,
            invoices::next_count(state, membership),
        ),
        member_id: membership.member_id.clone(),
        site_id: club.site_id.clone(),
        plan_id: plan.id.clone(),
        plan_name: plan.name.clone(),
        plan_amount: prices.0,
        plan_family_amount: prices.1,
        plan_months: plan.months,
        from_on: from.to_string(),
        to_on: bill.days.end.plus(-1).to_string(),
        due_on: from.to_string(),
        amount: amount - rebate_amount,
        rebate_amount,
        currency: club.currency.clone(),
        decimals: club.decimals,
        state: DuesState::Upcoming.into(),
        ..DuesInvoice::default()
    })
}
