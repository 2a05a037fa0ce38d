//! Which values the fields of a task can have.

use dctrl_proto::refusal::Reason;
use dctrl_proto::task_list::Repeat;
use dctrl_proto::text::is_encrypted;
use dctrl_proto::v1::{MemberId, PromiseFields, PromiseKind, PromiseList, Refusal, Sats};

use crate::community::tasks::lists;
use crate::core::ids;
use crate::core::money::DAY_MS;
use crate::core::refuse::{ensure, invalid};
use crate::core::scope::View;

const NOTES_BYTES_MAX: usize = 2_000;
pub(super) const TAGS_MAX: usize = 20;
const TAG_BYTES_MAX: usize = 40;
/// Of each amount: a bitcoin.
const SATS_MAX: Sats = Sats(100_000_000);
/// For how long a device may have kept what was typed.
const WRITTEN_MS_MAX: u64 = 30 * DAY_MS;

fn rule(holds: bool, at: &str, field: &str, reason: Reason) -> Result<(), Refusal> {
    ensure(holds, || invalid(format!("{at}.{field}"), reason))
}

/// Whether they are right in themselves; the title only if it is meant.
pub(super) fn check(at: &str, fields: &PromiseFields, with_title: bool) -> Result<(), Refusal> {
    if with_title {
        ids::name(&format!("{at}.title"), &fields.title)?;
    }
    ids::prose(&format!("{at}.notes"), &fields.notes, NOTES_BYTES_MAX)?;
    ids::day_or_none(&format!("{at}.due_on"), &fields.due_on)?;
    let repeats = fields.repeat.is_empty() || Repeat::parse(&fields.repeat).is_some();
    rule(repeats, at, "repeat", reason!("promise.fields/duration"))?;
    rule(
        fields.remind_days <= 365,
        at,
        "remind_days",
        reason!("promise.fields/reminder"),
    )?;
    check_count(at, &fields.tags)?;
    for tag in &fields.tags {
        ids::name(&format!("{at}.tags"), tag)?;
        rule(
            tag.len() <= TAG_BYTES_MAX,
            at,
            "tags",
            reason!("promise.fields/tag", max = TAG_BYTES_MAX),
        )?;
    }
    [
        ("sats", fields.sats),
        ("month_sats", fields.month_sats),
        ("cap_sats", fields.cap_sats),
    ]
    .into_iter()
    .try_for_each(|(field, sats)| {
        rule(
            sats <= SATS_MAX,
            at,
            field,
            reason!("promise.fields/amount"),
        )
    })
}

pub(super) fn check_count(at: &str, tags: &[String]) -> Result<(), Refusal> {
    rule(
        tags.len() <= TAGS_MAX,
        at,
        "tags",
        reason!("promise.fields/tags", max = TAGS_MAX),
    )
}

/// Refuses amounts that a task of this kind has no use for.
pub(super) fn check_amounts(
    at: &str,
    fields: &PromiseFields,
    kind: PromiseKind,
    to_id: &MemberId,
) -> Result<(), Refusal> {
    if kind == PromiseKind::Chore {
        return Ok(());
    }
    rule(
        fields.month_sats == Sats::ZERO && fields.cap_sats == Sats::ZERO,
        at,
        "month_sats",
        reason!("promise.fields/growth"),
    )?;
    let pays = kind == PromiseKind::Settlement && !to_id.is_empty();
    rule(
        pays == (fields.sats > Sats::ZERO),
        at,
        "sats",
        reason!("promise.fields/settlement"),
    )
}

/// Refuses a day that was past when it was typed.
pub(super) fn require_ahead(
    view: &View<'_>,
    list: &PromiseList,
    at: &str,
    due_on: &str,
    written_at_ms: u64,
) -> Result<(), Refusal> {
    let typed_ms = match written_at_ms {
        0 => view.time_ms,
        at_ms => at_ms.clamp(view.time_ms.saturating_sub(WRITTEN_MS_MAX), view.time_ms),
    };
    let today = lists::zone(view.state, list).day(typed_ms).to_string();
    ensure(due_on.is_empty() || *due_on >= *today, || {
        invalid(format!("{at}.due_on"), reason!("promise.due", due_on))
    })
}

/// Each once, in order, and in one spelling. Only the letters of ASCII have a case here: tables of
/// the others differ between programs.
pub(super) fn tags(typed: &[String]) -> std::collections::BTreeSet<String> {
    typed.iter().map(|one| tag(one)).collect()
}

/// One of them. A data custodian has done this to an encrypted tag already.
pub(crate) fn tag(typed: &str) -> String {
    if is_encrypted(typed) {
        return typed.to_owned();
    }
    typed.trim_ascii().to_ascii_lowercase()
}
