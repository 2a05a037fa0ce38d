//! Amounts and prices for pages and emails, and the payment URIs that wallets open.

use std::cell::Cell;

use dctrl_proto::{
    currency::{DECIMALS_MAX, decimals_of},
    v1::{Cost, FiatPrice, Product, Rate, Sats, product::Price},
};

use super::number::{grouped, split};

/// Satoshi in one bitcoin.
const SATS_PER_BITCOIN: u128 = 100_000_000;
/// What an invoice follows in a link. Not every wallet reads it in upper case.
const LIGHTNING: &str = "&lightning=";
/// Decimals of a rate.
const RATE_DECIMALS: u32 = 2;

/// `12 345 sats`, with spaces that do not break.
#[must_use]
pub fn sats(amount: Sats) -> String {
    t!("number-sats", number = grouped(amount.0))
}

/// The sign of smallest units, the whole ones, and the rest with its point.
pub(crate) fn parts(units: i64, decimals: u32) -> (&'static str, u64, String) {
    let (whole, fraction) = split(units.unsigned_abs(), decimals.min(DECIMALS_MAX));
    (
        if units < 0 { "-" } else { "" },
        whole,
        with_point(&fraction),
    )
}

fn with_point(fraction: &str) -> String {
    match fraction {
        "" => String::new(),
        digits => t!("number-decimal-mark") + digits,
    }
}

thread_local! {
    static HAS_CODES: Cell<bool> = const { Cell::new(false) };
}

/// From now on, this thread writes prices like `1.50 EUR`. Scripts rely on that in a command's output.
pub fn write_prices_with_codes() {
    HAS_CODES.set(true);
}

/// A price. Except on the command line, it is written like any other amount.
#[must_use]
pub fn fiat(price: &FiatPrice) -> String {
    let (currency, decimals) = (&price.currency, decimals_of(price));
    if HAS_CODES.get() {
        let (whole, fraction) = split(price.minor_units, decimals);
        return format!(
            "{}{}\u{a0}{currency}",
            grouped(whole),
            with_point(&fraction)
        );
    }
    local(
        currency,
        decimals,
        price.minor_units.try_into().unwrap_or(i64::MAX),
    )
}

/// An amount as people read it: `€1,234.50`, `CHF 20.00`, or sats for no currency.
#[must_use]
pub fn local(currency: &str, decimals: u32, units: i64) -> String {
    let (sign, whole, fraction) = parts(units, decimals);
    let sign = sign.replace('-', "−");
    let number = format!(
        "{}{fraction}",
        super::number::grouped_by(
            whole,
            t!("number-thousands-mark").chars().next().unwrap_or(',')
        )
    );
    let with_symbol = |symbol: &str| t!("number-with-symbol", symbol = symbol, number = number);
    sign + &match currency {
        "" => sats(Sats(whole)),
        "EUR" => with_symbol("€"),
        "GBP" => with_symbol("£"),
        "USD" => with_symbol("$"),
        _ => t!("number-with-code", code = currency, number = number),
    }
}

/// Formats an amount that is given in the currency's smallest unit.
#[must_use]
pub fn amount(currency: &str, units: i64) -> String {
    local(currency, dctrl_proto::currency::decimals(currency), units)
}

/// What an amount of sats is worth at a rate, in units with these decimals.
#[must_use]
pub fn worth(sats: i64, rate: &Rate, decimals: u32) -> i64 {
    let scaled = i128::from(sats) * i128::from(rate.minor_per_bitcoin);
    let scaled = scaled.saturating_mul(10_i128.pow(decimals.min(DECIMALS_MAX)));
    let per_unit = SATS_PER_BITCOIN.cast_signed() * 10_i128.pow(RATE_DECIMALS);
    let rounded = scaled.saturating_add(scaled.signum() * per_unit / 2) / per_unit;
    i64::try_from(rounded).unwrap_or(i64::MAX)
}

/// Formats a cost in sats or in its currency.
#[must_use]
pub fn cost(cost: &Cost) -> String {
    cost.fiat.as_ref().map_or_else(|| sats(cost.sats), fiat)
}

/// The list price of a product.
#[must_use]
pub fn price(product: &Product) -> String {
    match &product.price {
        Some(Price::PriceSats(amount)) => sats(Sats(*amount)),
        Some(Price::PriceFiat(price)) => fiat(price),
        None => t!("money-no-price"),
    }
}

/// Whether it is sold for a currency.
#[must_use]
pub fn is_fiat(product: &Product) -> bool {
    matches!(product.price, Some(Price::PriceFiat(_)))
}

/// About what a price in a currency is in satoshi now; none without a rate.
#[must_use]
pub fn about(product: &Product, rates: &[Rate]) -> Option<Sats> {
    let Some(Price::PriceFiat(price)) = &product.price else {
        return None;
    };
    let rate = rates.iter().find(|rate| rate.currency == price.currency)?;
    let scale = 10_u128.checked_pow(decimals_of(price))?;
    let cost = u128::from(price.minor_units) * 10_u128.pow(RATE_DECIMALS) * SATS_PER_BITCOIN;
    let per_bitcoin = u128::from(rate.minor_per_bitcoin).checked_mul(scale)?;
    (per_bitcoin > 0).then(|| u64::try_from(cost.div_ceil(per_bitcoin)).ok().map(Sats))?
}

/// The BIP-21 URI that asks for `amount` satoshi to `address`.
#[must_use]
pub fn uri(address: &str, amount: Sats) -> String {
    let amount = u128::from(amount);
    let (whole, part) = (amount / SATS_PER_BITCOIN, amount % SATS_PER_BITCOIN);
    format!("bitcoin:{address}?amount={whole}.{part:08}")
}

/// A payment URI with a Lightning invoice, if there is one. A wallet uses the method it supports.
#[must_use]
pub fn unified(address: &str, amount: Sats, invoice: Option<&str>) -> String {
    let invoice = invoice.map(|text| format!("{LIGHTNING}{text}"));
    uri(address, amount) + &invoice.unwrap_or_default()
}

/// The URI for a QR code, which is smaller in upper case. The scheme stays in lower case, because
/// Android hands no other to a wallet.
#[must_use]
pub fn scanned(uri: &str) -> String {
    if let Some((on_chain, invoice)) = uri.split_once(LIGHTNING) {
        return format!("{}{LIGHTNING}{}", scanned(on_chain), invoice.to_uppercase());
    }
    let (target, query) = uri.split_at(uri.find('?').unwrap_or(uri.len()));
    match target.split_once(':') {
        // The letters of an older address mean something else in upper case.
        Some((scheme, payee))
            if ["bc1", "tb1", "bcrt1", "ln"]
                .iter()
                .any(|one| payee.starts_with(one)) =>
        {
            format!("{scheme}:{}{query}", payee.to_uppercase())
        }
        _ => uri.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn priced(currency: &str, minor_units: u64, decimals: Option<u32>) -> Product {
        let price = FiatPrice {
            currency: currency.to_owned(),
            minor_units,
            decimals,
        };
        Product {
            price: Some(Price::PriceFiat(price)),
            ..Product::default()
        }
    }

    #[test]
    fn amounts_are_grouped_and_have_the_decimals_that_they_say() {
        assert_eq!(grouped(1_234_567), "1\u{202f}234\u{202f}567");
        assert_eq!(grouped(999), "999");
        assert_eq!(price(&priced("EUR", 150, None)), "€1.50");
        assert_eq!(price(&priced("EUR", 5, None)), "€0.05");
        assert_eq!(price(&priced("JPY", 500, Some(0))), "JPY\u{a0}500");
    }

    #[test]
    fn a_price_is_about_what_it_costs_at_the_present_rate() {
        let rate = |currency: &str, minor_per_bitcoin| Rate {
            currency: currency.to_owned(),
            minor_per_bitcoin,
            ..Rate::default()
        };
        let rates = [rate("EUR", 6_000_000), rate("JPY", 1_000_000_000)];
        assert_eq!(about(&priced("EUR", 150, None), &rates), Some(Sats(2_500)));
        assert_eq!(
            about(&priced("JPY", 500, Some(0)), &rates),
            Some(Sats(5_000))
        );
        assert_eq!(about(&priced("CHF", 500, None), &rates), None);
    }

    #[test]
    fn the_amount_of_a_wallet_link_is_in_bitcoin_with_eight_digits() {
        assert_eq!(
            uri("bcrt1qx", Sats(1500)),
            "bitcoin:bcrt1qx?amount=0.00001500"
        );
        assert_eq!(
            uri("bcrt1qx", Sats(150_000_000)),
            "bitcoin:bcrt1qx?amount=1.50000000"
        );
        assert_eq!(
            scanned(&uri("bcrt1qx", Sats(1500))),
            "bitcoin:BCRT1QX?amount=0.00001500"
        );
        assert_eq!(scanned("bitcoin:1BoAt?amount=1"), "bitcoin:1BoAt?amount=1");
        assert_eq!(scanned("bitcoin:bc1qx"), "bitcoin:BC1QX");
        assert_eq!(scanned("lightning:lnbc15u1x"), "lightning:LNBC15U1X");
    }

    #[test]
    fn one_code_has_address_and_invoice_in_upper_case_and_the_keys_in_lower() {
        let link = unified("bc1qx", Sats(1_500), Some("lnbc15u1x"));
        assert_eq!(link, "bitcoin:bc1qx?amount=0.00001500&lightning=lnbc15u1x");
        assert_eq!(
            scanned(&link),
            "bitcoin:BC1QX?amount=0.00001500&lightning=LNBC15U1X"
        );
    }
}
