//! How many decimals a rate has.

use dctrl_proto::currency;

/// Decimals of every rate, whatever the currency's own.
pub(super) const RATE_DECIMALS: u8 = 2;

/// The number of decimal places by which a source's number is shifted to get a rate. If `stated`
/// equals the currency's decimals, the standard shift applies. Other values are for sources with
/// another unit, such as 0 for one that answers in cents.
#[must_use]
pub fn rate_decimals(currency: &str, stated: u8) -> u8 {
    if u32::from(stated) == currency::decimals(currency) {
        RATE_DECIMALS
    } else {
        stated
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rate_is_in_hundredths_whether_the_decimals_of_the_currency_are_set_or_not() {
        for (currency, stated) in [
            ("EUR", 2),
            ("JPY", 2),
            ("JPY", 0),
            ("KWD", 2),
            ("KWD", 3),
            ("CLF", 4),
        ] {
            assert_eq!(rate_decimals(currency, stated), 2, "{currency} {stated}");
        }
        // Sources that answer in cents, and in thousands.
        assert_eq!(rate_decimals("EUR", 0), 0);
        assert_eq!(rate_decimals("EUR", 5), 5);
        assert_eq!(rate_decimals("JPY", 1), 1);
    }
}
