//! Removes access log entries after the club's retention time, and those of erased members.

use dctrl_proto::v1::{Fob, MachineId, Passage, SiteId};

use super::access_log::LOG;
use crate::StateRead;
use crate::club::fobs;
use crate::core::deadlines::Queue;
use crate::core::migration::Migration;
use crate::core::money::{DAY_MS, HOUR_MS};
use crate::core::personal::PersonalTable;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::responsibility::shares;
use crate::identity::{club_records, machine_records};

pub(super) const TABLES: &[&[u8]] = &[b"passage-expiry/", b"passage-expiry-at/"];

/// By machine. It fires at least once a day while there are entries, because the club may have
/// shortened its retention time.
pub(super) static EXPIRIES: Queue = Queue {
    table: TABLES[0],
    times: Some(TABLES[1]),
    operator_of: Some(shares::of_machine),
    fire: |scope, id| expire(scope, &id.into()),
};

pub(super) static OLD_ENTRIES: Migration = Migration {
    name: "access-log-expiry",
    table: LOG.table,
    visit: |scope, key, value| {
        EXPIRIES.enqueue(scope, &tables::decode::<Passage>(key, value).machine_id)
    },
};

/// Clears a fob's last use if its log entry has already been deleted.
pub(super) static OLD_LAST_USES: Migration = Migration {
    name: "fob-last-use",
    table: fobs::keys::FOBS,
    visit: |scope, key, value| {
        let mut fob: Fob = tables::decode(key, value);
        if fob
            .last
            .take_if(|last| scope.get(&key_of(last)).is_none())
            .is_some()
        {
            fobs::save(scope, &fob);
        }
    },
};

pub(super) const PERSONAL: PersonalTable = PersonalTable {
    table: LOG.table,
    texts: |_, _, value, _| value.to_vec(),
    erase: |scope, key, value, erased_at| {
        let entry: Passage = tables::decode(key, value);
        let site_id = site_of(scope, &entry.machine_id);
        if erased_at(scope, &entry.member_id, &site_id).is_some_and(|at_ms| entry.time_ms <= at_ms)
        {
            remove(scope, &entry);
        }
    },
};

fn key_of(entry: &Passage) -> Vec<u8> {
    LOG.key(&entry.machine_id, entry.number)
}

fn site_of(state: &dyn StateRead, machine_id: &MachineId) -> SiteId {
    machine_records::find(state, machine_id)
        .unwrap_or_default()
        .site
}

/// An entry's expiry, rounded down to the hour so that one block handles the whole hour.
fn ends_ms(entry: &Passage, retention_ms: u64) -> u64 {
    (entry.time_ms + retention_ms) / HOUR_MS * HOUR_MS
}

/// Schedules a new entry's expiry, and removes the oldest entry if the log is full.
pub(super) fn before_adding(scope: &mut Scope<'_>, entry: &Passage) {
    let oldest = entry.number.checked_sub(LOG.rows_max);
    if let Some(oldest) =
        oldest.and_then(|number| tables::read(scope, &LOG.key(&entry.machine_id, number)))
    {
        remove(scope, &oldest);
    }
    let retention_ms = club_records::retention_ms(scope, &site_of(scope, &entry.machine_id));
    schedule(scope, &entry.machine_id, ends_ms(entry, retention_ms));
}

/// Makes the queue fire by `at_ms`, but at most once an hour.
fn schedule(scope: &mut Scope<'_>, machine_id: &MachineId, at_ms: u64) {
    let hour_ms = scope.time_ms() / HOUR_MS * HOUR_MS;
    let at_ms = at_ms.clamp(hour_ms + HOUR_MS, hour_ms + DAY_MS);
    if EXPIRIES
        .due_ms(scope, machine_id)
        .is_none_or(|due_ms| at_ms < due_ms)
    {
        EXPIRIES.set(scope, machine_id, Some(at_ms));
    }
}

fn expire(scope: &mut Scope<'_>, machine_id: &MachineId) {
    if crate::core::clock::has_leapt(scope) {
        return schedule(scope, machine_id, scope.time_ms());
    }
    let retention_ms = club_records::retention_ms(scope, &site_of(scope, machine_id));
    let entries: Vec<Passage> = LOG.newest(scope, machine_id, usize::MAX);
    let (expired, kept): (Vec<_>, Vec<_>) = entries
        .iter()
        .partition(|one| ends_ms(one, retention_ms) <= scope.time_ms());
    for entry in expired {
        remove(scope, entry);
    }
    if let Some(at_ms) = kept.into_iter().map(|one| ends_ms(one, retention_ms)).min() {
        schedule(scope, machine_id, at_ms);
    }
}

fn remove(scope: &mut Scope<'_>, entry: &Passage) {
    scope.delete(key_of(entry));
    if let Ok(mut fob) = fobs::find(scope, &entry.fob_id)
        && fob
            .last
            .take_if(|last| key_of(last) == key_of(entry))
            .is_some()
    {
        fobs::save(scope, &fob);
    }
}
