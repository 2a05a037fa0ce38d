//! Tables for other programs: RFC 4180 for those that read them line by line,
//! and the same for people, who open them with Excel or LibreOffice.
//!
//! Excel takes a file for UTF-8 only if it begins with a byte-order mark, and
//! a program that reads lines finds that mark in the name of the first column. So
//! the mark is only in the form for spreadsheets, wherever it is written to.

use csv::{Terminator, WriterBuilder};
use dctrl_proto::calendar::Day;
use jiff::Timestamp;

use crate::{format::money, text::Language};

const IN_MEMORY: &str = "writing to memory cannot fail";

/// Columns that hold a time.
const TIMES: [&str; 2] = ["time", "proposed"];

/// Months as the languages of most members name them, in small letters. With a number
/// next to it any of them, or its beginning, is a date to Excel.
const MONTHS: &str = "january february march april may june july august september october \
    november december januar februar märz mrz juni juli oktober dezember janvier février mars \
    avril mai juin juillet août septembre octobre décembre enero febrero marzo mayo junio julio \
    agosto septiembre noviembre diciembre gennaio febbraio aprile maggio giugno luglio settembre \
    ottobre januari februari maart mrt mei augustus";
/// Shortest beginning of a month that is taken for it, characters.
const MONTH_MIN: usize = 3;

/// What a cell holds, so that it can be written as what it is.
#[derive(Clone, Debug)]
pub enum Field {
    /// An id, or text that somebody has typed.
    Text(String),
    /// An amount, a height or a number.
    Number(i128),
    /// Smallest units, and how many decimals they are.
    Decimal(i64, u32),
    /// Milliseconds since the Unix epoch; 0 for none.
    Time(u64),
    /// A day of the calendar, or none.
    Day(Option<Day>),
}

impl Field {
    /// See [`Field::Text`].
    pub fn text(text: impl Into<String>) -> Self {
        Self::Text(text.into())
    }

    /// See [`Field::Number`].
    pub fn number(number: impl Into<i128>) -> Self {
        Self::Number(number.into())
    }
}

/// How a table is written.
#[derive(Clone, Copy)]
pub struct Dialect {
    /// For a person with a spreadsheet: a byte-order mark, and a time as a date
    /// and a time of day. Of the forms that both programs take for a date without
    /// being asked to, ISO 8601's date is the only one that means the same in every
    /// country.
    pub spreadsheet: bool,
    /// The ASCII character between two cells.
    pub separator: u8,
}

impl Dialect {
    /// The table, under its headings.
    pub fn table(self, headings: &[&str], rows: impl Iterator<Item = Vec<Field>>) -> String {
        let mark = if self.spreadsheet { "\u{feff}" } else { "" };
        let mut writer = WriterBuilder::new()
            .delimiter(self.separator)
            .terminator(Terminator::CRLF)
            // Quotes every cell with a comma, whatever the separator is, so that a spreadsheet
            // that also splits at commas keeps the cell whole.
            .comment(Some(b','))
            .flexible(true)
            .from_writer(Vec::from(mark));
        let headings = headings.iter().flat_map(|heading| self.heading(heading));
        writer.write_record(headings).expect(IN_MEMORY);
        for row in rows {
            let cells = row.into_iter().flat_map(|cell| self.cell(cell));
            writer.write_record(cells).expect(IN_MEMORY);
        }
        String::from_utf8_lossy(&writer.into_inner().expect(IN_MEMORY)).into_owned()
    }

    fn heading(self, name: &str) -> Vec<String> {
        match name {
            "time" if self.spreadsheet => vec!["date".to_owned(), name.to_owned()],
            _ if self.spreadsheet && TIMES.contains(&name) => {
                vec![name.to_owned(), format!("{name}_time")]
            }
            _ => vec![name.to_owned()],
        }
    }

    fn cell(self, cell: Field) -> Vec<String> {
        match cell {
            Field::Text(text) if self.would_change(&text) => vec![format!("'{text}")],
            Field::Text(text) => vec![text],
            Field::Number(number) => vec![number.to_string()],
            Field::Decimal(units, decimals) => {
                // The separator decides on the decimal mark, whatever the reader's language is.
                let (sign, whole, part) = Language::ENGLISH.apply(|| money::parts(units, decimals));
                let has_comma = self.spreadsheet && self.separator == b';';
                vec![format!(
                    "{sign}{whole}{}",
                    if has_comma {
                        part.replace('.', ",")
                    } else {
                        part
                    }
                )]
            }
            Field::Day(day) => vec![day.map(|day| day.to_string()).unwrap_or_default()],
            Field::Time(ms) => {
                let time = Timestamp::from_millisecond(ms.cast_signed())
                    .ok()
                    .filter(|_| ms > 0);
                let text = time.map(|time| format!("{time:.3}")).unwrap_or_default();
                if !self.spreadsheet {
                    return vec![text];
                }
                let (date, clock) = text.split_once('T').unwrap_or((&text, ""));
                let clock = clock.split('.').next().unwrap_or_default();
                vec![date.to_owned(), clock.to_owned()]
            }
        }
    }

    /// Whether a spreadsheet would take words for a formula, or, which only matters
    /// to a person with one, for a number or a date.
    fn would_change(self, text: &str) -> bool {
        let is_formula = text.starts_with(['=', '+', '-', '@', '\t', '\r']);
        let has_digits = text.contains(|sign: char| sign.is_ascii_digit());
        let is_value = !text.contains(char::is_alphabetic) || text.parse::<f64>().is_ok();
        is_formula || (self.spreadsheet && has_digits && (is_value || names_a_month(text)))
    }
}

/// Whether the only word is a month, as in `März 2026` or `jan1`.
fn names_a_month(text: &str) -> bool {
    let text = text.to_lowercase();
    let words = text.split(|sign: char| !sign.is_alphabetic());
    let mut words = words.filter(|word| !word.is_empty());
    let (Some(word), None) = (words.next(), words.next()) else {
        return false;
    };
    word.chars().count() >= MONTH_MIN && MONTHS.split(' ').any(|month| month.starts_with(word))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PIPE: Dialect = Dialect {
        spreadsheet: false,
        separator: b',',
    };
    const PERSON: Dialect = Dialect {
        spreadsheet: true,
        ..PIPE
    };

    fn table(dialect: Dialect, texts: &[&str]) -> String {
        let row = texts.iter().map(|&text| Field::text(text)).collect();
        dialect.table(&["text"], std::iter::once(row))
    }

    #[test]
    fn a_program_finds_the_first_column_by_its_name_and_a_spreadsheet_the_mark() {
        assert!(table(PIPE, &["Küche"]).starts_with("text\r\nKüche\r\n"));
        let marked = table(PERSON, &["Küche"]);
        assert!(marked.as_bytes().starts_with(b"\xef\xbb\xbftext\r\n"));
    }

    #[test]
    fn a_time_is_one_cell_for_programs_and_a_date_and_a_time_of_day_for_people() {
        let row = || {
            vec![
                Field::Time(951_782_400_123),
                Field::Time(0),
                Field::number(-5),
            ]
        };
        let headings = ["time", "proposed", "sats"];
        let shown = |dialect: Dialect| dialect.table(&headings, [row()].into_iter());
        let program = "time,proposed,sats\r\n2000-02-29T00:00:00.123Z,,-5\r\n";
        assert_eq!(shown(PIPE), program);
        let person = "\u{feff}date,time,proposed,proposed_time,sats\r\n\
                      2000-02-29,00:00:00,,,-5\r\n";
        assert_eq!(shown(PERSON), person);
    }

    #[test]
    fn words_stay_words() {
        for formula in ["=1+1", "+49 30", "-rent", "@home", "-5"] {
            assert_eq!(table(PIPE, &[formula]), format!("text\r\n'{formula}\r\n"));
        }
        for (text, for_people) in [
            ("2026-03", "'2026-03"),
            ("007", "'007"),
            ("1e5", "'1e5"),
            ("März 2026", "'März 2026"),
            ("3 May", "'3 May"),
            ("jan1", "'jan1"),
            ("Maier 5", "Maier 5"),
            ("dues of May 2026", "dues of May 2026"),
            ("May", "May"),
            ("3 crates", "3 crates"),
            ("v17", "v17"),
            ("–", "–"),
        ] {
            assert_eq!(table(PIPE, &[text]), format!("text\r\n{text}\r\n"));
            let expected = format!("\u{feff}text\r\n{for_people}\r\n");
            assert_eq!(table(PERSON, &[text]), expected);
        }
    }

    #[test]
    fn a_cell_with_a_separator_is_quoted_whichever_it_is() {
        let semicolon = Dialect {
            separator: b';',
            ..PIPE
        };
        let texts = ["a;b", "c,d", "say \"e\""];
        let quoted = "text\r\n\"a;b\";\"c,d\";\"say \"\"e\"\"\"\r\n";
        assert_eq!(table(semicolon, &texts), quoted);
        assert!(table(PIPE, &["a;b"]).ends_with("\r\na;b\r\n"));
    }

    #[test]
    fn decimals_have_a_comma_where_cells_have_semicolons() {
        let row = || std::iter::once(vec![Field::Decimal(-5, 2), Field::Decimal(1500, 0)]);
        assert!(PERSON.table(&[], row()).ends_with("\n-0.05,1500\r\n"));
        let german = Dialect {
            separator: b';',
            ..PERSON
        };
        assert!(german.table(&[], row()).ends_with("\n\"-0,05\";1500\r\n"));
    }
}
