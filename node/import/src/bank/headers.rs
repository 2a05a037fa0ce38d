//! Make up for what the header of a table lacks, and read the period from the lines above it.

use jiff::civil::Date;

use super::{fields, grid, guesses};
use crate::columns::Vocabulary;
use crate::words::{has_digit, mentions};
use crate::{Options, dates::Calendar};

const PERIODS: &str = "zeitraum von from period periode du van";

/// A table that is ready to be read by its headers.
pub(super) struct Completed {
    /// With a header that numbers the columns, if it had none.
    pub(super) text: String,
    /// With the columns that only their values reveal.
    pub(super) options: Options,
    /// The count of lines that were put above the rows.
    pub(super) added_lines: usize,
    /// Why every row needs a decision.
    pub(super) doubt: Option<String>,
    pub(super) is_of_card: bool,
}

pub(super) fn completed(mut text: String, options: &Options) -> Completed {
    text.push('\n');
    let found = Vocabulary::new(fields::ALL, &options.columns)
        .ok()
        .and_then(|vocabulary| {
            let grid = grid::find(&text, &vocabulary, options)?;
            let guesses = guesses::of(&grid, &vocabulary.columns(&grid.headers), options);
            Some((grid.added, guesses))
        });
    let (added, guesses) = found.unwrap_or_default();
    if let Some((offset, header)) = &added {
        text.insert_str(*offset, header);
    }
    let mut options = options.clone();
    options.columns.extend(guesses.columns);
    Completed {
        text,
        options,
        added_lines: added.iter().count(),
        doubt: guesses.doubt,
        is_of_card: guesses.is_of_card,
    }
}

/// The first day of a line such as `Zeitraum;01.01.2027 - 31.01.2027` or `From:,2027-01-01`.
pub(super) fn since(title: &[&str], calendar: &Calendar) -> Option<Date> {
    title.iter().find_map(|line| {
        let at = line.find(|c: char| c.is_ascii_digit())?;
        let day = line[at..].split([' ', ';', ',', '\t', '"']).next()?;
        let is_period = mentions(&line[..at], PERIODS)
            && !mentions(&line[..at], "solde saldo balance kontostand")
            && !has_digit(day.get(10..).unwrap_or_default());
        calendar
            .day(day)
            .ok()
            .filter(|_| is_period && day.len() > 5)
    })
}
