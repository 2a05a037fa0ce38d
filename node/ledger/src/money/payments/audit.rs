//! Checks that the books match the booked payments.

use std::collections::BTreeSet;

use dctrl_proto::v1::Payment;
use dctrl_proto::v1::PaymentState::{Confirmed, Reported, Seen};

use super::account;
use crate::StateRead;
use crate::core::audit::{ChangedRow, Findings, Sums};
use crate::core::tables;
use crate::identity::nodes;
use crate::money::payments::keys;

/// Checks a payment that a block has changed.
pub(super) fn check_invariants(change: &ChangedRow<'_>, sums: &mut Sums) {
    if change.is_of(keys::PAYMENTS)
        && let Some(now) = change.now()
    {
        count(&now, 1, sums);
        if let Some(before) = change.before() {
            count(&before, -1, sums);
        }
    }
}

/// Counts every payment, and checks the votes that still matter.
pub(super) fn full(state: &dyn StateRead, found: &mut Findings) {
    let mut voted: BTreeSet<u32> = super::tip(state).votes.iter().map(|it| it.node).collect();
    for payment in tables::rows::<Payment>(state, keys::PAYMENTS) {
        count(&payment, 1, &mut found.sums);
        if matches!(payment.state(), Reported | Seen | Confirmed) {
            voted.extend(payment.votes.iter().map(|vote| vote.node));
        }
    }
    voted.extend(tables::walk(state, keys::REPORTED).map(|(key, _)| keys::parse_reported(&key)));
    nodes::audit::votes(state, &voted, found);
}

/// Adds a booked payment's amount, times `sign`, to the sum for its asset account.
fn count(payment: &Payment, sign: i64, sums: &mut Sums) {
    if payment.booked
        && let Some(account) = account(payment.state())
    {
        sums.add(account, payment.amount_sats.signed() * sign);
    }
}
