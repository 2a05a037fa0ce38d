//! Reads of members' histories, and of a club's fields and documents.

use dctrl_proto::site::{Permission, permits};
use dctrl_proto::v1::{
    CallerReply, Club, ClubDocument, MemberEvent, MemberField, MemberId, PersonalDetails, SiteId,
};

use super::{documents, history};
use crate::StateRead;
use crate::core::tables;
use crate::identity::club_records;
use crate::identity::sites::rights;

/// Whether the caller's key has a permission at a site. A role in the federation gives none.
#[must_use]
pub fn may_at(caller: &CallerReply, permission: Permission, site_id: &SiteId) -> bool {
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
    let [mut all, mut notes] = [history::HISTORY, history::NOTES]
        .map(|table| history::with_merged(state, table, member_id, &site_id));
    hide_hidden_fields(state, caller, &mut all);
    notes.retain(|_| may_at(caller, Permission::Resolve, &site_id));
    [all, notes]
}

/// Takes the changes of hidden fields out of a history, except at clubs where the caller is staff.
pub fn hide_hidden_fields(state: &dyn StateRead, caller: &CallerReply, all: &mut Vec<MemberEvent>) {
    let usual = PersonalDetails::default().fields().map(|(name, _)| name);
    all.retain_mut(|it| {
        if it.kind != "details"
            || it.names.is_empty()
            || may_at(caller, Permission::Read, &it.site_id)
        {
            return true;
        }
        let club = club_records::find(state, &it.site_id).unwrap_or_default();
        let is_shown = |name: &String| {
            club.shown_fields().any(|field| field.id == *name)
                || (usual.contains(&name.as_str()) && club.fields.iter().all(|it| it.id != *name))
        };
        it.names.retain(is_shown);
        !it.names.is_empty()
    });
}

/// The club that looks after a member's details. Where there is none, only the site is set.
#[must_use]
pub fn details_club(state: &dyn StateRead, member_id: &MemberId) -> Club {
    let site_id = club_records::site_of(state, member_id);
    club_records::find(state, &site_id).unwrap_or_else(|| Club {
        site_id,
        ..Club::default()
    })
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

/// The fields that the club at a site has added. A site that is no club has none.
#[must_use]
pub fn club_fields(state: &dyn StateRead, site_id: &SiteId) -> Vec<MemberField> {
    club_records::find(state, site_id)
        .unwrap_or_default()
        .fields
}
