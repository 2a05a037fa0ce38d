//! One table that can be shown in a terminal, on a page, or as CSV.

use std::{cmp::Ordering, fmt};

use dctrl_proto::calendar::Day;
use maud::{Markup, html};

use crate::{
    csv::{Dialect, Field},
    format::date,
    terminal::safe::{printable, shortened},
};

/// Spaces between two columns in a terminal.
const GAP: &str = "  ";
/// A terminal shows this much of a cell, which leaves room for an invoice or an address to copy.
const CELL_CHARS_MAX: usize = 2_000;
/// A longer cell juts out of its column, so that it does not widen all other rows.
const COLUMN_CHARS_MAX: usize = 200;

/// A value, together with how people see it.
#[derive(Clone, Debug)]
pub struct Cell {
    /// What is sorted by, and what goes into CSV.
    value: Field,
    text: String,
    /// Takes the place of `text` on a page.
    html: Option<Markup>,
}

impl Cell {
    /// A number, date or time, and how it reads.
    #[must_use]
    pub fn new(value: Field, text: String) -> Self {
        Self {
            value,
            text,
            html: None,
        }
    }

    /// A day that is written like `2027-01-31`, or none.
    #[must_use]
    pub fn day(written: &str) -> Self {
        Self::new(Field::Day(Day::parse(written)), date::day(written))
    }

    /// The same value with other markup for pages, such as a link.
    #[must_use]
    pub fn with_html(self, html: Markup) -> Self {
        Self {
            html: Some(html),
            ..self
        }
    }

    /// `keys` are the [`sort_key`]s of both texts.
    fn compare(&self, other: &Self, keys: (&str, &str)) -> Ordering {
        match (&self.value, &other.value) {
            (Field::Number(own), Field::Number(other)) => own.cmp(other),
            (Field::Decimal(own, _), Field::Decimal(other, _)) => own.cmp(other),
            (Field::Time(own), Field::Time(other)) => own.cmp(other),
            (Field::Day(own), Field::Day(other)) => own.cmp(other),
            _ => keys.0.cmp(keys.1),
        }
    }
}

impl<T: Into<String>> From<T> for Cell {
    fn from(text: T) -> Self {
        let text = text.into();
        Self::new(Field::text(&text), text)
    }
}

/// Orders text as people expect: case and accents do not matter, and `A2` comes before `A10`.
#[must_use]
pub fn sort_key(text: &str) -> String {
    let letters: Vec<char> = plain(text).chars().collect();
    let runs = letters.chunk_by(|one, next| one.is_ascii_digit() == next.is_ascii_digit());
    runs.map(|run| match run[0].is_ascii_digit() {
        true => format!("{:0>20}", String::from_iter(run)),
        false => String::from_iter(run),
    })
    .collect()
}

/// Lower case, without accents.
#[must_use]
pub fn plain(text: &str) -> String {
    use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    let letters = text.nfkd().filter(|letter| !is_combining_mark(*letter));
    let text: String = letters.flat_map(char::to_lowercase).collect();
    text.replace('ß', "ss").replace('ø', "o").replace('ł', "l")
}

/// Whether `text` contains each word of `query`, whatever the case and accents.
#[must_use]
pub fn matches(text: &str, query: &str) -> bool {
    let text = plain(text);
    plain(query)
        .split_whitespace()
        .all(|word| text.contains(word))
}

/// Rows of cells under headings. It displays as aligned text for a terminal.
#[derive(Clone, Debug)]
pub struct Table {
    headings: Vec<String>,
    right: Vec<bool>,
    rows: Vec<Vec<Cell>>,
}

impl Table {
    /// A heading that starts with `>` aligns its column to the right. A column with an empty
    /// heading holds buttons, and is left out of CSV.
    #[must_use]
    pub fn new(headings: &[impl AsRef<str>]) -> Self {
        let headings = headings.iter().map(AsRef::as_ref);
        Self {
            right: headings.clone().map(|one| one.starts_with('>')).collect(),
            headings: headings
                .map(|one| one.trim_start_matches('>').to_owned())
                .collect(),
            rows: Vec::new(),
        }
    }

    /// Adds a row with one cell for each heading.
    pub fn row<const N: usize>(&mut self, cells: [impl Into<Cell>; N]) {
        assert_eq!(N, self.headings.len(), "a row fills every column");
        self.cells(cells.into_iter());
    }

    /// Adds a row whose length is only known at run time.
    pub fn cells(&mut self, cells: impl Iterator<Item = impl Into<Cell>>) {
        let mut row: Vec<Cell> = cells.map(Into::into).collect();
        row.resize(self.headings.len(), Cell::from(""));
        self.rows.push(row);
    }

    /// How many rows there are.
    #[must_use]
    pub fn count(&self) -> usize {
        self.rows.len()
    }

    /// Sorts the rows by a column. One that does not exist changes nothing.
    pub fn sort(&mut self, column: usize, is_descending: bool) {
        if column < self.headings.len() {
            let mut rows = Vec::from_iter(
                self.rows
                    .drain(..)
                    .map(|row| (sort_key(&row[column].text), row)),
            );
            rows.sort_by(|(key, one), (other_key, other)| {
                let order = one[column].compare(&other[column], (key, other_key));
                if is_descending {
                    order.reverse()
                } else {
                    order
                }
            });
            self.rows.extend(rows.into_iter().map(|(_, row)| row));
        }
    }

    /// Keeps the rows that contain each word of `query`.
    pub fn search(&mut self, query: &str) {
        if query.is_empty() {
            return;
        }
        self.rows.retain(|row| {
            let texts: Vec<&str> = row.iter().map(|cell| cell.text.as_str()).collect();
            matches(&texts.join(" "), query)
        });
    }

    /// Keeps `count` rows, after skipping some.
    pub fn keep(&mut self, skipped: usize, count: usize) {
        self.rows.drain(..skipped.min(self.rows.len()));
        self.rows.truncate(count);
    }

    /// The values as CSV.
    #[must_use]
    pub fn csv(&self, dialect: Dialect) -> String {
        let is_data = |column: &usize| !self.headings[*column].is_empty();
        let columns: Vec<usize> = (0..self.headings.len()).filter(is_data).collect();
        let headings: Vec<&str> = columns
            .iter()
            .map(|at| self.headings[*at].as_str())
            .collect();
        // A spreadsheet would get a time as two columns, and in UTC.
        let value = |cell: &Cell| match cell.value {
            Field::Time(_) if dialect.spreadsheet => Field::text(&cell.text),
            _ => cell.value.clone(),
        };
        let values = |row: &Vec<Cell>| columns.iter().map(|at| value(&row[*at])).collect();
        dialect.table(&headings, self.rows.iter().map(values))
    }

    /// The table for a page.
    #[must_use]
    pub fn html(&self) -> Markup {
        self.html_with(|_, heading| html! { (heading) })
    }

    /// Renders the table with custom markup for each heading, such as a link that sorts.
    #[must_use]
    pub fn html_with(&self, heading: impl Fn(usize, &str) -> Markup) -> Markup {
        let class = |at: usize| self.right[at].then_some("number");
        html! {
            table {
                thead { tr { @for (at, text) in self.headings.iter().enumerate() {
                    @if text.is_empty() { td {} } @else { th scope="col" class=[class(at)] { (heading(at, text)) } }
                } } }
                tbody { @for row in &self.rows { tr { @for (at, cell) in row.iter().enumerate() {
                    td class=[class(at).or(matches!(cell.value, Field::Day(_) | Field::Time(_)).then_some("day"))] data-label=[Some(&self.headings[at]).filter(|it| !it.is_empty())] {
                        @if let Some(html) = &cell.html { (html) } @else { (cell.text) }
                    }
                } } } }
            }
        }
    }
}

impl fmt::Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // A line break or an escape code in a member's name must not reach the terminal.
        let safe = |text: &String| printable(&shortened(text, CELL_CHARS_MAX));
        let texts = |row: &Vec<Cell>| row.iter().map(|cell| safe(&cell.text)).collect();
        let mut lines: Vec<Vec<String>> = vec![self.headings.iter().map(safe).collect()];
        lines.extend(self.rows.iter().map(texts));
        let width = |at: usize| {
            let widths = lines.iter().map(|line| line[at].chars().count());
            widths.map(|width| width.min(COLUMN_CHARS_MAX)).max()
        };
        let widths: Vec<usize> = (0..self.headings.len()).filter_map(width).collect();
        for cells in &lines {
            let mut line = String::new();
            for ((cell, &width), &right) in cells.iter().zip(&widths).zip(&self.right) {
                if !line.is_empty() {
                    line.push_str(GAP);
                }
                line += &if right {
                    format!("{cell:>width$}")
                } else {
                    format!("{cell:width$}")
                };
            }
            writeln!(f, "{}", line.trim_end())?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_are_aligned_and_amounts_stand_right() {
        let mut table = Table::new(&["ID", ">SATS", "STATE"]);
        table.row(["v1", "1,500", "Dispensed"]);
        table.row(["späti-2", "20", "-"]);
        let expected = "\
ID        SATS  STATE
v1       1,500  Dispensed
späti-2     20  -
";
        assert_eq!(table.to_string(), expected);
    }

    #[test]
    fn control_characters_of_a_name_do_not_reach_the_terminal() {
        let mut table = Table::new(&["NAME"]);
        table.row(["a\u{1b}[2J\nb"]);
        assert_eq!(table.to_string(), "NAME\na\u{fffd}[2J\u{fffd}b\n");
    }

    #[test]
    fn a_huge_cell_is_shortened_and_cannot_turn_its_line_around() {
        let mut table = Table::new(&["NAME", "OWES"]);
        table.row(["a".repeat(66_000), "1".into()]);
        table.row(["Eve \u{202e}abc", "2"]);
        let text = table.to_string();
        assert!(text.len() < 3_000 && text.contains("a…  1\nEve \u{fffd}abc"));
    }

    #[test]
    fn one_table_sorts_searches_and_has_three_forms() {
        let mut table = Table::new(&["Name", ">Owes", ""]);
        for (name, cents) in [("lab-10", 5), ("=Çağla <b>", 1200), ("Lab-9", 300)] {
            let owes = Cell::new(Field::Decimal(cents, 2), format!("{cents} ct"));
            table.row([
                name.into(),
                owes,
                Cell::from("").with_html(html! { button {} }),
            ]);
        }
        table.sort(0, true);
        let csv = table.csv(Dialect {
            spreadsheet: false,
            separator: b',',
        });
        assert_eq!(
            csv,
            "Name,Owes\r\nlab-10,0.05\r\nLab-9,3.00\r\n'=Çağla <b>,12.00\r\n"
        );
        table.search("cagla 1200");
        assert_eq!(
            table.to_string(),
            "Name           Owes\n=Çağla <b>  1200 ct\n"
        );
        assert!(table.html().0.contains("=Çağla &lt;b&gt;"));
    }
}
