//! Payments in the books: each outpoint is counted once, and what was counted
//! and then vanished is found again.
//!
//! A counted payment stands in `asset:bitcoin` while the chain has it, in
//! `asset:unconfirmed` while it waits for a block, and is taken from its payer
//! while it is in neither.

use dctrl_proto::v1::PaymentState::{self, Confirmed, Final, Reorged, Seen};
use dctrl_proto::v1::{Payment, Policy, Sats};

use crate::core::money::COINBASE_DEPTH;
use crate::core::scope::Scope;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{books, tabs};

/// Where a counted payment stands; nowhere when it has vanished.
pub(crate) fn account(state: PaymentState) -> Option<&'static str> {
    match state {
        Confirmed | Final => Some(books::BITCOIN),
        Seen | Reorged => Some(books::UNCONFIRMED),
        _ => None,
    }
}

/// Brings the books in line with a payment to a member's own address. It
/// counts when it is deep, and never before.
pub(super) fn follow_top_up(scope: &mut Scope<'_>, before: &Payment, payment: &mut Payment) {
    let prepaid_balance = PrepaidBalance::tab(&payment.member_id);
    if tabs::top_up(scope, payment.address_index).is_some_and(|one| one.for_dues) {
        payment.booked |= is_deep(scope.policy(), payment);
        for feature in scope.features() {
            (feature.dues_payment_changed)(scope, before, payment);
        }
    } else if payment.booked {
        let (from, to) = (account(before.state()), account(payment.state()));
        moved(scope, &prepaid_balance, payment, from, to);
    } else if is_deep(scope.policy(), payment) {
        payment.booked = true;
        let from = current_account(payment);
        give(scope, payment, "top-up", from, &prepaid_balance);
    }
}

/// A counted payment of a prepaid balance moves between chain, mempool and nowhere.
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
            let text = "gone from the chain";
            prepaid_balance::take_back(
                scope,
                &reference(payment),
                text,
                from,
                prepaid_balance,
                sats,
            );
        }
        (None, Some(to)) => give(scope, payment, "back in the chain", to, prepaid_balance),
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

/// Whether the payment is deep enough for its amount.
pub(crate) fn is_deep(policy: &Policy, payment: &Payment) -> bool {
    let least = if payment.coinbase { COINBASE_DEPTH } else { 0 };
    match payment.state() {
        Final => true,
        Confirmed => payment.confirmations >= depth(policy, payment.amount_sats).max(least),
        _ => false,
    }
}

/// Confirmations that an amount needs.
fn depth(policy: &Policy, sats: Sats) -> u32 {
    let rule = policy.depths.iter().find(|rule| sats <= rule.sats_max);
    rule.or(policy.depths.last())
        .map_or(policy.final_depth, |rule| rule.confirmations)
}
