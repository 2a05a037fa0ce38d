//! Books payments. Each outpoint is booked once, and is tracked if it vanishes or reappears.
//!
//! A booked payment is in `asset:bitcoin` while it is in a block, and in `asset:unconfirmed` while
//! it waits for one. If it is in neither, it is charged back to the payer.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::PaymentState::{self, Confirmed, Final, Reorged, Seen};
use dctrl_proto::v1::{Payment, Policy};

use crate::core::money::COINBASE_DEPTH;
use crate::core::scope::Scope;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{books, provisional, tabs};

/// The account that holds a booked payment in this state. `None` if it has vanished.
pub(crate) fn account(state: PaymentState) -> Option<&'static str> {
    match state {
        Confirmed | Final => Some(books::BITCOIN),
        Seen | Reorged => Some(books::UNCONFIRMED),
        _ => None,
    }
}

/// Books a payment to a member's own address. It is only credited once it has enough confirmations.
pub(super) fn follow_top_up(scope: &mut Scope<'_>, before: &Payment, payment: &mut Payment) {
    let prepaid_balance = PrepaidBalance::tab(&payment.member_id);
    if tabs::top_up(scope, payment.address_index).is_some_and(|one| one.for_dues) {
        let credit = format!("{}{}", books::DUES_CREDIT, payment.member_id);
        payment.booked |= is_deep(scope.policy(), payment) && has_room(scope, payment, &credit);
        for feature in scope.features() {
            (feature.dues_payment_changed)(scope, before, payment);
        }
    } else if payment.booked {
        let (from, to) = (account(before.state()), account(payment.state()));
        // Outside a block its payer can replace it at will, so it has to earn its confirmations again.
        payment.booked = to != Some(books::UNCONFIRMED);
        moved(
            scope,
            &prepaid_balance,
            payment,
            from,
            to.filter(|_| payment.booked),
        );
    } else if is_deep(scope.policy(), payment) {
        payment.booked = true;
        let from = current_account(payment);
        give(scope, payment, "top-up", from, &prepaid_balance);
    }
}

/// Rebooks a payment to a prepaid balance when it confirms, unconfirms, vanishes or reappears.
pub(crate) fn moved(
    scope: &mut Scope<'_>,
    prepaid_balance: &PrepaidBalance,
    payment: &Payment,
    from: Option<&str>,
    to: Option<&str>,
) {
    let sats = payment.amount_sats;
    match (from, to) {
        (Some(from), Some(to)) if from != to => {
            let reference = reference(payment);
            books::transfer(scope, &reference, "moved in the chain", to, from, sats);
        }
        (Some(from), None) => {
            provisional::reversal::reverse(scope, payment, prepaid_balance.credit(), |scope| {
                let (reference, text) = (reference(payment), "gone from the chain");
                prepaid_balance::take_back(scope, &reference, text, from, prepaid_balance, sats);
            });
        }
        (None, Some(to)) => {
            give(scope, payment, "back in the chain", to, prepaid_balance);
            provisional::payer::square(scope, prepaid_balance);
        }
        _ => {}
    }
}

pub(crate) fn give(
    scope: &mut Scope<'_>,
    payment: &Payment,
    text: &str,
    from: &str,
    prepaid_balance: &PrepaidBalance,
) {
    let sats = payment.amount_sats;
    provisional::begin(scope, payment);
    prepaid_balance::give(
        scope,
        &reference(payment),
        text,
        from,
        prepaid_balance,
        sats,
    );
}

pub(crate) fn reference(payment: &Payment) -> String {
    let outpoint = super::outpoint_of(payment);
    format!("{}:{}", hex::encode(&outpoint.txid), outpoint.vout)
}

pub(crate) fn current_account(payment: &Payment) -> &'static str {
    account(payment.state()).expect("what counts is in the chain or the mempool")
}

/// Whether the payment has enough confirmations for its amount.
pub(crate) fn is_deep(policy: &Policy, payment: &Payment) -> bool {
    let least = if payment.coinbase { COINBASE_DEPTH } else { 0 };
    match payment.state() {
        Final => true,
        Confirmed => {
            payment.confirmations >= policy.confirmations_for(payment.amount_sats).max(least)
        }
        _ => false,
    }
}

/// Whether the account of a sale or of dues can take this payment now. It always takes a final one,
/// and one that is larger than all that crowd it. Each of those doubles their sum, so they stay few.
pub(crate) fn has_room(scope: &Scope<'_>, payment: &Payment, account: &str) -> bool {
    let view = scope.view();
    payment.state() == Final
        || !provisional::is_crowded(&view, account)
        || (view.has(Change::GiftsDelayNothing)
            && payment.amount_sats > provisional::sats(&view, account))
}
