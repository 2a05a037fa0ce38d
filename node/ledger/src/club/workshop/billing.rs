//! Charges sessions and materials to site accounts, and adds up each tool's month.

use dctrl_proto::account::{books, named};
use dctrl_proto::v1::{
    AccountTerms, EntryKind, MemberId, SiteEntry, Tool, ToolMonth, ToolSession, ToolUse,
};

use super::records::Record;
use crate::club::member_records::merge::survivor;
use crate::core::deadlines::Queue;
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::club_records;
use crate::money::accounts::{self, journal};

/// By tool, month and member: the free minutes that are used up.
const FREE_MINUTES: &[u8] = b"tool-free-minutes/";
pub(super) const TABLES: &[&[u8]] = &[FREE_MINUTES, b"tool-free-due/", b"tool-free-due-at/"];

/// A month's count is needed until the last session of that month can have been reported.
pub(super) static EXPIRIES: Queue = Queue {
    table: TABLES[1],
    times: Some(TABLES[2]),
    operator_of: None,
    fire: |scope, path| scope.delete(text(FREE_MINUTES, path)),
};
const COUNT_LIFE_MS: u64 = 62 * DAY_MS;

fn month(scope: &Scope<'_>, tool: &Tool, time_ms: u64) -> String {
    club_records::zone(scope, &tool.site_id)
        .day(time_ms)
        .month()
}

/// Changes a tool's totals for the month of a moment.
pub(super) fn count(
    scope: &mut Scope<'_>,
    tool: &Tool,
    time_ms: u64,
    add: impl FnOnce(&mut ToolMonth),
) {
    let empty = ToolMonth {
        tool_id: tool.id.clone(),
        site_id: tool.site_id.clone(),
        month: month(scope, tool, time_ms),
        ..ToolMonth::default()
    };
    let mut totals = ToolMonth::find(scope, &empty.path()).unwrap_or(empty);
    tool.name().clone_into(&mut totals.name);
    add(&mut totals);
    totals.save(scope);
}

/// Takes up to `minutes` from the free hours of a member's plan, and returns how many it took.
fn take_free_minutes(
    scope: &mut Scope<'_>,
    tool: &Tool,
    member_id: &MemberId,
    started_ms: u64,
    minutes: u32,
) -> u32 {
    let membership = club_records::membership(scope, member_id).ok();
    let membership = membership.filter(|it| it.site_id == tool.site_id && it.standing().runs());
    let plan_id = membership
        .and_then(|it| it.terms)
        .unwrap_or_default()
        .plan_id;
    let Some(free) = tool.free_hours.iter().find(|it| it.plan_id == plan_id) else {
        return 0;
    };
    let month = month(scope, tool, started_ms);
    let path = format!("{}/{month}/{member_id}", tool.id);
    let used: Option<u32> = tables::read(scope, &text(FREE_MINUTES, &path));
    if used.is_none() {
        EXPIRIES.set(scope, &path, Some(scope.time_ms() + COUNT_LIFE_MS));
    }
    let used = used.unwrap_or(0);
    let taken = minutes.min((free.hours * 60).saturating_sub(used));
    scope.put(text(FREE_MINUTES, &path), &(used + taken));
    taken
}

/// Books a cost in the site's own books, whatever the member's balance is.
pub(super) fn charge(
    scope: &mut Scope<'_>,
    terms: &AccountTerms,
    member_id: &MemberId,
    reference: &str,
    (used, cost): (ToolUse, u64),
) -> SiteEntry {
    let from = named(books::MEMBERS, member_id);
    let entry = SiteEntry {
        postings: journal::transfer(&from, books::SALES, cost.cast_signed()),
        reference: reference.to_owned(),
        tool_use: Some(used),
        ..journal::draft(terms, member_id, EntryKind::Tool)
    };
    journal::post(scope, entry)
}

/// Charges a session that has ended, at the lower prices if they have changed since its start.
pub(super) fn bill(scope: &mut Scope<'_>, tool: &Tool, session: &mut ToolSession) {
    let Some(terms) = accounts::terms_at(scope, &tool.site_id) else {
        return;
    };
    let mut used = session.used.clone().unwrap_or_default();
    let (now, former) = (
        tool.prices.unwrap_or_default(),
        tool.former_prices.unwrap_or_default(),
    );
    let prices = match session.started_ms < tool.priced_ms && former.cost(&used) < now.cost(&used) {
        true => former,
        false => now,
    };
    let payer = survivor(&scope.view(), &tool.site_id, &session.member_id);
    if prices.per_hour > 0 {
        used.free_minutes =
            take_free_minutes(scope, tool, &payer, session.started_ms, used.minutes);
    }
    (used.per_session, used.per_hour, used.per_kwh) =
        (prices.per_session, prices.per_hour, prices.per_kwh);
    (session.cost, session.used) = (prices.cost(&used), Some(used.clone()));
    session.currency.clone_from(&terms.currency);
    if session.cost > 0 {
        let charged = (used, session.cost);
        session.entry_number = charge(scope, &terms, &payer, &session.id, charged).number;
    }
}
