//! Applies a bitcoin payment to its vend: counts it once it is safe enough, and takes it back if it
//! leaves the chain.

use dctrl_proto::v1::PaymentState::Reorged;
use dctrl_proto::v1::VendState::{Authorised, Expired, PaidLate, Reserved};
use dctrl_proto::v1::{Payment, Sats, Vend};

use super::risk;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::payments::booking::{account, current_account, give, is_deep, moved, reference};
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{books, payments, provisional, tabs, vend_records};
use crate::vending::lightning;
use crate::vending::vends::{
    at_stake_sats, is_open, leave_queue, note, reconsider, reschedule, save, step,
};

/// Books a payment to a vend, saves it, and moves the vend on.
pub(super) fn payment_changed(scope: &mut Scope<'_>, before: &Payment, payment: &Payment) {
    let mut vend = tables::must(vend_records::find(scope, &payment.vend_id));
    let (vend_before, mut payment) = (vend.clone(), payment.clone());
    follow(scope, &mut vend, before, &mut payment);
    payments::keep(scope, before, payment);
    if is_open(vend.state()) {
        reconsider(scope, &mut vend);
    }
    if is_open(vend.state()) {
        vend.recheck_at_ms = risk::recheck_at_ms(scope, &vend);
        if vend.recheck_at_ms != vend_before.recheck_at_ms {
            reschedule(scope, &vend);
        }
        if vend.state() == vend_before.state() && vend != vend_before {
            save(scope, &vend);
        } else {
            scope.put(vend_records::key(&vend.id), &vend);
        }
    }
}

/// Payments listed in a vend's record; more are counted all the same.
const LISTED_MAX: usize = 64;

/// Brings the books in line with a payment to a vend, which was as `before`.
fn follow(scope: &mut Scope<'_>, vend: &mut Vend, before: &Payment, payment: &mut Payment) {
    if payment.booked {
        let prepaid_balance = provisional::payer::of(vend);
        let dropped = payment.state() == Reorged && before.state() != Reorged;
        match (account(before.state()), account(payment.state())) {
            // No order rests on what the chain has dropped.
            (Some(from), _) if dropped && is_unordered(vend) => {
                uncount(scope, vend, payment, from);
            }
            (Some(from), None) => lose(scope, vend, payment, from),
            (from, to) => moved(scope, &prepaid_balance, payment, from, to),
        }
    }
    if payment.booked {
        // Deep enough: nothing was risked in the end.
        payment.at_risk &= !is_deep(scope.policy(), payment);
        return;
    }
    let deep = is_deep(scope.policy(), payment);
    if (deep || risk::is_taken(scope, vend, payment))
        && payments::booking::has_room(scope, payment, &books::vend(vend))
    {
        payment.booked = true;
        payment.at_risk = !deep;
        if payment.at_risk {
            risk::take(scope, vend, payment);
        }
        if is_open(vend.state()) {
            count(scope, vend, payment);
        } else {
            credit(scope, vend, payment);
        }
    }
}

/// Money for a vend that waits for it.
fn count(scope: &mut Scope<'_>, vend: &mut Vend, payment: &Payment) {
    let sats = payment.amount_sats;
    let (debit, credit) = (current_account(payment), books::vend(vend));
    provisional::begin(scope, payment);
    books::transfer(scope, &reference(payment), "received", debit, &credit, sats);
    vend.received_sats += sats;
    lightning::sale::follow(scope, vend);
    list(vend, payment);
}

/// Money for a vend that waits for none becomes the payer's credit.
fn credit(scope: &mut Scope<'_>, vend: &mut Vend, payment: &Payment) {
    let sats = payment.amount_sats;
    give(
        scope,
        payment,
        "credit",
        current_account(payment),
        &PrepaidBalance::of(vend),
    );
    vend.received_sats += sats;
    vend.credited_sats += sats;
    list(vend, payment);
    if vend.state() == Expired {
        let detail = format!("{sats} sats came too late and were credited.");
        step(scope, vend, PaidLate, &detail);
    } else {
        let detail = format!("{sats} sats more came and were credited.");
        note(scope, vend, &detail);
    }
}

fn list(vend: &mut Vend, payment: &Payment) {
    if vend.payments.len() < LISTED_MAX {
        vend.payments.extend(payment.outpoint.clone());
    }
}

/// Whether no order was issued yet, and one still may be.
fn is_unordered(vend: &Vend) -> bool {
    is_open(vend.state()) || vend.state() == Authorised
}

/// A counted payment has vanished. Before an order was issued it is simply
/// not counted any more; afterwards the payer owes it.
fn lose(scope: &mut Scope<'_>, vend: &mut Vend, payment: &mut Payment, from: &str) {
    if is_unordered(vend) {
        uncount(scope, vend, payment, from);
        return;
    }
    let prepaid_balance = provisional::payer::of(vend);
    moved(scope, &prepaid_balance, payment, Some(from), None);
    if payment.at_risk {
        tabs::withdraw_zero_conf(scope, &prepaid_balance);
    }
    let sats = payment.amount_sats;
    let detail = format!("A counted payment of {sats} sats is gone from the chain.");
    note(scope, vend, &detail);
}

/// Takes a payment out of a vend without order: from the surplus if the
/// price stays covered without it, otherwise from what lies for the vend first.
fn uncount(scope: &mut Scope<'_>, vend: &mut Vend, payment: &mut Payment, from: &str) {
    let sats = payment.amount_sats;
    let held = vend.received_sats - vend.credited_sats;
    let beyond = vend.state() == Authorised && sats <= vend.credited_sats;
    let out_of_vend = if beyond { Sats::ZERO } else { sats.min(held) };
    let out_of_prepaid_balance = sats - out_of_vend;
    let (reference, text) = (reference(payment), "gone from the chain");
    let (account, payer) = (books::vend(vend), provisional::payer::of(vend));
    provisional::reversal::reverse(scope, payment, payer.credit(), |scope| {
        books::transfer(scope, &reference, text, &account, from, out_of_vend);
        if out_of_prepaid_balance > Sats::ZERO {
            prepaid_balance::take_back(
                scope,
                &reference,
                text,
                from,
                &payer,
                out_of_prepaid_balance,
            );
        }
    });
    vend.received_sats -= sats;
    vend.credited_sats -= out_of_prepaid_balance;
    vend.payments
        .retain(|outpoint| Some(outpoint) != payment.outpoint.as_ref());
    payment.booked = false;
    payment.at_risk = false;
    if beyond {
        note(scope, vend, "A payment beyond the price is gone.");
    } else if vend.state() == Authorised {
        development_assert!(held == at_stake_sats(vend), "a paid vend holds its price");
        vend.forgiven_sats = Sats::ZERO;
        (vend.awaits_call, vend.waits_until_ms) = (false, 0);
        leave_queue(scope, vend);
        step(scope, vend, Reserved, "A counted payment is gone.");
    }
}
