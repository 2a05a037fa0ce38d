//! What a workbook knows about a row beyond its values.
//!
//! A workbook is read as CSV. The marks travel in an extra last cell of each line, which begins
//! with a Unicode noncharacter and has a sign for each column. [`crate::records`] takes it off.

use std::fmt::{self, Write};

const SHOWN: char = '\u{fdd0}';
const HIDDEN: char = '\u{fdd1}';
const SIGNS: [(Mark, char); 4] = [
    (Mark::Own, '.'),
    (Mark::FromLeft, '<'),
    (Mark::FromAbove, '^'),
    (Mark::NoResult, '?'),
];

/// Where the value of a cell comes from.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Mark {
    Own,
    /// It is merged with the cell to its left, and is written as empty.
    FromLeft,
    /// It is merged with the cell above, whose value it repeats.
    FromAbove,
    /// It is a formula that no program has computed, and is written as its address: `=C2`.
    NoResult,
}

/// The marks of one row. The default is a row that is not from a workbook.
#[derive(Clone, Default)]
pub(crate) struct Marks {
    pub(crate) is_workbook: bool,
    /// By hand, or by a filter.
    pub(crate) is_hidden: bool,
    pub(crate) cells: Vec<Mark>,
}

impl Marks {
    pub(crate) fn new(is_hidden: bool, mut cells: Vec<Mark>) -> Self {
        let last = cells.iter().rposition(|mark| *mark != Mark::Own);
        cells.truncate(last.map_or(0, |at| at + 1));
        Self {
            is_workbook: true,
            is_hidden,
            cells,
        }
    }

    /// `None` for an ordinary cell.
    pub(crate) fn read(cell: &str) -> Option<Self> {
        let mark = |sign| Some(SIGNS.iter().find(|known| known.1 == sign)?.0);
        let signs = cell.strip_prefix([SHOWN, HIDDEN])?.chars();
        let cells = signs.take(crate::records::COLUMNS_MAX).map(mark);
        Some(Self::new(
            cell.starts_with(HIDDEN),
            cells.collect::<Option<_>>()?,
        ))
    }

    pub(crate) fn of(&self, column: usize) -> Mark {
        self.cells.get(column).copied().unwrap_or(Mark::Own)
    }

    /// The column in which the cell that covers this one begins.
    pub(crate) fn start(&self, column: usize) -> usize {
        (0..=column)
            .rfind(|&at| self.of(at) != Mark::FromLeft)
            .unwrap_or(0)
    }
}

impl fmt::Display for Marks {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_char(if self.is_hidden { HIDDEN } else { SHOWN })?;
        let sign = |mark: &Mark| SIGNS.iter().find(|known| known.0 == *mark);
        let mut signs = self.cells.iter().filter_map(sign);
        signs.try_for_each(|known| formatter.write_char(known.1))
    }
}

/// The name of a cell, such as `AB7`. Lines count from 1 and columns from 0.
pub(crate) fn address(line: usize, column: usize) -> String {
    let columns = std::iter::successors(Some(column), |at| (at / 26).checked_sub(1));
    let letters = Vec::from_iter(columns.map(|at| char::from(b'A' + (at % 26) as u8)));
    format!("{}{line}", String::from_iter(letters.iter().rev()))
}
