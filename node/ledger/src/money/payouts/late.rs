//! Coins that were paid to a wallet after it had been replaced.
//!
//! Those who hold its keys could pay into their own tab, take the coin back, and ask for a refund from
//! the new wallet. The nodes notice that a coin is gone only when a payout spends it. So balances are
//! not paid out until such coins have been swept.

use dctrl_proto::v1::{Outpoint, Payment, Refusal, Sats};

use super::{keys, rules::rules};
use crate::StateRead;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::money::{payments, wallet};

/// Late coins below this total block nothing, since dust is not worth sweeping.
const TOLERATED_SATS: u64 = 50_000;
/// This many coins exceed that total, however small they are.
const COINS_READ_MAX: usize = 200;

/// Called before a payment becomes a coin, to record it if its wallet has been replaced.
pub(super) fn note(scope: &mut Scope<'_>, payment: &Payment) {
    let outpoint = payments::outpoint_of(payment);
    if wallet::is_retired(scope, payment.address_index)
        && scope.get(&keys::coin(outpoint)).is_none()
    {
        scope.put(keys::late_coin(outpoint), &payment.amount_sats.0);
    }
}

/// Stops tracking a coin that was spent or has vanished.
pub(super) fn forget(scope: &mut Scope<'_>, outpoint: &Outpoint) {
    if scope.get(&keys::late_coin(outpoint)).is_some() {
        scope.delete(keys::late_coin(outpoint));
    }
}

/// Refuses to turn a balance into bitcoin while such coins wait. If their keys are lost, the operators
/// can lift this with `allow_uncovered`.
pub(crate) fn require_swept(view: &View<'_>) -> Result<(), Refusal> {
    if view.decided.wallets.is_none() || rules(view.genesis).allow_uncovered {
        return Ok(());
    }
    let late = view.state.scan(keys::LATE_COINS, None, COINS_READ_MAX);
    let sats: Sats = late
        .iter()
        .map(|(key, value)| Sats(tables::decode(key, value)))
        .sum();
    ensure(
        sats.0 < TOLERATED_SATS && late.len() < COINS_READ_MAX,
        || precond(reason!("payout.unswept", sats)),
    )
}
