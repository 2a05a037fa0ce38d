//! What doors have shown to this node as a data custodian. None of it is part of the state.

use std::collections::BTreeMap;

use dctrl_proto::v1::{DoorEntries, LogBatch, MachineId, Passage, Refusal, SiteId, Verdict};

use super::access_log::{self, ENTRIES_MAX};
use super::sealed_log;
use crate::StateRead;
use crate::club::{doors, fobs};
use crate::core::money::{DAY_MS, HOUR_MS};
use crate::core::refuse::{denied, ensure};
use crate::identity::texts;

/// By door and time: what doors have shown to this node, with the site at which they stood.
#[derive(Default)]
struct Shown(BTreeMap<MachineId, BTreeMap<u64, (SiteId, Passage)>>);

/// Keeps what a door shows to this node, and explains it.
///
/// # Errors
/// If the holder of `curve_key` is not that door.
pub fn note_door_entries(
    state: &dyn StateRead,
    now_ms: u64,
    curve_key: &[u8; 32],
    mut said: DoorEntries,
) -> Result<DoorEntries, Refusal> {
    let at = doors::entrance(state, &said.machine_id).ok();
    let at = at.filter(|at| at.machine.curve_key == curve_key);
    let is_plain = |it: &Passage| it.fob_id.len() == 32 && it.member_id.len() <= 32;
    let refusal = || denied(reason!("door.entries"));
    ensure(
        said.passages.len() <= ENTRIES_MAX && said.passages.iter().all(is_plain),
        refusal,
    )?;
    let (at, mut kept) = (at.ok_or_else(refusal)?, BTreeMap::new());
    said.public_ms.clear();
    for it in &mut said.passages {
        let fob = fobs::find(state, &it.fob_id).ok();
        if it.member_id.is_empty() {
            access_log::explain(state, &at, fob.as_ref(), it);
        }
        let was_new = it.offline;
        it.offline &= access_log::is_late(it, now_ms);
        let is_free = fob.is_none_or(|fob| fob.revoked && !fob.origin.is_empty());
        if is_free && was_new && !it.offline && it.verdict() != Verdict::Open {
            said.public_ms.push(it.time_ms);
        } else {
            let machine_id = said.machine_id.clone();
            kept.insert(
                it.time_ms,
                (
                    at.machine.site.clone(),
                    Passage {
                        machine_id,
                        ..it.clone()
                    },
                ),
            );
        }
    }
    if let Some((cache, _)) = state.cache() {
        cache.with(|shown: &mut Shown| {
            let own = shown.0.entry(at.machine.id).or_default();
            // The first explanation is the nearest to what happened.
            kept.append(own);
            kept.retain(|time_ms, _| time_ms.saturating_add(DAY_MS) > now_ms);
            *own = kept.into_iter().rev().take(ENTRIES_MAX).collect();
        });
    }
    Ok(said)
}

/// What one door, or every door, has shown to this node lately, each with its site.
#[must_use]
pub fn shown_entries(
    state: &dyn StateRead,
    machine_id: Option<&MachineId>,
) -> Vec<(SiteId, Passage)> {
    let Some((cache, _)) = state.cache() else {
        return Vec::new();
    };
    cache.with(|shown: &mut Shown| {
        let doors = shown
            .0
            .iter()
            .filter(|(id, _)| machine_id.is_none_or(|it| it == *id));
        doors.flat_map(|(_, own)| own.values().cloned()).collect()
    })
}

/// What was shown before this node last started, encrypted.
#[derive(Default)]
struct Saved(Vec<LogBatch>);

pub(super) fn saved_batches(state: &dyn StateRead) -> Vec<LogBatch> {
    let cache = state.cache().map(|(cache, _)| cache);
    cache.map_or_else(Vec::new, |it| it.with(|saved: &mut Saved| saved.0.clone()))
}

/// Takes back what this node had saved. Returns those that still matter: a door reports all that it
/// has with each batch, so these are of doors that have not reported since.
#[must_use]
pub fn restore_batches(state: &dyn StateRead, mut all: Vec<LogBatch>) -> Vec<LogBatch> {
    all.retain(|it| {
        let key = it
            .log
            .as_ref()
            .and_then(|log| texts::text_key(state, &log.key_id));
        key.is_some() && sealed_log::last_batch_ms(state, &it.machine_id) < it.time_ms + HOUR_MS
    });
    if let Some((cache, _)) = state.cache() {
        cache.with(|saved: &mut Saved| saved.0.clone_from(&all));
    }
    all
}
