//! Parses amounts, prices, addresses and fob numbers as people type, copy or scan them.
//!
//! Everything that the program prints can be read back: `1,500 sats`, `EUR 2.50`, a BIP-21 URI, and
//! the upper-case text of a QR code. Ambiguous input is rejected with a message that shows both
//! readings.

mod amount;
mod field;
mod fob;
mod fob_format;
mod hours;
mod number;
mod payee;
mod price;
mod zone;

pub use amount::amount;
pub use field::{FieldReader, insert};
pub use fob::{Digits, fob};
pub use fob_format::{Conversion, FobFormat, Part};
pub use hours::{time, weekdays};
pub use payee::{AmountError, Payee, address, payee, recipient};
pub use price::price;
pub use zone::{zone, zones};

use bitcoin::{Amount, Denomination};
use dctrl_proto::v1::Sats;
use number::{Number, Unclear};

/// Decimals that an amount may have if its unit is larger than a satoshi.
const BITCOIN_DECIMALS: usize = 8;

/// An amount in satoshi: `1500`, `1,500 sats`, `0.000015 BTC`.
///
/// # Errors
/// What is wrong with it, and how to write it.
pub fn sats(text: &str) -> Result<Sats, String> {
    let text = visible(text);
    let (number, unit) = unit_of(&text);
    let wrong = || t!("parse-is-no-amount-write", text = text);
    let unit = if unit.is_empty() { "sat" } else { unit };
    let unit = bitcoin_unit(unit).ok_or_else(wrong)?;
    if unit == Denomination::Satoshi {
        return match Number::read(number, 0) {
            Ok(read) if read.is_whole() => read.whole.parse().map_err(|_| wrong()),
            Ok(_) => Err(t!("parse-is-no-whole-number", text = text, number = number)),
            Err(Unclear::TwoWays { whole, .. }) => Err(t!(
                "parse-could-be-satoshi-or",
                text = text,
                whole = whole,
                number = number
            )),
            Err(Unclear::NoNumber) => Err(wrong()),
        };
    }
    let read = Number::read(number, BITCOIN_DECIMALS).map_err(|unclear| match unclear {
        Unclear::NoNumber => wrong(),
        Unclear::TwoWays { whole, fraction } => t!(
            "parse-could-be-or-write",
            text = text,
            whole = whole,
            fraction = fraction
        ),
    })?;
    let amount = Amount::from_str_in(&read.to_string(), unit);
    amount
        .map(|amount| Sats(amount.to_sat()))
        .map_err(|_| t!("parse-is-too-large-or", text = text))
}

/// A unit of bitcoin by any of its usual names.
fn bitcoin_unit(name: &str) -> Option<Denomination> {
    match name {
        "XBT" => Some(Denomination::Bitcoin),
        // The sign for micro is there twice in Unicode.
        _ => name.replace(['µ', 'μ'], "u").parse().ok(),
    }
}

/// Splits the text into a number and the unit before or after it. A `:` may separate them.
fn unit_of(text: &str) -> (&str, &str) {
    let is_letter = char::is_alphabetic;
    let (unit, number) = if text.starts_with(is_letter) {
        let end = text.find(|sign| !is_letter(sign)).unwrap_or(text.len());
        text.split_at(end)
    } else {
        let (number, unit) = text.split_at(text.find(is_letter).unwrap_or(text.len()));
        (unit, number)
    };
    let number = number.trim();
    (number.strip_prefix(':').unwrap_or(number).trim(), unit)
}

/// The text without what is not seen: spaces around it, and the marks of width
/// and direction that come along from web pages and messengers.
fn visible(text: &str) -> String {
    let is_hidden = |sign: &char| matches!(sign, '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}');
    let seen: String = text.chars().filter(|sign| !is_hidden(sign)).collect();
    seen.trim().to_owned()
}

#[cfg(test)]
mod tests {
    use dctrl_proto::{
        currency,
        v1::{FiatPrice, product::Price},
    };

    use super::*;
    use crate::{format::money, terminal::text};

    #[test]
    fn satoshi_are_read_as_they_are_written_everywhere() {
        for text in [
            "250000",
            "250,000",
            "250 000",
            "250\u{a0}000",
            "250\u{2009}000",
            "250\u{202f}000",
            "250_000",
            "25_0000",
            "250'000",
            "250,000 sats",
            " 250000sat ",
            "0.0025 BTC",
            "0.00250000 btc",
            "0,00250000 BTC",
            "2.5 mBTC",
            "2500 bits",
            "2,500.00 µBTC",
            "BTC 0.0025",
            "\u{200e}250000\u{200b}",
        ] {
            assert_eq!(sats(text), Ok(Sats(250_000)), "{text}");
        }
        assert_eq!(sats("0"), Ok(Sats::ZERO));
        assert_eq!(sats("1.250.000"), Ok(Sats(1_250_000)));
        assert_eq!(sats("1,234.5 BTC"), Ok(Sats(123_450_000_000)));
        assert_eq!(sats(&u64::MAX.to_string()), Ok(Sats::MAX));
    }

    #[test]
    fn what_this_program_prints_is_taken_back() {
        const ADDRESS: &str = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
        let amounts = (0..16).map(|digits| 10_u64.pow(digits) + u64::from(digits));
        for amount in amounts {
            assert_eq!(sats(&text::sats(Sats(amount))), Ok(Sats(amount)));
            let uri = money::uri(ADDRESS, Sats(amount));
            assert_eq!(recipient(&uri), Ok((ADDRESS.to_owned(), Sats(amount))));
            for currency in ["EUR", "JPY", "KWD", "CLF"] {
                let fiat = Price::PriceFiat(FiatPrice {
                    currency: currency.to_owned(),
                    minor_units: amount,
                    decimals: Some(currency::decimals(currency)),
                });
                let shown = text::price(Some(&fiat));
                let read = price(&shown).unwrap();
                assert_eq!(text::price(Some(&read)), shown);
            }
        }
    }

    #[test]
    fn what_could_be_two_amounts_is_refused_with_both() {
        let refusal = sats("250.000").unwrap_err();
        assert!(refusal.contains("`250000`"), "{refusal}");
        assert!(refusal.contains("`250.000 BTC`"), "{refusal}");
        let refusal = sats("1,250 BTC").unwrap_err();
        assert!(refusal.contains("1250 or 1.250"), "{refusal}");
        let refusal = sats("0.0025").unwrap_err();
        assert!(refusal.ends_with("write `0.0025 BTC`"), "{refusal}");
    }

    #[test]
    fn what_is_no_amount_is_refused() {
        for text in [
            "",
            "-1",
            "+1",
            "1e3",
            "ten",
            "2 50",
            "25,00,0",
            "1,2,3",
            "1.2.3",
            "250 EUR",
            "0.000000001 BTC",
            "1 MBTC",
            "₿5",
            "1 2 BTC",
            "5.",
            ".5",
            "99999999999999999999",
            "٣",
            "1,234.567,8",
        ] {
            assert!(sats(text).is_err(), "{text}");
        }
    }
}
