//! Times relative to the present.

use dctrl_host::clock::now_ms;
use dctrl_ui::format::date;
use maud::Markup;

const HOUR_MS: u64 = 60 * 60 * 1000;
const DAY_MS: u64 = 24 * HOUR_MS;

/// The time in `days` days, rounded up to the hour so that reloading a page does not change it.
pub(crate) fn in_days(days: u64) -> u64 {
    now_ms()
        .next_multiple_of(HOUR_MS)
        .saturating_add(days.saturating_mul(DAY_MS))
}

/// Shows a time both relative to today and exactly.
pub(crate) fn relative(at_ms: u64) -> Markup {
    date::relative(at_ms, now_ms())
}
