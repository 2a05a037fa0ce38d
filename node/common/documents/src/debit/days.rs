//! The days on which banks collect direct debits.

use dctrl_proto::bank::DEBIT_AHEAD_DAYS_MAX;
use dctrl_proto::calendar::Day;
use dctrl_ui::format::date;

use crate::Issuer;

/// Whether TARGET, through which banks settle in euros, is open.
fn is_banking_day(day: Day) -> bool {
    let Day(date) = day;
    date.weekday().to_monday_zero_offset() < 5
        && !matches!((date.month(), date.day()), (1 | 5, 1) | (12, 25 | 26))
        && !matches!(easter(date.year()).until(day), -2 | 1)
}

/// Easter Sunday, by Gauss's formula as Lichtenberg completed it.
fn easter(year: i16) -> Day {
    let march_first = Day(jiff::civil::date(year, 3, 1));
    let year = i32::from(year);
    let (century, cycle) = (year / 100, year % 19);
    let shift = 15 + (3 * century + 3) / 4 - (8 * century + 13) / 25;
    let seed = (19 * cycle + shift) % 30;
    let full_moon = march_first.plus(20 + seed - (seed + cycle / 11) / 29);
    full_moon.plus(7 - full_moon.0.weekday().to_sunday_zero_offset())
}

/// The nearest banking day after this day, or before it if `step` is -1.
fn banking_day_beyond(day: Day, step: i8) -> Day {
    let mut day = day.plus(step);
    while !is_banking_day(day) {
        day = day.plus(step);
    }
    day
}

/// The last day to give the bank the file: two banking days before it collects.
#[must_use]
pub fn upload_by(collect_on: Day) -> Day {
    banking_day_beyond(banking_day_beyond(collect_on, -1), -1)
}

/// The first banking day that leaves members their days of notice, and the bank its two.
#[must_use]
pub fn earliest_day(issuer: &Issuer, today: Day) -> Day {
    let notice_ends = today.plus(issuer.invoicing.debit_notice_days);
    let mut day = banking_day_beyond(notice_ends.plus(-1), 1);
    while upload_by(day) < today {
        day = banking_day_beyond(day, 1);
    }
    day
}

/// Reads the day of a new direct debit, such as `2027-03-30`.
///
/// # Errors
/// If it is too early, too late or no banking day. The message names a day that will do.
pub fn check_day(issuer: &Issuer, typed: &str, today: Day) -> Result<Day, String> {
    let earliest = earliest_day(issuer, today);
    let day = Day::parse(typed)
        .filter(|day| (earliest..=today.plus(DEBIT_AHEAD_DAYS_MAX)).contains(day))
        .ok_or_else(|| t!("papers-debit-day-out-of-range", day = written(earliest)))?;
    require_banking_day(day).map(|()| day)
}

pub(super) fn require_banking_day(day: Day) -> Result<(), String> {
    match is_banking_day(day) {
        true => Ok(()),
        false => Err(t!(
            "papers-debit-day-closed",
            day = written(day),
            next = written(banking_day_beyond(day, 1))
        )),
    }
}

fn written(day: Day) -> String {
    date::day(&day.to_string())
}
