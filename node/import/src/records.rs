//! Split text into rows of clean cells, each row with the line on which it begins.

use csv::{Reader, ReaderBuilder, StringRecord};
use dctrl_ui::terminal::safe::shortened;

use crate::workbook::marks::{Mark, Marks};
use crate::{SheetError, words::visible};

/// Bounds the memory that a file of very short rows takes.
pub(crate) const ROWS_MAX: usize = 500_000;
/// Bounds the work per row. Empty cells at the end do not count.
pub(crate) const COLUMNS_MAX: usize = 512;
/// A longer row is refused before any work is spent on it.
const ROW_BYTES_MAX: usize = 1 << 20;
/// A longer cell is shortened. That is more than any field takes, so it is still refused there.
const CELL_CHARS_MAX: usize = 4_096;
/// Stands for a line break in a cell of CSV that is made here, so that a row takes one line.
pub(crate) const LINE_BREAK: &str = "\u{2028}";

/// A row that is not empty, without the empty cells at its end.
pub(crate) struct Record {
    pub(crate) line: usize,
    pub(crate) cells: StringRecord,
    pub(crate) marks: Marks,
}

impl Record {
    /// The cells that are not empty. One that is merged over several columns counts once.
    pub(crate) fn filled(&self) -> impl Iterator<Item = &str> {
        let cells = self.cells.iter().enumerate();
        cells
            .filter(|(at, cell)| !cell.is_empty() && self.marks.of(*at) != Mark::FromLeft)
            .map(|(_, cell)| cell)
    }

    /// Empty beyond the end of the row.
    pub(crate) fn at(&self, column: usize) -> &str {
        self.cells.get(column).unwrap_or_default()
    }
}

/// Refuses a text that has a line which is too long for a row.
pub(crate) fn require_short_lines(text: &str) -> Result<(), SheetError> {
    let long = text.split('\n').position(|line| line.len() > ROW_BYTES_MAX);
    long.map_or(Ok(()), |at| Err(too_long(at + 1)))
}

/// Refuses a text that has too many rows below its header, before any of them is read.
pub(crate) fn require_few_rows(text: &str) -> Result<(), SheetError> {
    let (mut is_quoted, mut rows) = (false, 0);
    for (at, line) in text.split('\n').enumerate() {
        rows += usize::from(!is_quoted && line.bytes().any(|it| it.is_ascii_alphanumeric()));
        if rows > ROWS_MAX + 1 {
            return Err(SheetError::TooManyCells { line: at + 1 });
        }
        is_quoted ^= line.matches('"').count() % 2 == 1;
    }
    Ok(())
}

fn too_long(line: usize) -> SheetError {
    SheetError::Format(t!(
        "error-line-is-too-long",
        line = line,
        size = ROW_BYTES_MAX >> 20
    ))
}

/// The rows of a text that ends with a line end.
pub(crate) struct Records<'a> {
    reader: Reader<&'a [u8]>,
    cells: StringRecord,
    text: &'a str,
    offset: usize,
    line: usize,
}

impl<'a> Records<'a> {
    pub(crate) fn new(text: &'a str, separator: u8, line: usize) -> Self {
        let reader = ReaderBuilder::new()
            .delimiter(separator)
            .has_headers(false)
            .flexible(true)
            .from_reader(text.as_bytes());
        Self {
            reader,
            cells: StringRecord::new(),
            text,
            offset: 0,
            line,
        }
    }

    pub(crate) fn read(&mut self) -> Result<Option<Record>, SheetError> {
        let damaged = |line| SheetError::Encoding { line };
        while self
            .reader
            .read_record(&mut self.cells)
            .map_err(|_| damaged(self.line))?
        {
            let end = self.reader.position().byte() as usize;
            let raw = self.text.get(self.offset..end).ok_or(damaged(self.line))?;
            let line = self.line + raw.bytes().take_while(|&byte| byte == b'\n').count();
            self.offset = end;
            self.line += raw.matches('\n').count();
            if !quotes_are_closed(raw, &self.cells) {
                return Err(SheetError::UnclosedQuote { line });
            }
            if self.cells.as_slice().len() > ROW_BYTES_MAX {
                return Err(too_long(line));
            }
            if self.cells.as_slice().is_empty() {
                continue;
            }
            let marks = self.cells.iter().next_back().and_then(Marks::read);
            let count = self.cells.len() - usize::from(marks.is_some());
            let is_filled = |cell: &str| !cell.is_empty() && !tidy(cell).is_empty();
            let Some(last) = (0..count).rfind(|&at| is_filled(&self.cells[at])) else {
                continue;
            };
            if last >= COLUMNS_MAX {
                return Err(SheetError::TooManyCells { line });
            }
            return Ok(Some(Record {
                line,
                cells: self.cells.iter().take(last + 1).map(tidy).collect(),
                marks: marks.unwrap_or_default(),
            }));
        }
        Ok(None)
    }
}

/// The CSV reader forgives every quote. A cell that spans lines must be quoted by the rules.
fn quotes_are_closed(raw: &str, cells: &StringRecord) -> bool {
    let mut spanning = cells.iter().filter(|cell| cell.contains('\n'));
    spanning
        .try_fold(raw, |rest, cell| {
            let opened = format!("\"{}", cell.trim_end_matches(' ').replace('"', "\"\""));
            rest.split_once(&opened)?
                .1
                .trim_start_matches(' ')
                .strip_prefix('"')
        })
        .is_some()
}

/// A cell as it is imported.
fn tidy(cell: &str) -> String {
    let cell = visible(&cell.replace(LINE_BREAK, "\n"));
    shortened(clean(&cell), CELL_CHARS_MAX)
}

/// Takes off padding, and what keeps a spreadsheet from computing: `="007"` and `'+49`.
fn clean(cell: &str) -> &str {
    let inner = |start| cell.trim_end().strip_prefix(start)?.strip_suffix('"');
    let cell = inner("=\"").or_else(|| inner(" \"")).unwrap_or(cell).trim();
    let is_guarded = |c: char| "=+-@".contains(c);
    // Such as 030 555 or März 2026, but not 's-Gravenweg 12.
    let is_value = |text: &str| {
        let is_dutch = ["s-", "s ", "t "].iter().any(|word| text.starts_with(word));
        !is_dutch && text.contains(|c: char| c.is_ascii_digit())
    };
    cell.strip_prefix('\'')
        .filter(|rest| rest.starts_with(is_guarded) || is_value(rest))
        .unwrap_or(cell)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_are_counted_without_empty_ones_and_without_the_line_breaks_in_a_cell() {
        let most = "a\n".repeat(ROWS_MAX);
        assert!(require_few_rows(&format!("{most},,\n\n\"two\nlines\"\n")).is_ok());
        assert!(require_few_rows(&format!("{most}b\nc\n")).is_err());
    }
}
