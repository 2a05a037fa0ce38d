//! Split text into rows of clean cells, each row with the line on which it begins.

use csv::{Reader, ReaderBuilder, StringRecord};

use crate::SheetError;

/// Bounds the memory that a file of very short rows takes.
pub(crate) const ROWS_MAX: usize = 500_000;
/// Bounds the work per row. Empty cells at the end do not count.
pub(crate) const COLUMNS_MAX: usize = 512;
/// Stands for a line break in a cell of CSV that is made here, so that a row takes one line.
pub(crate) const LINE_BREAK: &str = "\u{2028}";

/// A row that is not empty, without the empty cells at its end.
pub(crate) struct Record {
    pub(crate) line: usize,
    pub(crate) cells: StringRecord,
}

impl Record {
    pub(crate) fn filled(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().filter(|cell| !cell.is_empty())
    }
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
            let Some(last) = (0..self.cells.len()).rfind(|&at| !clean(&self.cells[at]).is_empty())
            else {
                continue;
            };
            if last >= COLUMNS_MAX {
                return Err(SheetError::TooManyCells { line });
            }
            let cells = self.cells.iter().take(last + 1).map(clean);
            let cells = cells.map(|cell| cell.replace(LINE_BREAK, "\n")).collect();
            return Ok(Some(Record { line, cells }));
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
