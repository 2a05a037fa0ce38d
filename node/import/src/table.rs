//! Find the table in a text: its separator, its header below any title, its rows above any footer.

mod header;
mod sheet;

use dctrl_ui::terminal::safe::shortened;

use crate::Reading;
use crate::columns::{Columns, Field, Vocabulary};
use crate::records::{ROWS_MAX, Record, Records, require_few_rows, require_short_lines};
use crate::words::{folded, has_digit, is_among, shown};
use crate::workbook::marks::Mark;
use crate::{Options, SheetError};

/// How many headers a message lists.
const LISTED_MAX: usize = 40;
/// How much of the first value of a column is shown.
const EXAMPLE_CHARS_MAX: usize = 200;

/// A footer may consist of these words and numbers alone.
const TOTALS: &str = "total totals totaal subtotal grand sum summe gesamt gesamtsumme insgesamt \
    anzahl count members mitglieder rows records zeilen eintraege datensaetze end of report list";
/// These begin a footer only if a number or a colon follows, since Page is a name too.
const REMARKS: &str = "page seite stand exported exportiert generated erstellt created printed \
    gedruckt source quelle note hinweis total summe gesamt";

pub(crate) struct Table {
    headers: Record,
    columns: Columns,
    layout: String,
    pub(crate) separator: u8,
    pub(crate) rows: Vec<Record>,
    /// Totals and remarks below the rows, in the order of the file.
    pub(crate) footers: Vec<Record>,
}

impl Table {
    /// Reads a table that has at least one field of each group in `needed`.
    pub(crate) fn read(
        mut text: String,
        fields: &[Field],
        needed: &[&[Field]],
        options: &Options,
    ) -> Result<Self, SheetError> {
        if text.trim_start().starts_with('<') {
            return Err(SheetError::Format(t!("table-file-is-xml-or")));
        }
        require_short_lines(&text)?;
        require_few_rows(&text)?;
        text.push('\n');
        let choices = options.columns.iter();
        let choices =
            Vec::from_iter(choices.map(|(field, it)| (field.clone(), header::short(it.trim()))));
        let vocabulary = Vocabulary::new(fields, &choices)?;
        let mut records = Vec::new();
        let (offset, line, separator) = header::find(&text, &vocabulary, needed);
        let mut reader = Records::new(&text[offset..], separator, line);
        let upper = reader.read()?.ok_or(SheetError::Empty)?;
        let mut rest = std::iter::from_fn(|| reader.read().transpose()).peekable();
        let below = rest.peek().and_then(|below| below.as_ref().ok());
        let both = below.and_then(|below| header::of_two_rows(&upper, below, &vocabulary));
        let lower = rest.next_if(|_| both.is_some()).transpose()?;
        let whole = both.as_ref().unwrap_or(&upper);
        let headers = header::brief(whole);
        let columns = vocabulary.columns(&headers);
        let listed = || listed(&headers);
        if let Some(header) = vocabulary.lacking(&headers) {
            return Err(SheetError::UnknownHeader {
                header: shown(header),
                line,
                headers: listed(),
            });
        }
        if let Some(field) = missing(&columns, needed) {
            return Err(SheetError::MissingColumn {
                field,
                line,
                headers: listed(),
            });
        }
        for record in rest {
            let record = record?;
            if records.len() == ROWS_MAX {
                return Err(SheetError::TooManyCells { line: record.line });
            }
            let is_rule = record
                .cells
                .as_slice()
                .chars()
                .all(|c| "-=_:+*` ".contains(c));
            let is_header = lower
                .iter()
                .chain([&upper])
                .any(|row| row.cells == record.cells);
            if !is_rule && !is_header {
                records.push(record);
            }
        }
        let last = records.iter().rposition(|record| !is_footer(record));
        let footers = records.split_off(last.map_or(0, |at| at + 1));
        Ok(Self {
            headers,
            columns,
            layout: layout(whole),
            separator,
            rows: records,
            footers,
        })
    }

    /// The same for all files that have these headers in this order.
    pub(crate) fn layout(&self) -> String {
        self.layout.clone()
    }

    pub(crate) fn headers(&self) -> impl Iterator<Item = &str> {
        self.headers.cells.iter()
    }

    /// Stops reading a column as any field but these.
    pub(crate) fn release(&mut self, at: usize, except: &[Field]) {
        for (name, taken) in &mut self.columns {
            taken.retain(|it| *it != at || except.iter().any(|field| field.name == *name));
        }
    }

    /// The line of the header.
    pub(crate) fn first_line(&self) -> usize {
        self.headers.line
    }

    /// The cells of a field that are not empty.
    pub(crate) fn cells<'a>(
        &'a self,
        row: &'a Record,
        field: Field,
    ) -> impl Iterator<Item = &'a str> {
        let columns = self.columns.get(field.name).into_iter().flatten();
        columns
            .filter(|&&at| row.marks.of(at) != Mark::NoResult)
            .filter_map(|&at| row.cells.get(at))
            .filter(|cell| !is_blank(cell))
    }

    /// The same, each with its header.
    pub(crate) fn headed<'a>(
        &'a self,
        row: &'a Record,
        field: Field,
    ) -> impl Iterator<Item = (&'a str, &'a str)> {
        let columns = self.columns.get(field.name).into_iter().flatten();
        columns
            .filter_map(|&at| self.headers.cells.get(at).zip(row.cells.get(at)))
            .filter(|(_, cell)| !is_blank(cell))
    }

    pub(crate) fn cell<'a>(&'a self, row: &'a Record, field: Field) -> &'a str {
        self.first(row, &[field])
    }

    /// The cell of the first of these fields that has one.
    pub(crate) fn first<'a>(&'a self, row: &'a Record, fields: &[Field]) -> &'a str {
        fields
            .iter()
            .find_map(|&field| self.cells(row, field).next())
            .unwrap_or_default()
    }

    /// The cells of these fields in all rows.
    pub(crate) fn every<'a>(&'a self, fields: &'a [Field]) -> impl Iterator<Item = &'a str> {
        self.rows
            .iter()
            .flat_map(move |row| fields.iter().flat_map(move |&field| self.cells(row, field)))
    }

    /// Empty if the field has no column.
    pub(crate) fn header(&self, field: Field) -> &str {
        self.cell(&self.headers, field)
    }

    /// How each column that has a header was read.
    pub(crate) fn readings(&self) -> Vec<Reading> {
        let headers = self.headers.cells.iter().enumerate();
        let reading = |(at, header): (usize, &str)| {
            let mut values = self.rows.iter().filter_map(|row| row.cells.get(at));
            let field = self.columns.iter().find(|(_, taken)| taken.contains(&at));
            Reading {
                header: header.to_owned(),
                field: field.map(|(name, _)| *name),
                example: shortened(
                    values.find(|cell| !is_blank(cell)).unwrap_or_default(),
                    EXAMPLE_CHARS_MAX,
                ),
            }
        };
        headers
            .filter(|(_, header)| !header.is_empty())
            .map(reading)
            .collect()
    }

    pub(crate) fn ignored(&self) -> Vec<String> {
        let is_used = |at| self.columns.values().any(|taken| taken.contains(&at));
        let headers = self.headers.cells.iter().enumerate();
        headers
            .filter(|&(at, header)| !is_used(at) && !header.is_empty())
            .map(|(_, header)| header.to_owned())
            .collect()
    }

    /// The columns, from 1, that have values and no header.
    pub(crate) fn unheaded(&self) -> impl Iterator<Item = usize> {
        let is_filled = |at| {
            self.rows
                .iter()
                .any(|row| !is_blank(row.cells.get(at).unwrap_or("")))
        };
        let headers = self.headers.cells.iter().enumerate();
        headers
            .filter(move |&(at, header)| header.is_empty() && is_filled(at))
            .map(|(at, _)| at + 1)
    }

    /// The last cell of a row that is one cell longer than the header.
    pub(crate) fn one_beyond<'a>(&self, row: &'a Record) -> Option<&'a str> {
        let width = self.headers.cells.len();
        row.cells
            .get(width)
            .filter(|_| row.cells.len() == width + 1 && self.unreadable(row).is_none())
    }

    /// The fault of a row whose cells may have slipped into the wrong columns, or which a workbook
    /// hides, has not computed, or merges with another's amount.
    pub(crate) fn overflow(&self, row: &Record) -> Option<String> {
        if row.marks.is_workbook {
            return self.unreadable(row).or_else(|| self.stray(row));
        }
        let (cells, headers) = (row.cells.len(), self.headers.cells.len());
        let separator = char::from(self.separator);
        (cells > headers).then(|| {
            t!(
                "table-cells-under-headers-put",
                cells = cells,
                headers = headers,
                separator = format!("{separator:?}")
            )
        })
    }
}

fn layout(headers: &Record) -> String {
    let headers: Vec<String> = headers.cells.iter().map(folded).collect();
    let hash = ring::digest::digest(&ring::digest::SHA256, headers.join("\n").as_bytes());
    hex::encode(&hash.as_ref()[..16])
}

fn listed(headers: &Record) -> String {
    let mut listed = Vec::from_iter(headers.filled().take(LISTED_MAX).map(shown));
    listed.extend(headers.filled().nth(LISTED_MAX).map(|_| "…".to_owned()));
    listed.join(", ")
}

fn missing(columns: &Columns, needed: &[&[Field]]) -> Option<&'static str> {
    let group = needed
        .iter()
        .find(|group| !group.iter().any(|field| columns.contains_key(field.name)))?;
    Some(group.first()?.name)
}

pub(crate) fn is_blank(cell: &str) -> bool {
    matches!(
        cell,
        "" | "-"
            | "--"
            | "–"
            | "—"
            | "n/a"
            | "N/A"
            | "#N/A"
            | "#DIV/0!"
            | "#REF!"
            | "#VALUE!"
            | "#NV"
            | "#WERT!"
            | "NULL"
            | "\\N"
    )
}

pub(crate) fn is_footer(row: &Record) -> bool {
    let first = row.filled().next().unwrap_or_default();
    let plain = folded(first);
    let mut words = plain.split(' ').filter(|word| !has_digit(word)).peekable();
    let is_remark = words.peek().is_some_and(|word| is_among(word, REMARKS))
        && (has_digit(first) || first.contains(':'));
    let is_total = words.peek().is_some() && words.all(|word| is_among(word, TOTALS));
    (is_remark || is_total)
        && row
            .filled()
            .skip(1)
            .all(|cell| has_digit(cell) && !cell.contains('@'))
}
