//! What a bitcoin costs, as the federation agrees on it, and what a price in
//! a currency is in satoshi.

use dctrl_proto::currency::{DECIMALS, decimals_of};
use dctrl_proto::v1::{FiatPrice, PriceVotes, Rate, Sats};

use crate::core::money::SATS_MAX;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::money::exchange_rates::{keys, records};

/// Satoshi in one bitcoin.
const SATS_PER_BITCOIN: u128 = 100_000_000;
const BASIS_POINTS: u128 = 10_000;

/// The median of the nodes' fresh observations, in hundredths for one
/// bitcoin. A quorum must be fresh: with fewer, nodes that lie could move the
/// median out of the range of the honest ones.
pub(crate) fn fresh_median(view: &View<'_>, currency: &str) -> Option<u64> {
    let votes: PriceVotes = tables::read(view.state, &keys::price_votes(currency))?;
    let age_ms_max = u64::from(view.policy().price_age_ms_max);
    let mut fresh: Vec<u64> = votes
        .votes
        .iter()
        .filter(|vote| view.federation.has(vote.node))
        .filter(|vote| view.time_ms.saturating_sub(vote.at_ms) <= age_ms_max)
        .map(|vote| vote.minor_per_bitcoin)
        .collect();
    if fresh.len() < view.federation.quorum() {
        return None;
    }
    fresh.sort_unstable();
    Some(fresh[(fresh.len() - 1) / 2])
}

/// Brings the agreed rate in line with the fresh observations; emits it when it
/// changed. The rate before stays if too few observations are fresh.
pub(crate) fn agree(scope: &mut Scope<'_>, currency: &str) -> Option<Rate> {
    let median = fresh_median(&scope.view(), currency)?;
    let key = keys::rate(currency);
    if let Some(rate) = tables::read::<Rate>(scope, &key)
        && rate.minor_per_bitcoin == median
    {
        return Some(rate);
    }
    let rate = Rate {
        currency: currency.to_owned(),
        minor_per_bitcoin: median,
        height: scope.height(),
        agreed_at_ms: scope.time_ms(),
    };
    scope.put(key, &rate);
    scope.emit_record(records::rate(rate.clone()));
    Some(rate)
}

/// Drops the observations of nodes that have gone, and agrees anew.
pub(crate) fn realign(scope: &mut Scope<'_>) {
    let stored: Vec<(Vec<u8>, Vec<u8>)> = tables::walk(scope, keys::PRICE_VOTES).collect();
    for (key, value) in stored {
        let mut votes: PriceVotes = tables::decode(&key, &value);
        votes.votes.retain(|vote| scope.federation().has(vote.node));
        let currency = keys::parse_price_votes(&key).to_owned();
        if votes.votes.is_empty() {
            scope.delete(key);
        } else {
            scope.put(key, &votes);
        }
        agree(scope, &currency);
    }
}

/// A price in satoshi at a rate, with the spread, each rounded up; `None`
/// if it is more than there is. The rate is in hundredths of the currency's
/// unit, the price in the decimals that it says.
pub(crate) fn in_sats(
    price: &FiatPrice,
    minor_per_bitcoin: u64,
    spread_basis_points: u32,
) -> Option<Sats> {
    // The price and the rate as multiples of the same small part of the unit.
    let cost = u128::from(price.minor_units) * 10_u128.pow(DECIMALS);
    let scale = 10_u128.checked_pow(decimals_of(price))?;
    let rate = u128::from(minor_per_bitcoin).checked_mul(scale)?;
    let sats = (cost * SATS_PER_BITCOIN).div_ceil(rate);
    let factor = BASIS_POINTS + u128::from(spread_basis_points);
    let with_spread = sats.checked_mul(factor)?.div_ceil(BASIS_POINTS);
    u64::try_from(with_spread)
        .ok()
        .map(Sats)
        .filter(|sats| *sats <= SATS_MAX)
}

#[cfg(test)]
mod tests {
    use dctrl_proto::currency::DECIMALS_MAX;

    use super::*;

    fn price(currency: &str, minor_units: u64, decimals: Option<u32>) -> FiatPrice {
        FiatPrice {
            currency: currency.into(),
            minor_units,
            decimals,
        }
    }

    #[test]
    fn a_price_in_a_currency_is_rounded_up_to_whole_satoshi() {
        let price = |minor_units| price("EUR", minor_units, None);
        assert_eq!(in_sats(&price(250), 6_000_000, 0), Some(Sats(4167)));
        assert_eq!(in_sats(&price(300), 6_000_000, 0), Some(Sats(5000)));
        assert_eq!(in_sats(&price(300), 6_000_000, 100), Some(Sats(5050)));
        assert_eq!(in_sats(&price(250), 6_000_000, 1), Some(Sats(4168)));
        assert_eq!(in_sats(&price(u64::MAX), 1, u32::MAX), None);
        assert_eq!(in_sats(&price(1), u64::MAX, 0), Some(Sats(1)));
    }

    #[test]
    fn a_price_is_worth_the_same_in_whatever_decimals_it_is_written() {
        // 700 yen at 14,000,000 yen a bitcoin, and 1.5 dinars at 20,000.
        let (yen, dinars) = (1_400_000_000, 2_000_000);
        for decimals in 0..=DECIMALS_MAX {
            let stored = 700 * 10_u64.pow(decimals);
            let now = price("JPY", stored, Some(decimals));
            assert_eq!(in_sats(&now, yen, 0), Some(Sats(5_000)), "{decimals}");
        }
        assert_eq!(
            in_sats(&price("JPY", 70_000, None), yen, 0),
            Some(Sats(5_000))
        );
        let exact = price("KWD", 1_500, Some(3));
        assert_eq!(in_sats(&exact, dinars, 0), Some(Sats(7_500)));
        assert_eq!(
            in_sats(&price("KWD", 150, None), dinars, 0),
            Some(Sats(7_500))
        );
    }

    #[test]
    fn absurd_prices_and_rates_are_more_than_there_is_and_never_overflow() {
        for decimals in [None, Some(0), Some(DECIMALS_MAX), Some(u32::MAX)] {
            let most = price("EUR", u64::MAX, decimals);
            assert_eq!(in_sats(&most, 1, u32::MAX), None, "{decimals:?}");
        }
        let least = price("EUR", 1, Some(DECIMALS_MAX));
        assert_eq!(in_sats(&least, u64::MAX, 0), Some(Sats(1)));
    }
}
