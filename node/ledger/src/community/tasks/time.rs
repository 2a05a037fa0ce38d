//! What time does to a promise: it reminds, lets fail, and empties the trash.

use dctrl_proto::calendar::{Day, Zone};
use dctrl_proto::v1::{MailKind, Promise, PromiseKind, PromiseList, PromiseState};

use crate::community::tasks::{self, keys, lists, rounds};
use crate::core::deadlines::Queue;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::jobs::email;

/// In the trash, and then known as gone.
pub(super) const KEPT_MS: u64 = 30 * DAY_MS;
/// Behind the day on which it is due.
const GRACE_DAYS: u32 = 7;
const REMINDING_HOUR: u32 = 9;

pub(super) static DUE: Queue = Queue {
    table: keys::DUE,
    times: Some(keys::DUE_TIMES),
    fire,
};

/// The day by which it is still to be done.
fn due(promise: &Promise) -> Option<Day> {
    Day::parse(&promise.says().due_on).filter(|_| promise.state() == PromiseState::Pending)
}

fn reminds_ms(zone: &Zone, promise: &Promise) -> Option<u64> {
    let fields = promise.says();
    let due =
        due(promise).filter(|_| fields.remind_days > 0 && promise.reminded_of != fields.due_on)?;
    Some(zone.at_ms(due.plus(-i64::from(fields.remind_days)), REMINDING_HOUR))
}

fn fails_ms(zone: &Zone, promise: &Promise) -> Option<u64> {
    let due = due(promise).filter(|_| !promise.by_id.is_empty())?;
    // Who claims a chore that is overdue has a week, too.
    let from = if promise.kind() == PromiseKind::Chore {
        due.max(zone.day(promise.claimed_at_ms))
    } else {
        due
    };
    Some(zone.at_ms(from.plus(GRACE_DAYS + 1), 0))
}

pub(super) fn schedule(scope: &mut Scope<'_>, list: &PromiseList, promise: &Promise) {
    let zone = lists::zone(scope, list);
    let at_ms = match promise.kept_until_ms {
        0 => reminds_ms(&zone, promise)
            .into_iter()
            .chain(fails_ms(&zone, promise))
            .min(),
        until_ms => Some(until_ms),
    };
    DUE.set(
        scope,
        &keys::name(promise),
        at_ms.map(|at_ms| at_ms.max(scope.time_ms() + 1)),
    );
}

/// What is left of one that is taken out of the trash for good.
pub(super) fn gone(promise: &Promise, time_ms: u64) -> Promise {
    Promise {
        id: promise.id.clone(),
        list_id: promise.list_id.clone(),
        state: PromiseState::Gone.into(),
        kept_until_ms: time_ms + KEPT_MS,
        ..Promise::default()
    }
}

fn fire(scope: &mut Scope<'_>, name: &str) {
    let (list_id, id) = name.split_once('/').expect("it names a list and a promise");
    let list = lists::find(scope, list_id).expect("deadlines go with their list");
    let mut promise = tasks::row(scope, list_id, id).expect("a deadline goes with its promise");
    let (zone, now_ms) = (lists::zone(scope, &list), scope.time_ms());
    let has_come = |at_ms: Option<u64>| at_ms.is_some_and(|at_ms| at_ms <= now_ms);
    if promise.state() == PromiseState::Gone {
        return tasks::forget(scope, &promise);
    } else if promise.is_trashed() {
        promise = gone(&promise, now_ms);
    } else if has_come(fails_ms(&zone, &promise)) {
        rounds::end(scope, &list, &mut promise, PromiseState::Failed, "", 0);
    } else if has_come(reminds_ms(&zone, &promise)) {
        promise.reminded_of = promise.says().due_on.clone();
        let to = if promise.by_id.is_empty() {
            &promise.made_by
        } else {
            &promise.by_id
        };
        if lists::has(scope, &list, to) {
            let words = format!(
                "“{}” on the list “{}” is due on {}.",
                promise.says().title,
                list.name,
                promise.reminded_of
            );
            email::post(scope, to, "", MailKind::Promise, &words);
        }
    }
    tasks::save(scope, &list, promise);
}
