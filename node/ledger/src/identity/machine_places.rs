//! Where each machine has stood, so that what happened there stays with that site when it moves.
//!
//! This is looked up by time instead of being stored in each sale, because it has to hold for events
//! that are signed already. The log for reports supplies the moves, those of older versions too.

use std::collections::BTreeSet;

use dctrl_proto::v1::{Machine, MachineId, SiteId, Vend};
use prost::Message;

use crate::StateRead;
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::{machine_records, sites};

/// By machine: its last [`Stay`].
const PLACES: &[u8] = b"machine-place/";
/// By machine and time: the site that it left then.
const LEFT: &[u8] = b"machine-left/";
/// By site and machine: the site has a part of that machine's past.
const FORMER: &[u8] = b"site-former-machine/";
/// By site id and time: the site that has inherited what happened under this id until then.
const HEIRS: &[u8] = b"site-heir/";
pub(crate) const TABLES: &[&[u8]] = &[PLACES, LEFT, FORMER, HEIRS];

/// More than sites can lie below each other.
const HEIRS_MAX: usize = 16;

#[derive(Clone, PartialEq, Message)]
struct Stay {
    #[prost(string, tag = "1")]
    site_id: String,
    /// 0 for a machine's first place.
    #[prost(uint64, tag = "2")]
    since_ms: u64,
}

/// A location may be any text, so its length comes first.
fn prefix(table: &[u8], id: &str) -> Vec<u8> {
    text(table, &format!("{}/{id}/", id.len()))
}

fn until(table: &[u8], id: &str, time_ms: u64) -> Vec<u8> {
    [prefix(table, id), time_ms.to_be_bytes().to_vec()].concat()
}

/// Of several changes at the same time, the first tells what was before.
fn put_until(scope: &mut Scope<'_>, key: Vec<u8>, site_id: &str) {
    if scope.get(&key).is_none() {
        scope.put(key, &site_id.to_owned());
    }
}

/// The site in the first row after this time.
fn after(state: &dyn StateRead, table: &[u8], id: &str, time_ms: u64) -> Option<SiteId> {
    let (key, value) =
        (state.scan(&prefix(table, id), Some(&until(table, id, time_ms)), 1)).pop()?;
    Some(tables::decode::<String>(&key, &value).into())
}

/// Notes where a machine has stood from this time on.
pub(crate) fn note(scope: &mut Scope<'_>, machine: &Machine, time_ms: u64) {
    let key = text(PLACES, &machine.id);
    let before: Option<Stay> = tables::read(scope, &key);
    if let Some(Stay { site_id, .. }) = &before {
        put_until(scope, until(LEFT, &machine.id, time_ms), site_id);
        scope.put_bytes(text(&prefix(FORMER, site_id), &machine.id), &[]);
    }
    let place = Stay {
        site_id: machine.site.to_string(),
        since_ms: before.map_or(0, |_| time_ms),
    };
    scope.put(key, &place);
}

/// Gives what has happened under a site's id so far to `heir`, which may be empty. A removed site
/// leaves its past to its parent, and a new site gets nothing of a namesake's.
pub(crate) fn hand_on(scope: &mut Scope<'_>, site_id: &SiteId, heir: &SiteId) {
    put_until(scope, until(HEIRS, site_id, scope.time_ms()), heir);
    for id in former_machines(scope, site_id) {
        scope.delete(text(&prefix(FORMER, site_id), &id));
        if !heir.is_empty() {
            scope.put_bytes(text(&prefix(FORMER, heir), &id), &[]);
        }
    }
}

fn former_machines(state: &dyn StateRead, site_id: &SiteId) -> Vec<MachineId> {
    let prefix = prefix(FORMER, site_id);
    let id = |(key, _): (Vec<u8>, _)| {
        String::from_utf8_lossy(&key[prefix.len()..])
            .as_ref()
            .into()
    };
    tables::walk(state, &prefix).map(id).collect()
}

/// The machines that stand at these sites, or once did.
pub(crate) fn machines_ever_at(state: &dyn StateRead, site_ids: &[SiteId]) -> BTreeSet<MachineId> {
    let mut all = sites::query::machine_ids(state, site_ids);
    all.extend(site_ids.iter().flat_map(|id| former_machines(state, id)));
    all
}

/// If a machine has moved since this time, the site to which what it did then belongs.
pub(crate) fn former_site(state: &dyn StateRead, id: &MachineId, time_ms: u64) -> Option<SiteId> {
    tables::read(state, &text(PLACES, id)).filter(|it: &Stay| time_ms < it.since_ms)?;
    let heir = |site_id: &SiteId| after(state, HEIRS, site_id, time_ms);
    std::iter::successors(after(state, LEFT, id, time_ms), heir)
        .take(HEIRS_MAX)
        .last()
}

/// The site to which what a machine did at this time belongs. Empty if there is none.
pub(crate) fn site_at(state: &dyn StateRead, id: &MachineId, time_ms: u64) -> SiteId {
    former_site(state, id, time_ms)
        .unwrap_or_else(|| machine_records::find(state, id).unwrap_or_default().site)
}

/// The time that decides a sale's site: just before its first block, in which the machine may also have moved.
pub(crate) fn time_of(vend: &Vend) -> u64 {
    let first = vend.history.first();
    first.map_or(0, |step| step.time_ms.saturating_sub(1))
}
