//! Formats single values for a terminal: amounts, ids, times and states.

use dctrl_proto::{
    currency::{DECIMALS, DECIMALS_MAX, decimals, decimals_of},
    v1::{FiatPrice, PaymentState, Rate, Sats, SignedSats, VendState, product},
};

use super::safe::shortened;
use crate::format::{date, number};

/// Hexadecimal digits of an id that are shown.
const SHORT_DIGITS: usize = 10;

/// A number with thousands separators: `1,234,567`.
#[must_use]
pub fn grouped(number: i64) -> String {
    let sign = if number < 0 { "-" } else { "" };
    format!("{sign}{}", number::grouped_by(number.unsigned_abs(), ','))
}

/// A sentence that pages show, too, with its amounts written as in a terminal.
#[must_use]
pub fn plain(sentence: &str) -> String {
    sentence.replace('\u{202f}', ",").replace('\u{a0}', " ")
}

/// An amount in satoshi: `1,500 sats`.
#[must_use]
pub fn sats(amount: Sats) -> String {
    format!("{} sats", grouped(amount.saturating_signed().0))
}

/// A balance in satoshi: `-400 sats`.
#[must_use]
pub fn signed_sats(amount: SignedSats) -> String {
    format!("{} sats", grouped(amount.0))
}

/// The start of an id or hash in hexadecimal; `-` for an empty one.
#[must_use]
pub fn short(bytes: &[u8]) -> String {
    short_text(&hex::encode(bytes))
}

/// The start of a long id; `-` for an empty one.
#[must_use]
pub fn short_text(id: &str) -> String {
    shortened(or_dash(id), SHORT_DIGITS)
}

/// A text, or `-` for an empty one, so that a table keeps its columns.
#[must_use]
pub fn or_dash(text: &str) -> &str {
    if text.is_empty() { "-" } else { text }
}

/// Milliseconds since the Unix epoch as ISO 8601 in UTC; `-` for 0.
#[must_use]
pub fn time(ms: u64) -> String {
    match ms {
        0 => "-".to_owned(),
        1..=date::TIME_MS_MAX => date::timestamp(ms),
        _ => format!("{ms} ms"),
    }
}

/// The word that a person knows for an enum name: `PAYMENT_SEEN` is `PaymentSeen`.
#[must_use]
pub fn words(name: &str) -> String {
    name.split('_')
        .map(|word| {
            let (first, rest) = word.split_at(word.len().min(1));
            first.to_owned() + &rest.to_ascii_lowercase()
        })
        .collect()
}

/// A vend's state, such as `Dispensed`.
#[must_use]
pub fn vend_state(state: VendState) -> String {
    match state {
        VendState::Unspecified => "-".to_owned(),
        known => words(known.as_str_name()),
    }
}

/// A payment's state; a confirmed one names its depth: `Confirmed(2)`.
#[must_use]
pub fn payment_state(state: PaymentState, confirmations: u32) -> String {
    match state {
        PaymentState::Unspecified => "-".to_owned(),
        PaymentState::Confirmed => format!("Confirmed({confirmations})"),
        known => words(known.as_str_name()),
    }
}

/// A product's price: `1,500 sats` or `EUR 2.50`.
#[must_use]
pub fn price(price: Option<&product::Price>) -> String {
    match price {
        None => "-".to_owned(),
        Some(product::Price::PriceSats(amount)) => sats(Sats(*amount)),
        Some(product::Price::PriceFiat(fiat)) => fiat_price(fiat),
    }
}

/// With the decimals of the currency, or more if the price has them.
fn fiat_price(price: &FiatPrice) -> String {
    let amount = match decimals_of(price) {
        places @ 0..=DECIMALS_MAX => decimal(price.minor_units, places, decimals(&price.currency)),
        // No ledger stores such a price.
        absurd => format!("{}e-{absurd}", price.minor_units),
    };
    format!("{} {amount}", price.currency)
}

/// What a bitcoin costs, in the hundredths of the protocol and as people say it.
#[must_use]
pub fn rate(rate: &Rate) -> String {
    let hundredths = i64::try_from(rate.minor_per_bitcoin).unwrap_or(i64::MAX);
    let price = decimal(rate.minor_per_bitcoin, DECIMALS, decimals(&rate.currency));
    format!(
        "{currency} {} hundredths for one bitcoin ({currency} {price})",
        grouped(hundredths),
        currency = rate.currency,
    )
}

/// `units` of 10^-`places`, with `shown` digits behind the point or as many more
/// as it takes.
fn decimal(units: u64, places: u32, shown: u32) -> String {
    let (whole, fraction) = number::split(units, places);
    let shown = shown as usize;
    let fraction = fraction.trim_end_matches('0');
    if fraction.is_empty() && shown == 0 {
        return whole.to_string();
    }
    format!("{whole}.{fraction:0<shown$}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_grouped_by_three_from_the_right() {
        let shown: Vec<String> = [0, 999, 1000, -1500, 20_999_999, i64::MIN]
            .into_iter()
            .map(grouped)
            .collect();
        assert_eq!(
            shown,
            [
                "0",
                "999",
                "1,000",
                "-1,500",
                "20,999,999",
                "-9,223,372,036,854,775,808"
            ]
        );
    }

    #[test]
    fn ids_are_cut_at_whole_characters() {
        assert_eq!(short(&[0xab; 32]), "ababababab…");
        assert_eq!(short_text("vend-1"), "vend-1");
        assert_eq!(short_text("ééééééééééé"), "éééééééééé…");
        assert_eq!(short(&[]), "-");
    }

    #[test]
    fn times_are_iso_in_utc_and_never_panic() {
        assert_eq!(time(951_782_400_123), "2000-02-29T00:00:00.123Z");
        assert_eq!(time(0), "-");
        assert_eq!(time(u64::MAX), "18446744073709551615 ms");
    }

    #[test]
    fn states_have_the_words_of_the_product() {
        assert_eq!(vend_state(VendState::PaymentSeen), "PaymentSeen");
        assert_eq!(vend_state(VendState::PaidLate), "PaidLate");
        assert_eq!(payment_state(PaymentState::Confirmed, 2), "Confirmed(2)");
        assert_eq!(payment_state(PaymentState::Reorged, 0), "Reorged");
    }

    #[test]
    fn prices_name_their_unit() {
        let fiat = FiatPrice {
            currency: "EUR".to_owned(),
            minor_units: 250,
            decimals: None,
        };
        assert_eq!(price(Some(&product::Price::PriceFiat(fiat))), "EUR 2.50");
        assert_eq!(price(Some(&product::Price::PriceSats(1500))), "1,500 sats");
    }

    #[test]
    fn a_price_has_the_decimals_of_its_currency_however_it_was_stored() {
        for (currency, minor_units, decimals, expected) in [
            ("EUR", 5, None, "EUR 0.05"),
            ("EUR", 2_500, Some(3), "EUR 2.50"),
            ("JPY", 500, Some(0), "JPY 500"),
            ("JPY", 50_000, None, "JPY 500"),
            ("JPY", 50_050, None, "JPY 500.5"),
            ("KWD", 1_250, Some(3), "KWD 1.250"),
            ("KWD", 125, None, "KWD 1.250"),
            ("EUR", 7, Some(u32::MAX), "EUR 7e-4294967295"),
        ] {
            let fiat = FiatPrice {
                currency: currency.to_owned(),
                minor_units,
                decimals,
            };
            let shown = price(Some(&product::Price::PriceFiat(fiat)));
            assert_eq!(shown, expected);
        }
    }

    #[test]
    fn a_rate_is_shown_as_it_is_sent_and_as_people_say_it() {
        let shown = |currency: &str, minor_per_bitcoin| {
            rate(&Rate {
                currency: currency.to_owned(),
                minor_per_bitcoin,
                ..Rate::default()
            })
        };
        let euros = "EUR 6,000,050 hundredths for one bitcoin (EUR 60000.50)";
        assert_eq!(shown("EUR", 6_000_050), euros);
        let yen = "JPY 1,000,000,000 hundredths for one bitcoin (JPY 10000000)";
        assert_eq!(shown("JPY", 1_000_000_000), yen);
    }
}
