//! Task lists, and who may do what in them.

use dctrl_proto::calendar::Zone;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{MemberId, PromiseList, Refusal, SiteId};

use crate::StateRead;
use crate::community::tasks::keys;
use crate::core::audience::{Audience, Circle, Whose};
use crate::core::caller::Caller;
use crate::core::records::{RecordEvent, Source};
use crate::core::refuse::{denied, ensure, not_found};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::sites::rights;
use crate::identity::{club_records, visibility};

pub(super) const LISTS: Source = Source {
    number: 25,
    topic: "list.",
    audience: Audience::Member(|state, event| match event {
        Event::List(it) => whose(state, &it.id),
        _ => whose(state, ""),
    }),
    table: keys::LISTS,
    record: |_, key, value| Some(record(tables::decode(key, value))),
    ..Source::DEFAULT
};

pub(super) fn record(list: PromiseList) -> RecordEvent {
    RecordEvent::new(format!("list.{}", list.id), Event::List(list))
}

pub(super) fn find(state: &dyn StateRead, id: &str) -> Option<PromiseList> {
    tables::read(state, &keys::list(id))
}

/// Whether a site has any lists.
pub(crate) fn exist_at(state: &dyn StateRead, site_id: &SiteId) -> bool {
    !state.scan(&keys::of_site(site_id), None, 1).is_empty()
}

fn circle(list: &PromiseList) -> Circle {
    Circle {
        members: list
            .member_ids
            .iter()
            .chain([&list.owner_id])
            .cloned()
            .collect(),
        people_of: vec![list.site_id.clone()],
        ..Circle::default()
    }
}

/// A list's current audience, which also applies to its past events.
pub(super) fn whose(state: &dyn StateRead, id: &str) -> Whose {
    Whose::Circle(find(state, id).as_ref().map(circle).unwrap_or_default())
}

pub(super) fn has(state: &dyn StateRead, list: &PromiseList, member_id: &MemberId) -> bool {
    visibility::is_in(state, &circle(list), member_id)
}

pub(super) fn unknown() -> Refusal {
    not_found(reason!("list"))
}

/// Loads a list that the signer has access to.
pub(super) fn own(
    state: &dyn StateRead,
    caller: &Caller,
    id: &str,
) -> Result<PromiseList, Refusal> {
    let member_id = caller.member_id()?;
    find(state, id)
        .filter(|list| has(state, list, member_id))
        .ok_or_else(unknown)
}

fn holds(
    state: &dyn StateRead,
    caller: &Caller,
    list: &PromiseList,
    permission: Permission,
) -> bool {
    caller.has_admin_key()
        && caller
            .member_id()
            .is_ok_and(|id| rights::has(state, id, &list.site_id, permission))
}

/// Whether the signer manages the list.
pub(super) fn is_custodian(state: &dyn StateRead, caller: &Caller, list: &PromiseList) -> bool {
    caller.member_id().is_ok_and(|id| id == list.owner_id)
        || holds(state, caller, list, Permission::Read)
}

pub(super) fn require_custodian(
    state: &dyn StateRead,
    caller: &Caller,
    list: &PromiseList,
) -> Result<(), Refusal> {
    ensure(is_custodian(state, caller, list), || {
        denied(reason!("list.keeper"))
    })
}

/// Checks that the signer may spend the site's budget.
pub(super) fn require_treasurer(
    state: &dyn StateRead,
    caller: &Caller,
    list: &PromiseList,
) -> Result<(), Refusal> {
    ensure(holds(state, caller, list, Permission::Cash), || {
        denied(reason!("promise.reward"))
    })
}

pub(super) fn zone(state: &dyn StateRead, list: &PromiseList) -> Zone {
    match list.site_id.as_str() {
        "" => club_records::zone(state, &club_records::site_of(state, &list.owner_id)),
        _ => club_records::zone(state, &list.site_id),
    }
}

/// Saves its next version, or removes it, and emits the change.
pub(super) fn save(scope: &mut Scope<'_>, mut list: PromiseList) {
    for key in find(scope, &list.id).iter().flat_map(keys::indexes) {
        scope.delete(key);
    }
    list.version += 1;
    if list.removed {
        scope.delete(keys::list(&list.id));
    } else {
        scope.put(keys::list(&list.id), &list);
        for key in keys::indexes(&list) {
            scope.put(key, &list.id);
        }
    }
    scope.emit_record(record(list));
}
