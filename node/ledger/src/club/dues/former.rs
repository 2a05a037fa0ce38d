//! Dues that go back after their member was released, or has moved to another club.
//!
//! The club cannot reopen their invoices, which would reach them where they are now. Its own books
//! show the debt instead, until they pay it or join again and get an invoice for it.

use dctrl_proto::account::{books, named};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{EntryKind, MemberId, Membership, Refusal, SiteEntry, SiteId, Standing};

use super::{File, issue};
use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::refuse::{ensure, not_found, precond};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::club_records;
use crate::money::accounts::journal;

/// By club and member: what has gone back, in the smallest unit of the club's currency.
const OWED: &[u8] = b"dues-owed-by-former/";

pub(crate) static FEATURE: Feature = Feature {
    name: "former-members-dues",
    tables: &[&[OWED]],
    ..Feature::NONE
};

fn key(member: &Membership) -> Vec<u8> {
    text(OWED, &format!("{}/{}", member.site_id, member.member_id))
}

pub(crate) fn owed(state: &dyn StateRead, member: &Membership) -> u64 {
    tables::read(state, &key(member)).unwrap_or(0)
}

/// A member's record at a club, if they were released from it or have moved on.
pub(crate) fn find(view: &View<'_>, site_id: &SiteId, id: &MemberId) -> Option<Membership> {
    if !view.has(Change::FormerMembersOweReturns) {
        return None;
    }
    let present = club_records::membership(view.state, id).ok()?;
    match present.site_id == site_id {
        true => present.released.then_some(present),
        false => tables::read(view.state, &club_records::former(site_id, id)),
    }
}

/// The most that can still go back of what they have paid to the club.
pub(crate) fn returnable(state: &dyn StateRead, former: &Membership) -> u64 {
    super::returnable(state, former).saturating_sub(owed(state, former))
}

/// Refuses to take back more than they have paid, or to take in more than they owe.
pub(crate) fn require_transfer(
    state: &dyn StateRead,
    former: &Membership,
    amount: u64,
    goes_back: bool,
) -> Result<(), Refusal> {
    match goes_back {
        true => ensure(amount <= returnable(state, former), || {
            precond(reason!("dues.returned"))
        }),
        false if amount <= owed(state, former) => Ok(()),
        false => club_records::require_unreleased(former).and(Err(not_found(reason!(
            "bank.member",
            id = former.member_id
        )))),
    }
}

/// Counts a payment, or its return if `amount` is negative. The caller books it.
pub(crate) fn count(scope: &mut Scope<'_>, former: &Membership, amount: i64) {
    match owed(scope, former).saturating_add_signed(-amount) {
        0 => scope.delete(key(former)),
        rest => scope.put(key(former), &rest),
    }
}

/// Issues an invoice for what a member who has joined again still owes.
pub(super) fn bill(scope: &mut Scope<'_>, file: &mut File) {
    // A membership that is just beginning has no status yet.
    let standing = file.membership.standing();
    let is_member = !standing.has_ended() && standing != Standing::Applied;
    if !is_member || !scope.has(Change::FormerMembersOweReturns) {
        return;
    }
    let amount = owed(scope, &file.membership);
    if amount == 0 {
        return;
    }
    scope.delete(key(&file.membership));
    issue::fee(scope, file, amount);
    // The invoice takes the place of the debt, and is no new income.
    let credit = named(books::DUES_CREDIT, &file.membership.member_id);
    let entry = SiteEntry {
        site_id: file.club.site_id.clone(),
        currency: file.club.currency.clone(),
        member_id: file.membership.member_id.clone(),
        kind: EntryKind::Correction.into(),
        postings: journal::transfer(books::FEES, &credit, amount.cast_signed()),
        ..SiteEntry::default()
    };
    journal::post(scope, entry);
}
