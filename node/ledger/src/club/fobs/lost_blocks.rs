//! Blocks again the fobs that a door was refusing when the server was lost.
//!
//! After a recovery, a door reports each fob that is on its new list but was not on its last one.
//! A list does not say why, so the club is told which fobs these are.

use dctrl_proto::door::LISTED_BYTES;
use dctrl_proto::v1::{Fob, MachineId, Passage};

use super::keys;
use crate::StateRead;
use crate::club::doors;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::core::{recovery, tables};
use crate::identity::sites;

/// By fob: the time of the recovery after which a door has reported it.
pub(crate) const REPORTED: &[u8] = b"fob-missing/";
/// If more are missing, the door or a whole group was probably closed, so they are only named.
const BLOCKED_MAX: usize = 10;
/// For how long after a recovery a door is believed.
const BELIEVED_MS: u64 = 7 * DAY_MS;

fn reported_since(state: &dyn StateRead, recovered_ms: u64) -> impl Iterator<Item = Vec<u8>> {
    tables::walk(state, REPORTED)
        .filter(move |(key, value)| tables::decode::<u64>(key, value) == recovered_ms)
        .map(|(key, _)| key[REPORTED.len()..].to_vec())
}

pub(crate) fn reported(scope: &mut Scope<'_>, machine_id: &MachineId, said: &Passage) {
    let recovered_ms: u64 = tables::read(scope, recovery::LAST).unwrap_or(0);
    let found = scope.scan(&keys::fob(&said.fob_id[..LISTED_BYTES]), None, 1);
    let (Ok(at), [(key, value)]) = (doors::entrance(scope, machine_id), &found[..]) else {
        return;
    };
    let fob: Fob = tables::decode(key, value);
    if scope.time_ms() > recovered_ms + BELIEVED_MS
        || fob.added_ms >= recovered_ms
        || at.for_fob(scope, &fob.id).is_err()
    {
        return;
    }
    scope.put([REPORTED, &fob.id].concat(), &recovered_ms);
    let are_few = said.number <= BLOCKED_MAX as u64
        && reported_since(scope, recovered_ms)
            .nth(BLOCKED_MAX)
            .is_none();
    // No door blocks the fobs of another club.
    if are_few && sites::is_within(scope, &at.machine.site, &fob.site_id) {
        super::revoke(scope, fob);
    }
}

/// The fobs that doors have reported since the last recovery, unless they were given out again.
#[must_use]
pub fn fobs_missing_at_doors(state: &dyn StateRead) -> Vec<Fob> {
    let recovered_ms: u64 = tables::read(state, recovery::LAST).unwrap_or(0);
    reported_since(state, recovered_ms)
        .filter_map(|id| super::find(state, &id).ok())
        .filter(|fob| fob.added_ms < recovered_ms)
        .collect()
}
