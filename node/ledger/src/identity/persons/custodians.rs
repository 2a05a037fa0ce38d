//! The nodes that are to hold a member's data key, and those that do. They go by their names,
//! so `nodes::former` ends their custody when they lose their seat.

use std::collections::BTreeSet;

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Club, DataKeeper, MemberId, Person, Refusal, SiteId, WrappedKey};

use super::{CUSTODIANS, wake_custodians};
use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::deadlines::Queue;
use crate::core::keys::text;
use crate::core::refuse::{aborted, denied, ensure};
use crate::core::scope::{Scope, View};
use crate::core::{sweep, tables};
use crate::identity::responsibility::shares;
use crate::identity::sites::{self, people};
use crate::identity::{club_records, nodes, persons, texts};

const WRAPPED_BYTES: usize = 80;

/// By the name of a removed node: the first generation of keys that is not that node's.
pub(crate) const FIRST_GENERATIONS: &[u8] = b"custodian-first-generation/";

/// The vault details that the named node has announced.
#[must_use]
pub fn custodian(state: &dyn StateRead, node: &str) -> Option<DataKeeper> {
    tables::read(state, &text(CUSTODIANS, node))
}

pub(super) fn save(scope: &mut Scope<'_>, custodian: &DataKeeper) {
    scope.put(text(CUSTODIANS, &custodian.node), custodian);
    wake_custodians(scope);
}

/// Those that a club has named, or without one all present nodes with a vault.
pub(crate) fn of_club(state: &dyn StateRead, club: Option<&Club>) -> Vec<DataKeeper> {
    let named = |name: &String| club.is_none_or(|club| club.keepers.contains(name));
    nodes::names(state)
        .into_values()
        .filter(named)
        .filter_map(|name| custodian(state, &name))
        .filter(|one| !one.key.is_empty())
        .collect()
}

/// Those of [`of_club`] for whom honest nodes and clients encrypt. Until the state is migrated,
/// that leaves out the namesake of a removed node, unless the club has nobody else. Only for queries.
pub(crate) fn trusted(state: &dyn StateRead, club: Option<&Club>) -> Vec<DataKeeper> {
    let mut named = of_club(state, club);
    if club.is_some() && named.len() > 1 {
        let reused = nodes::former::reused_node_names(state);
        if named.iter().any(|one| !reused.contains(&one.node)) {
            named.retain(|one| !reused.contains(&one.node));
        }
    }
    named
}

/// Forgets the vault of a removed node. The next node of this name starts without any keys.
pub(crate) fn retire(scope: &mut Scope<'_>, node: &str) {
    if let Some(before) = custodian(scope, node) {
        let blank = DataKeeper {
            node: before.node,
            generation: before.generation + 1,
            ..DataKeeper::default()
        };
        scope.put(text(FIRST_GENERATIONS, node), &blank.generation);
        save(scope, &blank);
    }
}

/// Refuses a node that the club has not named, and any node if there is no club.
pub(crate) fn require_named(
    state: &dyn StateRead,
    caller: &Caller,
    club: Option<&Club>,
) -> Result<(), Refusal> {
    let name = nodes::names(state)
        .remove(&caller.node())
        .unwrap_or_default();
    ensure(
        club.is_some_and(|club| club.keepers.contains(&name)),
        || denied(reason!("club.custodian")),
    )
}

/// Those for which a member's data is sealed.
pub(crate) fn of_member(state: &dyn StateRead, member_id: &MemberId) -> Vec<DataKeeper> {
    of_club(
        state,
        club_records::find(state, &club_records::site_of(state, member_id)).as_ref(),
    )
}

/// The wrapped keys to a person's details.
pub(crate) fn wraps(person: &Person) -> &[WrappedKey] {
    person
        .details
        .as_ref()
        .map_or(&[], |details| &details.wraps)
}

/// Whether the data custodian was given the key, and has lost none since.
pub(crate) fn holds(custodian: &DataKeeper, wraps: &[WrappedKey]) -> bool {
    wraps
        .iter()
        .any(|wrap| wrap.node == custodian.node && wrap.generation == custodian.generation)
}

pub(crate) fn lacking(named: &[DataKeeper], wraps: &[WrappedKey]) -> Vec<DataKeeper> {
    named
        .iter()
        .filter(|custodian| !holds(custodian, wraps))
        .cloned()
        .collect()
}

/// Whether a node was ever given the key. What a removed node of its name was given counts only
/// if it is among `named`, so that a club can have a restored server bring its keys back.
pub(crate) fn was_given(
    view: &View<'_>,
    node: &str,
    wraps: &[WrappedKey],
    named: impl Fn() -> Vec<DataKeeper>,
) -> bool {
    let first = || tables::read(view.state, &text(FIRST_GENERATIONS, node)).unwrap_or(0);
    wraps
        .iter()
        .any(|wrap| wrap.node == node && (wrap.generation >= first() || is_among(&named(), node)))
}

/// Adds a wrap if it is for a custodian that lacks the key.
pub(crate) fn add_wrap(wraps: &mut Vec<WrappedKey>, wrap: &WrappedKey, named: &[DataKeeper]) {
    if let Some(wrap) = fitted(wrap, &lacking(named, wraps)) {
        wraps.retain(|one| one.node != wrap.node);
        wraps.push(wrap);
    }
}

/// Takes the key away from the nodes that are not named any more.
pub(crate) fn drop_former(
    scope: &mut Scope<'_>,
    wraps: &mut Vec<WrappedKey>,
    named: &[DataKeeper],
) {
    for wrap in wraps.extract_if(.., |wrap| !is_among(named, &wrap.node)) {
        ask_renewal(scope, &wrap.node);
    }
}

/// The wraps as they are kept, if each is for the present key of one of these custodians.
pub(crate) fn require_fitted(
    wraps: &[WrappedKey],
    named: &[DataKeeper],
) -> Result<Vec<WrappedKey>, Refusal> {
    let wraps: Option<_> = wraps.iter().map(|wrap| fitted(wrap, named)).collect();
    wraps.ok_or_else(|| aborted(reason!("person.keeper")))
}

/// The wrap as it is kept, if it is for the present key of one of `keepers`.
fn fitted(wrap: &WrappedKey, keepers: &[DataKeeper]) -> Option<WrappedKey> {
    let custodian = keepers
        .iter()
        .find(|one| one.node == wrap.node && one.key == wrap.key)?;
    (wrap.wrapped.len() == WRAPPED_BYTES).then(|| WrappedKey {
        generation: custodian.generation,
        ..wrap.clone()
    })
}

/// The data custodian is to replace the key that unwraps what old blocks hold.
pub(crate) fn ask_renewal(scope: &mut Scope<'_>, node: &str) {
    if let Some(custodian) = custodian(scope, node) {
        save(
            scope,
            &DataKeeper {
                owes_renewal: true,
                ..custodian
            },
        );
    }
}

/// Begins a handover if a node that is not named has the key.
pub(crate) fn settle(scope: &mut Scope<'_>, mut person: Person) {
    if let Some(details) = &person.details {
        let named = of_member(scope, &person.member_id);
        let earlier = person.earlier.iter().flat_map(|it| &it.details);
        person.handover = (earlier.chain([details]).flat_map(|it| &it.wraps))
            .any(|wrap| !is_among(&named, &wrap.node));
        persons::save(scope, &person);
    }
}

pub(crate) fn is_among(named: &[DataKeeper], node: &str) -> bool {
    named.iter().any(|one| one.node == node)
}

/// Ends it. A wrap alone would not do for that: its vault may be gone, or it may be junk.
pub(super) fn take_over(scope: &mut Scope<'_>, mut person: Person, by: &str, named: &[DataKeeper]) {
    // An earlier version that it lacks begins another handover when it is shared.
    let earlier = person.earlier.iter_mut().flat_map(|it| &mut it.details);
    let earlier = earlier.filter(|it| it.wraps.iter().any(|wrap| wrap.node == by));
    for details in earlier.chain(&mut person.details) {
        drop_former(scope, &mut details.wraps, named);
    }
    persons::save(
        scope,
        &Person {
            handover: false,
            ..person
        },
    );
}

/// By club whose members are too many to begin their handovers in one block.
pub(crate) static SETTLING: Queue = Queue {
    table: SETTLING_TABLES[0],
    times: Some(SETTLING_TABLES[1]),
    operator_of: Some(shares::of_site),
    fire: |scope, id| {
        let (site_id, all) = (SiteId::from(id), &MemberId::NONE);
        let prefixes = vec![
            club_records::listed(&site_id, all),
            sites::keys::roles(&site_id, all),
        ];
        sweep::resume(scope, &SETTLING, id, prefixes, |scope, key, _| {
            let key = String::from_utf8_lossy(key);
            let member_id = MemberId::from(key.rsplit('/').next().unwrap_or_default());
            if club_records::site_of(scope, &member_id) == site_id {
                settle(scope, persons::person(scope, &member_id));
            }
        });
        wake_custodians(scope);
    },
};

pub(crate) const SETTLING_TABLES: &[&[u8]] = &[b"custody-settling/", b"custody-settling-at/"];

/// A club has named others.
pub(crate) fn settle_club(scope: &mut Scope<'_>, site_id: &SiteId) {
    if scope.has(Change::AgreedCustody) {
        sweep::rewind(scope, &SETTLING, site_id);
        (SETTLING.fire)(scope, site_id);
        return texts::custody_changed(scope);
    }
    let at_home = people::at(scope, site_id)
        .into_iter()
        .map(|row| row.member_id);
    let listed = club_records::memberships(scope, site_id).into_iter();
    let mut ids: BTreeSet<MemberId> = listed.map(|one| one.member_id).chain(at_home).collect();
    ids.retain(|id| club_records::site_of(scope, id) == site_id);
    for id in ids {
        let person = persons::person(scope, &id);
        settle(scope, person);
    }
    wake_custodians(scope);
    texts::custody_changed(scope);
}

/// Whether a removed node of this name was given the key. It may be the same server, with its vault.
pub(super) fn may_have_kept(view: &View<'_>, node: &str, wraps: &[WrappedKey]) -> bool {
    wraps.iter().any(|wrap| wrap.node == node) && !was_given(view, node, wraps, Vec::new)
}
