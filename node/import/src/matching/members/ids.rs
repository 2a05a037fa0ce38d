//! The ids in a list that belong to no member of the club.

use std::collections::BTreeSet;

use dctrl_proto::v1::{Club, MemberId, MembershipReply, MembershipView};

use crate::matching::directory::Directory;
use crate::members::Row;

/// The ids in a list that are not of this club. The caller asks whether somebody has them.
#[must_use]
pub fn unknown_ids(rows: &[Row], present: &[MembershipView]) -> BTreeSet<MemberId> {
    let directory = Directory::of(present);
    let ids = rows.iter().map(|row| row.id.to_lowercase());
    let unknown = ids.filter(|id| !id.is_empty() && !directory.has(id));
    unknown
        .take(Club::LISTED_MAX as usize)
        .map(MemberId::from)
        .collect()
}

/// Whether a club can take somebody in under an id, given what the node has answered about it. A
/// site's staff are not told who is a member elsewhere, so then only the ledger can refuse it.
#[must_use]
pub fn can_be_enrolled(club: &Club, answer: Option<&MembershipReply>) -> bool {
    answer.is_none_or(|it| {
        it.view.iter().all(|view| view.membership.is_none())
            && it.club.iter().all(|home| home.site_id == club.site_id)
    })
}
