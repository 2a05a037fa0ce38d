//! Parses the price of a product, in satoshi or in a currency.

use dctrl_proto::{
    currency::{DECIMALS, decimals},
    v1::{FiatPrice, product::Price},
};

use super::{Number, bitcoin_unit, number::Unclear, sats, unit_of, visible};

/// A price: `1500`, `0.00002 BTC`, `EUR:2.50`, `JPY:500`, `KWD:1.250`.
///
/// The part behind the decimal mark has all digits of the currency, or two,
/// since that is how every currency was written before.
///
/// # Errors
/// What is wrong with it, and how to write it.
pub fn price(text: &str) -> Result<Price, String> {
    let shown = visible(text);
    let (number, unit) = unit_of(&shown);
    if unit.is_empty() || bitcoin_unit(unit).is_some() {
        return sats(text).map(|sats| Price::PriceSats(sats.0));
    }
    if unit.len() != 3 || !unit.bytes().all(|byte| byte.is_ascii_uppercase()) {
        return Err(t!("price-is-no-price-write", shown = shown));
    }
    let places = decimals(unit);
    let wrong = || {
        let example = example(unit, places);
        match places {
            0 => t!(
                "price-is-no-price-has",
                shown = shown,
                unit = unit,
                example = example
            ),
            _ => t!(
                "price-is-no-price-has-decimals",
                shown = shown,
                unit = unit,
                example = example,
                count = places
            ),
        }
    };
    let amount = Number::read(number, places as usize).map_err(|unclear| match unclear {
        Unclear::NoNumber => wrong(),
        Unclear::TwoWays { whole, fraction } => {
            t!(
                "price-it-could-be-or",
                whole = whole,
                fraction = fraction,
                problem = wrong()
            )
        }
    })?;
    let written = u32::try_from(amount.fraction.len()).map_err(|_| wrong())?;
    let digits = amount.fraction.trim_end_matches('0');
    if ![0, DECIMALS, places].contains(&written) || digits.len() > places as usize {
        return Err(wrong());
    }
    // In hundredths wherever they will do: a program that knows no other decimals
    // would take 500 yen for 5, and store them so.
    let stored = if digits.len() <= DECIMALS as usize {
        DECIMALS
    } else {
        places
    };
    let minor_units = format!("{}{digits:0<1$}", amount.whole, stored as usize);
    Ok(Price::PriceFiat(FiatPrice {
        currency: unit.to_owned(),
        minor_units: minor_units.parse().map_err(|_| wrong())?,
        decimals: (stored != DECIMALS).then_some(stored),
    }))
}

/// Three units and a half, as far as the currency has halves.
fn example(currency: &str, places: u32) -> String {
    match places {
        0 => format!("{currency}:500"),
        _ => format!("{currency}:2.{:0<1$}", 5, places as usize),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fiat(currency: &str, minor_units: u64, decimals: Option<u32>) -> Result<Price, String> {
        Ok(Price::PriceFiat(FiatPrice {
            currency: currency.into(),
            minor_units,
            decimals,
        }))
    }

    #[test]
    fn prices_are_read_in_sats_or_in_a_currency() {
        for (text, sats) in [
            ("1500", 1500),
            ("1,500", 1500),
            ("1,500 sats", 1500),
            ("0.00001500 BTC", 1500),
            ("BTC:0.000015", 1500),
        ] {
            assert_eq!(price(text), Ok(Price::PriceSats(sats)), "{text}");
        }
        for text in ["EUR:2.50", "EUR 2.50", "2.50 EUR", "EUR:2,50"] {
            assert_eq!(price(text), fiat("EUR", 250, None), "{text}");
        }
        assert_eq!(price("EUR:3"), fiat("EUR", 300, None));
        assert_eq!(price("EUR:1,250.00"), fiat("EUR", 125_000, None));
    }

    #[test]
    fn a_currency_has_the_decimals_that_it_has() {
        for (text, currency, minor_units, decimals) in [
            ("JPY:500", "JPY", 50_000, None),
            ("JPY 1,500", "JPY", 150_000, None),
            ("JPY:500.00", "JPY", 50_000, None),
            ("KWD:1.250", "KWD", 125, None),
            ("KWD:1.25", "KWD", 125, None),
            ("KWD:2", "KWD", 200, None),
            ("KWD:1.255", "KWD", 1_255, Some(3)),
            ("CLF:0.0120", "CLF", 120, Some(4)),
        ] {
            let expected = fiat(currency, minor_units, decimals);
            assert_eq!(price(text), expected, "{text}");
        }
        let refusal = price("JPY:500.50").unwrap_err();
        assert!(
            refusal.contains("JPY has no decimals, write `JPY:500`"),
            "{refusal}"
        );
        let refusal = price("KWD:1.2505").unwrap_err();
        assert!(
            refusal.contains("KWD has 3 decimals, write `KWD:2.500`"),
            "{refusal}"
        );
    }

    #[test]
    fn a_price_that_could_be_misread_is_refused() {
        for text in [
            "-1",
            "1.5",
            "1.500",
            "EUR:2.5",
            "EUR:-2.50",
            "eur:2.50",
            "EUR:",
            "EUR:2.",
            "",
            "1e3",
            "EUR:1.250",
            "KWD:1,250",
            "JPY:1.500",
            "EURO:2.50",
            "€2.50",
            "EUR:2.505",
        ] {
            assert!(price(text).is_err(), "{text}");
        }
    }
}
