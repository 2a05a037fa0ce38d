//! Reads the query string, including numbers and prices from GET forms.

use std::convert::Infallible;

use axum::{extract::FromRequestParts, http::request::Parts};
use dctrl_proto::{
    currency::{DECIMALS, decimals},
    decimal::minor_units,
    v1::{Cost, FiatPrice, Refusal, RefusalCode, Sats},
};
use dctrl_ui::format::number::decimal;

/// The parameters of the query string.
#[derive(Clone)]
pub(crate) struct QueryParams(Vec<(String, String)>);

impl<S: Sync> FromRequestParts<S> for QueryParams {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        Ok(Self::parse(parts.uri.query().unwrap_or_default()))
    }
}

impl QueryParams {
    pub(crate) fn parse(query: &str) -> Self {
        Self(
            form_urlencoded::parse(query.as_bytes())
                .into_owned()
                .collect(),
        )
    }

    /// All names with their values.
    pub(crate) fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// The query string with some values replaced. An empty value removes the parameter.
    pub(crate) fn with(&self, changes: &[(&str, &str)]) -> String {
        let kept = self
            .pairs()
            .filter(|(name, _)| changes.iter().all(|(changed, _)| changed != name));
        let changes = changes
            .iter()
            .copied()
            .filter(|(_, value)| !value.is_empty());
        form_urlencoded::Serializer::new(String::new())
            .extend_pairs(kept)
            .extend_pairs(changes)
            .finish()
    }

    /// The value of a field, or empty if it is missing.
    pub(crate) fn text(&self, name: &str) -> &str {
        self.0
            .iter()
            .find(|(one, _)| one == name)
            .map_or("", |(_, value)| value.trim())
    }

    /// Reads a field as an id. It is lower-cased, because phones capitalise the first letter.
    pub(crate) fn id<Id: From<String>>(&self, name: &str) -> Id {
        self.text(name).to_lowercase().into()
    }

    /// Reads a number as minor units with the given decimals. An empty field is 0.
    pub(crate) fn number<N: TryFrom<u64>>(&self, name: &str, decimals: u32) -> Result<N, Refusal> {
        let text = &self.text(name).replace(',', ".");
        let fraction = text
            .split_once('.')
            .map_or("", |(_, fraction)| fraction.trim_end_matches('0'));
        let units = match text.trim_matches(['0', '.']) {
            "" => Some(0),
            _ => u8::try_from(decimals)
                .ok()
                .and_then(|decimals| minor_units(text, decimals).ok()),
        };
        let number = units
            .filter(|_| {
                fraction.len() <= decimals as usize
                    && (decimals >= 3 || !dctrl_proto::decimal::has_two_readings(text))
            })
            .and_then(|units| units.try_into().ok());
        number.ok_or_else(|| {
            let message = t!(
                "query-does-not-fit-here",
                decimals = decimals,
                text = format!("{text:.20}")
            );
            Refusal::field(RefusalCode::Invalid, "form.number", name, message)
        })
    }

    /// Reads an amount in `currency`, or in sats if that is empty. An empty field is `None`.
    pub(crate) fn cost(&self, name: &str, currency: &str) -> Result<Option<Cost>, Refusal> {
        let decimal_places = if currency.is_empty() {
            0
        } else {
            decimals(currency)
        };
        let units = self.number(name, decimal_places)?;
        let fiat = FiatPrice {
            currency: currency.to_owned(),
            minor_units: units,
            decimals: (decimal_places != DECIMALS).then_some(decimal_places),
        };
        let cost = if currency.is_empty() {
            Cost {
                sats: Sats(units),
                fiat: None,
            }
        } else {
            Cost {
                sats: Sats::ZERO,
                fiat: Some(fiat),
            }
        };
        Ok((!self.text(name).is_empty()).then_some(cost))
    }
}

/// The amount and the currency of a price, in the form that [`QueryParams::cost`] reads.
pub(crate) fn typed(cost: &Cost) -> (String, &str) {
    cost.fiat.as_ref().map_or_else(
        || (cost.sats.to_string(), ""),
        |fiat| {
            (
                decimal(fiat.minor_units, dctrl_proto::currency::decimals_of(fiat)),
                &fiat.currency,
            )
        },
    )
}

/// Finds one field in a URL-encoded form or query string.
pub(crate) fn field(text: &[u8], name: &str) -> Option<String> {
    let mut fields = form_urlencoded::parse(text);
    let found = fields.find(|(key, _)| key == name);
    found.map(|(_, value)| value.into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_read_exactly_or_refused() {
        let read = |text: &str, decimals| {
            QueryParams(vec![("n".into(), text.into())])
                .number::<u32>("n", decimals)
                .ok()
        };
        assert_eq!(
            [
                read("12.5", 1),
                read(" 2.50 ", 2),
                read("", 0),
                read("0.0", 1),
                read("100", 0)
            ],
            [125, 250, 0, 0, 100].map(Some)
        );
        assert_eq!(
            [
                read("12.55", 1),
                read("-1", 0),
                read("x", 0),
                read("9999999999", 0)
            ],
            [None; 4]
        );
    }
}
