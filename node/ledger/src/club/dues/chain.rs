//! Payments to invoices' addresses, and whether the federation would know of one.

use dctrl_proto::v1::{Payment, PaymentState, Sats};

use super::money::{self, Way};
use super::{File, HOUR_MS, keys};
use crate::club::clubs;
use crate::core::keys::outpoint;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{books, payments, provisional};

/// Without a block for so long, it is the nodes that do not see them.
const GAP_MS_MAX: u64 = 3 * HOUR_MS;

/// The agreed tip is another one.
pub(crate) fn tip_moved(scope: &mut Scope<'_>) {
    if clubs::exist(scope) {
        let now_ms = scope.time_ms();
        if tables::read(scope, keys::TIP_MOVED).is_none_or(|at_ms: u64| now_ms - at_ms > GAP_MS_MAX)
        {
            scope.put(keys::TIP_STEADY.to_vec(), &now_ms);
        }
        scope.put(keys::TIP_MOVED.to_vec(), &now_ms);
    }
}

/// A block has come within the hour, and after a gap the nodes have had an hour to catch up.
pub(super) fn is_healthy(scope: &Scope<'_>) -> bool {
    let ago_ms = |key| tables::read(scope, key).map(|at_ms: u64| scope.time_ms() - at_ms);
    ago_ms(keys::TIP_MOVED).is_some_and(|ms| ms <= HOUR_MS)
        && ago_ms(keys::TIP_STEADY).is_some_and(|ms| ms >= HOUR_MS)
}

/// Brings books and invoices in line with a payment, which was as `before`.
pub(crate) fn follow(scope: &mut Scope<'_>, before: &Payment, payment: &Payment) {
    let reference = &payments::booking::reference(payment);
    let (id, sats) = (&payment.member_id, payment.amount_sats);
    let [from, to] =
        [before, payment].map(|one| payments::account(one.state()).filter(|_| one.booked));
    let key = outpoint(keys::COMING, payments::outpoint_of(payment));
    let came = Sats(tables::read(scope, &key).unwrap_or_default());
    let comes = if !payment.booked && payments::account(payment.state()).is_some() {
        sats
    } else {
        Sats::ZERO
    };
    if (from, came) == (to, comes) {
        // What a former member has paid too much can go onto their tab now.
        let became_final = payment.state() == PaymentState::Final && before.state != payment.state;
        if became_final && money::credit_sats(scope, id) > Sats::ZERO {
            super::review(scope, id);
        }
        return;
    }
    let mut file = File::of(scope, id);
    file.membership.coming_sats = file.membership.coming_sats - came + comes;
    match comes {
        Sats::ZERO => scope.delete(key),
        _ => scope.put(key, &comes.0),
    }
    match (from, to) {
        (None, Some(to)) => {
            provisional::begin(scope, payment);
            books::transfer(scope, reference, "for dues", to, &money::credit(id), sats);
        }
        (Some(from), Some(to)) => {
            books::transfer(scope, reference, "moved in the chain", to, from, sats)
        }
        (Some(from), None) => take_back(scope, &mut file, payment, from),
        (None, None) => {}
    }
    file.close(scope);
}

/// Takes a vanished payment out of the member's prepaid dues, and reopens the invoices that it paid.
fn take_back(scope: &mut Scope<'_>, file: &mut File, payment: &Payment, from: &str) {
    let reference = &payments::booking::reference(payment);
    let (id, sats) = (&payment.member_id, payment.amount_sats);
    let (credit, text) = (money::credit(id), "gone from the chain");
    let takes_shares = provisional::is_traced(&scope.view(), payment);
    let unused = match takes_shares {
        true => provisional::sats_of(scope, &credit, payment),
        false => money::credit_sats(scope, id),
    };
    provisional::reversal::reverse(scope, payment, credit.clone(), |scope| {
        money::reopen(
            scope,
            file,
            Way::Bitcoin { takes_shares },
            sats.saturating_sub(unused).0,
        );
        let found = sats.min(money::credit_sats(scope, id));
        books::transfer(scope, reference, text, &credit, from, found);
        if found < sats {
            let tab = PrepaidBalance::tab(id);
            prepaid_balance::take_back(scope, reference, text, from, &tab, sats - found);
        }
    });
}
