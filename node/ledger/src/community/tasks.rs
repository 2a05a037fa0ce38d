//! Tasks in shared lists (chores, pledges and settlements), and the budgets that reward chores. On
//! the wire a task is called a promise.
//!
//! Each change to a task gets its list's next revision, so a device can catch up from an index by
//! revision. Deleted tasks leave a tombstone for 30 days. A device that has been away for longer
//! must reload the list.

mod actions {
    pub(super) mod budget;
    pub(super) mod edit;
    pub(super) mod leave;
    pub(super) mod list;
    pub(super) mod make;
    pub(super) mod step;
}
pub(crate) mod fields;
mod keys;
pub(crate) mod lists;
mod merge;
pub(crate) mod query;
mod rounds;
pub(crate) mod texts;
mod time;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{ListClock, Promise, PromiseList, PromiseState, Refusal};

use crate::StateRead;
use crate::core::audience::Audience;
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::records::{RecordEvent, Source};
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::search::{Document, Searchable};
use crate::core::tables;

pub(crate) static FEATURE: Feature = Feature {
    name: "promises",
    tables: &[keys::TABLES],
    actions: actions![
        BudgetMove,
        ListLeave,
        ListSet,
        PromiseEdit,
        PromiseMake,
        PromiseStep
    ],
    records: &[lists::LISTS, TASKS],
    personal: texts::TABLES,
    deadlines: &[&time::DUE],
    blocks_site_removal: &[SiteBlocker::any(
        6,
        || reason!("part/site_lists"),
        lists::exist_at,
    )],
    waits_after_leap: true,
    ..Feature::NONE
};

const TASKS: Source = Source {
    number: 26,
    topic: "promise.",
    audience: Audience::Member(|state, event| match event {
        Event::Promise(it) if !is_purged(state, it) => lists::whose(state, &it.list_id),
        _ => lists::whose(state, ""),
    }),
    table: keys::TASKS,
    record: |_, key, value| {
        Some(tables::decode(key, value))
            .filter(|it: &Promise| it.state() != PromiseState::Gone)
            .map(record)
    },
    search: Some(Searchable {
        kind: "promise",
        position: 50,
        document,
    }),
    ..Source::DEFAULT
};

/// Whether an emitted task contains text that has since been permanently deleted.
fn is_purged(state: &dyn StateRead, emitted: &Promise) -> bool {
    let is_gone = |one: &Promise| one.state() == PromiseState::Gone;
    !is_gone(emitted)
        && row(state, &emitted.list_id, &emitted.id)
            .as_ref()
            .is_none_or(is_gone)
}

fn record(task: Promise) -> RecordEvent {
    RecordEvent::new(format!("promise.{}", task.list_id), Event::Promise(task))
}

/// Reads a task, even if it is only a tombstone.
fn row(state: &dyn StateRead, list_id: &str, id: &str) -> Option<Promise> {
    tables::read(state, &keys::task(list_id, id))
}

fn find(state: &dyn StateRead, list: &PromiseList, id: &str) -> Result<Promise, Refusal> {
    let found = row(state, &list.id, id).filter(|one| one.state() != PromiseState::Gone);
    found.ok_or_else(|| not_found(reason!("promise", id)))
}

fn clock(state: &dyn StateRead, list_id: &str) -> ListClock {
    tables::read(state, &keys::clock(list_id)).unwrap_or_default()
}

/// If the task has changed, saves it under the next revision and emits it.
fn save(scope: &mut Scope<'_>, list: &PromiseList, mut task: Promise) {
    time::schedule(scope, list, &task);
    let (mut clock, before) = (clock(scope, &list.id), row(scope, &list.id, &task.id));
    match before {
        Some(before) if before == task => return,
        Some(before) => scope.delete(keys::change(&list.id, before.revision)),
        None => clock.rows += 1,
    }
    clock.revision += 1;
    task.revision = clock.revision;
    scope.put(keys::clock(&list.id), &clock);
    scope.put(keys::change(&list.id, task.revision), &task.id);
    scope.put(keys::task(&list.id, &task.id), &task);
    scope.emit_record(record(task));
}

/// Removes every trace of a task, which invalidates cursors from before its last change.
fn forget(scope: &mut Scope<'_>, task: &Promise) {
    let mut clock = clock(scope, &task.list_id);
    clock.rows -= 1;
    clock.forgotten = clock.forgotten.max(task.revision);
    scope.put(keys::clock(&task.list_id), &clock);
    scope.delete(keys::change(&task.list_id, task.revision));
    scope.delete(keys::task(&task.list_id, &task.id));
    time::DUE.set(scope, &keys::name(task), None);
}

fn document(event: &Event) -> Option<Document> {
    let Event::Promise(it) = event else {
        return None;
    };
    let fields = it.says();
    let mut parts = vec![fields.notes.as_str(), &it.by_id, &it.to_id];
    parts.extend(fields.tags.iter().map(String::as_str));
    Some(Document {
        time_ms: it.round_since_ms,
        is_gone: it.is_trashed() || it.state() == PromiseState::Gone,
        ..Document::new(&it.id, &fields.title, &parts)
    })
}
