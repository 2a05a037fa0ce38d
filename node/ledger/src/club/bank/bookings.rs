//! `bank.book` and `bank.undo`: one transfer of a statement, whole or not at all.

use std::collections::BTreeSet;

use dctrl_proto::account::{books, named};
use dctrl_proto::action::Payload;
use dctrl_proto::bank::{CHARGED_FEE_MAX, FEES_IN_A_ROW_MAX, OPEN_MAX, PARTS_MAX};
use dctrl_proto::v1::{
    BankBook, BankBooking, BankImport, BankPart, BankUndo, Club, MemberId, Refusal, SiteEntry,
    SiteId,
};

use super::{BOOKINGS, IMPORTS, corrections, for_treasurer, numbered};
use crate::club::dues::{self, File, former, invoices, money};
use crate::club::member_records::merge::survivor;
use crate::club::{clubs, treasury};
use crate::core::caller::Caller;
use crate::core::keys::text;
use crate::core::refuse::{ensure, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::club_records;
use crate::jobs::email;
use crate::money::accounts::{self, check_amount, journal};

/// Of the count in an invoice's id.
const INVOICE_DIGITS_MAX: usize = 10;

pub(super) fn key(site_id: &SiteId, booked_on: &str, id: &str) -> Vec<u8> {
    text(BOOKINGS, &format!("{site_id}/{booked_on}/{id}"))
}

/// Refuses an invoice unless the part takes back dues, and the id can be one of that member's.
fn check_invoice(part: &BankPart, is_returned: bool) -> Result<(), Refusal> {
    let (member_id, count) = part.invoice_id.split_once('.').unwrap_or_default();
    let is_own = part.member_id == member_id
        && (1..=INVOICE_DIGITS_MAX).contains(&count.len())
        && count.bytes().all(|byte| byte.is_ascii_digit());
    ensure(
        part.invoice_id.is_empty() || (is_own && is_returned && !part.to_balance),
        || invalid("booking.parts", reason!("bank.booking/invoice")),
    )
}

/// Refuses a part that cannot be paid in, or taken back if `goes_back`.
pub(in crate::club) fn require_part(
    view: &View<'_>,
    club: &Club,
    part: &BankPart,
    goes_back: bool,
) -> Result<(), Refusal> {
    let (state, id) = (view.state, &survivor(view, &club.site_id, &part.member_id));
    if part.to_balance {
        let terms = dues::in_currency::account_terms(state, club)
            .ok_or_else(|| precond(reason!("account.terms/currency")))?;
        return accounts::require_holder(state, &terms, &club.site_id, id);
    }
    if let Some(former) = former::find(view, &club.site_id, id) {
        return former::require_transfer(state, &former, part.amount, goes_back);
    }
    let membership = club_records::membership(state, id)
        .ok()
        .filter(|one| one.site_id == club.site_id);
    let membership = membership.ok_or_else(|| not_found(reason!("bank.member", id)))?;
    dues::require_transfer(state, &membership, part.amount, goes_back)
}

/// Refuses to charge a fee unless a direct debit of this member can have come back.
fn require_chargeable(view: &View<'_>, club: &Club, booking: &BankBooking) -> Result<(), Refusal> {
    let membership = club_records::membership(view.state, &booking.parts[0].member_id)?;
    let recent = money::recent(view.state, &membership);
    let was_debited = recent
        .iter()
        .any(|one| one.was_returned || one.was_debited_by(&booking.booked_on));
    // A duplicate stands for another entry in this club's books, but may have joined another club.
    let is_present = membership.standing().runs() && membership.site_id == club.site_id;
    ensure(
        was_debited && is_present && membership.open.len() < OPEN_MAX,
        || precond(reason!("bank.fee/not_returned")),
    )?;
    // A notice, and a payment that leaves the chain, have to find the invoices behind the fees.
    let fees = recent.iter().take_while(|one| one.is_fee()).count();
    ensure(fees < FEES_IN_A_ROW_MAX, || {
        precond(reason!("bank.fee/too_many"))
    })
}

/// Books the parts and the fee against an account, or the opposite if `is_undone`.
pub(in crate::club) fn post(
    scope: &mut Scope<'_>,
    club: &Club,
    (booking, against): (&BankBooking, &'static str),
    by_id: &MemberId,
    is_undone: bool,
) {
    let goes_back = booking.returned != is_undone;
    let signed = |amount: u64, is_negative| amount.cast_signed() * if is_negative { -1 } else { 1 };
    let entry = |member_id: &MemberId, postings| SiteEntry {
        site_id: club.site_id.clone(),
        currency: club.currency.clone(),
        kind: journal::kind_of(against).into(),
        member_id: member_id.clone(),
        by_id: by_id.clone(),
        reference: booking.id.clone(),
        booked_on: booking.booked_on.clone(),
        postings,
        ..SiteEntry::default()
    };
    for part in &booking.parts {
        let member_id = &survivor(&scope.view(), &club.site_id, &part.member_id);
        let amount = signed(part.amount, goes_back);
        let into = |kind| {
            let postings = journal::transfer(against, &named(kind, member_id), amount);
            entry(member_id, postings)
        };
        if part.to_balance {
            journal::post(scope, into(books::MEMBERS));
            dues::review(scope, member_id);
        } else if let Some(former) = former::find(&scope.view(), &club.site_id, member_id) {
            former::count(scope, &former, amount);
            journal::post(scope, into(books::DUES_CREDIT));
        } else {
            let mut file = File::of(scope, member_id);
            (file.is_undoing, file.account) = (is_undone, against);
            post_dues(scope, file, booking, part);
        }
    }
    if booking.fee > 0 {
        let postings = journal::transfer(books::BANK_FEES, against, signed(booking.fee, is_undone));
        journal::post(scope, entry(&MemberId::NONE, postings));
    }
}

/// Applies a part of a booking to its member's invoices.
fn post_dues(scope: &mut Scope<'_>, mut file: File, booking: &BankBooking, part: &BankPart) {
    let (is_undone, invoice_id) = (file.is_undoing, &part.invoice_id);
    let goes_back = booking.returned != is_undone;
    file.booked_on.clone_from(&booking.booked_on);
    file.returned_invoice_id.clone_from(invoice_id);
    if is_undone && let Ok(fee) = invoices::find(scope, &booking.fee_invoice_id) {
        money::withdraw_fee(scope, &mut file, fee);
    }
    // If the bank names the invoice, the debits of other open ones may still be on their way.
    let others = file.open.iter().map(|one| one.id.clone());
    let pending =
        BTreeSet::from_iter(others.filter(|id| !invoice_id.is_empty() && id != invoice_id));
    dues::apply_transfer(scope, &mut file, &booking.id, part.amount, goes_back);
    if goes_back && !is_undone {
        let open = file
            .open
            .iter_mut()
            .filter(|one| !pending.contains(&one.id));
        money::mark_returned(scope, open, &booking.booked_on);
    }
    file.close(scope);
}

pub(in crate::club) fn check(it: &BankBooking) -> Result<(), Refusal> {
    check_amount("booking.fee", it.fee, it.charge_fee.into())?;
    for part in &it.parts {
        ids::id("booking.parts", &part.member_id)?;
        check_amount("booking.parts", part.amount, 1)?;
        check_invoice(part, it.returned)?;
    }
    let purposes = BTreeSet::from_iter(
        it.parts
            .iter()
            .map(|part| (&part.member_id, part.to_balance)),
    );
    let is_sound = (1..=PARTS_MAX).contains(&it.parts.len())
        && purposes.len() == it.parts.len()
        && it.sender <= u16::MAX.into()
        && it.fee_invoice_id.is_empty()
        && !it.is_of_line;
    ensure(is_sound, || {
        invalid("booking", reason!("bank.booking/parts"))
    })?;
    let is_return = it.returned && matches!(&it.parts[..], [only] if !only.to_balance);
    ensure(
        !it.charge_fee || (is_return && it.fee <= CHARGED_FEE_MAX),
        || invalid("booking.charge_fee", reason!("bank.fee/amount")),
    )
}

pub(in crate::club) fn require_past(
    view: &View<'_>,
    club: &Club,
    day: &str,
) -> Result<(), Refusal> {
    ensure(
        dues::day(day) <= club.latest_booking_day(view.time_ms),
        || precond(reason!("dues.until")),
    )
}

pub(in crate::club) fn require_bookable(
    view: &View<'_>,
    club: &Club,
    it: &BankBooking,
) -> Result<(), Refusal> {
    for part in &it.parts {
        require_part(view, club, part, it.returned)?;
    }
    if it.charge_fee {
        require_chargeable(view, club, it)?;
    }
    Ok(())
}

pub(in crate::club) fn require_undoable(
    view: &View<'_>,
    club: &Club,
    it: &BankBooking,
) -> Result<(), Refusal> {
    (it.parts.iter()).try_for_each(|part| require_part(view, club, part, !it.returned))
}

/// Where the money of a booking comes from.
pub(super) fn account(it: &BankBooking) -> &'static str {
    match it.is_of_line {
        true => books::UNASSIGNED,
        false => books::BANK,
    }
}

/// Books a transfer and charges its fee. The caller stores it.
pub(in crate::club) fn book(
    scope: &mut Scope<'_>,
    club: &Club,
    it: &mut BankBooking,
    by_id: &MemberId,
) {
    let first = it.parts[0].member_id.clone();
    dues::record_transfer(scope, &club.site_id, &it.id, &first);
    post(scope, club, (it, account(it)), by_id, false);
    if it.charge_fee {
        let mut file = File::of(scope, &first);
        it.fee_invoice_id = dues::issue::fee(scope, &mut file, it.fee);
        file.close(scope);
    }
}

pub(in crate::club) fn save(scope: &mut Scope<'_>, site_id: &SiteId, it: &BankBooking) {
    scope.put(key(site_id, &it.booked_on, &it.id), it);
    corrections::note_day(scope, site_id, it);
}

/// Adds a transfer to the summary of its import.
pub(in crate::club) fn count(
    scope: &mut Scope<'_>,
    club: &Club,
    (import_ms, booked_on): (u64, &str),
    total: i64,
) {
    let import_key = numbered(IMPORTS, &club.site_id, import_ms);
    let mut import = tables::read(scope, &import_key).unwrap_or_else(|| BankImport {
        import_ms,
        from_on: booked_on.to_owned(),
        until_before: club.statement_until.clone(),
        ..BankImport::default()
    });
    import.from_on = import.from_on.min(booked_on.to_owned());
    import.to_on = import.to_on.max(booked_on.to_owned());
    import.count += 1;
    import.total = import.total.saturating_add(total);
    scope.put(import_key, &import);
}

/// Takes a transfer out of that summary, so that its statement no longer counts as complete.
pub(in crate::club) fn uncount(scope: &mut Scope<'_>, mut club: Club, import_ms: u64, total: i64) {
    let import_key = numbered(IMPORTS, &club.site_id, import_ms);
    let mut import: BankImport =
        tables::read(scope, &import_key).expect("a transfer has its import");
    import.count -= 1;
    import.total = import.total.saturating_sub(total);
    if import.count == 0 {
        scope.delete(import_key);
    } else {
        scope.put(import_key, &import);
    }
    if import.until_before < club.statement_until {
        club.statement_until = import.until_before;
        clubs::save(scope, club);
    }
}

impl Action for BankBook {
    type Plan = Club;

    fn check(&self) -> Result<(), Refusal> {
        let it = self.booking.clone().unwrap_or_default();
        ids::id("site_id", &self.site_id)?;
        ids::id("booking.id", &it.id)?;
        ids::day("booking.booked_on", &it.booked_on)?;
        check(&it)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Club, Refusal> {
        let it = self.booking.clone().unwrap_or_default();
        let club = for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        require_past(view, &club, &it.booked_on)?;
        dues::require_unrecorded(view.state, &self.site_id, &it.id)?;
        require_bookable(view, &club, &it)?;
        Ok(club)
    }

    fn execute(self, club: Club, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let mut it = self.booking.unwrap_or_default();
        book(scope, &club, &mut it, &caller.signing_member().id);
        count(scope, &club, (it.import_ms, &it.booked_on), it.total());
        save(scope, &club.site_id, &it);
        it.id
    }
}

impl Action for BankUndo {
    type Plan = Box<(Club, BankBooking)>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::day("booked_on", &self.booked_on)?;
        ids::id("transfer_id", &self.transfer_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let club = for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        let it: BankBooking = tables::read(
            view.state,
            &key(&self.site_id, &self.booked_on, &self.transfer_id),
        )
        .ok_or_else(|| not_found(reason!("bank.booking/unknown")))?;
        if it.is_of_line {
            let line = treasury::lines::find(view.state, &self.site_id, &it.booked_on, &it.id)?;
            treasury::require_unreversed(view.state, &self.site_id, &line)?;
        }
        if it.is_of_line {
            require_undoable(view, &club, &it)?;
        } else {
            corrections::require_correctable(view, &club, &it)?;
        }
        Ok(Box::new((club, it)))
    }

    fn execute(self, plan: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let (club, it) = *plan;
        email::quietly(scope, self.is_quiet, |scope| {
            corrections::undo(scope, &club, &it, &caller.signing_member().id);
        });
        if it.is_of_line {
            treasury::booking_undone(scope, &club.site_id, &it);
        } else {
            uncount(scope, club, it.import_ms, it.total());
        }
        it.id
    }
}
