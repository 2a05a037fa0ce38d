//! Undoes a booking, or gives a part of it to another member.

use dctrl_proto::v1::{BankBooking, BankPart, Club, MemberId, Refusal, SiteEntry, SiteId};

use super::bookings::{account, key, post, require_part, save, uncount};
use crate::club::member_records::merge::survivor;
use crate::club::{dues, treasury};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::club_records;
use crate::money::accounts::journal;

/// Refuses what cannot be undone, except for dues that the member has got back by hand. If a later
/// statement has taken them back, they would be credited again with their own, and the return not.
pub(in crate::club) fn require_correctable(
    view: &View<'_>,
    club: &Club,
    it: &BankBooking,
) -> Result<(), Refusal> {
    it.parts.iter().try_for_each(|part| {
        let has_return =
            || treasury::has_return(view.state, &club.site_id, &part.member_id, &it.booked_on);
        match require_part(view, club, part, !it.returned) {
            Err(refusal) if refusal.rule == "dues.returned" && !has_return() => Ok(()),
            result => result,
        }
    })
}

/// A booking without the dues that its members have got back already.
fn undoable(view: &View<'_>, site_id: &SiteId, it: &BankBooking) -> BankBooking {
    let mut rest = it.clone();
    rest.parts.retain_mut(|part| {
        let id = &survivor(view, site_id, &part.member_id);
        let membership = club_records::membership(view.state, id);
        if let (Ok(membership), false) = (membership, it.returned || part.to_balance) {
            part.amount = part
                .amount
                .min(match dues::former::find(view, site_id, id) {
                    Some(former) => dues::former::returnable(view.state, &former),
                    None => dues::returnable(view.state, &membership),
                });
        }
        part.amount > 0
    });
    rest
}

/// Undoes a booking, and returns the sum of what could not be undone.
pub(in crate::club) fn undo(
    scope: &mut Scope<'_>,
    club: &Club,
    it: &BankBooking,
    by_id: &MemberId,
) -> i64 {
    let rest = undoable(&scope.view(), &club.site_id, it);
    post(scope, club, (&rest, account(it)), by_id, true);
    forget(scope, &club.site_id, it);
    it.total() - rest.total()
}

fn forget(scope: &mut Scope<'_>, site_id: &SiteId, it: &BankBooking) {
    dues::forget_transfer(scope, site_id, &it.id);
    scope.delete(key(site_id, &it.booked_on, &it.id));
    scope.delete_if_present(treasury::booking_day(site_id, &it.id));
}

/// Keeps a booking's day if its entries cannot have it, because that year is closed.
pub(super) fn note_day(scope: &mut Scope<'_>, site_id: &SiteId, it: &BankBooking) {
    if !it.is_of_line && it.booked_on < journal::first_open_day(scope, site_id) {
        scope.put(treasury::booking_day(site_id, &it.id), &it.booked_on);
    }
}

/// Gives the payment in an entry to another member or to nobody, in the record of its transfer.
pub(in crate::club) fn move_part(
    scope: &mut Scope<'_>,
    club: &Club,
    entry: &SiteEntry,
    to_id: &MemberId,
) {
    let (site_id, id) = (&club.site_id, &entry.reference);
    let day = tables::read(scope, &treasury::booking_day(site_id, id));
    let day: String = day.unwrap_or_else(|| entry.booked_on.clone());
    let Some(mut it) = tables::read::<BankBooking>(scope, &key(site_id, &day, id)) else {
        match to_id.is_empty() {
            _ if id.is_empty() => {}
            true => dues::forget_transfer(scope, site_id, id),
            false => dues::record_transfer(scope, site_id, id, to_id),
        }
        return;
    };
    if it.is_of_line {
        return;
    }
    let is_moved = |part: &&mut BankPart| {
        part.member_id == entry.member_id && part.to_balance == (entry.change() != 0)
    };
    if let Some(part) = it.parts.iter_mut().find(is_moved) {
        part.member_id.clone_from(to_id);
    }
    it.parts.retain(|part| !part.member_id.is_empty());
    if it.parts.is_empty() {
        forget(scope, site_id, &it);
        uncount(scope, club.clone(), it.import_ms, entry.paid_in());
    } else {
        save(scope, site_id, &it);
    }
}
