//! Find the rows of bookings in a table by what they hold, whatever its header says.

use super::{fields, money};
use crate::columns::Vocabulary;
use crate::records::{COLUMNS_MAX, ROWS_MAX, Record, Records, require_few_rows};
use crate::{Options, SheetError, words::has_digit};

/// The start of a file is enough to tell where its table begins.
const START_BYTES: usize = 64 << 10;
const START_ROWS: usize = 100;
/// The comma is last, since it may be the decimal mark of a file with another separator.
const SEPARATORS: [u8; 4] = *b";\t|,";
/// Enough for every currency. Only the amounts of one file are compared with each other.
pub(super) const DECIMALS: u32 = 3;

/// A table whose columns have no meaning yet.
pub(super) struct Grid {
    pub(super) headers: Record,
    pub(super) rows: Vec<Record>,
    /// If the file has no header: a line that numbers the columns, and the offset where it belongs.
    pub(super) added: Option<(usize, String)>,
}

/// Where a table begins, if the text is split by one separator.
struct Beginning {
    separator: u8,
    line: usize,
    has_header: bool,
    /// The count of known headers, and that of rows that look like bookings.
    score: (usize, usize),
}

/// The whole lines at the start of a text.
pub(super) fn start(text: &str) -> &str {
    let start = &text[..text.floor_char_boundary(START_BYTES)];
    match start.rfind('\n') {
        Some(end) if start.len() < text.len() => &start[..end],
        _ => start,
    }
}

/// The table in a text that ends with a line end.
pub(super) fn find(text: &str, vocabulary: &Vocabulary, options: &Options) -> Option<Grid> {
    require_few_rows(text).ok()?;
    let start = format!("{}\n", start(text));
    let each = SEPARATORS.into_iter().rev();
    let Beginning {
        separator,
        line,
        has_header,
        ..
    } = each
        .filter_map(|separator| beginning(&start, separator, vocabulary, options))
        .max_by_key(|it| it.score)?;
    let lines = text.split_inclusive('\n');
    let offset = lines.take(line - 1).map(str::len).sum();
    let mut rows = records(&text[offset..], separator).take(ROWS_MAX);
    if has_header {
        return Some(Grid {
            headers: rows.next()?,
            rows: rows.collect(),
            added: None,
        });
    }
    let rows: Vec<_> = rows.collect();
    let widest = rows.iter().max_by_key(|row| row.cells.len())?;
    // In a week without income, the last column is empty in every row.
    let is_open =
        |line: &str| line.trim_end_matches(['"', ' ']).as_bytes().last() == Some(&separator);
    let has_spare = widest.cells.iter().next_back().is_some_and(is_money)
        && text[offset..]
            .lines()
            .nth(widest.line - 1)
            .is_some_and(is_open);
    let width = COLUMNS_MAX.min(widest.cells.len() + usize::from(has_spare));
    let names: Vec<_> = (1..=width).map(|number| number.to_string()).collect();
    let header = names.join(&char::from(separator).to_string()) + "\n";
    let headers = records(&header, separator).next()?;
    Some(Grid {
        headers,
        rows,
        added: Some((offset, header)),
    })
}

/// The rows up to the first that is damaged.
fn records(text: &str, separator: u8) -> impl Iterator<Item = Record> {
    let mut records = Records::new(text, separator, 1);
    std::iter::from_fn(move || records.read().ok()?)
}

fn beginning(
    start: &str,
    separator: u8,
    vocabulary: &Vocabulary,
    options: &Options,
) -> Option<Beginning> {
    let rows: Vec<_> = records(start, separator).take(START_ROWS).collect();
    let at = |row: &Record, has_header, score| Beginning {
        separator,
        line: row.line,
        has_header,
        score,
    };
    let has_day = |row: &Record| row.filled().any(|cell| is_day(cell, options));
    let known = rows
        .iter()
        .rev()
        .filter(|row| row.cells.len() > 1 && !has_day(row));
    let known = known.filter_map(|row| {
        let columns = vocabulary.columns(row);
        let is_met = |group: &&[_]| fields::has_any(&columns, group);
        fields::NEEDED
            .iter()
            .all(is_met)
            .then_some((row, columns.len()))
    });
    if let Some((header, count)) = known.max_by_key(|found| found.1) {
        return Some(at(header, true, (count, 0)));
    }
    let is_amount = |cell| is_money(cell) && !is_day(cell, options);
    let bookings = rows
        .iter()
        .filter(|row| has_day(row) && row.filled().any(is_amount));
    let bookings: Vec<_> = bookings.collect();
    let mut widths: Vec<_> = bookings.iter().map(|row| row.cells.len()).collect();
    widths.sort_unstable();
    let (width, score) = (*widths.get(widths.len() / 2)?, (0, bookings.len()));
    // A title may have a day and an amount too, but it is narrower.
    let first = bookings.iter().find(|row| row.cells.len() >= width)?;
    let above = rows.iter().take_while(|row| row.line < first.line);
    let labels: Vec<_> = above
        .filter(|row| row.cells.len() >= width && !has_day(row) && !row.filled().any(is_money))
        .filter(|row| row.filled().count() > 1)
        .collect();
    if let Some(header) = labels.into_iter().max_by_key(|row| row.filled().count()) {
        return Some(at(header, true, score));
    }
    let first = rows
        .iter()
        .find(|row| row.cells.len() > 2 || has_day(row))?;
    Some(at(first, false, score))
}

/// Whether a cell is a day, and not an amount such as `1,010.12` that has three numbers too.
pub(super) fn is_day(cell: &str, options: &Options) -> bool {
    has_digit(cell)
        && matches!(
            crate::day(cell, options),
            Ok(_) | Err(SheetError::AmbiguousDay { .. })
        )
        && !is_money(cell)
}

/// Whether a cell is an amount, and not a code such as `R1`, `INV-7`, `0042` or `20270201`.
pub(super) fn is_money(cell: &str) -> bool {
    let number = money::split(cell)[1];
    let is_whole = number.bytes().all(|byte| byte.is_ascii_digit());
    let has_letters = || cell.contains(char::is_alphabetic) && money::currency(cell).is_empty();
    let is_long = number.len() >= 8 || (number.len() > 1 && number.starts_with('0'));
    let is_code = is_whole && (is_long || has_letters());
    !is_code && money::read(cell, DECIMALS, None).is_ok()
}
