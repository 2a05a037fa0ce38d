//! Collects the cells of one sheet, and writes them as CSV.

use std::collections::BTreeMap;

use calamine::Data;

use super::layout::{Layout, Position};
use super::marks::{Mark, Marks, address};
use super::{CELLS_MAX, quoted, too_large};
use crate::records::{COLUMNS_MAX, ROWS_MAX};
use crate::{BYTES_MAX, SheetError};

/// The cells that are not empty.
#[derive(Default)]
pub(super) struct Sheet {
    cells: BTreeMap<Position, String>,
    bytes: usize,
    /// It only matters whether the sheet is empty.
    is_probe: bool,
}

/// A cell that is being written, and the last row and column that it covers.
struct Span<'a> {
    text: &'a str,
    start: Position,
    end: Position,
}

impl Sheet {
    pub(super) fn new(is_probe: bool) -> Self {
        Self {
            is_probe,
            ..Self::default()
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.cells.is_empty() && self.has_room()
    }

    /// Returns whether more cells are wanted.
    pub(super) fn push(&mut self, position: Position, value: &Data) -> bool {
        let cell = written(value);
        self.bytes += cell.len();
        if !cell.trim().is_empty() {
            self.cells.insert(position, cell);
        }
        self.has_room() && (self.cells.is_empty() || !self.is_probe)
    }

    fn has_room(&self) -> bool {
        self.bytes <= BYTES_MAX && self.cells.len() <= CELLS_MAX
    }

    pub(super) fn require_room(&self) -> Result<(), SheetError> {
        self.has_room().then_some(()).ok_or_else(too_large)
    }

    /// A line for each row. A merged cell is repeated in the rows below that have content.
    pub(super) fn csv(mut self, layout: &Layout) -> Result<String, SheetError> {
        for &(row, column) in &layout.without_result {
            // The digit in it keeps a row of formulas from passing for a remark.
            self.cells
                .insert((row, column), format!("={}", address(row + 1, column)));
        }
        let (mut text, mut line, mut spans) = (String::new(), 0, BTreeMap::<usize, Span>::new());
        let cells = Vec::from_iter(&self.cells);
        for cells in cells.chunk_by(|(one, _), (next, _)| one.0 == next.0) {
            let row = cells[0].0.0;
            spans.retain(|_, span| span.end.0 >= row);
            for &(&start, text) in cells {
                // What lies under a merged cell cannot be seen.
                let before = spans.range(..=start.1).next_back();
                if before.is_none_or(|(_, span)| span.end.1 < start.1) {
                    require_inside(start)?;
                    let end = layout.merged.get(&start).copied().unwrap_or(start);
                    spans.insert(start.1, Span { text, start, end });
                }
            }
            if spans.values().any(|span| span.start.0 == row) {
                text.extend(["\n".repeat(row - line), csv_line(row, &spans, layout)]);
                line = row;
            }
            if text.len() > BYTES_MAX {
                return Err(too_large());
            }
        }
        Ok(text)
    }
}

fn require_inside((row, column): Position) -> Result<(), SheetError> {
    if row < ROWS_MAX && column < COLUMNS_MAX {
        return Ok(());
    }
    Err(SheetError::Format(t!(
        "workbook-cell-is-too-far",
        cell = address(row + 1, column),
        rows = ROWS_MAX,
        columns = COLUMNS_MAX
    )))
}

fn csv_line(row: usize, spans: &BTreeMap<usize, Span>, layout: &Layout) -> String {
    let (mut line, mut written, mut marks) = (String::new(), 0, Vec::new());
    for (&column, span) in spans {
        line.extend([";".repeat(column - written), quoted(span.text)]);
        written = column;
        marks.resize(column, Mark::Own);
        marks.push(if layout.without_result.contains(&span.start) {
            Mark::NoResult
        } else if span.start.0 < row {
            Mark::FromAbove
        } else {
            Mark::Own
        });
        marks.resize(
            span.end.1.clamp(column, COLUMNS_MAX - 1) + 1,
            Mark::FromLeft,
        );
    }
    format!("{line};{}", Marks::new(layout.is_hidden(row), marks))
}

fn written(value: &Data) -> String {
    match value {
        // A spreadsheet shows 15 digits. The rest is noise.
        Data::Float(number) if number.abs() < 1e15 => {
            let shown: f64 = format!("{number:.14e}").parse().unwrap_or(*number);
            let shown = format!("{shown:.9}").parse().unwrap_or(shown);
            (shown + 0.0).to_string()
        }
        // It has lost digits, and must not pass for the number of a fob or an account.
        Data::Float(number) => format!("{number:E}").replace('E', "E+"),
        Data::DateTime(time) if time.is_datetime() && (1.0..3e6).contains(&time.as_f64()) => {
            let (year, month, day, ..) = time.to_ymd_hms_milli();
            format!("{year:04}-{month:02}-{day:02}")
        }
        Data::DateTimeIso(time) => time.split('T').next().unwrap_or_default().to_owned(),
        other => other.to_string(),
    }
}
