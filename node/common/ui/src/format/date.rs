//! Dates and times. Times are milliseconds since the Unix epoch.

use std::time::{Duration, UNIX_EPOCH};

use dctrl_proto::calendar::Day;
use maud::{Markup, html};

const DAY_MS: u64 = 24 * 60 * 60 * 1000;
/// The last millisecond of the year 9999. RFC 3339 cannot express later times.
pub(crate) const TIME_MS_MAX: u64 = 253_402_300_799_999;

/// Turns `2027-01-31` into `31 Jan 2027`. Anything that is not a date becomes empty.
#[must_use]
pub fn day(written: &str) -> String {
    Day::parse(written)
        .map(|day| day.0.strftime("%-d %b %Y").to_string())
        .unwrap_or_default()
}

/// A time as the clocks of a zone show it: `31 Jan 2027, 18:05`.
#[must_use]
pub fn local(time_ms: u64, zone: &dctrl_proto::calendar::Zone) -> String {
    zone.local(time_ms).strftime("%-d %b %Y, %H:%M").to_string()
}

/// Turns `2027-01` into `Jan 2027`.
#[must_use]
pub fn month(written: &str) -> String {
    let first = Day::parse(&format!("{written}-01"));
    first.map_or_else(
        || written.to_owned(),
        |day| day.0.strftime("%b %Y").to_string(),
    )
}

/// A time in RFC 3339 with milliseconds: `2000-02-29T00:00:00.123Z`. It stops at the year 9999.
#[must_use]
pub fn timestamp(time_ms: u64) -> String {
    let time = UNIX_EPOCH + Duration::from_millis(time_ms.min(TIME_MS_MAX));
    humantime::format_rfc3339_millis(time).to_string()
}

/// A `<time>` element that reads like `yesterday, 2027-01-31 18:05 UTC`.
#[must_use]
pub fn relative(time_ms: u64, now_ms: u64) -> Markup {
    let exact = timestamp(time_ms);
    let days = match i128::from(time_ms / DAY_MS) - i128::from(now_ms / DAY_MS) {
        0 => "today".to_owned(),
        1 => "tomorrow".to_owned(),
        -1 => "yesterday".to_owned(),
        days @ 2.. => format!("in {days} days"),
        days => format!("{} days ago", -days),
    };
    let (seconds, minutes) = (&exact[..19], &exact[..16]);
    html! { time datetime={(seconds) "Z"} { (days) ", " (minutes.replace('T', " ")) " UTC" } }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_on_a_page_is_both_relative_and_exact() {
        let time_ms = 951_782_461_123;
        assert_eq!(
            relative(time_ms, time_ms + DAY_MS).into_string(),
            r#"<time datetime="2000-02-29T00:01:01Z">yesterday, 2000-02-29 00:01 UTC</time>"#
        );
        assert_eq!(timestamp(u64::MAX), "9999-12-31T23:59:59.999Z");
    }
}
