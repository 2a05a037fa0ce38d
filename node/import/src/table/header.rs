//! Finds the header of a table, which may stand below a title and take two rows.

use super::missing;
use crate::columns::{Field, Vocabulary};
use crate::records::{Record, Records};
use crate::words::{has_digit, joined};
use crate::workbook::marks::{Mark, Marks};

/// How many lines that are not empty are tried as the header.
const TITLE_LINES_MAX: usize = 60;
/// Bounds the work per try.
const HEADER_BYTES_MAX: usize = 32 << 10;
/// Of a long header this much is kept at each end, since questions in a form often begin alike.
const END_CHARS: usize = 60;

/// The offset, line and separator of the first row in which most is understood.
pub(super) fn find(text: &str, vocabulary: &Vocabulary, needed: &[&[Field]]) -> (usize, usize, u8) {
    let mut separators: &[u8] = b";,\t|";
    let (mut best, mut best_score) = ((0, 1, b';'), (false, 0, 0));
    let lines = text.split_inclusive('\n').scan(0, |end, content| {
        *end += content.len();
        Some((*end - content.len(), content))
    });
    let lines = lines
        .zip(1..)
        .filter(|((_, content), _)| content.contains(char::is_alphanumeric));
    for ((offset, content), line) in lines.take(TITLE_LINES_MAX) {
        if let [b's', b'e', b'p', b'=', said, ..] = content.trim_start_matches('"').as_bytes()
            && (said.is_ascii_punctuation() || *said == b'\t')
        {
            separators = std::slice::from_ref(said);
            continue;
        }
        let start = &text[offset..text.floor_char_boundary(offset + HEADER_BYTES_MAX)];
        for &separator in separators {
            let mut records = Records::new(start, separator, line);
            let Ok(Some(row)) = records.read() else {
                continue;
            };
            let below = row
                .marks
                .is_workbook
                .then(|| records.read().ok()?)
                .flatten();
            let both = below.and_then(|below| of_two_rows(&row, &below, vocabulary));
            let row = brief(both.as_ref().unwrap_or(&row));
            let columns = vocabulary.columns(&row);
            let labels = row.filled().filter(|cell| is_label(cell));
            let width = if columns.is_empty() {
                row.cells.len()
            } else {
                labels.count()
            };
            let score = (missing(&columns, needed).is_none(), columns.len(), width);
            if score > best_score {
                (best, best_score) = ((offset, line, separator), score);
            }
        }
    }
    best
}

/// A header is words; a row that has numbers or addresses is more likely data.
fn is_label(cell: &str) -> bool {
    !has_digit(cell) && !cell.contains('@')
}

/// One header made of two rows, such as "Name" merged above "First" and "Last" beside "Email".
pub(super) fn of_two_rows(
    upper: &Record,
    lower: &Record,
    vocabulary: &Vocabulary,
) -> Option<Record> {
    let is_own = |at: usize| !lower.at(at).is_empty() && lower.marks.of(at) == Mark::Own;
    let is_covered = |at| upper.marks.of(at) == Mark::FromLeft;
    let is_divided = |at| upper.at(at).is_empty() || is_covered(at + 1);
    let own = || (0..lower.cells.len()).filter(|&at| is_own(at));
    // A title has no cell that heads a column by itself.
    let stands_alone = |at| !upper.at(at).is_empty() && !is_own(at);
    if !own().any(is_covered)
        || !own().all(|at| is_divided(at) && is_label(lower.at(at)))
        || !(0..upper.cells.len()).any(stands_alone)
        || upper.filled().count() < 2
    {
        return None;
    }
    let known = Vec::from_iter(vocabulary.columns(lower).into_values().flatten());
    if known.is_empty() && !lower.marks.cells.contains(&Mark::FromAbove) {
        return None;
    }
    let header = |at| match is_own(at) {
        true if known.contains(&at) => lower.at(at).to_owned(),
        true => joined([upper.at(upper.marks.start(at)), lower.at(at)], " "),
        false => upper.at(at).to_owned(),
    };
    let mark = |at| {
        if is_own(at) {
            Mark::Own
        } else {
            upper.marks.of(at)
        }
    };
    Some(Record {
        line: upper.line,
        cells: (0..upper.cells.len().max(lower.cells.len()))
            .map(header)
            .collect(),
        marks: Marks::new(false, (0..upper.marks.cells.len()).map(mark).collect()),
    })
}

/// A header that is short enough to be shown. Shortening it again changes nothing.
pub(super) fn short(header: &str) -> String {
    let letters = Vec::from_iter(header.chars());
    if letters.len() <= 2 * END_CHARS + 1 {
        return header.to_owned();
    }
    let (start, end) = (&letters[..END_CHARS], &letters[letters.len() - END_CHARS..]);
    start.iter().chain(&['…']).chain(end).collect()
}

/// The row with [`short`] headers.
pub(super) fn brief(row: &Record) -> Record {
    Record {
        line: row.line,
        cells: row.cells.iter().map(short).collect(),
        marks: row.marks.clone(),
    }
}
