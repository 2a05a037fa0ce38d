//! Keeps guests' fobs out from the block in which a site closes to their federation.
//!
//! Taking the guests' roles away, and then their fobs off the lists, can take many blocks. Until
//! then, a door's list leaves those fobs out each time that it is signed.

use dctrl_proto::v1::{Door, Partner, SiteId};

use super::lists;
use crate::StateRead;
use crate::club::{doors, fobs};
use crate::core::keys::text;
use crate::core::scope::{Change, Scope, View};
use crate::core::tables;
use crate::identity::{foreign_members, machine_records, sites};

/// By door: its entries may include fobs that are shut out.
pub(crate) const TABLE: &[u8] = b"door-closing/";

/// Whether a fob is that of a guest to whom a site is closed.
fn shuts_out(view: &View<'_>, fob_id: &[u8], site_id: &SiteId) -> bool {
    view.has(Change::ClosingIsImmediate)
        && fobs::find(view.state, fob_id)
            .is_ok_and(|fob| foreign_members::is_shut_out(view, &fob.member_id, site_id))
}

fn open_sites(state: &dyn StateRead, key: &[u8]) -> Vec<SiteId> {
    let partner = tables::read(state, key).filter(|it: &Partner| it.welcomes);
    partner.unwrap_or_default().site_ids
}

/// Asks for new lists for the doors of the sites that have closed in this block.
pub(super) fn conclude(scope: &mut Scope<'_>) {
    if !scope.has(Change::ClosingIsImmediate) {
        return;
    }
    let mut closed = Vec::new();
    for key in scope.changed(foreign_members::PARTNERS) {
        let (before, now) = (
            open_sites(scope.overlay().base(), &key),
            open_sites(scope, &key),
        );
        closed.extend(before.into_iter().filter(|id| !now.contains(id)));
    }
    if closed.is_empty() {
        return;
    }
    for at in doors::all(scope) {
        if sites::lineage(scope, &at.machine.site).any(|site| closed.contains(&site.id)) {
            scope.put_bytes(text(TABLE, &at.machine.id), &[]);
            lists::QUEUE.enqueue(scope, &at.machine.id);
        }
    }
}

/// Removes the fobs that are shut out from a door's rows, whose keys end in the fob's id.
pub(super) fn leave_out(scope: &mut Scope<'_>, door: &Door, passes: &mut Vec<(Vec<u8>, Vec<u8>)>) {
    let mark = text(TABLE, &door.machine_id);
    if !scope.has(Change::ClosingIsImmediate) || scope.get(&mark).is_none() {
        return;
    }
    let site_id = tables::must(machine_records::find(scope, &door.machine_id)).site;
    let (count, start) = (passes.len(), lists::pass(door, &[]).len());
    // For a guest's fob, this looks up the guest, the partner and their roles.
    scope.meter().declare(16 * count as u64);
    passes.retain(|(key, _)| !shuts_out(&scope.view(), &key[start..], &site_id));
    if passes.len() == count {
        scope.delete(mark);
    }
}
