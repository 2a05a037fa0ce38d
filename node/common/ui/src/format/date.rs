//! Dates and times. Times are milliseconds since the Unix epoch.

use std::time::{Duration, UNIX_EPOCH};

use dctrl_proto::calendar::{Day, Zone};
use jiff::civil::Date;
use maud::{Markup, html};

use crate::text;

/// The last millisecond of the year 9999. RFC 3339 cannot express later times.
pub(crate) const TIME_MS_MAX: u64 = 253_402_300_799_999;

/// Fills in one of the translation file's patterns for dates.
fn written(pattern: &str, date: Date) -> String {
    let parts = [
        ("day", date.day().to_string()),
        ("dd", format!("{:02}", date.day())),
        ("mm", format!("{:02}", date.month())),
        (
            "month",
            text::message(&format!("month-{}", date.month()), &[]),
        ),
        ("year", date.year().to_string()),
    ];
    text::message(pattern, &parts)
}

/// Turns `2027-01-31` into `31 Jan 2027`. Anything that is not a date becomes empty.
#[must_use]
pub fn day(iso: &str) -> String {
    Day::parse(iso)
        .map(|day| written("date-day", day.0))
        .unwrap_or_default()
}

/// A time as the clocks of a zone show it: `31 Jan 2027, 18:05`.
#[must_use]
pub fn local(time_ms: u64, zone: &Zone) -> String {
    let time = zone.local(time_ms);
    t!(
        "date-time",
        day = written("date-day", time.date()),
        time = time.strftime("%H:%M")
    )
}

/// Turns `2027-01` into `Jan 2027`.
#[must_use]
pub fn month(iso: &str) -> String {
    Day::parse(&format!("{iso}-01"))
        .map_or_else(|| iso.to_owned(), |day| written("date-month", day.0))
}

/// A time in RFC 3339 with milliseconds: `2000-02-29T00:00:00.123Z`. It stops at the year 9999.
#[must_use]
pub fn timestamp(time_ms: u64) -> String {
    let time = UNIX_EPOCH + Duration::from_millis(time_ms.min(TIME_MS_MAX));
    humantime::format_rfc3339_millis(time).to_string()
}

fn own_zone() -> Option<Zone> {
    text::Surroundings::current()?.zone
}

/// A time in the zone of the reader's club. If that is not known, it is in UTC and says so.
#[must_use]
pub fn here(time_ms: u64) -> String {
    match own_zone() {
        Some(zone) => local(time_ms, &zone),
        None => t!("admin-utc", time = local(time_ms, &Zone::default())),
    }
}

/// A `<time>` element that reads like `yesterday, 31 Jan 2027, 18:05`.
#[must_use]
pub fn relative(time_ms: u64, now_ms: u64) -> Markup {
    let exact = timestamp(time_ms);
    let zone = own_zone().unwrap_or_default();
    let days = match zone.day(now_ms).until(zone.day(time_ms)) {
        0 => t!("date-today"),
        1 => t!("date-tomorrow"),
        -1 => t!("date-yesterday"),
        days @ 2.. => t!("date-in-days", count = days),
        days => t!("date-days-ago", count = -days),
    };
    let time = here(time_ms);
    html! { time datetime={(exact[..19]) "Z"} { (t!("date-relative", days = days, time = time)) } }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_shows_times_in_the_zone_of_its_club() {
        let berlin = text::Surroundings {
            has_one_server: false,
            zone: Zone::parse("CET-1"),
        };
        assert_eq!(here(0), "1 Jan 1970, 00:00 UTC");
        assert_eq!(
            text::Surroundings::apply(Some(berlin), || here(0)),
            "1 Jan 1970, 01:00"
        );
    }

    #[test]
    fn a_time_on_a_page_is_both_relative_and_exact() {
        let time_ms = 951_782_461_123;
        assert_eq!(
            relative(time_ms, time_ms + 86_400_000).into_string(),
            r#"<time datetime="2000-02-29T00:01:01Z">yesterday, 29 Feb 2000, 00:01 UTC</time>"#
        );
        assert_eq!(timestamp(u64::MAX), "9999-12-31T23:59:59.999Z");
    }
}
