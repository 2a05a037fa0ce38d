//! Describes tasks, such as chores and pledges. The protocol calls them promises.

use dctrl_proto::task_list::Repeat;
use dctrl_proto::v1::{
    Promise, PromiseConflict, PromiseFields, PromiseKind, PromiseScore, PromiseState, Sats,
};

use super::names::Names;
use crate::{
    components::stage::{Stage, Step},
    format::{date::day, money},
};

/// `every 2 weeks`; `once` for nothing.
#[must_use]
pub fn repeat(written: &str) -> String {
    match Repeat::parse(written) {
        Some(Repeat::Days(days)) if days % 7 == 0 => t!("task-every-weeks", count = days / 7),
        Some(Repeat::Days(days)) => t!("task-every-days", count = days),
        Some(Repeat::Months(months)) if months % 12 == 0 => {
            t!("task-every-years", count = months / 12)
        }
        Some(Repeat::Months(months)) => t!("task-every-months", count = months),
        None => t!("task-once"),
    }
}

/// Where it stands, and in its sentence who, when and for how much.
#[must_use]
pub fn state(task: &Promise, names: &Names, today: &str, time_ms: u64) -> Stage {
    let (fields, is_chore) = (task.says(), task.kind() == PromiseKind::Chore);
    let (step, word) = match task.state() {
        _ if task.is_trashed() => (Step::Over, t!("status-task-deleted")),
        PromiseState::Done => (Step::Seen, t!("status-task-to-confirm")),
        PromiseState::Fulfilled => (Step::Take, t!("status-task-kept")),
        PromiseState::Failed => (Step::Over, t!("status-task-not-kept")),
        PromiseState::Withdrawn => (Step::Over, t!("status-task-withdrawn")),
        _ if !fields.due_on.is_empty() && *fields.due_on < *today => {
            (Step::Held, t!("status-task-overdue"))
        }
        _ if task.by_id.is_empty() => (Step::Seen, t!("status-task-open")),
        _ if is_chore => (Step::Seen, t!("status-task-claimed")),
        _ => (Step::Seen, t!("status-task-promised")),
    };
    let (sats, grows) = (
        task.worth_sats(time_ms),
        fields.month_sats > Sats::ZERO && task.by_id.is_empty(),
    );
    let grows = grows && (fields.cap_sats == Sats::ZERO || sats < fields.cap_sats);
    let (by, to) = (names.of(&task.by_id), names.of(&task.to_id));
    let parts = [
        (!by.is_empty()).then(|| match (to, task.kind()) {
            ("", PromiseKind::Settlement) => t!("task-settles-tab", by = by),
            ("", _) => by.to_owned(),
            _ => t!("task-to", by = by, to = to),
        }),
        (sats > Sats::ZERO || grows).then(|| match money::sats(sats) {
            amount if grows => t!("task-growing", amount = amount),
            amount => amount,
        }),
        (!fields.due_on.is_empty()).then(|| t!("task-due", day = day(&fields.due_on))),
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
fn value(field: &str, fields: &PromiseFields) -> (String, String) {
    let text = |text: &str| {
        if text.is_empty() {
            t!("task-field-is-empty")
        } else {
            t!("task-text", text = text)
        }
    };
    match field {
        "title" => (t!("task-field-title"), text(&fields.title)),
        "notes" => (t!("task-field-notes"), text(&fields.notes)),
        "due_on" => (t!("task-field-day-due"), text(&day(&fields.due_on))),
        "repeat" => (t!("task-field-repetition"), repeat(&fields.repeat)),
        "remind_days" => (
            t!("task-field-reminder"),
            t!("task-days-before", count = fields.remind_days),
        ),
        "month_sats" => (
            t!("task-field-growth-in-a-month"),
            money::sats(fields.month_sats),
        ),
        "cap_sats" => (
            t!("task-field-highest-reward"),
            money::sats(fields.cap_sats),
        ),
        _ => (t!("task-field-amount"), money::sats(fields.sats)),
    }
}

/// Describes both of two conflicting edits to a task.
#[must_use]
pub fn conflict(task: &Promise, conflict: &PromiseConflict, names: &Names) -> String {
    let (name, there) = value(&conflict.field, task.says());
    let (_, wanted) = value(
        &conflict.field,
        &conflict.wanted.clone().unwrap_or_default(),
    );
    t!(
        "task-two-changes-of-have",
        name = name,
        there = there,
        wanted = wanted,
        member = names.of(&conflict.member_id)
    )
}

/// `kept 9 of 10 (90 %)`, and what that has earned.
#[must_use]
pub fn score(score: &PromiseScore) -> String {
    let (kept, all) = (
        u64::from(score.fulfilled),
        u64::from(score.fulfilled) + u64::from(score.failed),
    );
    let percent = format!("{}\u{a0}%", kept * 100 / all.max(1));
    match score.earned_sats {
        Sats::ZERO => t!("task-kept-of", kept = kept, all = all, percent = percent),
        earned => t!(
            "task-kept-of-earned",
            kept = kept,
            all = all,
            percent = percent,
            earned = money::sats(earned)
        ),
    }
}
