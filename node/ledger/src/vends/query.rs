//! Reads of vends.

use dctrl_proto::v1::{Refusal, Vend};

use crate::StateRead;
use crate::core::audience::{self, Reader};
use crate::core::page::{Page, bad_cursor, between, filtered, from_id};
use crate::core::tables;
use crate::vends::{facts, keys};

/// One vend.
///
/// # Errors
/// NOTFOUND.
pub fn vend(state: &dyn StateRead, id: &str) -> Result<Vend, Refusal> {
    super::find(state, id)
}

/// One vend as `reader` may find it; a hidden one is answered like one that is not there.
///
/// # Errors
/// NOTFOUND.
pub fn found_vend(state: &dyn StateRead, reader: &Reader, id: &str) -> Result<Vend, Refusal> {
    let vend = super::find(state, id)?;
    let fact = facts::vend(vend.clone());
    match audience::finds(state, reader, &fact.topic, &fact.event) {
        true => Ok(vend),
        false => Err(super::no_vend(id)),
    }
}

/// The vends that `reader` may see, the newest first; only those of `machine_id` unless
/// it is empty. The cursor is a vend's id.
///
/// # Errors
/// INVALID for a cursor that is no vend.
pub fn vends(
    state: &dyn StateRead,
    reader: &Reader,
    limit: usize,
    after: &str,
    machine_id: &str,
) -> Result<Page<Vend>, Refusal> {
    let after = match (after, between(keys::VENDS_NEWEST, after)) {
        ("", _) => None,
        (_, Some(place)) => Some(place),
        (id, None) => {
            let vend = super::find(state, id).map_err(|_| bad_cursor())?;
            Some(keys::vend_newest(vend.address_index))
        }
    };
    let row = |_: &[u8], id: &[u8]| {
        let id = String::from_utf8_lossy(id);
        tables::must(super::find(state, &id))
    };
    let keep = |vend: &Vend| is_wanted(state, reader, machine_id, vend);
    let cursor = |vend: &Vend| vend.id.clone();
    Ok(filtered(
        state,
        keys::VENDS_NEWEST,
        after,
        limit,
        row,
        keep,
        cursor,
    ))
}

fn is_wanted(state: &dyn StateRead, reader: &Reader, machine_id: &str, vend: &Vend) -> bool {
    let of_machine = machine_id.is_empty() || vend.machine_id == machine_id;
    of_machine && audience::shows(state, reader, || facts::vend(vend.clone()))
}

/// Vends whose end nobody knows and that `reader` may see, by id; only those of
/// `machine_id` unless it is empty.
#[must_use]
pub fn uncertain(
    state: &dyn StateRead,
    reader: &Reader,
    limit: usize,
    after: &str,
    machine_id: &str,
) -> Page<Vend> {
    let after = from_id(keys::UNCERTAIN, after);
    let row = |key: &[u8], _: &[u8]| {
        let id = String::from_utf8_lossy(&key[keys::UNCERTAIN.len()..]).into_owned();
        tables::must(super::find(state, &id))
    };
    let keep = |vend: &Vend| is_wanted(state, reader, machine_id, vend);
    let cursor = |vend: &Vend| vend.id.clone();
    filtered(state, keys::UNCERTAIN, after, limit, row, keep, cursor)
}

/// That there is no vend with an id may be shown to anybody: ids cannot be guessed.
pub(super) fn require_proof(
    state: &dyn StateRead,
    reader: &Reader,
    id: &str,
) -> Result<(), Refusal> {
    super::find(state, id).map_or(Ok(()), |_| found_vend(state, reader, id).map(drop))
}
