//! An email address that a club has entered signs its member in only at that club.
//!
//! The ledger cannot see an address, so whoever saves a member's details vouches for it.

use dctrl_proto::v1::{MemberId, Membership, Refusal, SiteId};

use crate::core::keys::text;
use crate::core::migration::Migration;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Change, Scope, View};
use crate::core::tables;
use crate::identity::{club_records, persons};

/// By member: the club that vouches for their address. There is no row if they do so themselves.
pub(crate) const CLUBS: &[u8] = b"address-club/";

/// Older versions did not record who had saved the details, so they count as the last club's.
pub(crate) static EXISTING: Migration = Migration {
    name: "address-clubs",
    table: club_records::MEMBERSHIPS,
    visit: |scope, key, value| {
        let one: Membership = tables::decode(key, value);
        if persons::person(scope, &one.member_id).details.is_some() {
            record(scope, &one.member_id, Some(&one.site_id));
        }
    },
};

/// Notes that a club vouches for a member's address, or else that the member does.
pub(super) fn record(scope: &mut Scope<'_>, member_id: &MemberId, club: Option<&SiteId>) {
    if scope.has(Change::AuthorityEnds) {
        match club {
            Some(site_id) => scope.put(text(CLUBS, member_id), &site_id.to_string()),
            None => scope.delete_if_present(text(CLUBS, member_id)),
        }
    }
}

/// Refuses an address for which only a former club vouches.
pub(crate) fn require_vouched(view: &View<'_>, member_id: &MemberId) -> Result<(), Refusal> {
    let is_stale = view.has(Change::AuthorityEnds)
        && tables::read::<String>(view.state, &text(CLUBS, member_id))
            .is_some_and(|id| id != club_records::site_of(view.state, member_id).as_str());
    ensure(!is_stale, || {
        precond(
            "sign_in.former_club",
            "Your former club entered this email address. Ask your club to check and save your details.",
        )
    })
}
