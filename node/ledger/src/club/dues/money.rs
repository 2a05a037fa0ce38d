//! Applies payments to invoices, and reverses them.
//!
//! Bitcoin for dues is held in an account separate from the tab. A club sets its own prices, so it
//! may only take money that the member has paid in for dues.

use dctrl_proto::bank::REOPENED_MAX;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{DuesInvoice, DuesState, MailKind, MemberId, Membership, Sats};

use super::{File, in_currency, invoices};
use crate::StateRead;
use crate::club::dues;
use crate::core::scope::Scope;
use crate::jobs::email;
use crate::money::payouts::shares;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{books, provisional};

/// The payment method.
#[derive(Clone, Copy)]
pub(crate) enum Way {
    /// Satoshi, to the federation. A reversal with `takes_shares` has taken their shares back too.
    Bitcoin { takes_shares: bool },
    /// The club's currency, to the club.
    Bank,
}

impl Way {
    /// In sats for bitcoin, and in the smallest unit of the club's currency for transfers.
    pub(super) fn paid(self, invoice: &DuesInvoice) -> u64 {
        match self {
            Self::Bitcoin { .. } => invoice.paid_sats.0,
            Self::Bank => invoice.transferred_amount,
        }
    }
}

pub(super) fn owed(member_id: &MemberId) -> String {
    format!("{}{member_id}", books::DUES_OWED)
}

pub(super) fn credit(member_id: &MemberId) -> String {
    format!("{}{member_id}", books::DUES_CREDIT)
}

pub(crate) fn credit_sats(state: &dyn StateRead, member_id: &MemberId) -> Sats {
    books::balance_sats(state, &credit(member_id)).unsigned_abs()
}

/// `sats * part / whole`, rounded down.
fn share(sats: Sats, part: u64, whole: u64) -> Sats {
    u64::try_from(u128::from(sats) * u128::from(part) / u128::from(whole))
        .map(Sats)
        .expect("a part is no more than the whole")
}

/// Moves sats from the account `from` to a member's dues credit.
pub(crate) fn receive(
    scope: &mut Scope<'_>,
    reference: &str,
    from: &str,
    member_id: &MemberId,
    sats: Sats,
) {
    books::transfer(scope, reference, "for dues", from, &credit(member_id), sats);
    dues::review(scope, member_id);
}

/// Moves prepaid dues to the member's tab, where they can be spent, as far as they are final.
pub(super) fn onto_tab(scope: &mut Scope<'_>, member_id: &MemberId, sats: Sats) {
    let sats = provisional::final_part(&scope.view(), &credit(member_id), sats);
    if sats > Sats::ZERO {
        prepaid_balance::give(
            scope,
            member_id,
            "not needed for dues",
            &credit(member_id),
            &PrepaidBalance::tab(member_id),
            sats,
        );
    }
}

/// Pays what the member's credit can, in the order of [`DuesInvoice::payment_rank`].
pub(super) fn collect(scope: &mut Scope<'_>, file: &mut File) {
    let mut payable = Vec::from_iter(file.open.iter_mut());
    payable.retain(|one| one.state() != DuesState::Disputed);
    payable.sort_by_key(|one| {
        let rank = one.payment_rank(
            &file.booked_on,
            file.membership.credit_amount >= one.open_amount(),
        );
        // Undoing a return first pays the invoice that the return reopened.
        (one.id != file.returned_invoice_id, rank)
    });
    for invoice in payable {
        file.membership.credit_amount = transfer(
            scope,
            invoice,
            file.membership.credit_amount,
            file.today,
            &file.booked_on,
        );
        let sats = credit_sats(scope, &invoice.member_id).min(invoice.open_sats());
        if sats > Sats::ZERO {
            let (id, member_id) = (&invoice.id, &invoice.member_id);
            books::transfer(
                scope,
                id,
                "dues paid",
                &credit(member_id),
                &owed(member_id),
                sats,
            );
            invoice.paid_sats += sats;
            let unshared = invoice.paid_sats.saturating_sub(invoice.shared_sats);
            shares::accrue_at(scope, &invoice.site_id, id, "shares of dues", unshared);
            invoice.shared_sats += unshared;
            paid(
                scope,
                invoice,
                &format!("{sats} sats have come."),
                file.today,
            );
        }
    }
    // Only the first invoice counts, not later ones that were waived because of a notice.
    if file.open.first().is_some_and(|one| !one.is_open()) {
        file.membership.is_new = false;
    }
    file.open.retain(|one| one.is_open());
}

/// Pays an invoice from money that the club has received, and returns the remainder.
pub(super) fn transfer(
    scope: &mut Scope<'_>,
    invoice: &mut DuesInvoice,
    has: u64,
    today: Day,
    booked_on: &str,
) -> u64 {
    let amount = has.min(invoice.open_amount());
    if amount > 0 {
        let sats = share(invoice.open_sats(), amount, invoice.open_amount());
        books::transfer(
            scope,
            &invoice.id,
            "dues paid to the club",
            books::DUES_KEPT,
            &owed(&invoice.member_id),
            sats,
        );
        invoice.transferred_amount += amount;
        invoice.transferred_sats += sats;
        in_currency::applied(scope, invoice, amount.cast_signed(), booked_on);
        if !invoice.is_open() {
            booked_on.clone_into(&mut invoice.paid_on);
        }
        paid(scope, invoice, "Money has come to the club.", today);
    }
    has - amount
}

fn paid(scope: &mut Scope<'_>, invoice: &mut DuesInvoice, cause: &str, today: Day) {
    let state = match invoice.state() {
        _ if !invoice.is_open() => {
            if invoice.paid_on.is_empty() {
                invoice.paid_on = today.to_string();
            }
            invoices::write(scope, invoice, MailKind::Receipt, today);
            DuesState::Paid
        }
        stays @ (DuesState::Locked | DuesState::Disputed) => stays,
        _ => DuesState::PartPaid,
    };
    invoices::step(scope, invoice, state, cause);
}

/// Waives the unpaid part of an invoice.
pub(crate) fn waive(scope: &mut Scope<'_>, invoice: &mut DuesInvoice, cause: &str) {
    if !invoice.takes_bitcoin() {
        let amount = invoice.open_amount();
        invoice.waived_amount += amount;
        in_currency::billed(scope, invoice, -amount.cast_signed());
    }
    let sats = invoice.open_sats();
    books::transfer(
        scope,
        &invoice.id,
        "dues waived",
        books::DUES,
        &owed(&invoice.member_id),
        sats,
    );
    invoice.waived_sats += sats;
    email::withdraw(scope, invoice.mail_id);
    invoices::step(scope, invoice, DuesState::Waived, cause);
}

/// What was waived of an invoice, in the club's currency.
pub(super) fn waived_amount(invoice: &DuesInvoice) -> u64 {
    match invoice.takes_bitcoin() {
        true => share(Sats(invoice.amount), invoice.waived_sats.0, invoice.sats.0).0,
        false => invoice.waived_amount,
    }
}

/// Waives some of what is open, which may be nothing or all of it.
pub(super) fn waive_part(
    scope: &mut Scope<'_>,
    invoice: &mut DuesInvoice,
    amount: u64,
    cause: &str,
) {
    if amount > 0 && amount == invoice.open_amount() {
        return waive(scope, invoice, cause);
    }
    if amount > 0 && invoice.takes_bitcoin() {
        let sats = share(invoice.open_sats(), amount, invoice.open_amount());
        books::transfer(
            scope,
            &invoice.id,
            "dues waived",
            books::DUES,
            &owed(&invoice.member_id),
            sats,
        );
        invoice.waived_sats += sats;
    } else if amount > 0 {
        invoice.waived_amount += amount;
        in_currency::billed(scope, invoice, -amount.cast_signed());
    }
    invoices::step(scope, invoice, invoice.state(), cause);
}

/// Waives open fees. A club sets them unilaterally, so they must not block joining another club.
pub(super) fn waive_fees(scope: &mut Scope<'_>, file: &mut File) {
    for mut invoice in file.open.extract_if(.., |one| one.is_fee()) {
        waive(scope, &mut invoice, "The membership has ended.");
    }
}

/// Takes back a fee that was charged by mistake. What was paid for it is the member's credit again.
pub(crate) fn withdraw_fee(scope: &mut Scope<'_>, file: &mut File, mut invoice: DuesInvoice) {
    let paid = std::mem::take(&mut invoice.transferred_amount);
    if paid > 0 {
        in_currency::applied(scope, &invoice, -paid.cast_signed(), "");
        file.membership.credit_amount += paid;
        invoice.paid_on.clear();
    }
    if invoice.is_open() {
        waive(scope, &mut invoice, "It was booked by mistake.");
    }
    file.open.retain(|one| one.id != invoice.id);
}

/// Money has gone back to a member on this day, so their open invoices that were debited can be
/// collected again.
pub(crate) fn mark_returned<'a>(
    scope: &mut Scope<'_>,
    open: impl IntoIterator<Item = &'a mut DuesInvoice>,
    day: &str,
) {
    for invoice in open.into_iter().filter(|one| one.was_debited_by(day)) {
        invoices::end_debit(invoice);
        invoice.was_returned = true;
        invoices::save(scope, invoice);
    }
}

/// The invoices that an undone payment can open again, the newest first.
pub(crate) fn recent(state: &dyn StateRead, membership: &Membership) -> Vec<DuesInvoice> {
    invoices::newest(state, membership)
        .take(REOPENED_MAX)
        .take_while(|one| one.site_id == membership.site_id)
        .collect()
}

/// The invoices that a reversal reopens, in that order.
fn reopenable(scope: &Scope<'_>, file: &File, way: Way) -> Vec<DuesInvoice> {
    // What is not found here is taken from the tab, so a club must not be able to bury an invoice.
    const SEARCHED_MAX: usize = 2_000;
    let mut all = match way {
        Way::Bitcoin { takes_shares: true } => invoices::newest(scope, &file.membership)
            .take(SEARCHED_MAX)
            .take_while(|one| one.site_id == file.membership.site_id)
            .collect(),
        _ => recent(scope, &file.membership),
    };
    if file.is_undoing {
        // Where possible, leave invoices that were paid on other days settled.
        all.sort_by_key(|one| (!one.is_open(), one.paid_on != file.booked_on));
    }
    all.sort_by_key(|one| one.id != file.returned_invoice_id);
    all
}

/// Reverses up to `wanted` of payments: first on the invoice that the return names, then on the
/// newest. A reopened invoice gets the full time to pay. Sats go back to the member's credit.
pub(crate) fn reopen(scope: &mut Scope<'_>, file: &mut File, way: Way, mut wanted: u64) {
    for mut invoice in reopenable(scope, file, way) {
        let (taken, was_settled) = (wanted.min(way.paid(&invoice)), !invoice.is_open());
        if taken == 0 {
            continue;
        }
        wanted -= taken;
        invoice.paid_on.clear();
        super::card::stop(scope, &mut invoice);
        let (to, sats, cause) = match way {
            Way::Bitcoin { takes_shares } => {
                invoice.paid_sats -= Sats(taken);
                if takes_shares {
                    invoice.shared_sats = invoice.shared_sats.saturating_sub(Sats(taken));
                }
                (
                    credit(&invoice.member_id),
                    Sats(taken),
                    "A payment is gone from the chain.",
                )
            }
            Way::Bank => {
                let (sats, amount) = (invoice.transferred_sats, invoice.transferred_amount);
                invoice.transferred_amount -= taken;
                in_currency::applied(scope, &invoice, -taken.cast_signed(), &file.booked_on);
                invoice.transferred_sats = share(sats, amount - taken, amount);
                (
                    books::DUES_KEPT.to_owned(),
                    sats - invoice.transferred_sats,
                    if file.is_undoing {
                        "A payment was moved or corrected."
                    } else {
                        "A payment has gone back."
                    },
                )
            }
        };
        books::transfer(
            scope,
            &invoice.id,
            "dues unpaid",
            &owed(&invoice.member_id),
            &to,
            sats,
        );
        if was_settled && invoice.is_open() {
            invoices::write(scope, &mut invoice, MailKind::Reopened, file.today);
            invoices::give_time(
                scope,
                &mut invoice,
                file.today.plus(file.club.notice_days),
                cause,
            );
        } else {
            let state = invoice.state();
            invoices::step(scope, &mut invoice, state, cause);
        }
        file.open.retain(|one| one.id != invoice.id);
        file.open.push(invoice);
    }
    file.open.sort_by(|one, other| one.id.cmp(&other.id));
}
