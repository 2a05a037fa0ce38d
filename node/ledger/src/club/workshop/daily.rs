//! Takes in the sums of the sessions that an agent has encrypted. They have happened, so nothing is refused.
//!
//! No fob vouches for a sum. A club's agent can charge what the club could: its own members, and
//! visitors who have agreed.

use dctrl_proto::account::AMOUNT_MAX;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    Booking, Machine, MemberId, SiteId, Tool, ToolCharge, ToolUse, WorkshopReport,
};

use super::records::Record;
use super::sessions::{self, REPORTED_MS_MAX};
use super::{billing, lists, passes, tools_at};
use crate::StateRead;
use crate::club::fobs;
use crate::club::member_records::merge::survivor;
use crate::core::money::{DAY_MS, HOUR_MS};
use crate::core::scope::Scope;
use crate::identity::club_records;
use crate::money::accounts;

pub(super) fn reported(scope: &mut Scope<'_>, machine: &Machine, report: &WorkshopReport) {
    let is_its_own = report.site_id == machine.site
        && !machine.quarantined
        && lists::may_bill(scope, &machine.id);
    let Some(day) = Day::parse(&report.day).filter(|_| is_its_own) else {
        return;
    };
    let find =
        |scope: &Scope<'_>, id: &str| Tool::find(scope, id).filter(|it| it.site_id == machine.site);
    if let Some(kept) = &report.kept {
        let booking = Booking::find(scope, &format!("{}/{}", kept.tool_id, kept.from_ms));
        if let Some(mut it) = booking.filter(|it| it.site_id == machine.site && !it.is_kept) {
            it.is_kept = true;
            it.save(scope);
        }
        return;
    }
    let noon_ms = club_records::zone(scope, &machine.site).at_ms(day, 12);
    let now_ms = scope.time_ms();
    let is_recent = (now_ms.saturating_sub(REPORTED_MS_MAX)..now_ms + DAY_MS).contains(&noon_ms);
    let is_new = scope
        .get(&sessions::claim_key(&machine.id, &report.id))
        .is_none();
    if !is_recent || !is_new {
        return;
    }
    sessions::close_claim(
        scope,
        &machine.id,
        &report.id,
        noon_ms.max(now_ms) + REPORTED_MS_MAX + DAY_MS,
    );
    if let Some(it) = &report.charge {
        charge(scope, machine, report, it);
    }
    if let Some(it) = &report.totals
        && let Some(mut tool) = find(scope, &it.tool_id)
    {
        billing::add_to_month(scope, &tool, noon_ms, it);
        billing::wear(scope, &mut tool, it.seconds);
        tool.save(scope);
    }
    if let Some(it) = &report.user
        && let Some(tool) = find(scope, &it.tool_id)
    {
        sessions::count_use(scope, &tool, &it.member_id, noon_ms.min(now_ms));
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

/// Somebody has lost their pass, and can still be charged for the sessions that are not reported yet.
pub(super) fn pass_ended(scope: &mut Scope<'_>, site_id: &SiteId, tools: &[Tool], id: &MemberId) {
    let due_ms = scope.time_ms() + u64::from(wait_hours(tools)) * HOUR_MS;
    sessions::close_claim(scope, &left(site_id), id, due_ms);
}

fn charge(scope: &mut Scope<'_>, machine: &Machine, report: &WorkshopReport, it: &ToolCharge) {
    let Some(terms) = accounts::terms_at(scope, &machine.site) else {
        return;
    };
    let (site_id, id) = (&machine.site, &it.member_id);
    let may_charge =
        sessions::may_charge(scope, site_id, wait_hours(&tools_at(scope, site_id)), id)
            || scope
                .get(&sessions::claim_key(&left(site_id), id))
                .is_some();
    let is_blocked = !it.offline_fob_id.is_empty()
        && !fobs::find(scope, &it.offline_fob_id)
            .is_ok_and(|fob| passes::is_valid(scope, &fob, &machine.site));
    if it.amount > 0 && !is_blocked && may_charge {
        let used = ToolUse {
            day: report.day.clone(),
            ..ToolUse::default()
        };
        let payer = survivor(&scope.view(), &machine.site, &it.member_id);
        billing::charge(
            scope,
            &terms,
            &payer,
            &report.id,
            (used, it.amount.min(AMOUNT_MAX)),
        );
    }
}
