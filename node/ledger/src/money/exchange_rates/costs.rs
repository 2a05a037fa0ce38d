//! Prices in satoshi or in a currency, wherever they stand.

use dctrl_proto::currency::{DECIMALS_MAX, amount_in, decimals_of};
use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{Cost, Refusal, Sats};

use crate::StateRead;
use crate::core::money::SATS_MAX;
use crate::core::refuse::{ensure, invalid, precond, unavailable};
use crate::core::scope::View;
use crate::core::{address, ids};
use crate::money::exchange_rates::{keys, rates};
use crate::money::wallet;

/// What a contract asks for a month at most, in sats or minor units: so no invoice overflows.
pub(crate) const MONTH_MAX: u64 = 10_000_000_000;

/// Refuses what is no price.
pub(crate) fn check<'c>(at: &str, cost: Option<&'c Cost>) -> Result<&'c Cost, Refusal> {
    let cost = cost.filter(|cost| cost.sats == Sats::ZERO || cost.fiat.is_none());
    let cost = cost.ok_or_else(|| invalid(at, reason!("product.price/unit")))?;
    check_price(&format!("{at}."), "", Some(&cost.price()))?;
    Ok(cost)
}

/// In whatever it is counted.
pub(crate) fn units(cost: &Cost) -> u64 {
    cost.fiat
        .as_ref()
        .map_or(cost.sats.0, |fiat| fiat.minor_units)
}

/// Refuses a currency of which no node reports a rate: nothing could be sold for it.
pub(crate) fn require_known(state: &dyn StateRead, at: &str, cost: &Cost) -> Result<(), Refusal> {
    let Some(fiat) = &cost.fiat else {
        return require_sats(state);
    };
    ensure(
        state.get(&keys::price_votes(&fiat.currency)).is_some() || wallet::is_optional(state),
        || {
            invalid(
                format!("{at}.fiat.currency"),
                reason!("currency.unknown", currency = fiat.currency),
            )
        },
    )
}

/// Refuses a price in sats in a federation that has no bitcoin.
pub(crate) fn require_sats(state: &dyn StateRead) -> Result<(), Refusal> {
    ensure(address::has_wallet(state), || {
        invalid("price", reason!("price.currency"))
    })
}

/// What prices are compared in.
#[derive(Clone, Copy)]
pub(crate) enum Unit<'c> {
    Sats,
    /// The smallest unit of this currency. Prices in anything else do not count.
    Currency(&'c str),
}

impl Unit<'_> {
    pub(crate) fn value(self, view: &View<'_>, price: &Price) -> Option<u64> {
        match (self, price) {
            (Self::Sats, _) => in_sats(view, price).ok().map(|sats| sats.0),
            (Self::Currency(currency), Price::PriceFiat(fiat)) => {
                amount_in(fiat, currency).map(u64::from)
            }
            (Self::Currency(_), Price::PriceSats(_)) => None,
        }
    }
}

/// What it is now.
pub(crate) fn in_sats(view: &View<'_>, price: &Price) -> Result<Sats, Refusal> {
    let fiat = match price {
        Price::PriceSats(sats) => return Ok(Sats(*sats)),
        Price::PriceFiat(fiat) => fiat,
    };
    let currency = &fiat.currency;
    let rate = rates::fresh_median(view, currency)
        .ok_or_else(|| unavailable(reason!("price.stale/old", currency)))?;
    rates::in_sats(fiat, rate, view.policy().price_spread_bps)
        .ok_or_else(|| precond(reason!("product.price/too_large")))
}

/// Checks a price in itself. Its fields begin with `at`, and those of its forms with `form` then.
pub(crate) fn check_price(at: &str, form: &str, price: Option<&Price>) -> Result<(), Refusal> {
    let positive = |field: &str, holds: bool| {
        ensure(holds, || {
            invalid(format!("{at}{field}"), reason!("product.price/range"))
        })
    };
    match price {
        Some(Price::PriceSats(sats)) => {
            positive(&format!("{form}sats"), (1..=SATS_MAX.0).contains(sats))
        }
        Some(Price::PriceFiat(fiat)) => {
            ids::currency(&format!("{at}{form}fiat.currency"), &fiat.currency)?;
            ensure(decimals_of(fiat) <= DECIMALS_MAX, || {
                let field = format!("{at}{form}fiat.decimals");
                invalid(field, reason!("product.price/decimals", max = DECIMALS_MAX))
            })?;
            positive(&format!("{form}fiat.minor_units"), fiat.minor_units > 0)
        }
        None => positive("price", false),
    }
}
