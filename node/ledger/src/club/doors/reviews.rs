//! Keeps the lists of doors current within a block's budget.
//!
//! What a block has put in doubt waits in a queue, which is worked off at the end of that block. Only
//! a large change spills over into the next blocks, in which each operator gets a share.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{MachineId, MemberId, SiteMember};

use super::lists::{self, update_entry};
use super::phone_list;
use crate::StateRead;
use crate::club::{doors, fobs, phones};
use crate::core::deadlines::Queue;
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::{sweep, tables};
use crate::identity::responsibility::shares;
use crate::identity::{machine_records, sites};

/// By member: their fobs and phones are in doubt.
pub(super) static MEMBERS: Queue = Queue {
    table: TABLES[0],
    times: Some(TABLES[1]),
    operator_of: Some(shares::of_member),
    fire: |scope, id| review_member(scope, &id.into()),
};
/// By fob, in hexadecimal: it may open other doors than before.
pub(super) static FOBS: Queue = Queue {
    table: TABLES[2],
    times: Some(TABLES[3]),
    operator_of: Some(|state, id| {
        let fob = fobs::find(state, &hex::decode(id).unwrap_or_default());
        shares::of_site(state, &fob.unwrap_or_default().site_id)
    }),
    fire: review_fob,
};
/// By door: its whole list is in doubt.
pub(super) static DOORS: Queue = Queue {
    table: TABLES[4],
    times: Some(TABLES[5]),
    operator_of: Some(shares::of_machine),
    fire: |scope, id| review_door(scope, &id.into()),
};

pub(super) const TABLES: &[&[u8]] = &[
    b"door-review-member/",
    b"door-review-member-at/",
    b"door-review-fob/",
    b"door-review-fob-at/",
    b"door-review-list/",
    b"door-review-list-at/",
];

/// Concludes a block.
pub(super) fn conclude(scope: &mut Scope<'_>) {
    let mut members = lists::members_in_doubt(scope);
    members.extend(lists::regrouped(scope));
    members.extend(lists::relocked(scope));
    members.extend(phones::rekeyed(scope));
    for id in members {
        MEMBERS.enqueue(scope, &id);
    }
    for fob in lists::changed_fobs(scope) {
        FOBS.enqueue(scope, &hex::encode(fob.id));
    }
    let mut doors = lists::doors_in_doubt(scope);
    doors.extend(lists::rezoned(scope));
    for id in doors {
        if machine_records::door(scope, &id).is_some() {
            sweep::rewind(scope, &DOORS, &id);
            DOORS.enqueue(scope, &id);
        }
    }
    lock_displaced(scope);
    doors::closing::conclude(scope);
    for queue in [&MEMBERS, &FOBS, &DOORS] {
        queue.fire_due(scope);
    }
    for door in lists::due_for_renewal(scope) {
        lists::QUEUE.enqueue(scope, &door.machine_id);
    }
    lists::QUEUE.fire_due(scope);
}

/// A door stays open to everyone only under the site and the operator that have opened it. A
/// recovery resets every machine, so it cannot bring back an unlocking that was ended.
fn lock_displaced(scope: &mut Scope<'_>) {
    for id in lists::displaced(scope) {
        let door = machine_records::door(scope, &id);
        let Some(mut door) = door.filter(|door| door.unlocked_until_ms > 0) else {
            continue;
        };
        door.unlocked_until_ms = 0;
        scope.put(text(machine_records::DOORS, &door.machine_id), &door);
        lists::QUEUE.enqueue(scope, &door.machine_id);
        crate::club::space::machine_changed(scope, &door.machine_id);
    }
}

/// Whether no review is waiting, so that every list is as it should be.
pub(super) fn are_done(state: &dyn StateRead) -> bool {
    [&MEMBERS, &FOBS, &DOORS]
        .iter()
        .all(|queue| queue.is_empty(state))
}

fn review_member(scope: &mut Scope<'_>, member_id: &MemberId) {
    for fob in fobs::of(scope, member_id) {
        FOBS.enqueue(scope, &hex::encode(fob.id));
    }
    if scope.has(Change::UseStaysPrivate) {
        for at in doors::all(scope).iter().filter(|at| at.door.by_phone) {
            scope.meter().declare(10);
            phone_list::update(scope, at, member_id);
        }
    }
}

fn review_fob(scope: &mut Scope<'_>, id: &str) {
    let fob_id = hex::decode(id).expect("a fob's id was written in hexadecimal");
    for at in doors::all(scope) {
        // The fob, its owner and their rights are looked up for each door.
        scope.meter().declare(10);
        update_entry(scope, &at, &fob_id);
    }
}

/// Judges the fobs that are on the list, and those of everybody with a role at the door's site.
fn review_door(scope: &mut Scope<'_>, machine_id: &MachineId) {
    let Ok(at) = doors::entrance(scope, machine_id) else {
        return sweep::rewind(scope, &DOORS, machine_id);
    };
    let passes = lists::pass(&at.door, &[]);
    let roles = sites::lineage(scope, &at.machine.site);
    let roles = roles.map(|site| sites::keys::roles(&site.id, &MemberId::NONE));
    let phones = phone_list::key(&at.door, &MemberId::NONE);
    let with_phones = scope.has(Change::UseStaysPrivate).then(|| phones.clone());
    let prefixes = roles.chain([passes.clone()]).chain(with_phones).collect();
    let visit = |scope: &mut Scope<'_>, key: &[u8], value: &[u8]| {
        if let Some(fob_id) = key.strip_prefix(passes.as_slice()) {
            return update_entry(scope, &at, fob_id);
        }
        if let Some(id) = key.strip_prefix(phones.as_slice()) {
            return phone_list::update(scope, &at, &String::from_utf8_lossy(id).as_ref().into());
        }
        let row: SiteMember = tables::decode(key, value);
        phone_list::update(scope, &at, &row.member_id);
        for fob in fobs::of(scope, &row.member_id) {
            update_entry(scope, &at, &fob.id);
        }
    };
    if sweep::resume(scope, &DOORS, machine_id, prefixes, visit) {
        lists::sign(scope, at.door);
    }
}
