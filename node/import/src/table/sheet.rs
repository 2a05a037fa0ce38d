//! What merged cells, hidden rows and formulas mean for the rows of a table.

use super::{Table, is_blank};
use crate::words::{is_among, joined, shown};
use crate::workbook::marks::{Mark, address};
use crate::{columns::Field, records::Record};

/// The fields whose value would be booked twice if it counted for two rows or columns.
const AMOUNTS: &str = "amount debit credit part fee net received";

impl Table {
    /// Why a row of a workbook must not be taken as it stands.
    pub(super) fn unreadable(&self, row: &Record) -> Option<String> {
        if row.marks.is_hidden {
            return Some(t!("workbook-row-is-hidden"));
        }
        let mut read = self.columns.values().flatten();
        if let Some(&at) = read.find(|&&at| row.marks.of(at) == Mark::NoResult) {
            let cell = row.at(at).trim_start_matches('=');
            return Some(t!("workbook-formula-has-no-result", cell = cell));
        }
        let amounts = || {
            let fields = self.columns.iter();
            fields
                .filter(|(name, _)| is_among(name, AMOUNTS))
                .flat_map(|(_, taken)| taken)
        };
        let is_shared = |at: usize| match row.marks.of(at) {
            Mark::FromAbove => !is_blank(row.at(at)),
            Mark::FromLeft => amounts().any(|&other| other == row.marks.start(at)),
            Mark::Own | Mark::NoResult => false,
        };
        let at = amounts().find(|&&at| is_shared(at))?;
        Some(t!(
            "workbook-amount-is-merged",
            cell = address(row.line, *at)
        ))
    }

    /// Names the first cell to the right of the headers.
    pub(super) fn stray(&self, row: &Record) -> Option<String> {
        let mut beyond = self.headers.cells.len()..row.cells.len();
        let at =
            beyond.find(|&at| !row.at(at).is_empty() && row.marks.of(at) != Mark::FromAbove)?;
        Some(t!(
            "workbook-cell-is-stray",
            cell = address(row.line, at),
            text = shown(row.at(at))
        ))
    }

    /// The columns in which a row has a value for these fields.
    fn filled_columns(&self, row: &Record, fields: &[Field]) -> impl Iterator<Item = usize> {
        let columns = fields
            .iter()
            .filter_map(|field| self.columns.get(field.name));
        columns
            .flatten()
            .copied()
            .filter(|&at| !is_blank(row.at(at)))
    }

    /// The first cell of these fields, if the row has all their values from the row above.
    pub(crate) fn inherited(&self, row: &Record, fields: &[Field]) -> Option<String> {
        let is_inherited = |at| row.marks.of(row.marks.start(at)) == Mark::FromAbove;
        let first = self.filled_columns(row, fields).next()?;
        self.filled_columns(row, fields)
            .all(is_inherited)
            .then(|| address(row.line, first))
    }

    /// The cells of one part of a whole, such as the town of an address. A cell that is merged over
    /// several parts counts for the first.
    pub(crate) fn parts<'a>(&self, row: &'a Record, part: Field, whole: &[Field]) -> Vec<&'a str> {
        let is_repeat = |at: usize| {
            let earlier = row.marks.start(at)..at;
            !earlier.is_empty()
                && self
                    .filled_columns(row, whole)
                    .any(|it| earlier.contains(&it))
        };
        let part = [part];
        let columns = self.filled_columns(row, &part).filter(|&at| !is_repeat(at));
        columns.map(|at| row.at(at)).collect()
    }

    /// Whether a row is one cell that is merged over all columns, such as "Juniors".
    pub(crate) fn is_heading(&self, row: &Record) -> bool {
        let last = self.headers.cells.len().saturating_sub(1);
        row.marks.start(last) < last && row.filled().count() == 1
    }

    /// Lets a merged cell count for each header above it, and a merged header for each cell below.
    pub(crate) fn spread(&mut self) {
        let headers = &self.headers;
        let is_merged = |row: &Record| row.marks.cells.contains(&Mark::FromLeft);
        let has_merged_header = is_merged(headers);
        let starts =
            Vec::from_iter((0..headers.marks.cells.len()).map(|at| headers.marks.start(at)));
        for row in self
            .rows
            .iter_mut()
            .filter(|row| has_merged_header || is_merged(row))
        {
            let mut cells = vec![String::new(); row.cells.len().max(headers.cells.len())];
            for at in 0..cells.len() {
                let cell = match headers.at(at) {
                    "" => row.at(at),
                    _ => row.at(row.marks.start(at)),
                };
                let to = starts.get(at).copied().unwrap_or(at);
                cells[to] = joined([&*cells[to], cell], "\n");
            }
            row.cells = cells.iter().collect();
        }
    }
}
