//! Numbers: thousands separators, decimal points, counts and file sizes.

/// Groups the digits for a page or an email, with narrow spaces that do not break: `1 234 567`.
#[must_use]
pub fn grouped(number: u64) -> String {
    grouped_by(number, '\u{202f}')
}

/// Puts `separator` between groups of three digits.
pub(crate) fn grouped_by(number: u64, separator: char) -> String {
    let digits = number.to_string();
    let mut text = String::with_capacity(digits.len() * 2);
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(separator);
        }
        text.push(digit);
    }
    text
}

/// Splits minor units at the decimal point: 205 with two decimals is `(2, "05")`.
pub(crate) fn split(units: u64, decimals: u32) -> (u64, String) {
    let (whole, fraction) = match 10_u64.checked_pow(decimals) {
        Some(one) => (units / one, units % one),
        None => (0, units),
    };
    match decimals as usize {
        0 => (whole, String::new()),
        width => (whole, format!("{fraction:0width$}")),
    }
}

/// Writes minor units as the value of a form field: `2.05`, or `2` if the fraction is zero. It has
/// the language's decimal mark, except with three decimals, where `1,250` could mean 1250.
#[must_use]
pub fn decimal(units: u64, decimals: u32) -> String {
    match split(units, decimals) {
        (whole, fraction) if fraction.bytes().all(|digit| digit == b'0') => whole.to_string(),
        (whole, fraction) if decimals == 3 => format!("{whole}.{fraction}"),
        (whole, fraction) => format!("{whole}{}{fraction}", t!("number-decimal-mark")),
    }
}

/// A file size, rounded up: `12 KiB`.
#[must_use]
pub fn size(bytes: u64) -> String {
    match bytes {
        ..1024 => t!("number-bytes", count = bytes),
        1024..1_048_576 => t!("number-kib", size = bytes.div_ceil(1 << 10)),
        _ => t!("number-mib", size = bytes.div_ceil(1 << 20)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_form_field_shows_all_decimals_or_none() {
        let shown = [(205, 2), (250, 2), (200, 2), (500, 0)]
            .map(|(units, decimals)| decimal(units, decimals));
        assert_eq!(shown, ["2.05", "2.50", "2", "500"]);
    }

    #[test]
    fn more_decimals_than_an_integer_has_digits_do_not_overflow() {
        assert_eq!(split(7, 20), (0, "00000000000000000007".to_owned()));
    }
}
