//! Describes tasks, such as chores and pledges. The protocol calls them promises.

use dctrl_proto::task_list::Repeat;
use dctrl_proto::v1::{
    Promise, PromiseConflict, PromiseFields, PromiseKind, PromiseScore, PromiseState, Sats,
};

use super::names::Names;
use crate::{
    components::stage::{Stage, Step},
    format::{date::day, money, number::counted},
};

/// `every 2 weeks`; `once` for nothing.
#[must_use]
pub fn repeat(written: &str) -> String {
    let (count, unit) = match Repeat::parse(written) {
        Some(Repeat::Days(days)) if days % 7 == 0 => (days / 7, "week"),
        Some(Repeat::Days(days)) => (days, "day"),
        Some(Repeat::Months(months)) if months % 12 == 0 => (months / 12, "year"),
        Some(Repeat::Months(months)) => (months, "month"),
        None => return "once".to_owned(),
    };
    format!(
        "every {}",
        counted(count.into(), unit).trim_start_matches("1 ")
    )
}

/// Where it stands, and in its sentence who, when and for how much.
#[must_use]
pub fn state(task: &Promise, names: &Names, today: &str, time_ms: u64) -> Stage {
    let (fields, is_chore) = (task.says(), task.kind() == PromiseKind::Chore);
    let (step, word) = match task.state() {
        _ if task.is_trashed() => (Step::Over, "Deleted"),
        PromiseState::Done => (Step::Seen, "To confirm"),
        PromiseState::Fulfilled => (Step::Take, "Kept"),
        PromiseState::Failed => (Step::Over, "Not kept"),
        PromiseState::Withdrawn => (Step::Over, "Withdrawn"),
        _ if !fields.due_on.is_empty() && *fields.due_on < *today => (Step::Held, "Overdue"),
        _ if task.by_id.is_empty() => (Step::Seen, "Open"),
        _ => (Step::Seen, if is_chore { "Claimed" } else { "Promised" }),
    };
    let (sats, grows) = (
        task.worth_sats(time_ms),
        fields.month_sats > Sats::ZERO && task.by_id.is_empty(),
    );
    let grows = grows && (fields.cap_sats == Sats::ZERO || sats < fields.cap_sats);
    let (by, to) = (names.of(&task.by_id), names.of(&task.to_id));
    let parts = [
        (!by.is_empty()).then(|| match (to, task.kind()) {
            ("", PromiseKind::Settlement) => format!("{by} settles the tab"),
            ("", _) => by.to_owned(),
            _ => format!("{by} to {to}"),
        }),
        (sats > Sats::ZERO || grows)
            .then(|| money::sats(sats) + if grows { ", growing" } else { "" }),
        (!fields.due_on.is_empty()).then(|| format!("due {}", day(&fields.due_on))),
        (!fields.repeat.is_empty()).then(|| repeat(&fields.repeat)),
    ];
    let tags = fields.tags.iter().map(|tag| format!("#{tag}"));
    Stage {
        step,
        word,
        sentence: parts
            .into_iter()
            .flatten()
            .chain(tags)
            .collect::<Vec<_>>()
            .join(" · "),
    }
}

/// What people call a field, and its value.
fn value(field: &str, fields: &PromiseFields) -> (&'static str, String) {
    let text = |text: &str| {
        if text.is_empty() {
            "empty".to_owned()
        } else {
            format!("“{text}”")
        }
    };
    match field {
        "title" => ("title", text(&fields.title)),
        "notes" => ("notes", text(&fields.notes)),
        "due_on" => ("day due", text(&fields.due_on)),
        "repeat" => ("repetition", repeat(&fields.repeat)),
        "remind_days" => (
            "reminder",
            format!("{} before", counted(fields.remind_days, "day")),
        ),
        "month_sats" => ("growth in a month", money::sats(fields.month_sats)),
        "cap_sats" => ("highest reward", money::sats(fields.cap_sats)),
        _ => ("amount", money::sats(fields.sats)),
    }
}

/// Both sides of it.
#[must_use]
pub fn conflict(task: &Promise, conflict: &PromiseConflict, names: &Names) -> String {
    let (name, there) = value(&conflict.field, task.says());
    let (_, wanted) = value(
        &conflict.field,
        &conflict.wanted.clone().unwrap_or_default(),
    );
    format!(
        "Two changes of the {name} have met. It is {there} now; {} wanted {wanted}.",
        names.of(&conflict.member_id)
    )
}

/// `kept 9 of 10 (90 %)`, and what that has earned.
#[must_use]
pub fn score(score: &PromiseScore) -> String {
    let (kept, all) = (
        u64::from(score.fulfilled),
        u64::from(score.fulfilled) + u64::from(score.failed),
    );
    let earned = if score.earned_sats > Sats::ZERO {
        format!(", earned {}", money::sats(score.earned_sats))
    } else {
        String::new()
    };
    format!(
        "kept {kept} of {all} ({}\u{a0}%){earned}",
        kept * 100 / all.max(1)
    )
}
