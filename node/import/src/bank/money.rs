//! Read the sign and the currency that stand around a number.

use crate::columns::CURRENCIES;
use crate::numbers::{self, NumberError};
use crate::words::{folded, is_among, key};

const MINUSES: [char; 4] = ['-', '−', '–', '('];

/// Reads a cell such as `-1.234,56 €`, `($5.00)` or `12,00 S` into smallest units and a currency.
pub(crate) fn read(
    cell: &str,
    decimals: u32,
    mark: Option<char>,
) -> Result<(i64, String), NumberError> {
    let [before, number, after] = split(cell);
    let units = numbers::units(number, decimals, mark)?;
    // The dash of `12,-` stands for no cents.
    let no_cents = after
        .strip_prefix(['.', ','])
        .map(|rest| rest.trim_start_matches(MINUSES));
    let around = format!("{before} {}", no_cents.unwrap_or(after));
    // The S of Singapore's dollar is no debit.
    let around = around.replace("US$", "USD").replace("S$", "SGD");
    let mut is_out = around.contains(MINUSES);
    let mut currency = currency(&around);
    let is_sign = |c: char| c.is_whitespace() || MINUSES.contains(&c) || "+).'€£$¥₹".contains(c);
    for word in around.split(is_sign).filter(|word| !word.is_empty()) {
        if let Some(sign) = direction(word) {
            is_out |= sign < 0;
        } else if word.len() == 3 && word.bytes().all(|byte| byte.is_ascii_uppercase()) {
            currency = word.into();
        } else if !is_among(&key(word), CURRENCIES)
            && !is_among(&key(word), "euro fr kr zl kc ca a r")
        {
            return Err(NumberError::Malformed);
        }
    }
    Ok((if is_out { -units } else { units }, currency))
}

/// What stands before the number, the number, and what stands after it.
pub(crate) fn split(cell: &str) -> [&str; 3] {
    let end = cell
        .rfind(|c: char| c.is_ascii_digit())
        .map_or(0, |at| at + 1);
    let mut start = cell.find(|c: char| c.is_ascii_digit()).unwrap_or(0);
    // The dot of `.50` belongs to the number, that of `Fr.50` does not.
    if cell[..start]
        .strip_suffix(['.', ','])
        .is_some_and(|rest| !rest.ends_with(char::is_alphabetic))
    {
        start -= 1;
    }
    [&cell[..start], &cell[start..end], &cell[end..]]
}

/// 1 for a word that says money came in, -1 for one that says it went out.
pub(super) fn direction(word: &str) -> Option<i64> {
    let key = key(word);
    if word == "+" || is_among(&key, "h haben c cr crdt credit in bij eingang") {
        Some(1)
    } else {
        is_among(&key, "s soll d dr db dbit debit debet out af ausgang").then_some(-1)
    }
}

/// The same for a cell of its own, which may have words that never stand beside a number.
pub(super) fn said_direction(cell: &str) -> Option<i64> {
    let key = key(cell);
    if is_among(
        &key,
        "k kredit inflow deposit credito accredito entrata abono",
    ) {
        Some(1)
    } else if is_among(&key, "outflow withdrawal debito addebito uscita cargo") {
        Some(-1)
    } else {
        direction(cell)
    }
}

pub(super) fn is_negative(cell: &str) -> bool {
    read(cell, super::grid::DECIMALS, None).is_ok_and(|(units, _)| units < 0)
}

/// The currency that a text names, or nothing. `$` is the sign of too many.
pub(super) fn currency(text: &str) -> String {
    let plain = folded(&text.replace('€', " eur ").replace('£', " gbp "));
    plain
        .split(' ')
        .find(|word| is_among(word, CURRENCIES))
        .unwrap_or_default()
        .to_uppercase()
}
