//! An email address signs its member in, and gets their email, only while somebody stands behind it.
//!
//! The ledger cannot see an address, but its digest shows when it changes. One that a club has saved
//! counts only at that club. One that staff have changed may be their own, so its links give staff keys.

use dctrl_proto::credential::{ADDRESS, EVERYDAY_KEY, INVITATION};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    Credential, CredentialOrigin, Doubt, MemberId, Membership, Person, Refusal, SealedDetails,
    SiteId,
};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::credential::{Fate, Kind};
use crate::core::keys::text;
use crate::core::migration::Migration;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::credentials::{self, Maker, devices};
use crate::identity::persons::earlier::Changes;
use crate::identity::{club_records, members, persons, sites::rights};

/// By member: the club that vouches for their address. There is no row if they do so themselves.
pub(crate) const CLUBS: &[u8] = b"address-club/";
/// Stands there in place of a club once the staff who entered the address have lost their role.
pub(crate) const NOBODY: &str = "-";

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

pub(crate) static KIND: Kind = Kind {
    name: ADDRESS,
    fate: Fate::Lingers(|scope, it, is_on| switch(scope, &it.id.as_str().into(), is_on)),
    end: |scope, it| {
        switch(scope, &it.member_id, false);
        distrust(scope, &it.member_id);
    },
    is_gone: |state, it| {
        let site_id = club_records::site_of(state, &it.member_id);
        site_id != it.site_id || persons::person(state, &it.member_id).details.is_none()
    },
    ..Kind::DEFAULT
};

fn switch(scope: &mut Scope<'_>, id: &MemberId, is_on: bool) {
    if !scope.has(Change::Credentials) {
        return distrust(scope, id);
    }
    let mut person = persons::person(scope, id);
    person.is_mail_stopped = !is_on;
    persons::save(scope, &person);
    if is_on {
        record(scope, id, Some(&club_records::site_of(scope, id)));
    } else {
        sign_out(scope, id, &[]);
    }
}

/// Keeps an address from signing its member in, until their details are saved again.
fn distrust(scope: &mut Scope<'_>, member_id: &MemberId) {
    if persons::person(scope, member_id).details.is_some() {
        record(scope, member_id, Some(&NOBODY.into()));
    }
}

/// Ends what was sent to a member's address: invitations, and the keys from links but the one that is `kept`.
fn sign_out(scope: &mut Scope<'_>, id: &MemberId, kept: &[u8]) {
    let mut member = members::find(scope, id).unwrap_or_default();
    if !members::has_signed_in(scope, &member) {
        credentials::end_all(scope, INVITATION, id);
    }
    let is_from_link = |key: &[u8]| {
        credentials::find(scope, EVERYDAY_KEY, &hex::encode(key))
            .is_some_and(|it| !it.seats.is_empty())
    };
    let count = member.keys.len();
    (member.keys).retain(|it| it.key == kept || !it.is_everyday() || !is_from_link(&it.key));
    if member.keys.len() < count {
        devices::save_after_loss(scope, member, &[]);
    }
}

/// Records who stands behind the address in the details that replace `before`, and returns whether
/// its email is stopped.
pub(super) fn follow(
    scope: &mut Scope<'_>,
    maker: &Maker,
    before: &Person,
    next: &SealedDetails,
    changes: &Changes,
    site_id: SiteId,
) -> bool {
    let (id, old) = (
        &before.member_id,
        before.details.clone().unwrap_or_default(),
    );
    let present = credentials::find(scope, ADDRESS, id).filter(|it| !(KIND.is_gone)(scope, it));
    let is_own = maker.id == *id;
    let is_board = !is_own && rights::has(scope, &maker.id, &site_id, Permission::People);
    let is_same_address = old.has_mail == next.has_mail
        && (!old.has_mail || (!next.mail_digest.is_empty() && next.mail_digest == old.mail_digest));
    // A guardian gets a minor's invoices.
    let has_new_guardian = changes.guardian && next.guardian_digest != SealedDetails::ABSENT;
    let is_same = is_same_address && !has_new_guardian;
    if is_same && is_own && maker.origin == CredentialOrigin::Own {
        // A thief could otherwise confirm their own change by saving it twice.
        if present.is_none_or(|it| it.by_id != *id || it.doubt() != Doubt::None) {
            credentials::forget(scope, ADDRESS, id);
        }
        return false;
    }
    // The board can take up an address that it has ended.
    if is_same && !(before.is_mail_stopped && present.is_none() && is_board) {
        return before.is_mail_stopped;
    }
    if old.has_mail && !is_same_address && (!is_own || !maker.origin.is_everyday()) {
        sign_out(scope, id, &maker.key);
    }
    // Whoever has entered an address could replace it through its own link.
    if is_own
        && maker.origin == CredentialOrigin::Email
        && let Some(mut it) = present.clone()
    {
        it.is_sensitive = true;
        it.later_keys
            .retain(|_| devices::is_recent(it.made_ms, scope.time_ms()));
        it.made_ms = scope.time_ms();
        credentials::amend(scope, it, id, maker);
        return before.is_mail_stopped;
    }
    let mut it = match is_own || maker.id.is_empty() {
        true => maker.conditions(scope).unwrap_or_default(),
        false if is_board => credentials::by_role(&site_id, &maker.id, Permission::People),
        false => credentials::by_role(&site_id, &maker.id, Permission::Resolve),
    };
    // Whoever enrols somebody has nobody to impersonate yet.
    let has_signed_in =
        members::has_signed_in(scope, &members::find(scope, id).unwrap_or_default());
    let is_first = !old.has_mail && present.is_none() && (before.version == 0 || !has_signed_in);
    let origin = match maker.origin {
        origin if is_own => origin,
        _ if is_first && (is_board || maker.id.is_empty()) => CredentialOrigin::Email,
        _ => CredentialOrigin::Staff,
    };
    it.set_origin(origin);
    if next.has_mail && is_from_staff(&it) {
        it.set_doubt(Doubt::Changed);
    }
    it.is_sensitive = old.has_mail || has_signed_in || is_from_staff(&it);
    (it.site_id, it.member_id) = (site_id, id.clone());
    (it.was_in_club, it.had_role, it.until_ms) = Default::default();
    credentials::record(scope, ADDRESS, id, maker, it);
    false
}

/// Whether somebody other than its member may have put their own address in this one's place.
pub(crate) fn is_from_staff(address: &Credential) -> bool {
    !matches!(
        address.origin(),
        CredentialOrigin::Own | CredentialOrigin::Email
    )
}

/// What protocol version 3 does in the place of [`follow`]. Call it before storing the details.
pub(crate) fn follow_in_version_3(
    scope: &mut Scope<'_>,
    caller: &Caller,
    id: &MemberId,
    next: &SealedDetails,
) {
    if scope.has(Change::Credentials) {
        return;
    }
    let maker = Maker::of(caller);
    if maker.id == *id && !caller.is_everyday() {
        return credentials::forget(scope, ADDRESS, id);
    }
    let before = persons::person(scope, id).details.unwrap_or_default();
    if !next.mail_digest.is_empty()
        && next.mail_digest == before.mail_digest
        && is_vouched(scope, id)
    {
        return;
    }
    if caller.is_from_staff() {
        credentials::derive(scope, &maker, ADDRESS, id);
    } else if maker.id != *id {
        let site_id = club_records::site_of(scope, id);
        let mut permissions = [Permission::People, Permission::Resolve].into_iter();
        if let Some(held) = permissions.find(|it| rights::has(scope, &maker.id, &site_id, *it)) {
            let it = credentials::about(scope, credentials::by_role(&site_id, &maker.id, held), id);
            credentials::record(scope, ADDRESS, id, &maker, it);
        }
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
