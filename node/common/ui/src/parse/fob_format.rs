//! Converts between the numbers that lists and readers have for one and the same fob.
//!
//! Many readers pass on only a part of a fob's number, and some send its bytes in reverse.

use std::{fmt, str::FromStr};

use super::{Digits, fob};

/// Which bits of a number count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Part {
    /// All of them.
    #[default]
    All,
    /// This many bits from the left.
    First(u32),
    /// This many bits from the right.
    Last(u32),
}

impl Part {
    /// The parts that readers are known to pass on, the widest first.
    pub const USUAL: [Self; 5] = [
        Self::All,
        Self::Last(32),
        Self::First(32),
        Self::Last(24),
        Self::First(24),
    ];
}

impl FromStr for Part {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let text = text.trim().to_lowercase();
        let (side, bits) = text.split_once(['-', ' ']).unwrap_or((&text, ""));
        match (side, bits.parse()) {
            ("all", _) if bits.is_empty() => Ok(Self::All),
            ("first", Ok(bits @ 16..=64)) => Ok(Self::First(bits)),
            ("last", Ok(bits @ 16..=64)) => Ok(Self::Last(bits)),
            _ => Err(t!("fob-bits-are-written")),
        }
    }
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::All => f.write_str("all"),
            Self::First(bits) => write!(f, "first-{bits}"),
            Self::Last(bits) => write!(f, "last-{bits}"),
        }
    }
}

/// Takes a part of a number, and then perhaps reverses the bytes of that part.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Conversion {
    /// The bits that are kept.
    pub part: Part,
    /// Whether its last byte comes first.
    pub is_reversed: bool,
}

impl Conversion {
    /// The usual ones, beginning with the one that changes nothing.
    pub fn usual() -> impl Iterator<Item = Self> {
        [false, true]
            .into_iter()
            .flat_map(|is_reversed| Part::USUAL.map(|part| Self { part, is_reversed }))
    }

    /// The converted number.
    #[must_use]
    pub fn apply(self, number: u128) -> u128 {
        // A number does not show its leading zeros, so it is taken for the shortest kind of fob.
        let mut widths = [32, 40, 56, 64, 80].into_iter();
        let width = widths
            .find(|bits| number >> bits == 0)
            .unwrap_or(u128::BITS);
        let (kept, width) = match self.part {
            Part::First(bits) if bits < width => (number >> (width - bits), bits),
            Part::Last(bits) if bits < width => (number & ((1 << bits) - 1), bits),
            _ => (number, width),
        };
        if self.is_reversed {
            kept.swap_bytes() >> (u128::BITS - width.next_multiple_of(8))
        } else {
            kept
        }
    }
}

/// How a list writes fob numbers, compared with what the readers read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FobFormat {
    /// What its digits mean.
    pub digits: Digits,
    /// Converts the written number to the one that the readers report.
    pub conversion: Conversion,
}

impl FobFormat {
    /// The number that the readers read.
    ///
    /// # Errors
    /// As [`fob`].
    pub fn read(self, text: &str) -> Result<u128, String> {
        fob(text, self.digits).map(|number| self.conversion.apply(number))
    }

    /// The usual formats by which a listed number is one that was read, the plainest first.
    pub fn fitting(listed: &str, was_read: impl Fn(u128) -> bool) -> Vec<Self> {
        let with_digits = |conversion| {
            [Digits::Listed, Digits::Hex, Digits::FacilityAndCard]
                .map(|digits| Self { digits, conversion })
        };
        let all = Conversion::usual().flat_map(with_digits);
        all.filter(|format| format.read(listed).is_ok_and(&was_read))
            .collect()
    }

    /// The options of `dctrl members import` that stand for it.
    #[must_use]
    pub fn options(self) -> String {
        let Conversion { part, is_reversed } = self.conversion;
        let options = [
            (self.digits == Digits::Hex, "--hex".to_owned()),
            (
                self.digits == Digits::FacilityAndCard,
                "--facility-and-card".to_owned(),
            ),
            (part != Part::All, format!("--fob-bits {part}")),
            (is_reversed, "--fob-reversed".to_owned()),
        ];
        let given = options
            .into_iter()
            .filter_map(|(is_given, option)| is_given.then_some(option));
        Vec::from_iter(given).join(" ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_fob_that_was_read_shows_how_a_list_differs_from_the_reader() {
        for (listed, read, options) in [
            ("0012345678", 12_345_678, ""),
            ("010063E9AE", 0x63_e9ae, "--hex --fob-bits last-32"),
            ("0045131261", 0xb0_a5fd, "--fob-bits last-24"),
            ("17642493", 0xb0_a5fd, "--facility-and-card"),
            ("1E:A6:86:71", 0x7186_a61e, "--fob-reversed"),
            (
                "1E:A6:86:71",
                0x86_a61e,
                "--fob-bits first-24 --fob-reversed",
            ),
            ("00:A6:86:71", 0x7186_a600, "--fob-reversed"),
            (
                "04:11:22:33:44:55:66",
                0x3322_1104,
                "--fob-bits first-32 --fob-reversed",
            ),
        ] {
            let found = FobFormat::fitting(listed, |number| number == read);
            assert_eq!(found[0].options(), options, "{listed}");
        }
        assert_eq!(FobFormat::fitting("0012345678", |number| number == 7), []);
    }

    #[test]
    fn a_part_is_read_as_it_is_written_and_is_never_too_short_to_tell_fobs_apart() {
        for part in Part::USUAL {
            assert_eq!(part.to_string().parse(), Ok(part));
        }
        assert_eq!(" Last 20".parse(), Ok(Part::Last(20)));
        for text in ["", "24", "last-3", "first-128", "all-24"] {
            assert!(text.parse::<Part>().is_err(), "{text}");
        }
    }
}
