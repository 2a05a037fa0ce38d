//! Who may open and bring files, and which the nodes have to keep.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Refusal, ShownTo, SiteFile, SiteId};

use super::{FILES, check_name, find, require_room, unknown};
use crate::StateRead;
use crate::club::treasury::ATTACHMENTS;
use crate::core::audience::Reader;
use crate::core::tables;
use crate::identity::sites::rights;

/// Whether a reader may open what a site shows so.
pub(crate) fn opens(
    state: &dyn StateRead,
    reader: &Reader,
    site_id: &SiteId,
    shown_to: ShownTo,
) -> bool {
    match (reader, shown_to) {
        (Reader::Officer, _) | (_, ShownTo::Everybody) => true,
        (Reader::Staff(id), ShownTo::Staff) => rights::has(state, id, site_id, Permission::Read),
        (Reader::Staff(id) | Reader::Member(id), ShownTo::Members) => {
            rights::belongs(state, id, site_id)
        }
        _ => false,
    }
}

/// Looks up a site's file by name.
///
/// # Errors
/// NOTFOUND if it does not exist or the reader may not open it.
pub fn file(
    state: &dyn StateRead,
    reader: &Reader,
    site_id: &SiteId,
    name: &str,
) -> Result<SiteFile, Refusal> {
    check_name(site_id, name)?;
    let file = find(state, site_id, name)?;
    opens(state, reader, site_id, file.shown_to())
        .then_some(file)
        .ok_or_else(|| unknown(site_id, name))
}

/// The files of all sites, and the receipts in their books.
pub fn files(state: &dyn StateRead) -> impl Iterator<Item = SiteFile> {
    tables::rows(state, FILES).chain(tables::rows(state, ATTACHMENTS))
}

/// Checks that `file.put` would accept a file of this size, ignoring the signer's rights.
///
/// # Errors
/// If the name is invalid, the site does not exist, or the quota is exceeded.
pub fn file_fits(
    state: &dyn StateRead,
    site_id: &SiteId,
    name: &str,
    bytes: u64,
) -> Result<(), Refusal> {
    check_name(site_id, name)?;
    require_room(state, site_id, name, bytes)
}
