//! Read a decimal number into smallest units. Nothing is ever rounded.

/// What stands between thousands and never before decimals.
const SPACERS: [char; 6] = [' ', '\u{a0}', '\u{202f}', '\u{2009}', '\'', '’'];

/// Why a cell is no amount.
#[derive(Debug)]
pub(crate) enum NumberError {
    Malformed,
    TooFine,
    TooLarge,
    Ambiguous,
}

impl NumberError {
    /// Says what is wrong with `cell`.
    pub(crate) fn explain(&self, cell: &str) -> String {
        let cell = crate::words::shown(cell);
        match self {
            Self::Malformed => t!("numbers-is-not-amount", cell = cell),
            Self::TooFine => t!("numbers-has-more-decimals-than", cell = cell),
            Self::TooLarge => t!("numbers-is-too-large", cell = cell),
            Self::Ambiguous => t!("numbers-may-have-thousands-or", cell = cell),
        }
    }
}

/// The decimal mark on which all numbers that show one agree.
pub(crate) fn common_mark<'a>(numbers: impl Iterator<Item = &'a str>) -> Option<char> {
    let mut marks = numbers.filter_map(own_mark);
    let first = marks.next()?;
    marks.all(|mark| mark == first).then_some(first)
}

/// The decimal mark, unless the number is like `1234` or `1.234`.
fn own_mark(number: &str) -> Option<char> {
    let (before, after) = number.split_at(number.rfind(['.', ','])?);
    let (last, other) = if after.starts_with('.') {
        ('.', ',')
    } else {
        (',', '.')
    };
    if before.contains(last) {
        return Some(other);
    }
    let may_group = after.len() == 4 && (1..=3).contains(&before.len()) && !before.starts_with('0');
    (!may_group).then_some(last)
}

/// Reads a number without a sign. `mark` is the decimal mark of its file, if known.
pub(crate) fn units(number: &str, decimals: u32, mark: Option<char>) -> Result<i64, NumberError> {
    let (whole, fraction) = match own_mark(number).or(mark) {
        Some(mark) => number.split_once(mark),
        None if decimals == 0 || !number.contains(['.', ',']) => None,
        None if decimals == 3 => number.split_once(['.', ',']),
        None => return Err(NumberError::Ambiguous),
    }
    .unwrap_or((number, ""));
    let groups = whole.split(|c| c == '.' || c == ',' || SPACERS.contains(&c));
    // India groups in twos, but the last group has three digits everywhere.
    let sizes = || groups.clone().skip(1).map(str::len);
    let is_grouped = sizes().all(|size| size == 2 || size == 3) && sizes().last() != Some(2);
    let digits: String = groups.chain([fraction]).collect();
    if !is_grouped || digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(NumberError::Malformed);
    }
    let places = fraction.trim_end_matches('0').len();
    let missing = u32::try_from(places)
        .ok()
        .and_then(|places| decimals.checked_sub(places))
        .ok_or(NumberError::TooFine)?;
    let mut digits = digits.bytes().take(digits.len() - fraction.len() + places);
    digits
        .try_fold(0_i64, |sum, digit| {
            sum.checked_mul(10)?.checked_add(i64::from(digit - b'0'))
        })
        .and_then(|sum| sum.checked_mul(10_i64.checked_pow(missing)?))
        .ok_or(NumberError::TooLarge)
}
