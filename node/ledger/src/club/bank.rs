//! A club's bank account: transfers that are booked from statements, and direct debits.
//!
//! The money is at the club's own bank, so the club is believed. Nothing here moves bitcoin.

pub(super) mod bookings;
mod columns;
pub(super) mod corrections;
mod debits;

use dctrl_proto::action::Description;
use dctrl_proto::v1::{BankBooking, BankReply, Club, GetBankRequest, Refusal, SiteId};

use crate::StateRead;
use crate::club::clubs;
use crate::core::audience::Reader;
use crate::core::caller::Caller;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::page::{self, PAGE_ROWS_MAX};
use crate::core::refuse::{ensure, precond};
use crate::core::scope::View;
use crate::core::{ids, tables};
use crate::identity::club_records;
use crate::identity::sites::rights;

/// By club, day and transfer.
const BOOKINGS: &[u8] = b"bank-booking/";
/// By club and time, the newest first.
const IMPORTS: &[u8] = b"bank-import/";
/// By club and number, the newest first.
const DEBITS: &[u8] = b"bank-debit/";
/// By club: a reply that has only the columns.
const COLUMNS: &[u8] = b"bank-columns/";

const IMPORTS_SHOWN: usize = 24;
/// So many of the largest direct debits still fit into one message.
const DEBITS_SHOWN: usize = 16;

pub(crate) static FEATURE: Feature = Feature {
    name: "bank",
    tables: &[&[BOOKINGS, IMPORTS, DEBITS, COLUMNS]],
    actions: actions![BankBook, BankColumnsSet, BankUndo, DebitCancel, DebitStart],
    ..Feature::NONE
};

pub(super) fn of_club(table: &[u8], site_id: &SiteId) -> Vec<u8> {
    text(table, &format!("{site_id}/"))
}

/// The key of a row in a table that has the newest first.
fn numbered(table: &[u8], site_id: &SiteId, number: u64) -> Vec<u8> {
    [
        of_club(table, site_id),
        (u64::MAX - number).to_be_bytes().into(),
    ]
    .concat()
}

fn newest<M: prost::Message + Default>(
    state: &dyn StateRead,
    table: &[u8],
    site_id: &SiteId,
    count: usize,
) -> Vec<M> {
    let rows = state.scan(&of_club(table, site_id), None, count);
    rows.iter()
        .map(|(key, value)| tables::decode(key, value))
        .collect()
}

/// The club, if the signer is its treasurer and it counts in a currency that banks know.
pub(super) fn for_treasurer(
    view: &View<'_>,
    caller: &Caller,
    action: &Description,
    site_id: &SiteId,
) -> Result<Club, Refusal> {
    rights::site(view.state, caller, action, site_id)?;
    let club = club_records::require(view.state, site_id)?;
    ensure(!club.currency.is_empty(), || {
        precond(reason!("bank.currency"))
    })?;
    Ok(club)
}

/// A club's imports, direct debits and remembered columns, or a page of its bookings.
///
/// # Errors
/// If the reader may not read the club's records; NOTFOUND; INVALID for a malformed date.
pub fn bank(
    state: &dyn StateRead,
    reader: &Reader,
    request: &GetBankRequest,
) -> Result<BankReply, Refusal> {
    let GetBankRequest {
        site_id,
        from_on,
        to_on,
        after,
    } = request;
    clubs::query::require_site_reader(state, reader, site_id)?;
    club_records::require(state, site_id)?;
    let height = tables::meta(state).height;
    if from_on.is_empty() && to_on.is_empty() {
        return Ok(BankReply {
            height,
            imports: newest(state, IMPORTS, site_id, IMPORTS_SHOWN),
            debits: newest(state, DEBITS, site_id, DEBITS_SHOWN),
            columns: columns::of(state, site_id),
            ..BankReply::default()
        });
    }
    ids::day("from_on", from_on)?;
    ids::day("to_on", to_on)?;
    let cursor = |it: &BankBooking| format!("{}/{}", it.booked_on, it.id);
    let page = page::by_id(
        state,
        &of_club(BOOKINGS, site_id),
        PAGE_ROWS_MAX,
        after.max(from_on),
        cursor,
    );
    let mut page = page.within_bytes(cursor);
    if page.rows.last().is_some_and(|last| last.booked_on > *to_on) {
        page.rows.retain(|it| it.booked_on <= *to_on);
        page.next.clear();
    }
    Ok(BankReply {
        height,
        bookings: page.rows,
        next: page.next,
        ..BankReply::default()
    })
}
