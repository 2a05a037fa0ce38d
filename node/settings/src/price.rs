//! The price sources: rows of `[[price.source]]`.

use std::str::FromStr;

use dctrl_host::settings::{Key, Kind};
use dctrl_workers::exchange_rates::{
    FixedRate, FixedRateError, Shape, ShapeError, Source, TimeAt, TimeUnit, rate_decimals,
};
use serde::Deserialize;

/// Price sources.
#[derive(Debug, Clone, Deserialize)]
pub struct Price {
    /// Fixed rates, `CURRENCY:PRICE` of one bitcoin, or `CURRENCY=HUNDREDTHS`.
    #[serde(default)]
    pub fixed: Vec<String>,
    /// HTTP sources.
    #[serde(default)]
    pub source: Vec<PriceSource>,
    /// Seconds between polls.
    pub poll_s: u64,
    /// Oldest usable quote, milliseconds.
    pub age_ms_max: u64,
    /// Largest distance of a source from the median, basis points.
    pub spread_bps_max: u32,
}

/// One HTTP JSON price source.
#[derive(Debug, Clone, Deserialize)]
pub struct PriceSource {
    /// The name that alerts show.
    pub name: String,
    /// The URL to fetch.
    pub url: String,
    /// The response format.
    pub shape: String,
    /// JSON pointer (RFC 6901) to the price of one bitcoin, for `pointer`.
    #[serde(default)]
    pub pointer: String,
    /// JSON pointer to the time of the quote, for `pointer`; empty for none.
    #[serde(default)]
    pub time_pointer: String,
    /// The unit of that time: `s` or `ms`.
    pub time_unit: String,
    /// The ISO 4217 currency code.
    pub currency: String,
    /// Rescales the source's prices, which is rarely needed.
    pub decimals: u8,
}

/// An invalid row of `[[price.source]]`.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("price.source[{row}].{problem}")]
pub struct PriceSourceError {
    /// The row's index, counted from 0.
    pub row: usize,
    /// The key, and what is wrong with it.
    pub problem: ShapeError,
}

impl Price {
    /// Parses the fixed rates.
    pub fn fixed_rates(&self) -> Result<Vec<FixedRate>, FixedRateError> {
        self.fixed.iter().map(|text| text.parse()).collect()
    }

    /// Parses the HTTP sources.
    ///
    /// # Errors
    /// The first row whose keys do not fit each other.
    pub fn sources(&self) -> Result<Vec<Source>, PriceSourceError> {
        let rows = self.source.iter().enumerate();
        rows.map(|(row, source)| {
            let source = source.source();
            source.map_err(|problem| PriceSourceError { row, problem })
        })
        .collect()
    }
}

impl PriceSource {
    fn source(&self) -> Result<Source, ShapeError> {
        let shape = Shape::from_str(&self.shape)?;
        let time = TimeAt {
            pointer: self.time_pointer.clone(),
            unit: TimeUnit::from_str(&self.time_unit)?,
        };
        Ok(Source {
            name: self.name.clone(),
            url: self.url.clone(),
            shape,
            pointer: self.pointer.clone(),
            time: shape.time(time)?,
            currency: self.currency.clone(),
            decimals: rate_decimals(&self.currency, self.decimals),
        })
    }
}

/// The keys of a row.
pub(super) const SOURCE: &[Key] = &[
    Key::required("name", Kind::Text, "The source's name, as shown in alerts."),
    Key::required("url", Kind::Text, "The URL to fetch with GET."),
    Key::with_default(
        "shape",
        Kind::Choice(&["pointer", "kraken", "coinbase", "bitstamp"]),
        "pointer",
        "The response format: a known exchange's, or `pointer` for any other JSON.",
    ),
    Key::with_default(
        "pointer",
        Kind::Text,
        "",
        "For `pointer`: the JSON pointer (RFC 6901) to the price of one bitcoin.",
    ),
    Key::with_default(
        "time_pointer",
        Kind::Text,
        "",
        "For `pointer`: the JSON pointer to the rate's Unix timestamp. If empty, the time of \
         arrival is used. Of the known exchanges, only `bitstamp` supplies a timestamp.",
    ),
    Key::with_default(
        "time_unit",
        Kind::Choice(&["s", "ms"]),
        "s",
        "The timestamp's unit: seconds or milliseconds.",
    ),
    Key::required(
        "currency",
        Kind::Text,
        "The ISO 4217 currency code, such as EUR.",
    ),
    Key::with_default(
        "decimals",
        Kind::Integer { min: 0, max: 8 },
        "2",
        "Rescales the source's prices, which is rarely needed. Use 0 for a source that quotes in \
         cents. 2, or the currency's own number of decimals, changes nothing.",
    ),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_source_needs_no_decimals_and_the_true_ones_do_no_harm() {
        let scaled = |currency: &str, decimals| {
            let row = PriceSource {
                name: "a".to_owned(),
                url: "http://127.0.0.1/".to_owned(),
                shape: "coinbase".to_owned(),
                pointer: String::new(),
                time_pointer: String::new(),
                time_unit: "s".to_owned(),
                currency: currency.to_owned(),
                decimals,
            };
            row.source().map(|source| source.decimals)
        };
        assert_eq!(scaled("JPY", 0), scaled("JPY", 2));
        assert_eq!(scaled("KWD", 3), scaled("EUR", 2));
        assert_eq!(scaled("EUR", 0), Ok(0), "it answers in cents");
    }
}
