//! Reads of vends.

use std::collections::BTreeSet;

use dctrl_proto::action::Description;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{MachineId, MemberId, Refusal, Vend, VendState};

use crate::StateRead;
use crate::core::audience::{Reader, Whose};
use crate::core::cache::Cached;
use crate::core::page::{Page, bad_cursor, between, cursor_between, filtered, from_id, page_rows};
use crate::core::tables;
use crate::identity::{machine_places, sites, visibility};
use crate::money::vend_records;
use crate::vending::vends::recent::RecentVends;
use crate::vending::vends::{keys, records};

/// Looks up a vend without checking access.
///
/// # Errors
/// NOTFOUND.
pub fn vend(state: &dyn StateRead, id: &str) -> Result<Vend, Refusal> {
    vend_records::find(state, id)
}

/// Looks up a vend for `reader`. A hidden vend is reported as not found.
///
/// # Errors
/// NOTFOUND.
pub fn found_vend(state: &dyn StateRead, reader: &Reader, id: &str) -> Result<Vend, Refusal> {
    let vend = vend_records::find(state, id)?;
    let record = records::vend(vend.clone());
    match visibility::finds(state, reader, &record.topic, &record.event) {
        true => Ok(vend),
        false => Err(vend_records::no_vend(id)),
    }
}

/// A guest's vend whose credit a member has redeemed, which hides it from the guest. The result
/// does not name that member: `redeemed_by` is just "member".
///
/// # Errors
/// NOTFOUND, also for a vend that was hidden from guests before it was redeemed.
pub fn redeemed_vend(state: &dyn StateRead, id: &str) -> Result<Vend, Refusal> {
    let mut vend = vend_records::find(state, id)?;
    let member_id = std::mem::take(&mut vend.redeemed_by);
    if member_id.is_empty() || vend_records::whose(&vend) != Whose::Guests {
        return Err(vend_records::no_vend(id));
    }
    let named = format!(" tab of {member_id}.");
    vend.history.retain(|step| !step.detail.ends_with(&named));
    vend.redeemed_by = "member".into();
    Ok(vend)
}

/// The vends that `reader` may see, newest first. A non-empty `machine_id` selects one machine. The
/// cursor is a vend's id.
///
/// # Errors
/// INVALID if the cursor names an unknown vend.
pub fn vends(
    state: &dyn StateRead,
    reader: &Reader,
    limit: usize,
    after: &str,
    machine_id: &MachineId,
) -> Result<Page<Vend>, Refusal> {
    if let ("", Some(member_id)) = (after, reader.member_id()) {
        return Ok(first_page(state, reader, member_id, limit, machine_id));
    }
    let after = match (after, between(vend_records::VENDS_NEWEST, after)) {
        ("", _) => None,
        (_, Some(position)) => Some(position),
        (id, None) => {
            let vend = vend_records::find(state, id).map_err(|_| bad_cursor())?;
            Some(vend_records::newest_key(vend.address_index))
        }
    };
    let row = |_: &[u8], id: &[u8]| {
        let id = String::from_utf8_lossy(id);
        tables::must(vend_records::find(state, &id))
    };
    let keep = |vend: &Vend| is_wanted(state, reader, machine_id, vend);
    let cursor = |vend: &Vend| vend.id.clone();
    Ok(filtered(
        state,
        vend_records::VENDS_NEWEST,
        after,
        limit,
        row,
        keep,
        cursor,
    ))
}

/// The first page of [`vends`] for a member, which reads no vend that is hidden from them.
fn first_page(
    state: &dyn StateRead,
    reader: &Reader,
    member_id: &MemberId,
    limit: usize,
    machine_id: &MachineId,
) -> Page<Vend> {
    let tended = match reader {
        Reader::Staff(_) => {
            let site_ids = sites::query::permitting(state, member_id, Permission::Read);
            machine_places::machines_ever_at(state, &site_ids)
        }
        _ => BTreeSet::new(),
    };
    let (recent, limit) = (RecentVends::of(state), page_rows(limit));
    let rows: Vec<Vend> = (recent.vends.values().rev())
        .filter(|one| machine_id.is_empty() || one.machine_id == machine_id)
        .filter(|one| {
            one.member_ids.iter().any(|id| id == member_id) || tended.contains(&one.machine_id)
        })
        .filter_map(|one| vend_records::find(state, &one.id).ok())
        .filter(|vend| is_wanted(state, reader, machine_id, vend))
        .take(limit)
        .collect();
    let oldest = recent.vends.keys().next().copied().unwrap_or_default();
    let next = match rows.last() {
        Some(last) if last.address_index == oldest && !recent.has_older => String::new(),
        Some(last) if last.address_index == oldest || rows.len() == limit => last.id.clone(),
        last if recent.has_older => {
            let shown = last.map_or(vend_records::VENDS_NEWEST.to_vec(), |last| {
                vend_records::newest_key(last.address_index)
            });
            cursor_between(
                vend_records::VENDS_NEWEST,
                &vend_records::newest_key(oldest),
                &shown,
            )
        }
        _ => String::new(),
    };
    Page { rows, next }
}

fn is_wanted(state: &dyn StateRead, reader: &Reader, machine_id: &MachineId, vend: &Vend) -> bool {
    let of_machine = machine_id.is_empty() || vend.machine_id == machine_id;
    of_machine && visibility::shows(state, reader, || records::vend(vend.clone()))
}

/// The vends with an unknown outcome that `reader` may see, by id. `machine_id` filters if set.
#[must_use]
pub fn uncertain(
    state: &dyn StateRead,
    reader: &Reader,
    limit: usize,
    after: &str,
    machine_id: &MachineId,
) -> Page<Vend> {
    let after = from_id(keys::UNCERTAIN, after);
    let row = |key: &[u8], _: &[u8]| {
        let id = String::from_utf8_lossy(&key[keys::UNCERTAIN.len()..]).into_owned();
        tables::must(vend_records::find(state, &id))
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
    vend_records::find(state, id).map_or(Ok(()), |_| found_vend(state, reader, id).map(drop))
}

/// The unpaid quotes of a machine that hold a unit, oldest first. Only protocol version 3 has such.
#[must_use]
pub fn holding_quotes(state: &dyn StateRead, machine_id: &MachineId) -> Vec<Vend> {
    let newest = vends(state, &Reader::Officer, 100, "", machine_id).map(|page| page.rows);
    let holds = |it: &Vend| it.holds_stock && it.state() == VendState::Reserved;
    newest.into_iter().flatten().rev().filter(holds).collect()
}

/// For how long after a node has received this action something can move. None if there is no limit.
#[must_use]
pub fn moves_within_ms(state: &dyn StateRead, action: &Description) -> Option<u64> {
    let is_limited = Change::NothingMovesLate.is_in(tables::meta(state).rules);
    (is_limited && action.is_urgent()).then_some(action.wait_ms)
}
