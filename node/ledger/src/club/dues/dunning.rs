//! What time does to an open invoice: due, grace, a warning, and the lock.
//!
//! The days to the lock count from the warning that was really given, so an outage takes none of
//! them. Nobody is locked while a payment could have been missed.

use dctrl_proto::v1::DuesState::{Disputed, Due, Grace, Issued, Locked, Overdue, Paused};
use dctrl_proto::v1::{Billing, DuesInvoice, MailKind, Standing};

use super::invoices::{self, step};
use super::{File, card, chain, day, issue};
use crate::core::scope::Scope;
use crate::money::payments;

/// Locks come at noon, when what was paid on their eve is known and people are awake.
const LOCK_HOUR: u32 = 12;

pub(super) fn advance(scope: &mut Scope<'_>, file: &mut File) {
    let mut coming = file.membership.coming_sats;
    let card_id = card::chargeable(scope, file);
    let mut open = std::mem::take(&mut file.open);
    for invoice in open.iter_mut().filter(|one| one.state() != Disputed) {
        let is_coming = invoice.takes_bitcoin() && coming >= invoice.open_sats();
        coming = coming.saturating_sub(invoice.open_sats());
        card::schedule(file, invoice, &card_id, is_coming);
        if invoice.stage() == Locked && (is_coming || !locks(file, invoice)) {
            step(scope, invoice, Overdue, "The lock is lifted.");
        }
        let waits = match is_coming {
            true => Err("A payment is on its way.".to_owned()),
            false => press(scope, file, invoice),
        };
        match waits {
            Err(why) if invoice.history.last().is_none_or(|last| last.cause != why) => {
                step(scope, invoice, Paused, &why)
            }
            Ok(()) if invoice.state() == Paused => {
                step(scope, invoice, invoice.stage(), "It is still open.")
            }
            _ => invoices::save(scope, invoice),
        }
    }
    file.open = open;
}

fn locks(file: &File, invoice: &DuesInvoice) -> bool {
    let standing = file.membership.standing();
    file.club.lock_days > 0
        && !standing.has_ended()
        && standing != Standing::Applied
        && !invoice.is_fee()
}

/// Takes each step whose day has come, in order; or says why the next one waits.
fn press(scope: &mut Scope<'_>, file: &mut File, invoice: &mut DuesInvoice) -> Result<(), String> {
    let (pay_by, today) = (day(&invoice.pay_by), file.today);
    let by_biller = file
        .membership
        .terms
        .as_ref()
        .is_some_and(|terms| terms.by_biller);
    if invoice.stage() == Issued && file.reaches(pay_by) {
        if by_biller && invoice.billing() == Billing::None && invoice.debit_number == 0 {
            invoice.set_billing(Billing::Asked);
            invoice.billed_amount = invoice.open_amount();
            invoice.billing_key = invoices::period_key(scope, &file.membership, invoice);
        }
        step(scope, invoice, Due, &format!("It is due on {pay_by}."));
    }
    match invoice.billing() {
        Billing::Asked if !by_biller => invoice.set_billing(Billing::Excused),
        Billing::Asked if file.reaches(pay_by.plus(1)) => {
            return Err("The biller has not answered.".to_owned());
        }
        Billing::Asked => return Ok(()),
        Billing::None if by_biller && invoice.stage() == Issued => return Ok(()),
        _ => {}
    }
    if invoice.stage() <= Grace && card::is_untried(invoice) {
        return match file.reaches(pay_by.plus(1)) {
            true => Err("The card has not been charged yet.".to_owned()),
            false => Ok(()),
        };
    }
    if invoice.stage() == Due && file.reaches(pay_by.plus(1)) {
        step(scope, invoice, Grace, "Its day has passed.");
    }
    if !locks(file, invoice) {
        invoice.lock_on.clear();
    }
    let is_unwarned =
        invoice.stage() == Overdue && locks(file, invoice) && invoice.lock_on.is_empty();
    if is_unwarned
        || (invoice.stage() == Grace && file.reaches(pay_by.plus(file.club.grace_days + 1)))
    {
        if locks(file, invoice) {
            invoice.lock_on = today.plus(file.club.lock_days).to_string();
        }
        invoices::write(scope, invoice, MailKind::Warning, today);
        step(scope, invoice, Overdue, "The days of grace are over.");
    }
    for days in [&[0], &file.club.reminder_days[..]].concat() {
        if file.reaches(pay_by.plus(days)) && day(&invoice.mailed_on) < pay_by.plus(days) {
            invoices::write(scope, invoice, MailKind::Reminder, today);
        }
    }
    if invoice.stage() == Overdue && locks(file, invoice) {
        lock(scope, file, invoice)?;
    }
    Ok(())
}

fn lock(scope: &mut Scope<'_>, file: &mut File, invoice: &mut DuesInvoice) -> Result<(), String> {
    let (lock_on, is_refused) = (day(&invoice.lock_on), invoice.billing() == Billing::Refused);
    let at_ms = file.zone.at_ms(lock_on, LOCK_HOUR);
    if scope.time_ms() < at_ms {
        file.wake(at_ms);
        return Ok(());
    }
    let eve = lock_on.plus(-1).to_string();
    let doubt = if let (true, Err(why)) = (
        invoice.takes_bitcoin(),
        issue::rate(&scope.view(), &invoice.currency),
    ) {
        Some(why)
    } else if invoice.takes_bitcoin() && !chain::is_healthy(scope) {
        Some("The nodes may have missed a payment on the chain.".to_owned())
    } else {
        let is_missing =
            !is_refused && !file.club.bank_account.is_empty() && file.club.statement_until < eve;
        is_missing.then(|| format!("The bank statement of {eve} is not in."))
    };
    if let Some(why) = doubt.or_else(|| card::doubt(scope, file, invoice, at_ms)) {
        file.retry(scope);
        return Err(why);
    }
    let cause = match is_refused {
        true => "The biller has refused it.".to_owned(),
        false if !invoice.takes_bitcoin() => format!("It was unpaid on {}.", file.today),
        false => format!(
            "It was unpaid at bitcoin's block {}.",
            payments::tip(scope).height
        ),
    };
    invoices::write(scope, invoice, MailKind::Locked, file.today);
    step(scope, invoice, Locked, &cause);
    Ok(())
}
