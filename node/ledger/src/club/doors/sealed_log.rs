//! The access log of a club's doors and tools, which only its data custodians can read.
//!
//! An agent reports a batch at fixed times, so the ledger does not show when anybody came. Until then,
//! the custodians have the entries as the agent has [shown](super::shown) them.

use std::collections::BTreeSet;

use dctrl_proto::door::SEALED_LOG_BYTES_MAX;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    Club, Door, LogBatch, LogKey, Machine, MachineId, MemberId, Passage, SealedLog, SiteId,
    TextKeyKind, ToolAgent, Verdict,
};

use super::{access_log, lists, reviews, shown};
use crate::StateRead;
use crate::club::fobs;
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::migration::Migration;
use crate::core::money::HOUR_MS;
use crate::core::ring::Ring;
use crate::core::scope::Scope;
use crate::core::{clock, tables};
use crate::identity::persons::custodians;
use crate::identity::texts::query::KeyChoice;
use crate::identity::texts::{self, erasure, log_keys};
use crate::identity::{club_records, machine_records, nodes};

/// A year of them.
const BATCHES: Ring = Ring {
    table: b"door-log/",
    rows_max: 2_200,
};
const TABLES: &[&[u8]] = &[BATCHES.table, b"door-log-expiry/", b"door-log-expiry-at/"];

pub(crate) static FEATURE: Feature = Feature {
    name: "door-logs",
    tables: &[TABLES],
    migrations: &[&EMPTY_LISTS],
    deadlines: &[&EXPIRIES],
    log_reported: reported,
    conclude,
    ..Feature::NONE
};

/// Fills the lists of doors that used to open only with a network, and adds the phones.
static EMPTY_LISTS: Migration = Migration {
    name: "lists-for-all-doors",
    table: machine_records::DOORS,
    visit: |scope, key, value| {
        let door: Door = tables::decode(key, value);
        if door.offline_hours == 0 || door.by_phone {
            reviews::DOORS.enqueue(scope, &door.machine_id);
        }
        lists::QUEUE.enqueue(scope, &door.machine_id);
    },
};

pub(super) fn are_lists_migrating(state: &dyn StateRead, protocol_version: u32) -> bool {
    Change::DoorsDecideAlone.is_in(protocol_version) && !EMPTY_LISTS.is_done(state)
}

/// By machine and number.
static EXPIRIES: Queue = Queue {
    table: TABLES[1],
    times: Some(TABLES[2]),
    operator_of: None,
    fire: expire,
};

fn expire(scope: &mut Scope<'_>, path: &str) {
    let (machine_id, number) = path.split_once('/').expect("it has two parts");
    let key = BATCHES.key(machine_id, number.parse().expect("it has a number"));
    let Some(batch) = tables::read::<LogBatch>(scope, &key) else {
        return;
    };
    // The club may have chosen a longer time since.
    let ends_ms = batch.time_ms + club_records::retention_ms(scope, &batch.site_id);
    if ends_ms > scope.time_ms() || clock::has_leapt(scope) {
        EXPIRIES.set(scope, path, Some(ends_ms.max(scope.time_ms() + HOUR_MS)));
    } else {
        scope.delete(key);
    }
}

fn club_id(state: &dyn StateRead, site_id: &SiteId) -> Option<SiteId> {
    Some(club_records::nearest(state, site_id)?.site_id)
}

/// Whether a machine is a door or a workshop's agent.
pub(in crate::club) fn keeps_log(state: &dyn StateRead, id: &MachineId) -> bool {
    [machine_records::DOORS, machine_records::TOOL_AGENTS]
        .iter()
        .any(|table| state.get(&text(table, id)).is_some())
}

/// Whether a machine encrypts its log. One that can reports a batch as soon as it has a key, and then
/// every four hours. One that has stopped doing so has been replaced by an older release.
#[must_use]
pub fn encrypts(state: &dyn StateRead, id: &MachineId) -> bool {
    let (last_ms, machine) = (
        last_batch_ms(state, id),
        machine_records::find(state, id).unwrap_or_default(),
    );
    let is_expected =
        |key: LogKey| key.public_key.is_empty() || machine.heartbeat_at_ms < last_ms + 5 * HOUR_MS;
    last_ms > 0 && log_key(state, &machine.site).is_some_and(is_expected)
}

/// A batch that does not fit is dropped, because refusing it would hold up all later reports.
fn reported(scope: &mut Scope<'_>, machine: &Machine, log: &SealedLog) {
    let owner = texts::text_key(scope, &log.key_id)
        .unwrap_or_default()
        .owner();
    if owner.kind() != TextKeyKind::Log
        || log.sealed.len() > SEALED_LOG_BYTES_MAX
        || !keeps_log(scope, &machine.id)
    {
        return;
    }
    // A door that was moved reports the rest for its former club.
    let is_at_club = club_id(scope, &machine.site).as_ref() == Some(&owner.site_id);
    let last = BATCHES.newest::<LogBatch>(scope, &machine.id, 1).pop();
    let last_key = last.and_then(|it| texts::text_key(scope, &it.log?.key_id));
    if !is_at_club && last_key.is_none_or(|it| it.owner().site_id != owner.site_id) {
        return;
    }
    let batch = LogBatch {
        is_unbillable: !is_at_club || machine.quarantined,
        machine_id: machine.id.clone(),
        site_id: if is_at_club {
            machine.site.clone()
        } else {
            owner.site_id
        },
        time_ms: scope.time_ms(),
        log: Some(log.clone()),
    };
    let (id, number) = (&machine.id, BATCHES.next(scope, &machine.id));
    BATCHES.add(scope, id, &batch);
    if let Some(oldest) = number.checked_sub(BATCHES.rows_max) {
        EXPIRIES.set(scope, &format!("{id}/{oldest}"), None);
    }
    let ends_ms = batch.time_ms + club_records::retention_ms(scope, &batch.site_id);
    EXPIRIES.set(scope, &format!("{id}/{number}"), Some(ends_ms));
}

/// The clubs whose log keys or custodians this block has changed.
pub(in crate::club) fn rekeyed_clubs(scope: &Scope<'_>) -> BTreeSet<SiteId> {
    let named = lists::changed(scope, club_records::CLUBS, |it: &Club| it.keepers.clone());
    let mut clubs = BTreeSet::from_iter(named.into_iter().map(|it| it.site_id));
    for key in scope.changed(log_keys::ROWS) {
        let mut parts = key[log_keys::ROWS.len()..].split(|byte| *byte == b'/');
        clubs.extend(
            parts
                .next()
                .map(|id| String::from_utf8_lossy(id).as_ref().into()),
        );
    }
    clubs
}

fn conclude(scope: &mut Scope<'_>) {
    let clubs = rekeyed_clubs(scope);
    if !clubs.is_empty() {
        for id in loggers_of_clubs(scope, &clubs) {
            if machine_records::door(scope, &id).is_some() {
                lists::QUEUE.enqueue(scope, &id);
            }
        }
        lists::QUEUE.fire_due(scope);
    }
}

/// For whom a door at this site encrypts.
#[must_use]
pub fn log_key(state: &dyn StateRead, site_id: &SiteId) -> Option<LogKey> {
    let club_id = club_id(state, site_id)?;
    let (choice, key) = log_keys::current(state, &club_id)?;
    let roster = nodes::query::roster(state);
    let named = (roster.all().filter_map(|it| it.node.as_ref()))
        .filter(|it| custodians::is_among(&choice.custodians, &it.name));
    // A club that has lost its custodians must not have its log published meanwhile.
    if choice.custodians.is_empty() && texts::of(state, &choice.owner.name()).is_empty() {
        return None;
    }
    let key = key.unwrap_or_default();
    Some(LogKey {
        site_id: club_id,
        key_id: key.id,
        public_key: key.public_key,
        custodians: named.map(|it| it.curve_key.clone()).collect(),
    })
}

/// All doors and workshops' agents.
fn loggers(state: &dyn StateRead) -> Vec<Machine> {
    let doors = tables::rows(state, machine_records::DOORS).map(|it: Door| it.machine_id);
    let agents =
        tables::rows(state, machine_records::TOOL_AGENTS).map(|it: ToolAgent| it.machine_id);
    let ids = BTreeSet::from_iter(doors.chain(agents));
    ids.iter()
        .filter_map(|id| machine_records::find(state, id).ok())
        .collect()
}

/// The doors and workshops' agents of the clubs at or above these sites.
#[must_use]
pub fn loggers_of_clubs(state: &dyn StateRead, site_ids: &BTreeSet<SiteId>) -> Vec<MachineId> {
    let clubs = BTreeSet::from_iter(site_ids.iter().filter_map(|id| club_id(state, id)));
    let all = loggers(state).into_iter();
    all.filter(|it| club_id(state, &it.site).is_some_and(|id| clubs.contains(&id)))
        .map(|it| it.id)
        .collect()
}

/// The clubs with doors or tools of which this node is a custodian, each with the time at which it needs a key.
#[must_use]
pub fn next_log_keys(state: &dyn StateRead, node: &str) -> Vec<(u64, KeyChoice)> {
    if !Change::DoorsDecideAlone.is_in(tables::meta(state).rules) {
        return Vec::new();
    }
    let sites = BTreeSet::from_iter(loggers(state).into_iter().map(|it| it.site));
    let clubs = BTreeSet::from_iter(sites.iter().filter_map(|id| club_id(state, id)));
    let next = |id: &SiteId| {
        let (choice, key) = log_keys::current(state, id)?;
        custodians::is_among(&choice.custodians, node)
            .then(|| (log_keys::next_ms(state, id, key.as_ref()), choice))
    };
    clubs.iter().filter_map(next).collect()
}

/// The batches of one machine or of all, the newest first. They include those that
/// this node has saved for itself.
#[must_use]
pub fn log_batches(state: &dyn StateRead, machine_id: Option<&MachineId>) -> Vec<LogBatch> {
    let mut all = shown::saved_batches(state);
    all.retain(|it| machine_id.is_none_or(|id| it.machine_id == *id));
    match machine_id {
        Some(id) => all.extend(BATCHES.newest(state, id, usize::MAX)),
        None => all.extend(tables::rows::<LogBatch>(state, BATCHES.table)),
    }
    all.sort_by_key(|it| std::cmp::Reverse(it.time_ms));
    all
}

/// When a door's last batch was recorded.
pub(super) fn last_batch_ms(state: &dyn StateRead, machine_id: &MachineId) -> u64 {
    let last = BATCHES.newest::<LogBatch>(state, machine_id, 1).pop();
    last.unwrap_or_default().time_ms
}

/// Whether an entry of this time has neither expired, nor has its member been erased since.
#[must_use]
pub fn is_still_shown(
    state: &dyn StateRead,
    site_id: &SiteId,
    now_ms: u64,
    (member_id, time_ms): (&MemberId, u64),
) -> bool {
    time_ms.saturating_add(club_records::retention_ms(state, site_id)) > now_ms
        && !erasure::has_reached(state, member_id, site_id, time_ms)
}

/// Prepares an entry for showing, and returns whether it is still shown. One that no custodian has
/// explained gets the member who has had its fob since before.
pub fn settle_entry(
    state: &dyn StateRead,
    site_id: &SiteId,
    now_ms: u64,
    it: &mut Passage,
) -> bool {
    if it.member_id.is_empty() && it.offline {
        let fob = fobs::find(state, &it.fob_id).ok();
        let fob = fob.filter(|fob| fob.added_ms <= it.time_ms);
        it.member_id = access_log::known_owner(state, site_id, fob.as_ref());
        if fob.is_none() && it.verdict() == Verdict::NotListed {
            it.set_verdict(Verdict::Unknown);
        }
    }
    is_still_shown(state, site_id, now_ms, (&it.member_id, it.time_ms))
}
