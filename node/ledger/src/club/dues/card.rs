//! When a saved card is charged for an invoice, and what a lockout waits for in a club that takes cards.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Billing, CardCharge, CardFailed, CardFailure, DuesInvoice, MailKind};

use super::{File, day, invoices, keys};
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::jobs::email;
use crate::money::card_accounts;

/// The days from each failed attempt to the next one.
const RETRY_DAYS: [i64; 3] = [2, 4, 7];
/// How long the club's node usually needs to answer a request for `card.checked`.
const CHECK_WAIT_MS: u64 = 2 * 60 * 1000;
/// For how long that answer counts. The reviews of a club's members are spread over ten minutes.
const CHECK_LIFE_MS: u64 = 15 * 60 * 1000;

/// The id of the card that can be charged for a member's dues, or nothing. A card is removed when the
/// membership ends.
pub(super) fn chargeable(scope: &mut Scope<'_>, file: &File) -> String {
    let (site_id, member_id) = (&file.club.site_id, &file.membership.member_id);
    let Some(account) = card_accounts::find(scope, site_id) else {
        return String::new();
    };
    if file.membership.standing().has_ended() {
        card_accounts::remove_card(scope, site_id, member_id);
    }
    let by_biller = file.membership.terms.iter().any(|it| it.by_biller);
    let saved = card_accounts::card(scope, site_id, member_id);
    let card = (saved.card_at(&account)).filter(|_| account.is_on && !by_biller);
    card.map(|it| it.id.clone()).unwrap_or_default()
}

/// Marks an invoice as due for the card from its day on, unless bitcoin for it `is_coming`.
pub(super) fn schedule(file: &mut File, invoice: &mut DuesInvoice, card_id: &str, is_coming: bool) {
    if invoice.card.is_none() && card_id.is_empty() {
        return;
    }
    let is_asked = invoice.billing() == Billing::Asked;
    let charge = invoice.card.get_or_insert_default();
    if charge.card_id != card_id {
        *charge = CardCharge {
            card_id: card_id.to_owned(),
            is_stopped: charge.is_stopped,
            mail_id: charge.mail_id,
            ..CardCharge::default()
        };
    }
    let from = day((&invoice.pay_by).max(&charge.retry_on));
    charge.is_due = charge.goes_on() && !is_coming && !is_asked && file.reaches(from);
}

/// Whether the first attempt is still to come, so that a reminder would only confuse the member.
pub(super) fn is_untried(invoice: &DuesInvoice) -> bool {
    invoice.awaits_card() && invoice.card.iter().all(|it| it.failures == 0)
}

/// Keeps the list of invoices to charge, and drops an email about a failure that no longer matters.
pub(super) fn follow(scope: &mut Scope<'_>, invoice: &DuesInvoice) {
    let Some(charge) = &invoice.card else { return };
    let key = text(
        keys::CARD_DUE,
        &format!("{}/{}", invoice.site_id, invoice.id),
    );
    match invoice.is_card_due() {
        true => scope.put(key, &invoice.id),
        false => scope.delete_if_present(key),
    }
    if !invoice.is_open() || charge.failures == 0 {
        email::withdraw(scope, charge.mail_id);
    }
}

/// Nobody who has got their money back expects the card to be charged again.
pub(super) fn stop(scope: &Scope<'_>, invoice: &mut DuesInvoice) {
    if card_accounts::find(scope, &invoice.site_id).is_some() {
        invoice.card.get_or_insert_default().is_stopped = true;
    }
}

/// Notes a failed attempt, plans the next one, and tells the member.
pub(crate) fn failed(scope: &mut Scope<'_>, mut invoice: DuesInvoice, it: &CardFailed, today: Day) {
    let charge = invoice.card.get_or_insert_default();
    charge.is_due = false;
    if it.failure() == CardFailure::ChargedBefore {
        charge.is_stopped = true;
        return invoices::save(scope, &invoice);
    }
    let wait = RETRY_DAYS.get(charge.failures as usize);
    let wait = wait.filter(|_| it.failure() != CardFailure::Refused);
    charge.retry_on = wait.map_or_else(String::new, |days| today.plus(*days).to_string());
    charge.failures += 1;
    charge.failure = it.failure;
    charge.payment_id.clone_from(&it.payment_id);
    email::withdraw(scope, charge.mail_id);
    let (member_id, site_id) = (&invoice.member_id, &invoice.site_id);
    charge.mail_id = email::enqueue(scope, member_id, site_id, MailKind::Card, &invoice.id);
    // That email stands in for the day's reminder.
    invoice.mailed_on = today.to_string();
    let state = invoice.stage();
    invoices::step(scope, &mut invoice, state, "The card could not be charged.");
}

/// Why a lockout that is due since `lock_ms` has to wait. It asks the club's node for `card.checked`.
pub(super) fn doubt(
    scope: &mut Scope<'_>,
    file: &mut File,
    invoice: &DuesInvoice,
    lock_ms: u64,
) -> Option<String> {
    let account = card_accounts::find(scope, &invoice.site_id);
    let (mut account, now_ms) = (account.filter(|it| it.is_on)?, scope.time_ms());
    if invoice.is_card_due() {
        return Some("The card has not been charged yet.".to_owned());
    }
    if account.checked_ms >= lock_ms.max(now_ms.saturating_sub(CHECK_LIFE_MS)) {
        return None;
    }
    if !account.wants_check() {
        account.check_wanted_ms = now_ms;
        card_accounts::save(scope, account.clone());
    }
    if now_ms < account.check_wanted_ms + CHECK_WAIT_MS {
        file.wake(account.check_wanted_ms + CHECK_WAIT_MS);
    }
    Some("A card payment may not be booked yet.".to_owned())
}
