//! Takes back what was derived from a payment that has vanished.
//!
//! The payer is always charged the whole payment. What they had only passed on returns to them
//! first, so that they end up owing what was consumed.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{MemberId, Payment, Refund, RefundState, Sats, SiteEntry};

use super::marks::{self, Mark};
use super::{
    QUEUE, STEP_MARKS_MAX, SURE_SINCE, TRACES, Trace, follow, overdrafts, payer, withheld,
};
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::accounts::journal;
use crate::money::books::{self, TAKEN_BACK, WITHHELD};
use crate::money::payments::booking;
use crate::money::tabs::{self, prepaid_balance, refunds};

/// Reverses a payment. `charge` has to book its loss to the account `charged`.
pub(crate) fn reverse(
    scope: &mut Scope<'_>,
    payment: &Payment,
    charged: String,
    charge: impl FnOnce(&mut Scope<'_>),
) {
    if !super::is_traced(&scope.view(), payment) {
        scope.delete_if_present(SURE_SINCE.to_vec());
    }
    if let Some(payer) = payer::owner(&charged) {
        withheld::forget_settled(scope, &payer);
    }
    let reference = booking::reference(payment);
    let trace = Trace {
        is_final: false,
        is_gone: true,
        charged,
        ..super::trace(scope, &reference).unwrap_or_default()
    };
    scope.put(text(TRACES, &reference), &trace);
    resume(scope, &reference, &trace, charge);
}

/// Takes back the next marks. Those in unfinished sales queue the payment again when they move.
pub(super) fn resume(
    scope: &mut Scope<'_>,
    reference: &str,
    trace: &Trace,
    charge: impl FnOnce(&mut Scope<'_>),
) {
    for _ in 0..STEP_MARKS_MAX {
        match marks::first_of(scope, reference) {
            Some(mark) if !mark.is_in_sale() => take_back(scope, trace, &mark),
            _ => break,
        }
    }
    charge(scope);
    if let Some(payer) = payer::owner(&trace.charged) {
        payer::square(scope, &payer);
        withheld::link(scope, &payer, reference);
    }
    match marks::first_of(scope, reference) {
        None => drop(reopen_overdrafts(scope, reference)),
        // A sale can stay unfinished for days, and a tab must not be blocked for so long.
        Some(mark) if mark.is_in_sale() && scope.has(Change::ReversalsKeepApart) => {
            let rest = reopen_overdrafts(scope, reference);
            scope.put(text(TRACES, reference), &rest);
        }
        Some(mark) if mark.is_in_sale() => {}
        Some(_) => super::continue_later(scope, &QUEUE, reference),
    }
}

/// Removes a payment's trace, reopens the overdrafts in it, and returns the trace without them.
fn reopen_overdrafts(scope: &mut Scope<'_>, reference: &str) -> Trace {
    // Taking sats back may have repaid an overdraft too, so the trace is read again.
    let mut trace = super::trace(scope, reference).unwrap_or_default();
    scope.delete(text(TRACES, reference));
    overdrafts::reopen(scope, reference, &trace);
    trace.repaid.clear();
    trace
}

fn take_back(scope: &mut Scope<'_>, trace: &Trace, mark: &Mark) {
    if let Some(id) = mark.account.strip_prefix(books::REFUNDS) {
        // The mark goes back to the tab or claim with the refund, and is taken from there.
        return match tables::read::<Refund>(scope, &tabs::keys::refund(id)) {
            Some(refund) if refund.state() == RefundState::RefundOpen => {
                refunds::withdraw(scope, refund)
            }
            _ => marks::remove(scope, mark),
        };
    }
    marks::remove(scope, mark);
    match payer::owner(&trace.charged) {
        // The invoice opens again, and is shared again when it is paid.
        None if mark.is_earned => debit(scope, mark, books::SHARED),
        Some(payer) if mark.is_earned => {
            debit(scope, mark, WITHHELD);
            withheld::note(scope, &payer, mark);
        }
        Some(payer) if payer::owner(&mark.account).as_ref() != Some(&payer) => {
            debit(scope, mark, WITHHELD);
            undo_conversion(scope, mark);
            follow::carry(
                scope,
                Mark {
                    conversion: 0,
                    ..mark.clone()
                },
            );
            prepaid_balance::give(
                scope,
                &mark.payment,
                TAKEN_BACK,
                WITHHELD,
                &payer,
                Sats(mark.sats),
            );
        }
        _ => {}
    }
}

/// Moves a mark's sats to the account `to`. If they had paid off a debt, that is owed again.
fn debit(scope: &mut Scope<'_>, mark: &Mark, to: &str) {
    let sats = Sats(mark.sats);
    match payer::owner(&mark.account) {
        Some(owner) => {
            prepaid_balance::take_back(scope, &mark.payment, TAKEN_BACK, to, &owner, sats);
            payer::square(scope, &owner);
        }
        None => books::transfer(scope, &mark.payment, TAKEN_BACK, &mark.account, to, sats),
    }
}

/// Takes what the sats have bought out of the member's site account, even if that overdraws it.
fn undo_conversion(scope: &mut Scope<'_>, mark: &Mark) {
    let Some(site_id) = mark
        .account
        .strip_prefix(books::BUDGETS)
        .filter(|_| mark.conversion > 0)
    else {
        return;
    };
    let mut entry = journal::entry(scope, &site_id.into(), mark.conversion);
    for posting in &mut entry.postings {
        let part =
            i128::from(posting.amount) * i128::from(mark.sats) / i128::from(entry.paid_sats.0);
        posting.amount = -i64::try_from(part).expect("a part is at most the whole");
    }
    journal::post(
        scope,
        SiteEntry {
            paid_sats: Sats::ZERO,
            by_id: MemberId::NONE,
            ..entry
        },
    );
}
