//! Takes in the sums of the sessions that an agent has encrypted. They have happened, so nothing is refused.
//!
//! No fob vouches for a sum. A club's agent can charge what the club could: its own members, and
//! visitors who have agreed.

use dctrl_proto::account::AMOUNT_MAX;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    Booking, Machine, MachineId, MemberId, Refusal, SiteId, Tool, ToolCharge, ToolTotals, ToolUse,
    WorkshopReport,
};

use super::passes::{self, Pass};
use super::records::Record;
use super::sessions::{self, Claim, REPORTED_MS_MAX};
use super::{billing, lists, tools_at};
use crate::StateRead;
use crate::club::doors::sealed_log;
use crate::club::fobs;
use crate::club::member_records::merge::survivor;
use crate::core::feature::Reaches;
use crate::core::money::{DAY_MS, HOUR_MS};
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::club_records;
use crate::money::accounts;

pub(super) fn reported(scope: &mut Scope<'_>, machine: &Machine, report: &WorkshopReport) {
    if report.site_id != machine.site
        || machine.quarantined
        || !lists::may_bill(&scope.view(), &machine.id)
    {
        return;
    }
    let Some(kept) = &report.kept else {
        return book(scope, &machine.id, report);
    };
    let booking = Booking::find(scope, &format!("{}/{}", kept.tool_id, kept.from_ms));
    if let Some(mut it) = booking.filter(|it| it.site_id == machine.site && !it.is_kept) {
        it.is_kept = true;
        it.save(scope);
    }
}

/// What is booked of a sum, without whom or what it is about.
fn figures(report: &WorkshopReport) -> WorkshopReport {
    WorkshopReport {
        charge: report.charge.as_ref().map(|it| ToolCharge {
            amount: it.amount,
            ..ToolCharge::default()
        }),
        totals: report.totals.clone().map(|it| ToolTotals {
            tool_id: String::new(),
            ..it
        }),
        ..WorkshopReport::default()
    }
}

/// A sum's day and what is booked of it so far, if the report has more than that. An old one may have
/// been booked and forgotten.
pub(super) fn outdone(
    view: &View<'_>,
    machine_id: &MachineId,
    report: &WorkshopReport,
) -> Option<(Day, WorkshopReport)> {
    let day = Day::parse(&report.day)?;
    let noon_ms = club_records::zone(view.state, &report.site_id).at_ms(day, 12);
    let key = sessions::claim_key(machine_id, &report.id);
    let before = match tables::read::<Claim>(view.state, &key) {
        Some(claim) => claim
            .booked
            .filter(|it| it.combined(report, u64::max) != *it)?,
        None => WorkshopReport::default(),
    };
    (noon_ms.abs_diff(view.time_ms) <= REPORTED_MS_MAX).then_some((day, before))
}

/// Books as much of a sum as is not booked yet.
pub(super) fn book(scope: &mut Scope<'_>, machine_id: &MachineId, report: &WorkshopReport) {
    let Some((day, before)) = outdone(&scope.view(), machine_id, report) else {
        return;
    };
    let (site_id, now_ms) = (&report.site_id, scope.time_ms());
    let zone = club_records::zone(scope, site_id);
    let noon_ms = zone.at_ms(day, 12);
    let claim = Claim {
        has_ended: true,
        booked: Some(figures(report).combined(&before, u64::max)),
        ..Claim::default()
    };
    let due_ms = noon_ms.max(now_ms) + REPORTED_MS_MAX + DAY_MS;
    sessions::keep_claim(scope, machine_id, &report.id, &claim, due_ms);

    // An agent's clock can run ahead while it has no network.
    let (day, time_ms) = (day.min(zone.day(now_ms)), noon_ms.min(now_ms));
    let more = report.combined(&before, u64::saturating_sub);
    let find =
        |scope: &Scope<'_>, id: &str| Tool::find(scope, id).filter(|it| it.site_id == *site_id);
    if let Some(it) = &more.charge {
        charge(scope, report, day, it);
    }
    if let Some(it) = &more.totals
        && let Some(mut tool) = find(scope, &it.tool_id)
    {
        billing::add_to_month(scope, &tool, time_ms, it);
        billing::wear(scope, &mut tool, it.seconds);
        tool.save(scope);
    }
    if let Some(it) = &more.user
        && let Some(tool) = find(scope, &it.tool_id)
    {
        sessions::count_use(scope, &tool, &it.member_id, time_ms);
    }
}

/// For how long a session can begin after its user has lost their pass, and then wait for midnight.
fn wait_hours(tools: &[Tool]) -> u32 {
    tools
        .iter()
        .map(|it| it.rules().offline_hours)
        .max()
        .unwrap_or(0)
        + 24
}

/// The owner of the claims that stand for lost passes. No tool or machine has such an id.
fn left(site_id: &SiteId) -> String {
    format!("{site_id}/left")
}

/// The same for the sites at which somebody has lately lost the right to a tool that costs something.
fn unbilled(member_id: &MemberId) -> String {
    format!("{member_id}/unbilled")
}

/// Whether the ledger hears only at night what a tool's sessions have cost.
fn bills_at_night(state: &dyn StateRead, tool: &Tool) -> bool {
    !tool.prices.unwrap_or_default().is_free()
        && (tool.wiring.iter()).any(|it| sealed_log::encrypts(state, &it.machine_id))
}

/// Somebody who has lost a right can still be charged for the sessions that are not reported yet.
pub(super) fn pass_changed(
    scope: &mut Scope<'_>,
    tools: &[Tool],
    before: &Pass,
    now: Option<&Pass>,
) {
    let (site_id, id): (SiteId, MemberId) = (
        before.site_id.as_str().into(),
        before.member_id.as_str().into(),
    );
    let due_ms = scope.time_ms() + u64::from(wait_hours(tools)) * HOUR_MS;
    let is_lost = |tool: &&Tool| {
        before.uses.contains(&tool.id) && now.is_none_or(|it| !it.uses.contains(&tool.id))
    };
    if tools
        .iter()
        .filter(is_lost)
        .any(|it| bills_at_night(scope, it))
    {
        // A session that runs past midnight is charged on the night after.
        sessions::close_claim(scope, &unbilled(&id), &site_id, due_ms + DAY_MS);
    }
    if now.is_none() {
        sessions::close_claim(scope, &left(&site_id), &id, due_ms);
    }
}

/// Erasure waits for a debt, and so also for a charge that could make one.
pub(super) fn require_billed(
    state: &dyn StateRead,
    member_id: &MemberId,
    reaches: &Reaches<'_>,
) -> Result<(), Refusal> {
    let prefix = sessions::claim_key(&unbilled(member_id), "");
    let lately = tables::walk(state, &prefix)
        .map(|(key, _)| SiteId::from(String::from_utf8_lossy(&key[prefix.len()..]).as_ref()));
    let may_owe = |pass: &Pass| {
        let mut tools = pass.uses.iter().filter_map(|id| Tool::find(state, id));
        tools.any(|it| bills_at_night(state, &it))
    };
    let held: Vec<Pass> = passes::BY_MEMBER.rows(state, member_id);
    let held = held.into_iter().filter(may_owe).map(|it| it.site_id.into());
    ensure(!lately.chain(held).any(|id| reaches(state, &id)), || {
        precond(reason!("person.unbilled"))
    })
}

fn charge(scope: &mut Scope<'_>, report: &WorkshopReport, day: Day, it: &ToolCharge) {
    let (site_id, id) = (&report.site_id, &it.member_id);
    let Some(terms) = accounts::terms_at(scope, site_id) else {
        return;
    };
    let may_charge =
        sessions::may_charge(scope, site_id, wait_hours(&tools_at(scope, site_id)), id)
            || scope
                .get(&sessions::claim_key(&left(site_id), id))
                .is_some();
    let is_blocked = !it.offline_fob_id.is_empty()
        && !fobs::find(scope, &it.offline_fob_id)
            .is_ok_and(|fob| passes::is_valid(scope, &fob, site_id));
    if it.amount > 0 && !is_blocked && may_charge {
        let used = ToolUse {
            day: day.to_string(),
            ..ToolUse::default()
        };
        let payer = survivor(&scope.view(), site_id, id);
        billing::charge(
            scope,
            &terms,
            &payer,
            &report.id,
            (used, it.amount.min(AMOUNT_MAX)),
        );
    }
}
