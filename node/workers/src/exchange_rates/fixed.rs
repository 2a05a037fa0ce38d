//! Rates that the operator fixes, such as `EUR:60000.50`.

use std::str::FromStr;

use dctrl_proto::decimal::{has_two_readings, minor_units};

use super::decimals::RATE_DECIMALS;

/// A rate that never changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FixedRate {
    /// ISO 4217, three capital letters.
    pub currency: String,
    /// Hundredths of the currency's unit for one bitcoin.
    pub minor_per_bitcoin: u64,
}

/// Why text is not a fixed rate.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FixedRateError {
    /// The text does not have the form of a rate.
    #[error(
        "{0:?} is not a rate: write what one bitcoin costs, such as EUR:60000.50 or JPY:10000000 \
     (EUR=6000050 is the same in hundredths)"
    )]
    Malformed(String),
    /// Its separator could mark thousands or decimals.
    #[error(
        "{0:?} can be read in two ways: write the amount without a separator for thousands, such as EUR:60000"
    )]
    Ambiguous(String),
}

impl FromStr for FixedRate {
    type Err = FixedRateError;

    /// `CURRENCY:UNITS`, or `CURRENCY=HUNDREDTHS` whatever the currency.
    fn from_str(text: &str) -> Result<Self, FixedRateError> {
        let error = || FixedRateError::Malformed(text.to_owned());
        let (currency, price) = text.split_once([':', '=']).ok_or_else(error)?;
        let (currency, price) = (currency.trim(), price.trim());
        if has_two_readings(price) {
            return Err(FixedRateError::Ambiguous(text.to_owned()));
        }
        let in_units = text.contains(':');
        let minor_per_bitcoin = if in_units {
            minor_units(price, RATE_DECIMALS).map_err(|_| error())?
        } else {
            price.parse().map_err(|_| error())?
        };
        if !is_currency(currency) || minor_per_bitcoin == 0 {
            return Err(error());
        }
        Ok(Self {
            currency: currency.to_owned(),
            minor_per_bitcoin,
        })
    }
}

/// Whether this is a currency code.
pub(super) fn is_currency(text: &str) -> bool {
    text.len() == 3 && text.bytes().all(|byte| byte.is_ascii_uppercase())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rate_that_can_be_read_in_two_ways_is_refused() {
        for text in ["EUR:60.000", "EUR:60,000", "USD: 100.500", "EUR=6.000"] {
            assert!(
                matches!(text.parse::<FixedRate>(), Err(FixedRateError::Ambiguous(_))),
                "{text}"
            );
        }
        assert_eq!(fixed("EUR:60000.000"), Some(("EUR".to_owned(), 6_000_000)));
    }

    fn fixed(text: &str) -> Option<(String, u64)> {
        let rate = text.parse::<FixedRate>().ok()?;
        Some((rate.currency, rate.minor_per_bitcoin))
    }

    #[test]
    fn a_fixed_rate_is_in_units_or_in_hundredths_whatever_the_currency() {
        for (text, currency, hundredths) in [
            ("EUR:60000.50", "EUR", 6_000_050),
            ("EUR=6000050", "EUR", 6_000_050),
            ("JPY:10000000", "JPY", 1_000_000_000),
            ("JPY=1000000000", "JPY", 1_000_000_000),
            ("KWD: 18000.125", "KWD", 1_800_012),
        ] {
            let expected = Some((currency.to_owned(), hundredths));
            assert_eq!(fixed(text), expected, "{text}");
        }
    }

    #[test]
    fn what_could_be_another_rate_is_refused() {
        for text in [
            "EUR",
            "EUR=",
            "EUR=0",
            "EUR=-1",
            "eur=1",
            "EURO=1",
            "=1",
            "EUR=6e6",
            "EUR=1.5",
            "EUR:",
            "EUR:0",
            "EUR:60,000",
            "EUR:60000:5",
            "EUR:5=6",
            "EUR=5:6",
            ":1",
        ] {
            assert_eq!(fixed(text), None, "{text}");
        }
    }
}
