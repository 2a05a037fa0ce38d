//! Positions in the ordered log, and their text form.

use std::{fmt, str::FromStr};

use crate::v1::BusBody;

/// The position after an event, written `HEIGHT.NUMBER`, or after a whole block, written `HEIGHT`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Cursor {
    /// The block's height.
    pub height: u64,
    /// The event's index in the block.
    pub sub_index: u32,
}

impl Cursor {
    /// The position after all events of a block.
    #[must_use]
    pub fn end_of(height: u64) -> Self {
        Self {
            height,
            sub_index: u32::MAX,
        }
    }

    /// The position after this event.
    #[must_use]
    pub fn of(body: &BusBody) -> Self {
        Self {
            height: body.height,
            sub_index: body.sub_index,
        }
    }
}

impl fmt::Display for Cursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.sub_index {
            u32::MAX => write!(f, "{}", self.height),
            number => write!(f, "{}.{number}", self.height),
        }
    }
}

impl FromStr for Cursor {
    type Err = std::num::ParseIntError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Ok(match text.split_once('.') {
            None => Self::end_of(text.parse()?),
            Some((height, number)) => Self {
                height: height.parse()?,
                sub_index: number.parse()?,
            },
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cursor_reads_as_it_is_written_and_a_block_ends_behind_its_events() {
        let [first, tenth, end, next] = ["7.1", "7.10", "7", "8.0"].map(|text| {
            let cursor: Cursor = text.parse().unwrap();
            assert_eq!(cursor.to_string(), text);
            cursor
        });
        assert!(first < tenth && tenth < end && end < next);
        assert!(
            ["", "7.", ".1", "7.1.2", "-1"]
                .iter()
                .all(|text| text.parse::<Cursor>().is_err())
        );
    }
}
