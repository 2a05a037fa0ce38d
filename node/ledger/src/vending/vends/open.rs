//! Vends that wait for money.

use dctrl_proto::v1::PaymentState::{Confirmed, Final, Seen};
use dctrl_proto::v1::VendState::{Credited, Expired, PaymentSeen, Reserved, Underpaid};
use dctrl_proto::v1::{Payment, Policy, Sats, Vend};

use super::window::{self, Presence};
use super::{SEEN_WAIT_MS, is_open, quotes, save, step};
use crate::core::money;
use crate::core::scope::Scope;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{books, payments};
use crate::vending::catalogue::stock;

/// What lies for the vend in the books while it waits.
fn unspent_sats(vend: &Vend) -> Sats {
    vend.received_sats - vend.credited_sats
}

/// What a paid vend moves when it ends: its price, less what was forgiven or has gone back.
pub(crate) fn at_stake_sats(vend: &Vend) -> Sats {
    if vend.is_paid_in_currency() {
        return Sats::ZERO;
    }
    vend.price_sats - vend.forgiven_sats - vend.returned_sats
}

/// What must still come until the vend counts as paid.
pub(crate) fn missing_sats(policy: &Policy, vend: &Vend) -> Sats {
    // No amount of bitcoin pays for what has no price in sats.
    if vend.price_sats == Sats::ZERO && vend.address.is_empty() {
        return Sats::MAX;
    }
    let least = vend.price_sats - money::forgivable_sats(policy, vend.price_sats);
    least.saturating_sub(unspent_sats(vend))
}

/// Brings a vend that waits for money in line with what has come and what is
/// on its way. The outcome does not depend on the order of arrival.
pub(crate) fn reconsider(scope: &mut Scope<'_>, vend: &mut Vend) {
    assert!(is_open(vend.state()), "vend {} waits for no money", vend.id);
    let missing = missing_sats(scope.policy(), vend);
    if missing == Sats::ZERO {
        authorise(scope, vend);
        return;
    }
    let pending_sats = pending_sats(scope, vend);
    let now_ms = scope.time_ms();
    let (enough_on_its_way, held_before) = (pending_sats >= missing, vend.holds_stock);
    if now_ms >= vend.expires_at_ms
        && !(enough_on_its_way && now_ms < vend.expires_at_ms + SEEN_WAIT_MS)
    {
        return close(scope, vend, "No payment came in time.");
    }
    if !enough_on_its_way {
        quotes::return_unit(scope, vend);
    } else if let Err(why) = quotes::take_unit(scope, vend) {
        return quotes::give_way(scope, vend, why);
    }
    let (state, detail) = if pending_sats > Sats::ZERO {
        (
            PaymentSeen,
            format!("{pending_sats} sats are on their way."),
        )
    } else if unspent_sats(vend) > Sats::ZERO {
        (Underpaid, format!("{missing} sats are missing."))
    } else {
        (Reserved, "The payment is gone.".to_owned())
    };
    if state != vend.state() {
        step(scope, vend, state, &detail);
    } else if held_before != vend.holds_stock {
        save(scope, vend);
    }
}

/// What is seen or confirmed, and not counted yet.
fn pending_sats(scope: &Scope<'_>, vend: &Vend) -> Sats {
    payments::pending(scope, vend)
        .iter()
        .filter(|payment| is_live(payment))
        .fold(Sats::ZERO, |sum, payment| {
            sum.saturating_add(payment.amount_sats)
        })
}

fn is_live(payment: &Payment) -> bool {
    matches!(payment.state(), Seen | Confirmed | Final)
}

/// The price is covered: the surplus becomes the payer's credit, and the vend
/// waits for its machine.
fn authorise(scope: &mut Scope<'_>, vend: &mut Vend) {
    if vend.state() == Reserved {
        // Deep at first sight; people still see the payment as a step.
        step(
            scope,
            vend,
            PaymentSeen,
            "The payment was found in a block.",
        );
    }
    let surplus = unspent_sats(vend).saturating_sub(vend.price_sats);
    vend.forgiven_sats = vend.price_sats.saturating_sub(unspent_sats(vend));
    credit(scope, vend, "surplus", surplus);
    let detail = match (surplus, vend.forgiven_sats) {
        (Sats::ZERO, Sats::ZERO) => "Paid.".to_owned(),
        (Sats::ZERO, forgiven) => format!("Paid; {forgiven} sats were missing and forgiven."),
        _ => format!("Paid; {surplus} sats more than the price were credited."),
    };
    window::authorise(scope, vend, &detail, Presence::SinceQuote);
}

/// Ends the wait: the unit goes back on sale, and what has come is credited.
pub(super) fn close(scope: &mut Scope<'_>, vend: &mut Vend, why: &str) {
    stock::release(scope, vend);
    let held = unspent_sats(vend);
    if held == Sats::ZERO {
        step(scope, vend, Expired, why);
        return;
    }
    credit(scope, vend, "underpaid", held);
    let detail = match vend.has_given_way {
        true => why.to_owned(),
        false => format!("Underpaid; {held} sats were credited."),
    };
    step(scope, vend, Credited, &detail);
}

/// Whoever asked for the price does not want the unit any more. What is paid all the same
/// comes late, and is credited.
pub(crate) fn give_up(scope: &mut Scope<'_>, vend: &mut Vend) {
    vend.expires_at_ms = scope.time_ms();
    if let Some(cash) = &mut vend.cash {
        cash.seen_ms = scope.time_ms();
    }
    stock::release(scope, vend);
    step(scope, vend, Expired, "Given up before a payment came.");
}

/// What lies for the vend beyond its price becomes the payer's credit.
fn credit(scope: &mut Scope<'_>, vend: &mut Vend, text: &str, sats: Sats) {
    if sats > Sats::ZERO {
        let (from, prepaid_balance) = (books::vend(vend), PrepaidBalance::of(vend));
        prepaid_balance::give(scope, &vend.id, text, &from, &prepaid_balance, sats);
        vend.credited_sats += sats;
    }
}

/// Holds the price on the member's tab; the quote's guard saw that it is there.
pub(crate) fn pay_from_tab(scope: &mut Scope<'_>, vend: &mut Vend) {
    let (prepaid_balance, to, price) =
        (PrepaidBalance::of(vend), books::vend(vend), vend.price_sats);
    prepaid_balance::spend(
        scope,
        &vend.id,
        "held on the tab",
        &prepaid_balance,
        &to,
        price,
    );
    vend.tab_sats = price;
    pay_at_once(scope, vend, "The price is held on the tab.");
}

/// The machine has the price in coins and notes.
pub(crate) fn pay_in_cash(scope: &mut Scope<'_>, vend: &mut Vend) {
    window::authorise(scope, vend, "Paid in cash.", Presence::Given);
}

/// The whole price lies in the books for a vend that had received nothing.
pub(crate) fn pay_at_once(scope: &mut Scope<'_>, vend: &mut Vend, detail: &str) {
    assert_eq!(
        vend.received_sats,
        Sats::ZERO,
        "vend {} is paid twice",
        vend.id
    );
    vend.received_sats = vend.price_sats;
    window::authorise(scope, vend, detail, Presence::Given);
}
