//! Unconfirmed payments: which may count at once, and from when.
//!
//! It is credit that the site gives: within its own limit and the member's,
//! only for what a quorum has seen without a doubt for a while, and only so
//! much for one machine in an hour. What counts is the whole payment and not the
//! price, since what goes beyond the price is the payer's to spend at once.

use dctrl_proto::v1::PaymentState::{Confirmed, Seen};
use dctrl_proto::v1::{Payment, Sats, Vend};

use crate::core::money::{self, DUST_SATS};
use crate::core::scope::Scope;
use crate::core::spent::Cap;
use crate::core::tables;
use crate::identity::{machine_records, members, responsibility};
use crate::money::payments::{keys, pending};
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{debts, tabs};
use crate::vending::vends::{is_open, missing_sats};

/// A minute of consensus time, milliseconds.
const MINUTE_MS: u64 = 60 * 1000;

/// Whether the payment counts now, though it is not deep.
pub(super) fn is_taken(scope: &Scope<'_>, vend: &Vend, payment: &Payment) -> bool {
    let due = from_ms(scope, vend, payment);
    let key = keys::at_risk(&vend.machine_id);
    due.is_some_and(|due_ms| due_ms <= scope.time_ms())
        && cap(scope).allows(scope, &key, scope.time_ms(), payment.amount_sats)
        && operators_cap(scope, vend)
            .is_none_or(|(cap, key)| cap.allows(scope, &key, scope.time_ms(), payment.amount_sats))
}

/// Counts the payment against its machine's cap.
pub(super) fn take(scope: &mut Scope<'_>, vend: &Vend, payment: &Payment) {
    let key = keys::at_risk(&vend.machine_id);
    cap(scope).add(scope, key, payment.amount_sats);
    if let Some((cap, key)) = operators_cap(scope, vend) {
        cap.add(scope, key, payment.amount_sats);
    }
}

/// An operator can register any number of machines, so all of them share a cap for the day, too.
fn operators_cap(scope: &Scope<'_>, vend: &Vend) -> Option<(Cap, Vec<u8>)> {
    responsibility::is_enforced(&scope.view()).then(|| {
        let site = tables::must(machine_records::find(scope, &vend.machine_id)).site;
        let operator_id = responsibility::for_site(scope, &site);
        let limit = debts::of(&scope.view(), &operator_id).limit_sats;
        let cap = members::limits::cap(limit.unwrap_or_default());
        (
            cap,
            keys::at_risk(&format!("operator/{operator_id}").into()),
        )
    })
}

/// When the first of a vend's payments may count; 0 if none will by itself.
pub(super) fn recheck_at_ms(scope: &Scope<'_>, vend: &Vend) -> u64 {
    if scope.policy().zero_conf_sats_max == Sats::ZERO {
        return 0;
    }
    pending(scope, vend)
        .iter()
        .filter_map(|payment| from_ms(scope, vend, payment))
        .filter(|due_ms| *due_ms > scope.time_ms())
        .min()
        .unwrap_or_default()
}

/// From when the payment may count; `None` if only its depth counts.
fn from_ms(scope: &Scope<'_>, vend: &Vend, payment: &Payment) -> Option<u64> {
    let fits = matches!(payment.state(), Seen | Confirmed)
        && payment.trusted_since_ms > 0
        && !payment.coinbase
        && payment.amount_sats >= DUST_SATS
        && payment.amount_sats >= missing_sats(scope.policy(), vend)
        && is_open(vend.state())
        && scope.time_ms() < vend.expires_at_ms
        && payment.amount_sats <= sats_max(scope, vend);
    fits.then(|| payment.trusted_since_ms + money::zero_conf_wait_ms(scope.policy()))
}

/// Largest payment of this payer that counts unconfirmed.
fn sats_max(scope: &Scope<'_>, vend: &Vend) -> Sats {
    let machine = tables::must(machine_records::find(scope, &vend.machine_id));
    let site = money::site_zero_conf_sats_max(scope.policy(), &machine.site);
    let prepaid_balance = PrepaidBalance::of(vend);
    if prepaid_balance::debt_sats(scope, &prepaid_balance) > Sats::ZERO {
        return Sats::ZERO;
    }
    let PrepaidBalance::Tab(member_id) = &prepaid_balance else {
        return site;
    };
    let tab = tabs::tab(scope, member_id);
    match tab.zero_conf_sats_max {
        _ if tab.zero_conf_withdrawn => Sats::ZERO,
        Some(own) => own.min(site),
        None => site,
    }
}

fn cap(scope: &Scope<'_>) -> Cap {
    Cap {
        period_ms: MINUTE_MS,
        before: 60,
        sats_max: money::zero_conf_hour_sats_max(scope.policy()),
    }
}
