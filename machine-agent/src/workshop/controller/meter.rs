//! Turns a plug's energy counter into the energy that a session pays for.
//!
//! The counter cannot simply be trusted. A Shelly's starts again from zero, anybody with its web page
//! can set a Tasmota's, and after a restart that one lacks today's energy until it has learnt the date.
//! So a rise counts only if the plug could have drawn it. In doubt, the member pays nothing for it.

use serde::{Deserialize, Serialize};

use super::Reading;

/// What a plug may have drawn between two readings without reporting it: a little over 16 A at 240 V.
const UNSEEN_WATTS_MAX: u64 = 4_000;
/// The largest switching meters carry 100 A. A higher reading is nonsense.
const WATTS_MAX: u64 = 25_000;
/// Tasmota rounds each reading to a watt-hour.
const ROUNDING_MILLIWATT_HOURS: u64 = 2_000;

/// What a session knows about its plug's counter. Energy is in milliwatt-hours.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Meter {
    /// When the counter was last read, and its value.
    counter: Option<(u64, u64)>,
    /// When the power was last read, and its value in watts.
    power: Option<(u64, u64)>,
    /// What the reported power adds up to since the counter last moved. Some move only once a minute.
    expected: u64,
    /// By how much the counter has fallen without coming back.
    dip: u64,
}

/// The energy of `watts` since `at_ms`. The clock starts again from zero when the computer does.
fn drawn(watts: u64, at_ms: u64, now_ms: u64) -> u64 {
    watts.saturating_mul(now_ms.checked_sub(at_ms).unwrap_or(now_ms)) / 3_600
}

impl Meter {
    /// Returns the milliwatt-hours that a reading adds to the bill.
    pub(super) fn read(&mut self, now_ms: u64, reading: Reading) -> u64 {
        if let Some((at_ms, watts)) = self.power {
            self.expected += drawn(watts, at_ms, now_ms);
        }
        let watts = reading.watts.map(|it| u64::from(it).min(WATTS_MAX));
        let watts = watts.or(self.power.map(|(_, watts)| watts));
        self.power = watts.map(|it| (now_ms, it));
        let Some(value) = reading.meter else {
            return 0;
        };
        let last = self.counter.replace((now_ms, value));
        let Some((at_ms, before)) = last.filter(|(_, before)| *before != value) else {
            return 0;
        };
        // Twice the reported power, because it is only a sample.
        let possible = drawn(UNSEEN_WATTS_MAX, at_ms, now_ms).max(2 * self.expected)
            + ROUNDING_MILLIWATT_HOURS;
        self.expected = 0;
        self.dip = self.dip.saturating_add(before.saturating_sub(value));
        let mut rise = value.saturating_sub(before);
        if rise >= self.dip || rise > possible {
            let returned = rise.min(self.dip);
            self.dip -= returned;
            rise -= returned;
        }
        if rise <= possible { rise } else { 0 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The watt-hours billed for readings of seconds and watt-hours, at a steady power.
    fn billed(watts: u32, readings: impl IntoIterator<Item = (u64, u64)>) -> u64 {
        let mut meter = Meter::default();
        let read = |(seconds, watt_hours): (u64, u64)| {
            let reading = Reading {
                is_on: Some(true),
                watts: Some(watts),
                meter: Some(watt_hours * 1_000),
            };
            meter.read(seconds * 1_000, reading)
        };
        readings.into_iter().map(read).sum::<u64>() / 1_000
    }

    #[test]
    fn a_total_that_dips_and_returns_is_billed_once() {
        assert_eq!(billed(1_800, [(0, 900), (2, 600), (4, 601), (6, 902)]), 2);
        // After an hour, the plug could have drawn all that has come back.
        assert_eq!(billed(1_800, [(0, 900), (2, 600), (3_602, 2_700)]), 1_800);
    }

    #[test]
    fn a_jump_that_the_plug_could_not_have_drawn_is_free() {
        assert_eq!(billed(1_800, [(0, 600), (2, 601), (4, 620), (6, 621)]), 2);
        assert_eq!(billed(u32::MAX, [(0, 0), (2, 9_000_000), (4, 0)]), 0);
        let idle_hour = (0..1_800).map(|poll| (2 * poll, 600));
        assert_eq!(billed(0, idle_hour.chain([(3_600, 900)])), 0);
    }

    #[test]
    fn a_slow_counter_a_large_tool_an_outage_and_a_reboot_are_billed_in_full() {
        let each_minute = (0..=90).map(|poll| (2 * poll, poll / 30 * 50));
        assert_eq!(billed(3_000, each_minute), 150);
        assert_eq!(billed(18_000, [(0, 0), (2, 10), (4, 20)]), 20);
        assert_eq!(billed(0, [(0, 0), (3_600, 3_000)]), 3_000);
        assert_eq!(billed(1_800, [(5_000, 0), (40, 35)]), 35);
    }
}
