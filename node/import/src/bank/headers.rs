//! Make up for what the header of a table lacks, and read the period from the lines above it.

use std::collections::BTreeSet;

use jiff::civil::Date;

use super::{account, fields, money, status};
use crate::records::{Record, Records};
use crate::words::{has_digit, is_among, key, mentions};
use crate::{Options, SheetError, dates::Calendar, table::Table};

/// The start of a file is enough to tell what its columns hold.
const START_BYTES: usize = 64 << 10;
const SAMPLE_ROWS: usize = 60;
/// More columns of money than these are not compared with each other.
const AMOUNTS_MAX: usize = 4;
const PERIODS: &str = "zeitraum von from period periode du van";

/// The whole lines at the start of a text.
pub(super) fn start(text: &str) -> &str {
    let start = &text[..text.floor_char_boundary(START_BYTES)];
    match start.rfind('\n') {
        Some(end) if start.len() < text.len() => &start[..end],
        _ => start,
    }
}

/// The text with a header, the options with the columns that only their values or a word of their
/// header reveal, and the count of lines that were put in front.
pub(super) fn completed(text: String, options: &Options) -> (String, Options, usize) {
    let start = format!("{}\n", start(&text));
    let headless = b";\t,|".iter().filter_map(|&separator| {
        let mut records = Records::new(&start, separator, 1);
        let rows = std::iter::from_fn(|| records.read().ok()?);
        let rows: Vec<_> = rows.take(SAMPLE_ROWS).collect();
        let width = rows.iter().map(|row| row.cells.len()).max()?;
        let guesses = guesses(&rows, width, options).filter(|_| width > 1)?;
        Some((separator, width, guesses))
    });
    let (text, guesses, added) = match headless.min_by_key(|found| usize::MAX - found.2.len()) {
        Some((separator, mut width, guesses)) => {
            let text = text + "\n";
            let mut records = Records::new(&text, separator, 1);
            while let Ok(Some(row)) = records.read() {
                width = width.max(row.cells.len());
            }
            let names: Vec<_> = (1..=width).map(|number| number.to_string()).collect();
            let header = names.join(&char::from(separator).to_string());
            (format!("{header}\n{text}"), guesses, 1)
        }
        None => (text, unlisted_status(start, options), 0),
    };
    let mut all = options.clone();
    let is_free = |(field, header): &(String, String)| {
        let mut chosen = options.columns.iter();
        chosen.all(|other| key(&other.0) != key(field) && other.1.trim() != header)
    };
    all.columns.extend(guesses.into_iter().filter(is_free));
    (text, all, added)
}

/// A column such as "Payment status" must not go unread, whatever its exact name.
fn unlisted_status(start: String, options: &Options) -> Vec<(String, String)> {
    let lines: Vec<_> = start.lines().take(SAMPLE_ROWS).collect();
    // The last line may end inside a quoted cell.
    let read = |count| {
        Table::read(
            lines[..count].join("\n"),
            fields::ALL,
            fields::NEEDED,
            options,
        )
    };
    let table = match read(lines.len()) {
        Err(SheetError::UnclosedQuote { line }) => read(line.saturating_sub(1).min(lines.len())),
        other => other,
    };
    let table = table
        .ok()
        .filter(|table| table.header(fields::STATUS).is_empty());
    let mut ignored = table
        .map(|table| table.ignored())
        .unwrap_or_default()
        .into_iter();
    let is_status = |header: &String| {
        let header = key(header);
        header.contains("statu") && !header.contains("dress")
    };
    Vec::from_iter(
        ignored
            .find(is_status)
            .map(|header| ("status".into(), header)),
    )
}

/// Pairs of field and column number, if all rows have a day in one column and so none is a header.
fn guesses(rows: &[Record], width: usize, options: &Options) -> Option<Vec<(String, String)>> {
    let is_day = |cell| {
        matches!(
            crate::day(cell, options),
            Ok(_) | Err(SheetError::AmbiguousDay { .. })
        )
    };
    let has_footer = rows.len() > 2 && !rows.last()?.filled().any(is_day);
    let rows = &rows[..rows.len() - usize::from(has_footer)];
    let cells = |at| {
        rows.iter()
            .map(move |row| row.cells.get(at).unwrap_or_default())
    };
    let filled = |at| cells(at).filter(|cell| !cell.is_empty());
    let day = (0..width).find(|&at| cells(at).all(is_day))?;
    let mut guesses = vec![("booked_on", day)];
    let (mut amounts, mut ibans) = (Vec::new(), Vec::new());
    for at in (0..width).filter(|&at| filled(at).count() == 0 || !filled(at).all(is_day)) {
        let has_cents = |cell| {
            let cents = money::split(cell)[1].rsplit_once(['.', ',']);
            cents.is_some_and(|(_, cents)| cents.len() <= 2)
        };
        let units = |cell: &str| Some(money::read(cell, 2, None).ok()?.0);
        let is_iban =
            |cell: &str| account::iban(cell).is_some_and(|it| it.len() == key(cell).len());
        let is_own = at == 0 && cells(at).collect::<BTreeSet<_>>().len() == 1;
        if filled(at).count() == 0 {
            guesses.push(("text", at));
        } else if filled(at).any(has_cents) && filled(at).all(|cell| units(cell).is_some()) {
            amounts.push((at, cells(at).map(units).collect()));
        } else if is_own && filled(at).all(|cell| is_iban(cell) || is_number(cell)) {
            guesses.push(("own_account", at));
        } else if filled(at).all(is_iban) {
            ibans.push(at);
        } else if cells(at).all(|cell| money::direction(cell).is_some() || cell == "-") {
            guesses.push(("direction", at));
        } else if cells(at).all(|cell| is_among(&key(cell), crate::columns::CURRENCIES)) {
            guesses.push(("currency", at));
        } else if 2 * filled(at).filter(|cell| status::is_status(cell)).count() >= rows.len() {
            guesses.push(("status", at));
        } else if filled(at).any(|cell| cell.contains(char::is_alphabetic)) {
            guesses.push(("text", at));
        }
    }
    if let [at] = ibans[..] {
        guesses.push(("iban", at));
    }
    guesses.extend(amount(&amounts).map(|at| ("amount", at)));
    let named = |(field, at): (&str, usize)| (field.into(), (at + 1).to_string());
    Some(guesses.into_iter().map(named).collect())
}

fn is_number(cell: &str) -> bool {
    cell.len() > 5 && cell.bytes().all(|byte| byte.is_ascii_digit())
}

/// The only column of money, or the only one by which another, the balance, changes.
fn amount(columns: &[(usize, Option<Vec<i64>>)]) -> Option<usize> {
    let full = || {
        columns
            .iter()
            .filter_map(|(at, all)| Some((*at, all.as_ref()?)))
    };
    let moves = |amounts: &[i64], balances: &[i64]| {
        let steps = || balances.windows(2).map(|two| two[1].saturating_sub(two[0]));
        let backwards = amounts[..amounts.len() - 1].iter().map(|amount| -amount);
        amounts.len() > 1 && (steps().eq(amounts[1..].iter().copied()) || steps().eq(backwards))
    };
    let is_amount = |(at, amounts): &(usize, &Vec<i64>)| {
        columns.len() == 1
            || (columns.len() <= AMOUNTS_MAX
                && full().any(|(other, balances)| other != *at && moves(amounts, balances)))
    };
    let mut found = full().filter(is_amount);
    found
        .next()
        .filter(|_| found.next().is_none())
        .map(|(at, _)| at)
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
