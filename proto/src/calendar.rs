//! Days, and when they begin in a club's time zone.
//!
//! Zones are stored as rules, because time zone databases vary between computers and over time.

use std::fmt;

use jiff::{Span, Timestamp, civil::Date, tz::TimeZone};

/// The end of the year 2999; later times count as that one.
const LAST_MS: u64 = 32_503_500_000_000;

/// A day of the calendar. As text, days sort by time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Day(pub Date);

impl Day {
    /// Parses exactly the form `2027-01-31`, for the years 1900 to 3999.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let is_in_form = |(at, byte): (usize, u8)| match at {
            4 | 7 => byte == b'-',
            _ => byte.is_ascii_digit(),
        };
        (text.len() == 10 && text.bytes().enumerate().all(is_in_form)).then_some(())?;
        let year = text[..4]
            .parse()
            .ok()
            .filter(|it| (1900..4000).contains(it))?;
        let date = Date::new(year, text[5..7].parse().ok()?, text[8..].parse().ok()?);
        date.ok().map(Self)
    }

    /// Adds a number of days, which may be negative.
    #[must_use]
    pub fn plus(self, days: impl Into<i64>) -> Self {
        Self(self.0.saturating_add(Span::new().days(days.into())))
    }

    /// The first day of the month that is `months` later, or earlier if negative.
    #[must_use]
    pub fn first(self, months: impl Into<i64>) -> Self {
        Self(
            self.0
                .first_of_month()
                .saturating_add(Span::new().months(months.into())),
        )
    }

    /// Adds months, clamping the day to the end of the resulting month.
    #[must_use]
    pub fn plus_months(self, months: impl Into<i64>) -> Self {
        Self(self.0.saturating_add(Span::new().months(months.into())))
    }

    /// The number of days from this day to `other`.
    #[must_use]
    pub fn until(self, other: Self) -> i64 {
        self.0.duration_until(other.0).as_hours() / 24
    }

    /// The year and month, such as `2027-01`.
    #[must_use]
    pub fn month(self) -> String {
        format!("{:04}-{:02}", self.0.year(), self.0.month())
    }
}

impl fmt::Display for Day {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A time zone.
#[derive(Clone, Debug)]
pub struct Zone(TimeZone);

impl Default for Zone {
    fn default() -> Self {
        Self(TimeZone::UTC)
    }
}

impl Zone {
    /// Parses a POSIX time zone rule.
    #[must_use]
    pub fn parse(rule: &str) -> Option<Self> {
        TimeZone::posix(rule).ok().map(Self)
    }

    /// The date and the time of day.
    #[must_use]
    pub fn local(&self, time_ms: u64) -> jiff::civil::DateTime {
        let time = Timestamp::from_millisecond(time_ms.min(LAST_MS).cast_signed());
        self.0.to_datetime(time.unwrap_or_default())
    }

    /// The day and its hour.
    #[must_use]
    pub fn clock(&self, time_ms: u64) -> (Day, u32) {
        let shown = self.local(time_ms);
        (Day(shown.date()), shown.hour().unsigned_abs().into())
    }

    /// The local day at this time.
    #[must_use]
    pub fn day(&self, time_ms: u64) -> Day {
        self.clock(time_ms).0
    }

    /// When an hour begins: the first time if it comes twice, and at its end if it is skipped.
    #[must_use]
    pub fn at_ms(&self, day: Day, hour: u32) -> u64 {
        let hour = i8::try_from(hour % 24).unwrap_or_default();
        let time = self.0.to_timestamp(day.0.at(hour, 0, 0, 0));
        time.map_or(LAST_MS, |time| time.as_millisecond().max(0).unsigned_abs())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn days_have_23_and_25_hours_where_the_clocks_change() {
        for (rule, day, hours) in [
            ("CET-1CEST,M3.5.0,M10.5.0/3", "2028-03-26", 23),
            ("CET-1CEST,M3.5.0,M10.5.0/3", "2028-10-29", 25),
            ("CET-1CEST,M3.5.0,M10.5.0/3", "2028-02-29", 24),
            // In Chile this day has no midnight.
            ("<-04>4<-03>,M9.1.6/24,M4.1.6/24", "2027-09-05", 23),
        ] {
            let (zone, day) = (Zone::parse(rule).unwrap(), Day::parse(day).unwrap());
            let begins = zone.at_ms(day, 0);
            assert_eq!(zone.at_ms(day.plus(1), 0) - begins, hours * 3_600_000);
            assert_eq!(
                (zone.day(begins - 1), zone.day(begins)),
                (day.plus(-1), day)
            );
        }
    }

    #[test]
    fn a_day_has_one_spelling() {
        for text in [
            "",
            "2027-02-29",
            "20270131",
            "2027-01-31T10:00",
            "9999-12-31",
            "+002027-01-31",
        ] {
            assert_eq!(Day::parse(text), None, "{text}");
        }
    }
}
