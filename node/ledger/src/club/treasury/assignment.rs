//! `books.assign`: what a line was for.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::account::{books, named};
use dctrl_proto::action::Payload;
use dctrl_proto::books::PARTS_MAX;
use dctrl_proto::v1::{
    BankBooking, BookLine, BookPart, BookPurpose, BooksAssign, Club, ExpenseState, Refusal, SiteId,
};

use super::{claims, lines};
use crate::StateRead;
use crate::club::bank::{bookings, corrections, for_treasurer};
use crate::club::dues;
use crate::core::caller::Caller;
use crate::core::refuse::{aborted, ensure, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::club_records;
use crate::jobs::email;
use crate::money::accounts::check_amount;

/// The account of the journal that a part goes to.
pub(super) fn account(state: &dyn StateRead, site_id: &SiteId, part: &BookPart) -> String {
    match part.purpose() {
        BookPurpose::Income => format!("{}{}", books::INCOME, part.category_id),
        BookPurpose::Expense => format!("{}{}", books::EXPENSES, part.category_id),
        BookPurpose::Donation => books::DONATIONS.to_owned(),
        BookPurpose::Transfer => books::TRANSIT.to_owned(),
        BookPurpose::Cash => books::CASH.to_owned(),
        BookPurpose::Sale => books::HELD.to_owned(),
        BookPurpose::Opening => books::OPENING.to_owned(),
        BookPurpose::Recorded => books::BANK.to_owned(),
        BookPurpose::Repeat | BookPurpose::Unspecified => books::UNASSIGNED.to_owned(),
        BookPurpose::Claim => {
            let claim = tables::must(claims::find(state, site_id, &part.claim_id));
            named(books::CLAIMS, &claim.member_id)
        }
    }
}

pub(super) fn check_parts(parts: &[BookPart]) -> Result<(), Refusal> {
    let is_sound = |it: &BookPart| {
        let purpose = it.purpose();
        !matches!(purpose, BookPurpose::Unspecified | BookPurpose::Sale)
            && matches!(purpose, BookPurpose::Income | BookPurpose::Expense)
                != it.category_id.is_empty()
            && (purpose == BookPurpose::Claim) != it.claim_id.is_empty()
            && (purpose == BookPurpose::Donation || it.member_id.is_empty())
            && (purpose != BookPurpose::Repeat || parts.len() == 1)
    };
    ensure(
        parts.len() <= PARTS_MAX && parts.iter().all(is_sound),
        || invalid("parts", reason!("books.parts")),
    )?;
    parts.iter().try_for_each(|it| {
        check_amount("parts.amount", it.amount.unsigned_abs(), 0)?;
        ids::id_or_none("parts.category_id", &it.category_id)?;
        ids::id_or_none("parts.member_id", &it.member_id)?;
        ids::id_or_none("parts.claim_id", &it.claim_id)
    })
}

/// Refuses strangers as donors, and claims that are not due. `before` are the line's parts so far.
pub(super) fn require_parts<'p>(
    view: &View<'_>,
    site_id: &SiteId,
    parts: impl Iterator<Item = &'p BookPart>,
    before: &[BookPart],
) -> Result<(), Refusal> {
    let mut paid = BTreeSet::new();
    for part in parts {
        let id = &part.member_id;
        let is_known = id.is_empty()
            || before.iter().any(|it| it.member_id == id)
            || club_records::membership(view.state, id).is_ok_and(|it| it.site_id == *site_id);
        ensure(is_known, || not_found(reason!("bank.member", id)))?;
        if part.purpose() == BookPurpose::Claim {
            let claim = claims::find(view.state, site_id, &part.claim_id)?;
            let is_due = claim.state() == ExpenseState::Approved
                || before.iter().any(|it| it.claim_id == claim.id);
            let fits = part.amount == -claim.amount.cast_signed() && paid.insert(claim.id);
            ensure(is_due && fits, || precond(reason!("expense.due")))?;
        }
    }
    Ok(())
}

/// Notes which claims a line has stopped paying, and which it pays now.
pub(super) fn mark_claims(scope: &mut Scope<'_>, site_id: &SiteId, lines: [&BookLine; 2]) {
    let states = [ExpenseState::Approved, ExpenseState::Paid];
    for (line, state) in lines.into_iter().zip(states) {
        for part in line.parts.iter().filter(|it| !it.claim_id.is_empty()) {
            let mut claim = tables::must(claims::find(scope, site_id, &part.claim_id));
            claim.set_state(state);
            claims::save(scope, site_id, &claim);
        }
    }
}

/// Refuses to change what a payment is for while its refund or dispute is booked against that. Otherwise
/// its payer would lose it twice.
pub(in crate::club) fn require_unreversed(
    state: &dyn StateRead,
    site_id: &SiteId,
    it: &BookLine,
) -> Result<(), Refusal> {
    let purposes = |line: &BookLine| {
        let payers = line.booking.iter().flat_map(|it| &it.parts);
        let payers = payers.map(|it| (it.member_id.clone(), String::new()));
        let parts = line.parts.iter();
        let parts = parts.map(|it| (it.member_id.clone(), account(state, site_id, it)));
        BTreeSet::from_iter(payers.chain(parts))
    };
    let mut later = BTreeMap::new();
    for id in it.references.iter().take(2) {
        let related = lines::with_reference(state, site_id, id).into_iter();
        let related = related.filter(|one| one.reverses(it));
        let related = related.filter(|one| !purposes(one).is_disjoint(&purposes(it)));
        later.extend(related.map(|one| (one.path(), one.amount)));
    }
    ensure(later.values().sum::<i64>() >= 0, || {
        precond(reason!("books.reversed"))
    })
}

/// `bank.undo` has taken back the dues of a line, which is an open question again.
pub(in crate::club) fn booking_undone(scope: &mut Scope<'_>, site_id: &SiteId, it: &BankBooking) {
    let mut line = tables::must(lines::find(scope, site_id, &it.booked_on, &it.id));
    (line.booking, line.version) = (None, line.version.wrapping_add(1));
    lines::save(scope, site_id, &line);
}

/// The line as the action would leave it.
fn assigned(action: &BooksAssign, before: &BookLine) -> BookLine {
    let booking = action.booking.clone().map(|it| BankBooking {
        id: before.id.clone(),
        booked_on: before.booked_on.clone(),
        import_ms: before.import_ms,
        is_of_line: true,
        ..it
    });
    // Dues that stay the same are not booked again, so their invoices are left alone.
    let is_same = |new: &BankBooking, old: &BankBooking| {
        (&new.parts, new.returned, new.fee, new.charge_fee)
            == (&old.parts, old.returned, old.fee, old.charge_fee)
    };
    let booking = booking.map(|new| {
        let same = before.booking.clone().filter(|old| is_same(&new, old));
        same.unwrap_or(new)
    });
    BookLine {
        amount: action.amount.unwrap_or(before.amount),
        parts: action.parts.clone(),
        booking,
        version: before.version.wrapping_add(1),
        ..before.clone()
    }
}

impl Action for BooksAssign {
    /// The line before and after.
    type Plan = Box<(Club, [BookLine; 2])>;

    fn check(&self) -> Result<(), Refusal> {
        lines::check_path(&self.site_id, &self.booked_on, &self.line_id)?;
        check_amount("amount", self.amount().unsigned_abs(), 0)?;
        self.booking.iter().try_for_each(bookings::check)?;
        check_parts(&self.parts)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let club = for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        let before = lines::find(view.state, &self.site_id, &self.booked_on, &self.line_id)?;
        ensure(before.version == self.version, || {
            aborted(reason!("books.version/line"))
        })?;
        ensure(!before.is_sale(), || precond(reason!("books.sale")))?;
        require_unreversed(view.state, &self.site_id, &before)?;
        let now = assigned(self, &before);
        let fits = |it: &BankBooking| {
            let range = now.amount.min(0)..=now.amount.max(0);
            range.contains(&it.total()) && !now.is_repeat()
        };
        let may_differ = now.amount == before.amount || !before.foreign_amount.is_empty();
        ensure(may_differ && now.booking.iter().all(fits), || {
            precond(reason!("books.amount"))
        })?;
        require_parts(view, &self.site_id, now.parts.iter(), &before.parts)?;
        if now.booking != before.booking {
            match &before.booking {
                Some(it) => bookings::require_undoable(view, &club, it)?,
                None => dues::require_unrecorded(view.state, &self.site_id, &before.id)?,
            }
            (now.booking.iter()).try_for_each(|it| bookings::require_bookable(view, &club, it))?;
        }
        Ok(Box::new((club, [before, now])))
    }

    fn execute(self, plan: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let ((club, [before, mut now]), by_id) = (*plan, &caller.signing_member().id);
        if now.booking != before.booking {
            email::quietly(scope, self.is_quiet, |scope| {
                if let Some(it) = &before.booking {
                    corrections::undo(scope, &club, it, by_id);
                }
                if let Some(it) = &mut now.booking {
                    bookings::book(scope, &club, it, by_id);
                    bookings::save(scope, &club.site_id, it);
                }
            });
        }
        lines::replace(scope, &club, [&before, &now], by_id);
        now.id
    }
}
