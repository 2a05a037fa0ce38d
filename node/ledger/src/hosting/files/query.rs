//! Who may open and bring files, and which the nodes have to keep.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{CallerReply, Refusal, ShownTo, SiteFile, SiteId};

use super::{FILES, check_name, find, is_to_be_encrypted, require_room, unknown};
use crate::StateRead;
use crate::club::treasury::ATTACHMENTS;
use crate::core::audience::Reader;
use crate::core::tables;
use crate::hosting::addons::boot_files;
use crate::identity::club_records;
use crate::identity::sites::rights;
use crate::identity::texts::query::club_custodians;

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

/// The files that this node has to encrypt as a data custodian.
#[must_use]
pub fn clear_files(state: &dyn StateRead, node: &str) -> Vec<SiteFile> {
    if !Change::DataStaysWithClub.is_in(tables::meta(state).rules) {
        return Vec::new();
    }
    let booted = boot_files(state);
    tables::rows::<SiteFile>(state, FILES)
        .filter(|it| is_to_be_encrypted(state, it, node) && !booted.contains(&it.digest))
        .collect()
}

/// Whether new files of a site can be encrypted, which takes a club with a data custodian.
#[must_use]
pub fn encrypts_files(state: &dyn StateRead, site_id: &SiteId) -> bool {
    Change::DataStaysWithClub.is_in(tables::meta(state).rules)
        && !club_custodians(state, site_id).is_empty()
}

/// Who somebody is for a site's files. In a club, a role in the federation counts for nothing.
#[must_use]
pub fn file_reader(
    state: &dyn StateRead,
    reader: Reader,
    caller: &CallerReply,
    site_id: &SiteId,
) -> Reader {
    let is_officer = reader == Reader::Officer && !caller.principal.is_empty();
    if !is_officer || club_records::nearest(state, site_id).is_none() {
        return reader;
    }
    let id = caller.principal.strip_prefix("member/");
    id.map_or(Reader::Anybody, |id| Reader::Staff(id.into()))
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
