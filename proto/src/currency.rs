//! How many decimals the currencies have (ISO 4217), and the units of prices and rates.
//!
//! A rate is in hundredths of the currency's unit for one bitcoin, whatever the
//! currency. A price says how many decimals it has, and has two if it does
//! not: that is how prices were stored before they could say it.

use crate::v1::{FiatPrice, Product, Vend, product::Price};

/// Decimals of rates, and of prices that do not say how many they have.
pub const DECIMALS: u32 = 2;
/// Most decimals of a price; no currency has more than four.
pub const DECIMALS_MAX: u32 = 8;

/// The currencies of ISO 4217 whose unit is not divided into hundredths.
const OTHERS: [(u32, &[&str]); 3] = [
    (
        0,
        &[
            "BIF", "CLP", "DJF", "GNF", "ISK", "JPY", "KMF", "KRW", "PYG", "RWF", "UGX", "UYI",
            "VND", "VUV", "XAF", "XOF", "XPF",
        ],
    ),
    (3, &["BHD", "IQD", "JOD", "KWD", "LYD", "OMR", "TND"]),
    (4, &["CLF", "UYW"]),
];

/// The decimals of a currency; [`DECIMALS`] for a code that ISO 4217 does not
/// know, such as a club's own.
#[must_use]
pub fn decimals(currency: &str) -> u32 {
    OTHERS
        .iter()
        .find(|(_, codes)| codes.contains(&currency))
        .map_or(DECIMALS, |(decimals, _)| *decimals)
}

/// How many decimals a price's `minor_units` have. The generated getter says 0
/// if none are given, which is wrong here.
#[must_use]
pub fn decimals_of(price: &FiatPrice) -> u32 {
    price.decimals.unwrap_or(DECIMALS)
}

impl Vend {
    /// Whether the vend was paid with coins and notes instead of sats.
    #[must_use]
    pub fn is_paid_in_cash(&self) -> bool {
        self.cash.as_ref().is_some_and(|cash| cash.paid)
    }

    /// Whether it has a price in sats.
    #[must_use]
    pub fn takes_bitcoin(&self) -> bool {
        self.price_sats > crate::v1::Sats::ZERO || !self.address.is_empty() || self.posted.is_none()
    }

    /// Whether it was paid in the site's currency: in cash, or from a site account.
    #[must_use]
    pub fn is_paid_in_currency(&self) -> bool {
        self.is_paid_in_cash() || self.charge.is_some()
    }
}

impl FiatPrice {
    /// An amount in the smallest unit of a currency.
    #[must_use]
    pub fn of(currency: &str, amount: u64) -> Self {
        Self {
            currency: currency.to_owned(),
            minor_units: amount,
            decimals: Some(decimals(currency)).filter(|decimals| *decimals != DECIMALS),
        }
    }
}

/// What a product costs in coins and notes, in their smallest unit. Nothing unless its price is in
/// their currency.
#[must_use]
pub fn cash_price(product: &Product, currency: &str) -> Option<u32> {
    let Some(Price::PriceFiat(price)) = &product.price else {
        return None;
    };
    amount_in(price, currency)
}

/// A price in the smallest unit of `currency`, rounded up. Nothing if it is in another currency.
#[must_use]
pub fn amount_in(price: &FiatPrice, currency: &str) -> Option<u32> {
    let units = price
        .minor_units
        .checked_mul(10_u64.pow(decimals(currency)))?;
    let units = u32::try_from(units.div_ceil(10_u64.checked_pow(decimals_of(price))?)).ok()?;
    (price.currency == currency && units > 0).then_some(units)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// All of ISO 4217 that has no two decimals.
    #[test]
    fn currencies_have_the_decimals_of_the_standard() {
        const STANDARD: &str = "BHD 3, BIF 0, CLF 4, CLP 0, DJF 0, GNF 0, IQD 3, ISK 0, JOD 3, \
            JPY 0, KMF 0, KRW 0, KWD 3, LYD 3, OMR 3, PYG 0, RWF 0, TND 3, UGX 0, UYI 0, UYW 4, \
            VND 0, VUV 0, XAF 0, XOF 0, XPF 0";
        let standard = STANDARD.split(", ").map(|one| one.split_once(' ').unwrap());
        for (currency, expected) in standard.clone() {
            assert_eq!(decimals(currency).to_string(), expected, "{currency}");
        }
        let known = OTHERS.iter().map(|(_, codes)| codes.len());
        assert_eq!(known.sum::<usize>(), standard.count());
        for currency in ["EUR", "USD", "CHF", "HUF", "MGA", "ZZZ"] {
            assert_eq!(decimals(currency), 2, "{currency}");
        }
    }

    #[test]
    fn a_price_that_does_not_say_it_has_two_decimals_whatever_the_currency() {
        let price = |decimals| FiatPrice {
            currency: "JPY".into(),
            minor_units: 500,
            decimals,
        };
        assert_eq!(decimals_of(&price(None)), 2);
        assert_eq!(decimals_of(&price(Some(0))), 0);
    }
}
