//! Keys of rates, and of the votes for them.

use crate::core::keys::text;

pub(crate) const PRICE_VOTES: &[u8] = b"price-votes/";
pub(crate) const RATES: &[u8] = b"rate/";

/// Where all of its rows are.
pub(crate) const TABLES: &[&[u8]] = &[PRICE_VOTES, RATES];

pub(crate) fn price_votes(currency: &str) -> Vec<u8> {
    text(PRICE_VOTES, currency)
}

/// The currency in a key of [`price_votes`].
pub(crate) fn parse_price_votes(key: &[u8]) -> &str {
    std::str::from_utf8(&key[PRICE_VOTES.len()..]).expect("a currency is text")
}

pub(crate) fn rate(currency: &str) -> Vec<u8> {
    text(RATES, currency)
}
