//! Parses digits with separators, which mean different things in different countries.

use std::fmt;

/// Digits of a group: `1,234,567`.
const GROUP: usize = 3;

/// A number as it was written, without its separators.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Number {
    /// The digits before the decimal mark.
    pub(super) whole: String,
    /// The digits after the decimal mark, if there is one.
    pub(super) fraction: String,
}

/// Why a text cannot be read as a number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Unclear {
    /// It has other characters than digits and correctly placed separators.
    NoNumber,
    /// Its only separator could be a thousands mark or a decimal mark.
    TwoWays {
        /// The first reading.
        whole: String,
        /// The second one.
        fraction: String,
    },
}

impl Number {
    /// Reads a number of something that has `places` decimals.
    ///
    /// Spaces of every width and apostrophes part thousands, `_` stands anywhere.
    /// Of comma and point the last is the decimal mark if both are there. A
    /// single one with three digits behind it is what this program itself would
    /// print: a comma parts thousands, a point is the decimal mark. It is refused
    /// if `places` make the other reading as likely.
    pub(super) fn read(text: &str, places: usize) -> Result<Self, Unclear> {
        let text: String = text
            .chars()
            .filter(|sign| *sign != '_')
            .map(|sign| match sign {
                '\'' | '’' => ' ',
                sign if sign.is_whitespace() => ' ',
                sign => sign,
            })
            .collect();
        let Some(at) = text.rfind([',', '.']) else {
            return Self::of(&text, None);
        };
        let (before, after) = (&text[..at], &text[at + 1..]);
        let mark = if text[at..].starts_with(',') {
            ','
        } else {
            '.'
        };
        if before.contains(mark) {
            return Self::of(&text, None);
        }
        let is_alone = !before.contains([',', '.', ' ']);
        let is_group = after.len() == GROUP && (1..=GROUP).contains(&at) && !text.starts_with('0');
        if !is_alone || !is_group {
            return Self::of(before, Some(after));
        }
        match (mark, places >= GROUP) {
            // `1,500` euros may be one and a half.
            (',', false) if places == 0 || after.trim_end_matches('0').len() > places => {
                Self::of(&text, None)
            }
            ('.', true) => Self::of(before, Some(after)),
            _ => {
                // Only digits can be read in two ways.
                Self::of(before, Some(after))?;
                Err(Unclear::TwoWays {
                    whole: format!("{before}{after}"),
                    fraction: format!("{before}.{after}"),
                })
            }
        }
    }

    /// Of the digits before the decimal mark, which may stand in groups, and those
    /// behind it.
    fn of(whole: &str, fraction: Option<&str>) -> Result<Self, Unclear> {
        let is_digits =
            |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
        let separator = whole.chars().find(|sign| !sign.is_ascii_digit());
        let groups: Vec<&str> = match separator {
            Some(separator @ (' ' | ',' | '.')) => whole.split(separator).collect(),
            _ => vec![whole],
        };
        let (first, others) = groups.split_first().ok_or(Unclear::NoNumber)?;
        let is_grouped = others.is_empty() || first.len() <= GROUP;
        let is_number = groups.iter().all(|group| is_digits(group))
            && is_grouped
            && others.iter().all(|group| group.len() == GROUP)
            && fraction.is_none_or(is_digits);
        if !is_number {
            return Err(Unclear::NoNumber);
        }
        Ok(Self {
            whole: groups.concat(),
            fraction: fraction.unwrap_or_default().to_owned(),
        })
    }

    /// Whether nothing but zeros stands behind the decimal mark.
    pub(super) fn is_whole(&self) -> bool {
        self.fraction.bytes().all(|byte| byte == b'0')
    }
}

impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.whole)?;
        if !self.is_whole() {
            write!(f, ".{}", self.fraction.trim_end_matches('0'))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str, places: usize) -> Option<String> {
        Number::read(text, places)
            .ok()
            .map(|number| number.to_string())
    }

    #[test]
    fn the_last_of_two_marks_is_the_decimal_one() {
        for text in [
            "1,234.5", "1.234,5", "1 234,5", "1 234.50", "1234,5", "1234.5",
        ] {
            assert_eq!(read(text, 2).as_deref(), Some("1234.5"), "{text}");
        }
        for text in ["1,234,567", "1.234.567", "1 234 567", "1'234'567"] {
            assert_eq!(read(text, 8).as_deref(), Some("1234567"), "{text}");
        }
    }

    #[test]
    fn three_digits_behind_one_mark_are_read_in_one_way_or_refused() {
        assert_eq!(read("1,234", 0).as_deref(), Some("1234"));
        assert_eq!(read("1.234", 3).as_deref(), Some("1.234"));
        for (text, places) in [("1.234", 0), ("1.234", 2), ("1,234", 3), ("1,234", 8)] {
            let unclear = Unclear::TwoWays {
                whole: "1234".into(),
                fraction: "1.234".into(),
            };
            assert_eq!(Number::read(text, places), Err(unclear), "{text}");
        }
        // No group begins with a zero, and none has two digits.
        assert_eq!(read("0,123", 8).as_deref(), Some("0.123"));
        assert_eq!(read("1,23", 8).as_deref(), Some("1.23"));
    }
}
