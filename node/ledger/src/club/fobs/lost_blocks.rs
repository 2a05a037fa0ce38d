//! Blocks again the fobs that a door was refusing when the server was lost.
//!
//! After a recovery, a door reports each fob that is on its new list but was not on its last one.
//! A list does not say why, so the club is told which fobs these are.

use dctrl_proto::door::LISTED_BYTES;
use dctrl_proto::v1::{Fob, MachineId, Passage};

use super::keys;
use crate::StateRead;
use crate::club::doors;
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::core::{recovery, tables};
use crate::identity::sites;

/// By fob: the time of the recovery after which a door has reported it.
pub(crate) const REPORTED: &[u8] = b"fob-missing/";
/// By site and the time of a recovery: how many of the site's fobs were blocked again.
pub(crate) const BLOCKED: &[u8] = b"fob-blocked-again/";
/// If more are missing, the door or a whole group was probably closed, so they are only named.
const BLOCKED_MAX: u64 = 10;
/// For how long after a recovery a door is believed.
const BELIEVED_MS: u64 = 7 * DAY_MS;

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
    let counter = text(BLOCKED, &format!("{}/{recovered_ms}", fob.site_id));
    let blocked: u64 = tables::read(scope, &counter).unwrap_or(0);
    let are_few = said.number <= BLOCKED_MAX && blocked < BLOCKED_MAX;
    // No door blocks the fobs of another club.
    if are_few && sites::is_within(scope, &at.machine.site, &fob.site_id) {
        scope.put(counter, &(blocked + 1));
        super::revoke(scope, fob);
    }
}

/// The fobs that doors have reported since the last recovery, unless they were given out again.
#[must_use]
pub fn fobs_missing_at_doors(state: &dyn StateRead) -> Vec<Fob> {
    let recovered_ms: u64 = tables::read(state, recovery::LAST).unwrap_or(0);
    tables::walk(state, REPORTED)
        .filter(|(key, value)| tables::decode::<u64>(key, value) == recovered_ms)
        .filter_map(|(key, _)| super::find(state, &key[REPORTED.len()..]).ok())
        .filter(|fob| fob.added_ms < recovered_ms)
        .collect()
}
