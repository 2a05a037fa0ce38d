//! What agents have shown to this node as a data custodian. None of it is part of the state.

use std::collections::BTreeMap;

use dctrl_proto::v1::{
    DoorEntries, LogBatch, Machine, MachineId, MemberId, Passage, Refusal, SiteId, ToolSession,
    Verdict,
};
use prost::Message;

use super::access_log::{self, ENTRIES_MAX};
use super::sealed_log;
use crate::StateRead;
use crate::club::workshop::settling::SETTLING_MS;
use crate::club::{doors, fobs};
use crate::core::money::{DAY_MS, HOUR_MS};
use crate::core::refuse::{denied, ensure};
use crate::identity::{machine_records, texts};

/// An agent repeats the sessions that are running three times in this time.
const RUNNING_MS: u64 = 30_000;
/// Long enough for a custodian to report a session's day after midnight, in the place of its agent.
const ENDED_MS: u64 = 26 * HOUR_MS;
/// Only without a network does an agent's time run further ahead.
const AHEAD_MS_MAX: u64 = 600_000;
const SESSION_BYTES_MAX: usize = 512;

#[derive(Default)]
struct Shown(BTreeMap<MachineId, OfMachine>);

#[derive(Default)]
struct OfMachine {
    /// By time, with the site at which the machine stood.
    passages: BTreeMap<u64, (SiteId, Passage)>,
    /// By id, each with the time until which it is kept.
    sessions: BTreeMap<String, (u64, ToolSession)>,
    /// As in [`DoorEntries`], and when that was said.
    spent: (u64, Vec<MemberId>),
}

fn with<R: Default>(
    state: &dyn StateRead,
    id: &MachineId,
    work: impl FnOnce(&mut OfMachine) -> R,
) -> R {
    let cache = state.cache().map(|(cache, _)| cache);
    cache.map_or_else(R::default, |it| {
        it.with(|all: &mut Shown| work(all.0.entry(id.clone()).or_default()))
    })
}

/// Explains a machine's passages, and returns those that are not to be reported in clear.
fn explain(
    state: &dyn StateRead,
    now_ms: u64,
    machine: &Machine,
    said: &mut DoorEntries,
) -> BTreeMap<u64, (SiteId, Passage)> {
    let (door, mut kept) = (doors::entrance(state, &machine.id).ok(), BTreeMap::new());
    said.public_ms.clear();
    for it in &mut said.passages {
        let fob = fobs::find(state, &it.fob_id).ok();
        match &door {
            _ if !it.member_id.is_empty() => {}
            Some(at) => access_log::explain(state, at, fob.as_ref(), it),
            None => it.member_id = access_log::known_owner(state, &machine.site, fob.as_ref()),
        }
        let was_new = it.offline;
        it.offline &= access_log::is_late(it, now_ms) || it.time_ms > now_ms + AHEAD_MS_MAX;
        let is_free =
            !it.fob_id.is_empty() && fob.is_none_or(|fob| fob.revoked && !fob.origin.is_empty());
        if is_free && was_new && !it.offline && it.verdict() != Verdict::Open {
            said.public_ms.push(it.time_ms);
        } else {
            let machine_id = machine.id.clone();
            let passage = Passage {
                machine_id,
                ..it.clone()
            };
            kept.insert(it.time_ms, (machine.site.clone(), passage));
        }
    }
    kept
}

/// Keeps what an agent shows to this node, and explains it.
///
/// # Errors
/// If the holder of `curve_key` is not that agent.
pub fn note_door_entries(
    state: &dyn StateRead,
    now_ms: u64,
    curve_key: &[u8; 32],
    mut said: DoorEntries,
) -> Result<DoorEntries, Refusal> {
    let machine = machine_records::find(state, &said.machine_id).ok();
    let machine =
        machine.filter(|it| it.curve_key == curve_key && sealed_log::keeps_log(state, &it.id));
    let is_plain = |it: &Passage| it.fob_id.len() <= 32 && it.member_id.len() <= 32;
    let refusal = || denied(reason!("door.entries"));
    let count = said.passages.len() + said.sessions.len() + said.spent_member_ids.len();
    let are_short = said.passages.iter().all(is_plain)
        && said
            .sessions
            .iter()
            .all(|it| it.encoded_len() <= SESSION_BYTES_MAX);
    ensure(count <= ENTRIES_MAX && are_short, refusal)?;
    let machine = machine.ok_or_else(refusal)?;
    let mut kept = explain(state, now_ms, &machine, &mut said);
    with(state, &machine.id, |own| {
        // The first explanation is the nearest to what happened.
        kept.append(&mut own.passages);
        kept.retain(|time_ms, _| time_ms.saturating_add(DAY_MS) > now_ms);
        own.passages = kept.into_iter().rev().take(ENTRIES_MAX).collect();
        let is_running = |it: &ToolSession| it.has_started && it.ended_ms == 0;
        own.sessions
            .retain(|_, (until_ms, it)| now_ms < *until_ms && !is_running(it));
        for it in &said.sessions {
            let until_ms = now_ms
                + if it.ended_ms == 0 {
                    RUNNING_MS
                } else {
                    ENDED_MS
                };
            let site_id = machine.site.clone();
            if own.sessions.len() < 2 * ENTRIES_MAX {
                let (_, before) = own.sessions.remove(&it.id).unwrap_or_default();
                // One that has ended stays with the site at which it was first shown.
                let it = if before.ended_ms > 0 {
                    before
                } else {
                    ToolSession {
                        site_id,
                        share: it.share.clone().filter(|_| !machine.quarantined),
                        ..it.clone()
                    }
                };
                own.sessions.insert(it.id.clone(), (until_ms, it));
            }
        }
        own.spent = (now_ms, said.spent_member_ids.clone());
    });
    Ok(said)
}

/// Notes a session that this node has asked an agent to start.
pub(in crate::club) fn expect(state: &dyn StateRead, id: &MachineId, it: ToolSession) {
    with(state, id, |own| {
        own.sessions
            .retain(|_, (until_ms, _)| it.started_ms < *until_ms);
        own.sessions
            .entry(it.id.clone())
            .or_insert((it.started_ms + RUNNING_MS, it));
    });
}

/// Whether an agent has just said that a member's limited keys can start nothing more today.
pub(in crate::club) fn is_spent(
    state: &dyn StateRead,
    now_ms: u64,
    id: &MachineId,
    member_id: &MemberId,
) -> bool {
    with(state, id, |own| {
        now_ms < own.spent.0 + RUNNING_MS && own.spent.1.contains(member_id)
    })
}

fn of_machines<T>(
    state: &dyn StateRead,
    machine_id: Option<&MachineId>,
    list: impl Fn(&MachineId, &OfMachine) -> Vec<T>,
) -> Vec<T> {
    let Some((cache, _)) = state.cache() else {
        return Vec::new();
    };
    cache.with(|shown: &mut Shown| {
        let wanted = (shown.0.iter()).filter(|(id, _)| machine_id.is_none_or(|it| it == *id));
        wanted.flat_map(|(id, own)| list(id, own)).collect()
    })
}

/// What one door, or every door, has shown to this node lately, each with its site.
#[must_use]
pub fn shown_entries(
    state: &dyn StateRead,
    machine_id: Option<&MachineId>,
) -> Vec<(SiteId, Passage)> {
    of_machines(state, machine_id, |_, own| {
        own.passages.values().cloned().collect()
    })
}

/// The same for the sessions of one agent or all, each with its agent.
#[must_use]
pub fn shown_sessions(
    state: &dyn StateRead,
    now_ms: u64,
    machine_id: Option<&MachineId>,
) -> Vec<(MachineId, ToolSession)> {
    of_machines(state, machine_id, |id, own| {
        let kept = own
            .sessions
            .values()
            .filter(|(until_ms, _)| now_ms < *until_ms);
        kept.map(|(_, it)| (id.clone(), it.clone())).collect()
    })
}

/// What was shown before this node last started, encrypted.
#[derive(Default)]
struct Saved(Vec<LogBatch>);

pub(super) fn saved_batches(state: &dyn StateRead) -> Vec<LogBatch> {
    let cache = state.cache().map(|(cache, _)| cache);
    cache.map_or_else(Vec::new, |it| it.with(|saved: &mut Saved| saved.0.clone()))
}

/// Takes back what this node had saved. Returns those that still matter: an agent reports all that it
/// has with each batch, but one that has been replaced has nothing of the time before.
#[must_use]
pub fn restore_batches(state: &dyn StateRead, mut all: Vec<LogBatch>) -> Vec<LogBatch> {
    all.retain(|it| {
        let key = it
            .log
            .as_ref()
            .and_then(|log| texts::text_key(state, &log.key_id));
        key.is_some() && sealed_log::last_batch_ms(state, &it.machine_id) < it.time_ms + SETTLING_MS
    });
    if let Some((cache, _)) = state.cache() {
        cache.with(|saved: &mut Saved| saved.0.clone_from(&all));
    }
    all
}
