//! What time does to a task: it reminds, lets fail, and empties the trash.

use dctrl_proto::calendar::{Day, Zone};
use dctrl_proto::v1::{
    MailKind, MemberId, Promise, PromiseKind, PromiseList, PromiseState, Sats, SiteId,
};

use crate::community::tasks::{self, keys, lists, rounds};
use crate::core::deadlines::Queue;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::identity::responsibility::shares;
use crate::jobs::email;

/// In the trash, and then known as gone.
pub(super) const KEPT_MS: u64 = 30 * DAY_MS;
/// Behind the day on which it is due.
const GRACE_DAYS: u32 = 7;
const REMINDING_HOUR: u32 = 9;

pub(super) static DUE: Queue = Queue {
    table: keys::DUE,
    times: Some(keys::DUE_TIMES),
    operator_of: Some(|state, id| {
        let list = super::lists::find(state, shares::first_part(id)).unwrap_or_default();
        match list.site_id.as_str() {
            "" => shares::of_member(state, &list.owner_id),
            site_id => shares::of_site(state, site_id),
        }
    }),
    fire,
};

/// The day by which it is still to be done.
fn due(task: &Promise) -> Option<Day> {
    Day::parse(&task.says().due_on).filter(|_| task.state() == PromiseState::Pending)
}

fn reminds_ms(zone: &Zone, task: &Promise) -> Option<u64> {
    let fields = task.says();
    let due = due(task).filter(|_| fields.remind_days > 0 && task.reminded_of != fields.due_on)?;
    Some(zone.at_ms(due.plus(-i64::from(fields.remind_days)), REMINDING_HOUR))
}

fn fails_ms(zone: &Zone, task: &Promise) -> Option<u64> {
    let due = due(task).filter(|_| !task.by_id.is_empty())?;
    // Who claims a chore that is overdue has a week, too.
    let from = if task.kind() == PromiseKind::Chore {
        due.max(zone.day(task.claimed_at_ms))
    } else {
        due
    };
    Some(zone.at_ms(from.plus(GRACE_DAYS + 1), 0))
}

pub(super) fn schedule(scope: &mut Scope<'_>, list: &PromiseList, task: &Promise) {
    let zone = lists::zone(scope, list);
    let at_ms = match task.kept_until_ms {
        0 => reminds_ms(&zone, task)
            .into_iter()
            .chain(fails_ms(&zone, task))
            .min(),
        until_ms => Some(until_ms),
    };
    DUE.set(
        scope,
        &keys::name(task),
        at_ms.map(|at_ms| at_ms.max(scope.time_ms() + 1)),
    );
}

/// What is left of one that is taken out of the trash for good.
pub(super) fn gone(task: &Promise, time_ms: u64) -> Promise {
    Promise {
        id: task.id.clone(),
        list_id: task.list_id.clone(),
        state: PromiseState::Gone.into(),
        kept_until_ms: time_ms + KEPT_MS,
        ..Promise::default()
    }
}

fn fire(scope: &mut Scope<'_>, name: &str) {
    let (list_id, id) = name.split_once('/').expect("it names a list and a promise");
    let list = lists::find(scope, list_id).expect("deadlines go with their list");
    let mut task = tasks::row(scope, list_id, id).expect("a deadline goes with its promise");
    let (zone, now_ms) = (lists::zone(scope, &list), scope.time_ms());
    let has_come = |at_ms: Option<u64>| at_ms.is_some_and(|at_ms| at_ms <= now_ms);
    if task.state() == PromiseState::Gone {
        return tasks::forget(scope, &task);
    } else if task.is_trashed() {
        task = gone(&task, now_ms);
    } else if has_come(fails_ms(&zone, &task)) {
        rounds::end(
            scope,
            &list,
            &mut task,
            PromiseState::Failed,
            &MemberId::NONE,
            Sats::ZERO,
        );
    } else if has_come(reminds_ms(&zone, &task)) {
        task.reminded_of = task.says().due_on.clone();
        let to = if task.by_id.is_empty() {
            &task.made_by
        } else {
            &task.by_id
        };
        if lists::has(scope, &list, to) {
            let words = format!(
                "“{}” on the list “{}” is due on {}.",
                task.says().title,
                list.name,
                task.reminded_of
            );
            email::enqueue(scope, to, &SiteId::NONE, MailKind::Promise, &words);
        }
    }
    tasks::save(scope, &list, task);
}
