//! Charges sessions and materials to site accounts, and adds up each tool's month.

use dctrl_proto::account::{books, named};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    AccountTerms, EntryKind, FreeMinutes, MemberId, SiteEntry, SiteId, Tool, ToolMonth,
    ToolSession, ToolTotals, ToolUse,
};

use super::records::Record;
use crate::StateRead;
use crate::club::doors::sealed_log;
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

pub(super) fn add_to_month(scope: &mut Scope<'_>, tool: &Tool, time_ms: u64, it: &ToolTotals) {
    count(scope, tool, time_ms, |month| {
        month.sessions += u64::from(it.sessions);
        month.visitor_sessions += u64::from(it.visitor_sessions);
        month.minutes += u64::from(it.minutes);
        month.watt_hours = month.watt_hours.saturating_add(it.watt_hours);
        month.income = month.income.saturating_add(it.income);
    });
}

/// Counts time towards a tool's next service. The caller saves the tool.
pub(super) fn wear(scope: &mut Scope<'_>, tool: &mut Tool, seconds: u32) {
    let was_due = tool.is_service_due();
    tool.used_seconds += u64::from(seconds);
    if tool.is_service_due() && !was_due {
        let words = format!("“{}” is due for a service.", tool.name());
        super::tell_maintainers(scope, tool, Vec::new(), &words);
    }
}

/// The plan whose free hours a member has at a club. Empty if there is none.
pub(super) fn plan_id(state: &dyn StateRead, site_id: &SiteId, member_id: &MemberId) -> String {
    let membership = club_records::membership(state, member_id).ok();
    let membership = membership.filter(|it| it.site_id == site_id && it.standing().runs());
    membership
        .and_then(|it| it.terms)
        .unwrap_or_default()
        .plan_id
}

/// What sessions in clear have used up of a tool's free hours this month.
pub(super) fn free_minutes_used(
    scope: &Scope<'_>,
    tool: &Tool,
    count_max: usize,
) -> Vec<FreeMinutes> {
    let month = month(scope, tool, scope.time_ms());
    let prefix = text(FREE_MINUTES, &format!("{}/{month}/", tool.id));
    let used = |(key, value): (Vec<u8>, Vec<u8>)| FreeMinutes {
        month: month.clone(),
        member_id: String::from_utf8_lossy(&key[prefix.len()..])
            .as_ref()
            .into(),
        minutes: tables::decode(&key, &value),
    };
    tables::walk(scope, &prefix)
        .take(count_max)
        .map(used)
        .collect()
}

/// Takes up to `minutes` from the free hours of a member's plan, and returns how many it took.
fn take_free_minutes(
    scope: &mut Scope<'_>,
    tool: &Tool,
    member_id: &MemberId,
    started_ms: u64,
    (minutes, other_minutes): (u32, u32),
) -> u32 {
    let plan_id = plan_id(scope, &tool.site_id, member_id);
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
    let taken = minutes.min((free.hours * 60).saturating_sub(used.saturating_add(other_minutes)));
    scope.put(text(FREE_MINUTES, &path), &(used + taken));
    if let Some(it) = tool.wiring.as_ref().filter(|_| taken > 0)
        && scope.has(Change::UseStaysPrivate)
        && sealed_log::encrypts(scope, &it.machine_id)
    {
        super::lists::renew(scope, &it.machine_id);
    }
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
pub(super) fn bill(
    scope: &mut Scope<'_>,
    tool: &Tool,
    session: &mut ToolSession,
    other_free_minutes: u32,
) {
    let Some(terms) = accounts::terms_at(scope, &tool.site_id) else {
        return;
    };
    let mut used = session.used.clone().unwrap_or_default();
    let former =
        (session.started_ms < tool.priced_ms).then(|| tool.former_prices.unwrap_or_default());
    let payer = survivor(&scope.view(), &tool.site_id, &session.member_id);
    session.cost = used.charge(tool.prices.unwrap_or_default(), former, |minutes| {
        take_free_minutes(
            scope,
            tool,
            &payer,
            session.started_ms,
            (minutes, other_free_minutes),
        )
    });
    session.used = Some(used.clone());
    session.currency.clone_from(&terms.currency);
    if session.cost > 0 {
        let charged = (used, session.cost);
        session.entry_number = charge(scope, &terms, &payer, &session.id, charged).number;
    }
}
