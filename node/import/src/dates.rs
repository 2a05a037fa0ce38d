//! Read a day however it is written. A time after it is dropped, whatever its zone.

use jiff::{
    Span,
    civil::{Date, date},
};

use crate::words::{folded, is_among, shown};
use crate::{Options, SheetError};

/// Longer than any day with its weekday, time and zone.
const TYPED_BYTES_MAX: usize = 80;
/// A year of two digits that would lie further ahead belongs to the century before.
const AHEAD_YEARS_MAX: i16 = 20;
/// Spreadsheets count days from here.
const SERIAL_ZERO: Date = date(1899, 12, 30);
/// 1927 to 2099. A shorter number is more likely a year.
const SERIALS: std::ops::RangeInclusive<i32> = 10_000..=73_050;

const MONTHS: [&str; 12] = [
    "january jaenner janvier januari enero gennaio",
    "february fevrier februari febrero febbraio",
    "march maerz mrz mars maart mrt marzo",
    "april avril abril aprile",
    "mai mei mayo maggio maj",
    "june juni juin junio giugno",
    "july juli juillet julio luglio",
    "augustus aout agosto augusti",
    "september septembre septiembre settembre",
    "october oktober octobre octubre ottobre",
    "november novembre noviembre",
    "december dezember decembre diciembre dicembre",
];
const FILLERS: &str = "st nd rd th er of de del den t z at um mon tue wed thu fri sat sun \
    monday tuesday wednesday thursday friday saturday sunday mo di mi do fr sa so \
    montag dienstag mittwoch donnerstag freitag samstag sonntag";

/// How to read 01/02/2027.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DateOrder {
    /// The first of February.
    DayFirst,
    /// The second of January.
    MonthFirst,
}

/// Reads one typed day, which may lie in the future.
///
/// With dots the day comes first; `01/02/2027` fails unless the options give the order.
pub fn day(typed: &str, options: &Options) -> Result<Date, SheetError> {
    // Nobody types a serial: 31127 is a slip, not a day in 1985.
    if serial(typed.trim()).is_some() {
        return Err(SheetError::NoDay {
            typed: shown(typed),
        });
    }
    Calendar::of([], options).day(typed.trim())
}

/// How one file writes its days. Those with dots say nothing about those without.
pub(crate) struct Calendar {
    today: Date,
    with_dots: Option<DateOrder>,
    without_dots: Option<DateOrder>,
}

impl Calendar {
    /// Learns the order from the cells that can be read in one way only.
    pub(crate) fn of<'a>(cells: impl IntoIterator<Item = &'a str>, options: &Options) -> Self {
        let (mut with_dots, mut without_dots) = ((false, false), (false, false));
        for cell in cells {
            let seen = if has_dots(cell) {
                &mut with_dots
            } else {
                &mut without_dots
            };
            match readings(cell, options.today) {
                Some([Some(_), None]) => seen.0 = true,
                Some([None, Some(_)]) => seen.1 = true,
                _ => {}
            }
        }
        let order = |seen, usual| {
            options.dates.or(match seen {
                (true, false) => Some(DateOrder::DayFirst),
                (false, true) => Some(DateOrder::MonthFirst),
                (false, false) => usual,
                (true, true) => None,
            })
        };
        Self {
            today: options.today,
            with_dots: order(with_dots, Some(DateOrder::DayFirst)),
            without_dots: order(without_dots, None),
        }
    }

    pub(crate) fn day(&self, typed: &str) -> Result<Date, SheetError> {
        self.read(
            typed,
            self.today
                .saturating_add(Span::new().years(AHEAD_YEARS_MAX)),
        )
    }

    /// For a birthday: a year of two digits never lies ahead.
    pub(crate) fn past_day(&self, typed: &str) -> Result<Date, SheetError> {
        self.read(typed, self.today)
    }

    fn read(&self, typed: &str, latest: Date) -> Result<Date, SheetError> {
        let order = if has_dots(typed) {
            self.with_dots
        } else {
            self.without_dots
        };
        match (readings(typed, latest).unwrap_or_default(), order) {
            ([None, None], _) => Err(SheetError::NoDay {
                typed: shown(typed),
            }),
            ([Some(one), Some(other)], None) if one != other => Err(SheetError::AmbiguousDay {
                typed: shown(typed),
            }),
            ([_, Some(day)], Some(DateOrder::MonthFirst))
            | ([Some(day), _] | [None, Some(day)], _) => Ok(day),
        }
    }
}

/// The day if the day comes first, and if the month does.
fn readings(typed: &str, latest: Date) -> Option<[Option<Date>; 2]> {
    if typed.len() > TYPED_BYTES_MAX {
        return None;
    }
    if let Some(day) = serial(typed) {
        return Some([Some(day); 2]);
    }
    let plain = folded(without_time(typed));
    let numbers: Vec<_> = plain
        .split(|c: char| !c.is_ascii_digit())
        .filter(|number| !number.is_empty())
        .collect();
    let words = plain
        .split(|c: char| !c.is_alphabetic())
        .filter(|word| !word.is_empty() && !is_among(word, FILLERS));
    let months: Vec<_> = words.map(month).collect::<Option<_>>()?;
    let named = |year, month, day| build(year, month, day, latest);
    let counted = |year, month: &str, day| named(year, month.parse().ok()?, day);
    Some(match (&numbers[..], &months[..]) {
        (&[all], []) if matches!(all.len(), 8 | 14) => {
            [counted(&all[..4], &all[4..6], &all[6..8]); 2]
        }
        (&[year, month, day], []) if year.len() == 4 => [counted(year, month, day); 2],
        (&[one, two, year], []) => [counted(year, two, one), counted(year, one, two)],
        (&[year, day], &[month]) if year.len() == 4 => [named(year, month, day); 2],
        (&[day, year], &[month]) => [named(year, month, day); 2],
        _ => return None,
    })
}

fn build(year: &str, month: i8, day: &str, latest: Date) -> Option<Date> {
    let (number, day): (i16, i8) = (year.parse().ok()?, day.parse().ok()?);
    let year = match year.len() {
        4 if number >= 1900 => number,
        2 => {
            let year = latest.year() / 100 * 100 + number;
            let is_late = (year, month, day) > (latest.year(), latest.month(), latest.day());
            if is_late { year - 100 } else { year }
        }
        _ => return None,
    };
    Date::new(year, month, day).ok()
}

pub(crate) fn month(word: &str) -> Option<i8> {
    let mut fitting = (1..)
        .zip(MONTHS)
        .filter(|(_, names)| names.split(' ').any(|name| name.starts_with(word)));
    let (month, _) = fitting.next()?;
    (word.len() >= 3 && fitting.next().is_none()).then_some(month)
}

fn serial(typed: &str) -> Option<Date> {
    let (days, time) = typed.split_once(['.', ',']).unwrap_or((typed, ""));
    if days.len() != 5 || !time.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let days = days.parse().ok().filter(|days| SERIALS.contains(days))?;
    SERIAL_ZERO.checked_add(Span::new().days(days)).ok()
}

fn without_time(typed: &str) -> &str {
    typed.split_once(':').map_or(typed, |(start, _)| {
        start.trim_end_matches(|c: char| c.is_ascii_digit())
    })
}

fn has_dots(typed: &str) -> bool {
    without_time(typed).contains('.')
}
