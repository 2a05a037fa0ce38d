//! Times for people.

use std::time::{Duration, UNIX_EPOCH};

use dctrl_host::clock::now_ms;
use maud::{Markup, html};

const HOUR_MS: u64 = 60 * 60 * 1000;
const DAY_MS: u64 = 24 * HOUR_MS;
/// The last that has a year of four digits.
const LAST_MS: u64 = 253_402_300_799_000;

/// In so many days, to the hour: a page that is looked at again stays the same.
pub(crate) fn in_days(days: u64) -> u64 {
    now_ms()
        .next_multiple_of(HOUR_MS)
        .saturating_add(days.saturating_mul(DAY_MS))
}

/// Relative by days, and exact.
pub(crate) fn time(at_ms: u64) -> Markup {
    let exact =
        humantime::format_rfc3339_seconds(UNIX_EPOCH + Duration::from_millis(at_ms.min(LAST_MS)))
            .to_string();
    let relative = match i128::from(at_ms / DAY_MS) - i128::from(now_ms() / DAY_MS) {
        0 => "today".to_owned(),
        1 => "tomorrow".to_owned(),
        -1 => "yesterday".to_owned(),
        days @ 2.. => format!("in {days} days"),
        days => format!("{} days ago", -days),
    };
    html! { time datetime=(exact) { (relative) ", " (exact[..16].replace('T', " ")) " UTC" } }
}
