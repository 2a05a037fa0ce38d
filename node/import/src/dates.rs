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
/// Two days that are further apart than this have been read with different years.
const NEARLY_A_YEAR_DAYS: i32 = 300;
/// How far back most statements reach, and how far ahead they list standing orders.
const RECENT_DAYS: std::ops::RangeInclusive<i32> = -730..=31;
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

/// How to read 01/02/2027 or 01/02/27.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DateOrder {
    /// The first of February.
    DayFirst,
    /// The second of January.
    MonthFirst,
    /// The 27th of February 2001. It says nothing about days whose year has four digits.
    YearFirst,
}

/// Where a year of two digits stands.
#[derive(Clone, Copy)]
enum ShortYear {
    First,
    Last,
    Unclear,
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
    short_year: ShortYear,
}

impl Calendar {
    /// For days that may lie decades apart, such as birthdays. Those who put a short year first
    /// write it with hyphens.
    pub(crate) fn of<'a>(cells: impl IntoIterator<Item = &'a str>, options: &Options) -> Self {
        Self::learn(cells, options, |calendar, short| {
            let has_hyphens = short.iter().all(|it| without_time(it).contains('-'));
            match calendar.period(short, DateOrder::YearFirst) {
                Some(_) if has_hyphens => ShortYear::Unclear,
                _ => ShortYear::Last,
            }
        })
    }

    /// For the days of a statement, which are mostly recent and close together.
    pub(crate) fn of_bookings<'a>(
        cells: impl IntoIterator<Item = &'a str>,
        options: &Options,
    ) -> Self {
        Self::learn(cells, options, |calendar, short| {
            let Some((from, to)) = calendar.period(short, DateOrder::YearFirst) else {
                return ShortYear::Last;
            };
            let others = [DateOrder::DayFirst, DateOrder::MonthFirst];
            let others = others.map(|order| calendar.period(short, order));
            let others = || others.into_iter().flatten();
            let is_closest = others().all(|it| it.1 - it.0 > to - from + NEARLY_A_YEAR_DAYS);
            let is_recent = RECENT_DAYS.contains(&from);
            let has_rival = others().any(|it| RECENT_DAYS.contains(&it.0));
            if is_closest && is_recent && !has_rival {
                ShortYear::First
            } else if is_closest || (is_recent && !(has_rival && has_dots(short[0]))) {
                ShortYear::Unclear
            } else {
                ShortYear::Last
            }
        })
    }

    /// Learns the order from the cells that can be read in one way only. `place_year` gets the
    /// cells that consist of three pairs of digits.
    fn learn<'a>(
        cells: impl IntoIterator<Item = &'a str>,
        options: &Options,
        place_year: impl FnOnce(&Self, &[&str]) -> ShortYear,
    ) -> Self {
        let (mut with_dots, mut without_dots) = ((false, false), (false, false));
        let mut short = Vec::new();
        for cell in cells {
            short.extend(pairs(cell).map(|_| cell));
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
        let chosen = options.dates.filter(|it| *it != DateOrder::YearFirst);
        let order = |seen, usual| {
            chosen.or(match seen {
                (true, false) => Some(DateOrder::DayFirst),
                (false, true) => Some(DateOrder::MonthFirst),
                (false, false) => usual,
                (true, true) => None,
            })
        };
        let mut calendar = Self {
            today: options.today,
            with_dots: order(with_dots, Some(DateOrder::DayFirst)),
            without_dots: order(without_dots, None),
            short_year: ShortYear::Last,
        };
        calendar.short_year = match options.dates {
            Some(DateOrder::YearFirst) => ShortYear::First,
            Some(_) => ShortYear::Last,
            None => place_year(&calendar, &short),
        };
        calendar
    }

    /// The first and the last of these days in one order, counted from today. There is no period if
    /// that order makes one of them impossible, or puts it far ahead.
    fn period(&self, cells: &[&str], order: DateOrder) -> Option<(i32, i32)> {
        let offset = |cell: &&str| {
            let day = in_order(pairs(cell)?, order, self.latest())?;
            Some((day - self.today).get_days()).filter(|days| days <= RECENT_DAYS.end())
        };
        let offsets: Vec<_> = cells.iter().map(offset).collect::<Option<_>>()?;
        Some((*offsets.iter().min()?, *offsets.iter().max()?))
    }

    fn latest(&self) -> Date {
        self.today
            .saturating_add(Span::new().years(AHEAD_YEARS_MAX))
    }

    pub(crate) fn day(&self, typed: &str) -> Result<Date, SheetError> {
        self.read(typed, self.latest())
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
        let readings = match (self.short_year, pairs(typed)) {
            (ShortYear::First, Some(pairs)) => [in_order(pairs, DateOrder::YearFirst, latest); 2],
            (ShortYear::Unclear, Some(_)) => {
                return Err(SheetError::AmbiguousYear {
                    typed: shown(typed),
                });
            }
            _ => readings(typed, latest).unwrap_or_default(),
        };
        match (readings, order) {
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

/// The numbers of a day such as `27-01-03`.
fn pairs(typed: &str) -> Option<[&str; 3]> {
    let mut parts = without_time(typed)
        .trim_end_matches([' ', 'T', ',', '.'])
        .split(['-', '/', '.']);
    let pairs = [parts.next()?, parts.next()?, parts.next()?];
    let is_pair = |it: &&str| it.len() == 2 && it.bytes().all(|byte| byte.is_ascii_digit());
    (parts.next().is_none() && pairs.iter().all(is_pair)).then_some(pairs)
}

fn in_order([one, two, three]: [&str; 3], order: DateOrder, latest: Date) -> Option<Date> {
    let (year, month, day) = match order {
        DateOrder::DayFirst => (three, two, one),
        DateOrder::MonthFirst => (three, one, two),
        DateOrder::YearFirst => (one, two, three),
    };
    build(year, month.parse().ok()?, day, latest)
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
