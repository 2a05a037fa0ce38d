//! The part of the access log that is kept in clear: all but the fobs at the doors of clubs, for which
//! there is [`sealed_log`](super::sealed_log).

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    Fob, ListPassagesRequest, MachineId, MachineView, MemberId, Passage, PassageList, Refusal,
    SiteId, Verdict,
};

use super::Entrance;
use crate::StateRead;
use crate::club::{clubs, doors, fobs};
use crate::core::audience::Reader;
use crate::core::ring::Ring;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::sites::rights;
use crate::identity::{machine_places, machine_records, responsibility};

pub(super) const LOG: Ring = Ring {
    table: b"passage/",
    rows_max: ENTRIES_MAX as u64,
};
/// How many entries of one machine's access log are shown.
pub const ENTRIES_MAX: usize = 1_000;
/// An entry of which a node hears later than this was made without a network.
const PROMPT_MS: u64 = 5_000;

pub(super) fn is_late(entry: &Passage, now_ms: u64) -> bool {
    entry.time_ms.saturating_add(PROMPT_MS) < now_ms
}

/// A fob's member, unless they are a stranger, of whom a site learns nothing.
pub(super) fn known_owner(state: &dyn StateRead, site_id: &SiteId, fob: Option<&Fob>) -> MemberId {
    let is_known = |fob: &&Fob| {
        fob.site_id == site_id || !rights::roles(state, &fob.member_id, site_id).is_empty()
    };
    fob.filter(is_known)
        .map(|fob| fob.member_id.clone())
        .unwrap_or_default()
}

/// Adds what a list does not say: whose the fob is, and why it is not on the list.
pub(super) fn explain(
    state: &dyn StateRead,
    at: &Entrance,
    fob: Option<&Fob>,
    entry: &mut Passage,
) {
    let verdict = at.verdict(state, at.for_fob(state, &entry.fob_id), entry.time_ms);
    if entry.verdict() == Verdict::NotListed && verdict != Verdict::Open {
        entry.set_verdict(verdict);
    }
    entry.member_id = known_owner(state, &at.machine.site, fob);
}

pub(super) fn note(scope: &mut Scope<'_>, entry: &mut Passage) {
    entry.number = LOG.next(scope, &entry.machine_id);
    super::retention::before_adding(scope, entry);
    LOG.add(scope, &entry.machine_id, entry);
}

/// The entries of all machines.
pub(crate) fn all(state: &dyn StateRead) -> impl Iterator<Item = Passage> {
    tables::rows(state, LOG.table)
}

/// The last entries of one machine, the newest first.
pub(crate) fn newest(state: &dyn StateRead, machine_id: &MachineId, count: usize) -> Vec<Passage> {
    LOG.newest(state, machine_id, count)
}

/// Corrects the entry of an opening by phone that the door has not carried out.
fn came_too_late(scope: &mut Scope<'_>, machine_id: &MachineId, number: u64, at_ms: u64) {
    let key = LOG.key(machine_id, number);
    // After a restore, the number may be that of another entry.
    let is_meant =
        |it: &Passage| it.verdict() == Verdict::Open && it.fob_id.is_empty() && it.time_ms == at_ms;
    if let Some(mut entry) = tables::read(scope, &key).filter(is_meant) {
        entry.set_verdict(Verdict::TooLate);
        scope.put(key, &entry);
    }
}

/// Takes in a machine's report. Of one that is no door only fobs are noted that can be given out.
pub(crate) fn reported(scope: &mut Scope<'_>, machine_id: &MachineId, said: &Passage, at_ms: u64) {
    if said.is_about_lost_list() {
        return fobs::lost_blocks::reported(scope, machine_id, said);
    }
    if said.verdict() == Verdict::TooLate && scope.has(Change::NothingMovesLate) {
        return came_too_late(scope, machine_id, said.number, at_ms);
    }
    let fob = fobs::find(scope, &said.fob_id).ok();
    let mut entry = Passage {
        machine_id: machine_id.to_owned(),
        time_ms: at_ms.min(scope.time_ms()),
        member_id: MemberId::NONE,
        ..said.clone()
    };
    if scope.has(Change::DoorsDecideAlone) {
        entry.offline &= is_late(&entry, scope.time_ms());
    }
    let Ok(at) = doors::entrance(scope, machine_id) else {
        if fob.is_none_or(|fob| fob.revoked) {
            entry.set_verdict(Verdict::Unknown);
            note(scope, &mut entry);
        }
        return;
    };
    explain(scope, &at, fob.as_ref(), &mut entry);
    note(scope, &mut entry);
    // Otherwise any operator could make up, or hide, where somebody else's fob was last used.
    let is_trusted = |fob: &Fob| {
        let operator_of = |site_id| responsibility::for_site(scope, site_id);
        !entry.member_id.is_empty()
            || !responsibility::is_enforced(&scope.view())
            || operator_of(&fob.site_id) == operator_of(&at.machine.site)
    };
    if let Some(fob) = fob.filter(is_trusted) {
        fobs::save(
            scope,
            &Fob {
                last: Some(entry),
                ..fob
            },
        );
    }
}

/// The doors at these sites, and any other machines there that have read a fob.
#[must_use]
pub fn fob_readers_at(
    state: &dyn StateRead,
    reader: &Reader,
    site_ids: Vec<SiteId>,
    with_unowned: bool,
    now_ms: u64,
) -> Vec<MachineView> {
    let is_wanted = |id: &MachineId| {
        machine_records::door(state, id).is_some()
            || !LOG.newest::<Passage>(state, id, 1).is_empty()
    };
    crate::vending::machines::query::machines_where(
        state,
        reader,
        (site_ids, with_unowned),
        &is_wanted,
        now_ms,
    )
}

/// The latest entries in a machine's access log.
///
/// # Errors
/// UNAUTH or DENIED without read access to its site; NOTFOUND.
pub fn access_log(
    state: &dyn StateRead,
    reader: &Reader,
    request: &ListPassagesRequest,
) -> Result<PassageList, Refusal> {
    let machine = machine_records::find(state, &request.machine_id);
    clubs::query::require_site_reader(
        state,
        reader,
        machine.as_ref().map_or(&SiteId::NONE, |one| &one.site),
    )?;
    let count = if request.limit == 0 {
        usize::MAX
    } else {
        request.limit as usize
    };
    let mut passages: Vec<Passage> = LOG.newest(state, &machine?.id, count);
    passages.retain(|it| {
        machine_places::former_site(state, &it.machine_id, it.time_ms).is_none_or(|site_id| {
            clubs::query::require_site_reader(state, reader, &site_id).is_ok()
        })
    });
    Ok(PassageList {
        height: tables::meta(state).height,
        passages,
        sessions: Vec::new(),
    })
}
