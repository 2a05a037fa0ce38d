//! Reads of members' histories, and of a club's fields and documents.

use dctrl_proto::site::{Permission, permits};
use dctrl_proto::v1::{CallerReply, ClubDocument, MemberEvent, MemberField, MemberId, SiteId};

use super::{documents, history};
use crate::StateRead;
use crate::core::tables;
use crate::identity::club_records;
use crate::identity::sites::rights;

fn may(caller: &CallerReply, permission: Permission, site_id: &SiteId) -> bool {
    caller
        .sites
        .iter()
        .any(|row| row.site_id == site_id && permits(&row.roles, permission))
}

/// A member's history and the board's notes, for a caller who may read their details.
#[must_use]
pub fn member_history(
    state: &dyn StateRead,
    caller: &CallerReply,
    member_id: &MemberId,
) -> [Vec<MemberEvent>; 2] {
    let site_id = club_records::site_of(state, member_id);
    let [all, mut notes] = [history::HISTORY, history::NOTES]
        .map(|table| history::with_merged(state, table, member_id, &site_id));
    notes.retain(|_| may(caller, Permission::Resolve, &site_id));
    [all, notes]
}

/// The fields of a member's club, and whether the caller sees those that are hidden from members.
#[must_use]
pub fn member_fields(
    state: &dyn StateRead,
    caller: &CallerReply,
    member_id: &MemberId,
) -> (Vec<MemberField>, bool) {
    let site_id = club_records::site_of(state, member_id);
    (
        club_records::find(state, &site_id)
            .unwrap_or_default()
            .fields,
        may(caller, Permission::Read, &site_id),
    )
}

/// One version of a document with its text, or the current one for 0, if the reader may know of the
/// club. A stranger has no member id.
#[must_use]
pub fn club_document(
    state: &dyn StateRead,
    reader_id: Option<&MemberId>,
    site_id: &SiteId,
    id: &str,
    version: u32,
) -> Option<ClubDocument> {
    let club = club_records::find(state, site_id)
        .filter(|_| rights::is_shown(state, reader_id, site_id))?;
    let version = match version {
        0 => club.documents.iter().find(|it| it.id == id)?.version,
        named => named,
    };
    tables::read(state, &documents::key(site_id, id, version))
}

/// Whether a member is a duplicate that was merged into another entry.
#[must_use]
pub fn is_merged(state: &dyn StateRead, id: &MemberId) -> bool {
    club_records::membership(state, id).is_ok_and(|it| it.is_merged())
}
