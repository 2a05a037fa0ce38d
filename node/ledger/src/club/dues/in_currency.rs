//! Dues in the club's own books: what was paid in its currency, and invoices that take no bitcoin.

use dctrl_proto::account::{books, named};
use dctrl_proto::currency::decimals;
use dctrl_proto::v1::{
    AccountTerms, Club, DuesInvoice, DuesState, EntryKind, MemberId, Membership, SiteEntry,
};

use super::{File, day, money};
use crate::StateRead;
use crate::core::scope::Scope;
use crate::money::accounts::{self, journal};

/// The terms of the accounts that can pay a club's dues: the club's own, in its currency.
pub(crate) fn account_terms(state: &dyn StateRead, club: &Club) -> Option<AccountTerms> {
    accounts::terms_at(state, &club.site_id).filter(|terms| {
        terms.site_id == club.site_id
            && terms.currency == club.currency
            && club.decimals == decimals(&club.currency)
    })
}

/// An entry about an invoice, still without postings.
fn about(invoice: &DuesInvoice, kind: EntryKind) -> SiteEntry {
    SiteEntry {
        site_id: invoice.site_id.clone(),
        currency: invoice.currency.clone(),
        member_id: invoice.member_id.clone(),
        reference: invoice.id.clone(),
        invoice_number: invoice.number.clone(),
        tax_basis_points: invoice.tax_basis_points,
        tax_tenths: invoice.tax_tenths,
        kind: kind.into(),
        ..SiteEntry::default()
    }
}

fn post(scope: &mut Scope<'_>, entry: SiteEntry) {
    if !entry.currency.is_empty() {
        journal::post(scope, entry);
    }
}

/// Books the issue of an invoice that takes no bitcoin, or its waiver if `amount` is negative.
pub(super) fn billed(scope: &mut Scope<'_>, invoice: &DuesInvoice, amount: i64) {
    let postings = journal::transfer(
        &named(books::DUES_OWED, &invoice.member_id),
        if invoice.is_fee() {
            books::FEES
        } else {
            books::DUES
        },
        amount,
    );
    post(
        scope,
        SiteEntry {
            postings,
            ..about(invoice, EntryKind::Dues)
        },
    );
}

/// Books dues that the club has received, or their return if `amount` is negative.
pub(super) fn received(scope: &mut Scope<'_>, file: &File, reference: &str, amount: i64) {
    let member_id = &file.membership.member_id;
    let (kind, account) = (journal::kind_of(file.account), file.account);
    post(
        scope,
        SiteEntry {
            site_id: file.club.site_id.clone(),
            currency: file.club.currency.clone(),
            member_id: member_id.clone(),
            reference: reference.to_owned(),
            booked_on: file.booked_on.clone(),
            kind: kind.into(),
            postings: journal::transfer(account, &named(books::DUES_CREDIT, member_id), amount),
            ..SiteEntry::default()
        },
    );
}

/// Applies received money to an invoice, or reverses that if `amount` is negative. An invoice in
/// sats is owed in the federation's books, so these books only count its payment as income.
pub(super) fn applied(scope: &mut Scope<'_>, invoice: &DuesInvoice, amount: i64, booked_on: &str) {
    let [credit, owed] =
        [books::DUES_CREDIT, books::DUES_OWED].map(|kind| named(kind, &invoice.member_id));
    let to = if invoice.takes_bitcoin() {
        books::DUES
    } else {
        &owed
    };
    // What was paid in advance under an earlier protocol version is not in these books.
    let booked = -journal::balance(scope, &invoice.site_id, &invoice.currency, &credit);
    let earlier = amount.saturating_sub(booked.max(0)).max(0);
    let postings = [
        journal::transfer(&credit, to, amount - earlier),
        journal::transfer(books::OPENING, to, earlier),
    ]
    .concat();
    // No invoice is paid before it was issued.
    let booked_on = if booked_on.is_empty() {
        ""
    } else {
        booked_on.max(&invoice.issued_on)
    };
    post(
        scope,
        SiteEntry {
            postings,
            booked_on: booked_on.to_owned(),
            ..about(invoice, EntryKind::Dues)
        },
    );
}

/// Moves money from a member's site account to what they have paid for dues.
pub(crate) fn from_account(
    scope: &mut Scope<'_>,
    terms: &AccountTerms,
    membership: &mut Membership,
    amount: u64,
    by_id: &MemberId,
) {
    let [from, to] =
        [books::MEMBERS, books::DUES_CREDIT].map(|kind| named(kind, &membership.member_id));
    journal::post(
        scope,
        SiteEntry {
            postings: journal::transfer(&from, &to, amount.cast_signed()),
            by_id: by_id.clone(),
            ..journal::draft(terms, &membership.member_id, EntryKind::Dues)
        },
    );
    membership.credit_amount += amount;
}

/// Takes what is due from the member's site account, if the club does that. The oldest invoice comes
/// first and fees last, and each is taken whole or not at all. Returns whether anything was taken.
pub(super) fn collect(scope: &mut Scope<'_>, file: &mut File) -> bool {
    if file.has_leapt {
        return false;
    }
    let due = file.open.iter_mut().filter(|it| {
        it.state() != DuesState::Disputed && it.debit_number == 0 && day(&it.pay_by) <= file.today
    });
    let Some(invoice) = due.min_by_key(|it| it.is_fee()) else {
        return false;
    };
    let amount = invoice.open_amount();
    let terms = account_terms(scope, &file.club).filter(|terms| {
        terms.pays_dues
            && amount.cast_signed()
                <= accounts::account(scope, terms, &file.membership.member_id).balance
    });
    if let Some(terms) = &terms {
        from_account(scope, terms, &mut file.membership, amount, &MemberId::NONE);
        // Pay it directly, as credit could go to an older invoice that a direct debit collects.
        let credit = &mut file.membership.credit_amount;
        *credit = money::transfer(scope, invoice, *credit, file.today, "");
    }
    terms.is_some()
}
