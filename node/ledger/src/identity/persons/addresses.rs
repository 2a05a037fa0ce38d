//! An email address signs its member in only while somebody vouches for it.
//!
//! The ledger cannot see an address, but its digest shows when it changes. One that a club has saved
//! counts only at that club. One that staff have changed also rests on their role, because the
//! mailbox may be theirs.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{MemberId, Membership, Refusal, SealedDetails, SiteId};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::keys::text;
use crate::core::migration::Migration;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::grants::{self, ADDRESS, Grant};
use crate::identity::{club_records, persons, sites::rights};

/// By member: the club that vouches for their address. There is no row if they do so themselves.
pub(crate) const CLUBS: &[u8] = b"address-club/";
/// Stands there in place of a club once the staff who entered the address have lost their role.
const NOBODY: &str = "-";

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
pub(crate) fn record(scope: &mut Scope<'_>, member_id: &MemberId, club: Option<&SiteId>) {
    match club {
        Some(site_id) => scope.put(text(CLUBS, member_id), &site_id.to_string()),
        None => scope.delete_if_present(text(CLUBS, member_id)),
    }
}

/// Notes on whose role the address in a member's next details rests. Call it before storing them.
pub(crate) fn follow(scope: &mut Scope<'_>, caller: &Caller, id: &MemberId, next: &SealedDetails) {
    let signer_id = &caller.signing_member().id;
    if signer_id == id && !caller.is_everyday {
        return grants::forget(scope, ADDRESS, id);
    }
    let before = persons::person(scope, id).details.unwrap_or_default();
    if !next.mail_digest.is_empty()
        && next.mail_digest == before.mail_digest
        && is_vouched(scope, id)
    {
        return;
    }
    // A key from an email link confirms nothing, because staff may have received that link.
    if caller.is_from_staff() {
        grants::derive(scope, caller, ADDRESS, id);
    } else if signer_id != id {
        let site_id = club_records::site_of(scope, id);
        let mut permissions = [Permission::People, Permission::Resolve].into_iter();
        if let Some(held) = permissions.find(|it| rights::has(scope, signer_id, &site_id, *it)) {
            let grant = Grant::by_member(&site_id, signer_id, held).about(scope, id);
            grants::save(scope, ADDRESS, id, &grant);
        }
    }
}

/// Keeps an address from signing its member in, until their details are saved again. It still gets
/// their invoices, because most staff who step down were honest.
pub(crate) fn distrust(scope: &mut Scope<'_>, member_id: &MemberId) {
    if persons::person(scope, member_id).details.is_some() {
        record(scope, member_id, Some(&NOBODY.into()));
    }
}

/// Whether the member or their present club vouches for their address.
pub(crate) fn is_vouched(state: &dyn StateRead, member_id: &MemberId) -> bool {
    tables::read::<String>(state, &text(CLUBS, member_id))
        .is_none_or(|id| id == club_records::site_of(state, member_id).as_str())
}

/// Refuses any other address.
pub(crate) fn require_vouched(view: &View<'_>, member_id: &MemberId) -> Result<(), Refusal> {
    ensure(is_vouched(view.state, member_id), || {
        precond(reason!("sign_in.unconfirmed"))
    })
}
