//! Issues invoices.

use dctrl_proto::bank::OPEN_MAX;
use dctrl_proto::v1::{
    Club, DuesInvoice, DuesState, FiatPrice, ImportedInvoice, MailKind, MemberId, Membership,
    Refusal, Sats,
};

use super::{File, day, dependant, in_currency, invoices, money};
use crate::club::clubs;
use crate::core::refuse::precond;
use crate::core::scope::{Scope, View};
use crate::money::exchange_rates::rates;
use crate::money::{books, tabs, wallet};

pub(crate) use super::upcoming::upcoming;

/// Caps an invoice at one bitcoin, so that no club can make the books overflow.
const SATS_MAX: Sats = Sats(100_000_000);

/// With this many waived invoices for future periods, a member is no longer billed in advance.
const WAIVED_AHEAD_MAX: usize = 4;

/// The exchange rate of a club's currency, if any. An error pauses invoicing and lockouts.
pub(super) fn rate(view: &View<'_>, currency: &str) -> Result<Option<u64>, String> {
    let stale = || format!("There is no fresh price of a bitcoin in {currency}.");
    (!currency.is_empty())
        .then(|| rates::fresh_median(view, currency).ok_or_else(stale))
        .transpose()
}

fn price_sats(view: &View<'_>, invoice: &DuesInvoice) -> Result<Sats, Refusal> {
    wallet::require_address(view)?;
    let price = FiatPrice {
        currency: invoice.currency.clone(),
        minor_units: invoice.amount,
        decimals: Some(invoice.decimals),
    };
    let stale = |_| precond(reason!("price.stale/old", currency = invoice.currency));
    let sats = match rate(view, &invoice.currency).map_err(stale)? {
        Some(rate) => rates::in_sats(&price, rate, view.policy().price_spread_bps),
        None => Some(Sats(invoice.amount)),
    };
    sats.filter(|sats| *sats <= SATS_MAX)
        .ok_or_else(|| precond(reason!("membership.import/amount")))
}

/// Books what an invoice asks for. One that takes bitcoin gets a fresh address, unless it has one.
fn bill(scope: &mut Scope<'_>, invoice: &mut DuesInvoice) {
    if !invoice.takes_bitcoin() {
        return in_currency::billed(scope, invoice, invoice.amount.cast_signed());
    }
    if invoice.address.is_empty() {
        let address = tabs::address(scope, &invoice.member_id, true);
        invoice.address.clone_from(&address.address);
        scope.emit_record(tabs::records::top_up(address));
    }
    books::transfer(
        scope,
        &invoice.id,
        "dues",
        &money::owed(&invoice.member_id),
        books::DUES,
        invoice.sats,
    );
}

/// Converts an invoice from another federation, pricing it at today's rate.
pub(crate) fn imported(
    view: &View<'_>,
    club: &Club,
    member_id: &MemberId,
    from: &ImportedInvoice,
) -> Result<DuesInvoice, Refusal> {
    let mut invoice = DuesInvoice {
        id: invoices::id(member_id, from.count),
        member_id: member_id.clone(),
        site_id: club.site_id.clone(),
        plan_id: from.plan_id.clone(),
        from_on: from.from_on.clone(),
        to_on: from.to_on.clone(),
        due_on: from.due_on.clone(),
        pay_by: from.pay_by.clone(),
        lock_on: from.lock_on.clone(),
        amount: from.amount,
        currency: club.currency.clone(),
        decimals: club.decimals,
        stage: from.stage,
        was_disputed: from.is_disputed,
        number: from.number.clone(),
        tax_basis_points: from.tax_basis_points,
        tax_tenths: from.tax_tenths,
        // The member has already received the emails that were due before today.
        mailed_on: club.clocks().day(view.time_ms).to_string(),
        ..DuesInvoice::default()
    };
    invoice.sats = match price_sats(view, &invoice) {
        _ if invoice.is_fee() && !club.currency.is_empty() => Sats::ZERO,
        Err(_) if !club.currency.is_empty() => Sats::ZERO,
        sats => sats.map_err(|why| precond(why.into()).with_rule("membership.import"))?,
    };
    Ok(invoice)
}

/// Books an imported invoice.
pub(crate) fn take_over(scope: &mut Scope<'_>, invoice: &mut DuesInvoice) {
    bill(scope, invoice);
    let state = if invoice.was_disputed {
        DuesState::Disputed
    } else {
        invoice.stage()
    };
    invoices::step(
        scope,
        invoice,
        state,
        "It has come from another federation.",
    );
}

/// Numbers a new invoice, books it and sends it to the member.
fn send(scope: &mut Scope<'_>, file: &mut File, mut invoice: DuesInvoice) {
    // An invoice that is issued late still gives the full time to pay.
    invoice.due_on = file.today.plus(file.club.notice_days).to_string();
    invoice.pay_by.clone_from(&invoice.due_on);
    clubs::invoicing::stamp(scope, &mut invoice, file.today);
    if invoice.takes_bitcoin() {
        invoice.address.clone_from(&file.address);
    }
    bill(scope, &mut invoice);
    file.address.clone_from(&invoice.address);
    invoices::write(scope, &mut invoice, MailKind::Invoice, file.today);
    invoices::step(scope, &mut invoice, DuesState::Issued, "It was issued.");
    file.membership.invoices = invoices::next_count(scope, &file.membership);
    file.membership.rebate_amount -= invoice.rebate_amount;
    file.open.push(invoice);
}

/// Records an invoice that a rebate covers, so that the member can see where that has gone.
fn settle_by_rebate(scope: &mut Scope<'_>, file: &mut File, mut invoice: DuesInvoice) {
    clubs::invoicing::stamp(scope, &mut invoice, file.today);
    invoice.pay_by.clone_from(&invoice.due_on);
    invoice.paid_on = file.today.to_string();
    invoices::step(
        scope,
        &mut invoice,
        DuesState::Paid,
        "An earlier payment covers it.",
    );
    file.membership.invoices = invoices::next_count(scope, &file.membership);
    file.membership.rebate_amount -= invoice.rebate_amount;
}

/// Issues an invoice for the fee of a returned debit, and returns its id. It takes no bitcoin.
pub(crate) fn fee(scope: &mut Scope<'_>, file: &mut File, amount: u64) -> String {
    let member_id = file.membership.member_id.clone();
    let id = invoices::id(&member_id, invoices::next_count(scope, &file.membership));
    let invoice = DuesInvoice {
        id: id.clone(),
        member_id,
        site_id: file.club.site_id.clone(),
        plan_id: DuesInvoice::FEE_PLAN.to_owned(),
        from_on: file.today.to_string(),
        to_on: file.today.to_string(),
        amount,
        currency: file.club.currency.clone(),
        decimals: file.club.decimals,
        ..DuesInvoice::default()
    };
    send(scope, file, invoice);
    id
}

/// Whether the next invoice has to wait until its period begins. A notice waives the invoices for
/// future periods and withdrawing it issues them again, which must not go on without end.
fn is_often_waived(scope: &Scope<'_>, file: &File) -> bool {
    let recent = invoices::newest(scope, &file.membership).take(OPEN_MAX);
    let waived =
        recent.filter(|one| one.state() == DuesState::Waived && day(&one.from_on) > file.today);
    waived.count() >= WAIVED_AHEAD_MAX
}

/// Whether changes have split a period into several open invoices. Those do not make anybody dormant.
fn has_split_period(file: &File) -> bool {
    let dues = file.open.iter().filter(|one| !one.is_fee());
    let mut months = std::collections::BTreeSet::new();
    !dues
        .map(|one| day(&one.from_on).first(0))
        .all(|month| months.insert(month))
}

/// Bills the next period if it is due. Returns whether the membership advanced by a period.
pub(super) fn next(scope: &mut Scope<'_>, file: &mut File) -> bool {
    file.membership.paused.clear();
    let notice = i64::from(file.club.notice_days);
    let Some(mut invoice) = upcoming(scope, &file.club, &file.membership) else {
        return false;
    };
    if !file.reaches(day(&invoice.from_on).plus(-notice)) {
        return false;
    }
    let from = day(&invoice.from_on);
    if from > file.today && is_often_waived(scope, file) {
        file.wake(file.zone.at_ms(from, 0));
        return false;
    }
    let after = day(&invoice.to_on).plus(1);
    if invoice.amount == 0 {
        file.membership.is_new = false;
        if invoice.rebate_amount > 0 {
            settle_by_rebate(scope, file, invoice);
        }
    } else if file.open.len() < OPEN_MAX {
        // With too many open invoices, the membership is dormant and the period is not billed.
        invoice.sats = match price_sats(&scope.view(), &invoice) {
            Ok(sats) => sats,
            Err(_) if !invoice.currency.is_empty() && wallet::is_optional(scope) => Sats::ZERO,
            Err(why) => {
                file.membership.paused = why.recorded(scope.protocol_version());
                file.retry(scope);
                return false;
            }
        };
        send(scope, file, invoice);
    } else if has_split_period(file) {
        // It is issued once one of the others has been paid.
        return false;
    }
    file.membership.next_on = after.to_string();
    follow_payer(scope, &file.membership, |next_on| day(next_on) < after);
    true
}

/// Copies the payer's next billing day to each family member whose own day `meant` accepts.
pub(crate) fn follow_payer(
    scope: &mut Scope<'_>,
    payer: &Membership,
    meant: impl Fn(&str) -> bool,
) {
    for id in &payer.family {
        if let Some(one) = dependant(scope, id).filter(|it| meant(&it.next_on)) {
            clubs::keep(
                scope,
                &Membership {
                    next_on: payer.next_on.clone(),
                    ..one
                },
            );
        }
    }
}
