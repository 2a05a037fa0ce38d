//! The fob lists from which doors decide. They are updated from each block's changes, so
//! individual actions do not have to remember them.

use std::collections::BTreeSet;

use dctrl_proto::door::{LISTED_BYTES, Times};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    Club, Door, DoorHours, DoorList, Fob, Machine, MachineId, Member, MemberId, Membership, Site,
    SiteId, SiteMember, Standing,
};
use prost::Message;

use super::{Entrance, closing, phone_list, reviews, sealed_log};
use crate::StateRead;
use crate::club::{doors, fobs};
use crate::core::audit::Findings;
use crate::core::deadlines::Queue;
use crate::core::keys::{SUSPENDED_BY, text};
use crate::core::money::HOUR_MS;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::machine_records::{self, DOORS};
use crate::identity::responsibility::shares;
use crate::identity::{club_records, members, responsibility, sites};

/// The list entries, by door and fob.
const PASSES: &[u8] = b"door-pass/";
const DEADLINES: &[u8] = b"door-deadline/";
const DUE: &[u8] = b"door-due/";
pub(super) const TABLES: &[&[u8]] = &[PASSES, DEADLINES, DUE];

/// A door gets at most one list in this time, with all changes since the last.
const GATHER_MS: u64 = 2_000;
/// How many times an online door's list is renewed within one list's lifetime.
const RENEWALS: u64 = 24;

/// The most fobs on one list, so that it fits into a frame. One operator cannot have more.
const LISTED_MAX: usize = fobs::FOBS_MAX as usize;

pub(super) static QUEUE: Queue = Queue {
    table: DEADLINES,
    times: Some(DUE),
    operator_of: Some(shares::of_machine),
    fire: |scope, id| sign(scope, tables::must(doors::entrance(scope, &id.into())).door),
};

pub(super) fn pass(door: &Door, fob_id: &[u8]) -> Vec<u8> {
    [PASSES, door.machine_id.as_bytes(), b"/", fob_id].concat()
}

/// For how long a door's list holds. In version 3, a door could do without one.
fn life_ms(door: &Door, protocol_version: u32) -> u64 {
    let least = u32::from(Change::DoorsDecideAlone.is_in(protocol_version));
    u64::from(door.offline_hours.max(least)) * HOUR_MS
}

fn all_fobs(state: &dyn StateRead) -> Vec<Vec<u8>> {
    tables::rows(state, fobs::keys::FOBS)
        .map(|fob: Fob| fob.id)
        .collect()
}

/// A fob's list entry, in the format that [`DoorList`] describes.
fn entry(
    state: &dyn StateRead,
    protocol_version: u32,
    at: &Entrance,
    fob_id: &[u8],
) -> Option<Vec<u8>> {
    if life_ms(&at.door, protocol_version) == 0 {
        return None;
    }
    Some(match at.for_fob(state, fob_id).ok()? {
        Times::Always => fob_id[..LISTED_BYTES].to_vec(),
        Times::During(bits) => [&fob_id[..LISTED_BYTES], &bits.to_be_bytes()].concat(),
    })
}

/// A door's list entries. If there are too many, the fobs of the door's own operator have priority.
fn listed(scope: &mut Scope<'_>, door: &Door) -> Vec<Vec<u8>> {
    let prefix = pass(door, &[]);
    let mut passes: Vec<_> = tables::walk(scope, &prefix).collect();
    closing::leave_out(scope, door, &mut passes);
    if passes.len() > LISTED_MAX {
        let site = tables::must(machine_records::find(scope, &door.machine_id)).site;
        let operator_id = responsibility::for_site(scope, &site);
        passes.sort_by_cached_key(|(key, _)| {
            let fob = fobs::find(scope, &key[prefix.len()..]).unwrap_or_default();
            responsibility::for_site(scope, &fob.site_id) != operator_id
        });
        passes.truncate(LISTED_MAX);
        passes.sort();
    }
    passes.into_iter().map(|(_, listed)| listed).collect()
}

pub(in crate::club) fn without_group(hours: DoorHours) -> DoorHours {
    DoorHours {
        group: String::new(),
        ..hours
    }
}

/// Saves the door, and emits its list.
pub(super) fn sign(scope: &mut Scope<'_>, mut door: Door) {
    let entries = listed(scope, &door);
    door.listed_ms = scope.time_ms();
    door.listed = u32::try_from(entries.len()).unwrap_or(u32::MAX);
    let (always, mut timed): (Vec<_>, Vec<_>) = entries
        .into_iter()
        .partition(|entry| entry.len() == LISTED_BYTES);
    // Until the review finishes, some entries still use the old numbering of the opening hours.
    let is_in_review = |scope: &Scope<'_>| reviews::DOORS.due_ms(scope, &door.machine_id).is_some();
    if !timed.is_empty() && is_in_review(scope) {
        timed.clear();
    }
    let mut list = DoorList {
        ends_ms: door.listed_ms + life_ms(&door, scope.protocol_version()),
        fobs: always.concat(),
        timed_fobs: timed.concat(),
        hours: door.hours.iter().cloned().map(without_group).collect(),
        unlocked_until_ms: door.unlocked_until_ms,
        unlock_by_ms: door.unlock_by_ms,
        zone_rule: String::new(),
        ..DoorList::default()
    };
    if scope.has(Change::DoorsDecideAlone) {
        let machine = machine_records::find(scope, &door.machine_id).unwrap_or_default();
        list.log_key = sealed_log::log_key(scope, &machine.site);
        if door.by_phone && (door.hours.is_empty() || !is_in_review(scope)) {
            let prefix = phone_list::key(&door, &MemberId::NONE);
            let passes = tables::walk(scope, &prefix).take(LISTED_MAX);
            list.phones = passes.flat_map(|(_, digest)| digest).collect();
        }
    }
    if !door.hours.is_empty() {
        let machine = tables::must(machine_records::find(scope, &door.machine_id));
        list.zone_rule = club_records::nearest(scope, &machine.site)
            .unwrap_or_default()
            .zone_rule;
    }
    scope.emit(
        &format!("machine.{}.list", door.machine_id),
        Event::DoorList(list),
    );
    scope.put(text(DOORS, &door.machine_id), &door);
    QUEUE.set(scope, &door.machine_id, None);
}

/// Removes a door, after sending it a final, empty list.
pub(super) fn remove(scope: &mut Scope<'_>, door: &Door) {
    let mut rows = Vec::from_iter(tables::walk(scope, &pass(door, &[])));
    if scope.has(Change::UseStaysPrivate) {
        rows.extend(tables::walk(scope, &phone_list::key(door, &MemberId::NONE)));
    }
    for (key, _) in rows {
        scope.delete(key);
    }
    sign(
        scope,
        Door {
            unlocked_until_ms: 0,
            ..door.clone()
        },
    );
    scope.delete(text(DOORS, &door.machine_id));
}

pub(super) fn update_entry(scope: &mut Scope<'_>, at: &Entrance, fob_id: &[u8]) {
    let right = entry(scope, scope.protocol_version(), at, fob_id);
    set_entry(scope, at, pass(&at.door, fob_id), right);
}

/// Writes or deletes a row of a door's list, and has the door told if that is news.
pub(super) fn set_entry(
    scope: &mut Scope<'_>,
    at: &Entrance,
    key: Vec<u8>,
    right: Option<Vec<u8>>,
) {
    match (right, scope.get(&key)) {
        (right, listed) if right == listed => return,
        (Some(right), _) => scope.put_bytes(key, &right),
        (None, _) => scope.delete(key),
    }
    if QUEUE.due_ms(scope, &at.door.machine_id).is_none() {
        let due_ms = match scope.has(Change::DoorsDecideAlone) {
            true => scope.time_ms().max(at.door.listed_ms + GATHER_MS),
            false => scope.time_ms() + GATHER_MS,
        };
        QUEUE.set(scope, &at.door.machine_id, Some(due_ms));
    }
}

/// The rows whose `matters` value changed in this block. Deleted rows are returned as they were.
pub(in crate::club) fn changed<M: Message + Default, T: PartialEq>(
    scope: &Scope<'_>,
    table: &[u8],
    matters: fn(&M) -> T,
) -> Vec<M> {
    let row = |key: Vec<u8>| {
        let (before, now) = (
            tables::read(scope.overlay().base(), &key),
            tables::read(scope, &key),
        );
        let differs = before.as_ref().map(matters) != now.as_ref().map(matters);
        now.or(before).filter(|_| differs)
    };
    scope.changed(table).into_iter().filter_map(row).collect()
}

/// The members whose door access may have changed in this block.
pub(in crate::club) fn members_in_doubt(scope: &Scope<'_>) -> BTreeSet<MemberId> {
    let mut whose = BTreeSet::new();
    whose.extend(
        changed(scope, members::keys::MEMBERS, Member::status)
            .into_iter()
            .map(|one| one.id),
    );
    whose.extend(
        changed(scope, sites::keys::ROLES, SiteMember::clone)
            .into_iter()
            .map(|one| one.member_id),
    );
    let suspended = scope.changed(SUSPENDED_BY).into_iter();
    whose.extend(suspended.map(|key| {
        String::from_utf8_lossy(&key[SUSPENDED_BY.len()..])
            .as_ref()
            .into()
    }));
    let is_locked = |one: &Membership| (one.standing() == Standing::Locked, one.is_on_pause);
    whose.extend(
        changed(scope, club_records::MEMBERSHIPS, is_locked)
            .into_iter()
            .map(|one| one.member_id),
    );
    whose
}

/// The members whose groups changed in this block.
pub(super) fn regrouped(scope: &Scope<'_>) -> impl Iterator<Item = MemberId> + use<> {
    let groups = |one: &Membership| {
        (
            one.site_id.clone(),
            one.standing().runs(),
            one.groups().to_vec(),
        )
    };
    changed(scope, club_records::MEMBERSHIPS, groups)
        .into_iter()
        .map(|one| one.member_id)
}

/// The doors with opening hours whose club is new, or has another time zone.
pub(super) fn rezoned(scope: &Scope<'_>) -> Vec<MachineId> {
    let clubs = changed(scope, club_records::CLUBS, |club: &Club| {
        club.zone_rule.clone()
    });
    if clubs.is_empty() {
        return Vec::new();
    }
    let is_concerned = |at: &Entrance| {
        !at.door.hours.is_empty()
            && sites::lineage(scope, &at.machine.site)
                .any(|site| clubs.iter().any(|club| club.site_id == site.id))
    };
    doors::all(scope)
        .into_iter()
        .filter(is_concerned)
        .map(|at| at.machine.id)
        .collect()
}

/// The fobs that the block has given out, changed or removed.
pub(in crate::club) fn changed_fobs(scope: &Scope<'_>) -> Vec<Fob> {
    changed(scope, fobs::keys::FOBS, |fob: &Fob| Fob {
        last: None,
        ..fob.clone()
    })
}

/// The sites that were there before this block, and now have another operator.
fn handed_over(scope: &Scope<'_>) -> BTreeSet<SiteId> {
    let base = scope.overlay().base();
    let site_id = |key: Vec<u8>| {
        let id = &key[responsibility::SITES.len()..];
        let was_site = base.get(&[sites::keys::SITES, id].concat()).is_some();
        let is_other = scope
            .get(&key)
            .is_some_and(|now| Some(now) != base.get(&key));
        (was_site && is_other).then(|| String::from_utf8_lossy(id).as_ref().into())
    };
    scope
        .changed(responsibility::SITES)
        .into_iter()
        .filter_map(site_id)
        .collect()
}

/// The locked members of the clubs that this block has handed over. A lock applies at all sites of
/// the club's operator, so only their access changes at the doors of other sites.
pub(in crate::club) fn relocked(scope: &Scope<'_>) -> Vec<MemberId> {
    handed_over(scope)
        .iter()
        .flat_map(|id| sites::subtree(scope, id))
        .flat_map(|site| club_records::memberships(scope, &site.id))
        .filter(|one| one.standing() == Standing::Locked)
        .map(|one| one.member_id)
        .collect()
}

/// The sites that have another operator or parent.
pub(in crate::club) fn relocated(scope: &Scope<'_>) -> BTreeSet<SiteId> {
    let mut moved = handed_over(scope);
    let parents = changed(scope, sites::keys::SITES, |site: &Site| site.parent.clone());
    moved.extend(parents.into_iter().map(|site| site.id));
    moved
}

/// The machines that were moved, handed over, switched on or off, or reset.
pub(super) fn displaced(scope: &Scope<'_>) -> BTreeSet<MachineId> {
    let placement = |one: &Machine| (one.site.clone(), one.enabled, one.incarnation);
    let machines = changed(scope, machine_records::MACHINES, placement);
    let mut ids = BTreeSet::from_iter(machines.into_iter().map(|one| one.id));
    let moved = relocated(scope);
    if !moved.is_empty() {
        let is_below = |at: &Entrance| {
            sites::lineage(scope, &at.machine.site).any(|site| moved.contains(&site.id))
        };
        let below = doors::all(scope).into_iter().filter(is_below);
        ids.extend(below.map(|at| at.machine.id));
    }
    ids
}

/// The machines whose lists need rebuilding, if they are doors.
pub(super) fn doors_in_doubt(scope: &Scope<'_>) -> BTreeSet<MachineId> {
    let mut ids = displaced(scope);
    // A door that was removed and recreated in this block has no list yet.
    let rules = |door: &Door| {
        (
            door.roles.clone(),
            door.hours.clone(),
            door.offline_hours,
            door.listed_ms == 0,
        )
    };
    ids.extend(
        changed(scope, DOORS, rules)
            .into_iter()
            .map(|door| door.machine_id),
    );
    if scope.has(Change::UseStaysPrivate) {
        let switched = changed(scope, DOORS, |door: &Door| door.by_phone);
        ids.extend(switched.into_iter().map(|door| door.machine_id));
    }
    ids
}

/// The doors that were heard from in this block, and whose lists have become old.
pub(super) fn due_for_renewal(scope: &Scope<'_>) -> Vec<Door> {
    let heard = changed(scope, machine_records::MACHINES, |one: &Machine| {
        one.heartbeat_at_ms
    });

    let doors = heard
        .iter()
        .filter_map(|one| machine_records::door(scope, &one.id));
    doors.filter(|door| is_old(door, &scope.view())).collect()
}

pub(super) fn is_old(door: &Door, view: &View<'_>) -> bool {
    let life_ms = life_ms(door, view.protocol_version);
    life_ms > 0 && view.time_ms >= door.listed_ms + life_ms / RENEWALS
}

pub(super) fn conclude(scope: &mut Scope<'_>) {
    if !scope.scan(DOORS, None, 1).is_empty() {
        reviews::conclude(scope);
    }
}

/// Checks that each list has exactly the fobs that may enter.
pub(super) fn audit(state: &dyn StateRead, found: &mut Findings) {
    let protocol_version = tables::meta(state).rules;
    if !reviews::are_done(state) || sealed_log::are_lists_migrating(state, protocol_version) {
        return;
    }
    for at in doors::all(state) {
        let right = all_fobs(state).into_iter().filter_map(|id| {
            Some((
                pass(&at.door, &id),
                entry(state, protocol_version, &at, &id)?,
            ))
        });
        let is_right = right.eq(tables::walk(state, &pass(&at.door, &[])))
            && (!Change::UseStaysPrivate.is_in(protocol_version)
                || phone_list::is_right(state, &at));
        found.expect(is_right, || {
            format!("The list of door {} is wrong.", at.machine.id)
        });
    }
}
