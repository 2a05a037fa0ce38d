//! Computes an upper bound on the time, for a door that starts without a network.
//!
//! A certified time is saved with the readings of two clocks. The elapsed time comes from the
//! kernel's clock within the same boot, and from the battery clock, if any, after a power cut. The
//! system time is never used, because without a battery it resumes where it was switched off.

use serde::{Deserialize, Serialize};

use crate::machine::drifted;

/// A battery clock that is further off was never set, and may begin anew at each start. One that
/// keeps local time is within this.
const BATTERY_OFF_MS_MAX: u64 = 15 * 3_600_000;
/// A battery clock reports whole seconds.
const BATTERY_STEP_MS: u64 = 1_000;

/// One reading of the clocks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Clocks {
    /// The kernel's name of this boot; empty if the kernel gives none.
    pub boot: String,
    /// The time since boot.
    pub boot_ms: u64,
    /// The battery clock's time since the Unix epoch.
    pub battery_ms: Option<u64>,
}

/// An upper bound on the federation's time, with the clock readings at that moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    time_ms: u64,
    clocks: Clocks,
}

impl Mark {
    /// Creates a mark. The battery clock is ignored if it is too far off.
    #[must_use]
    pub fn new(time_ms: u64, mut clocks: Clocks) -> Self {
        clocks
            .battery_ms
            .take_if(|battery_ms| battery_ms.abs_diff(time_ms) > BATTERY_OFF_MS_MAX);
        Self { time_ms, clocks }
    }

    /// The upper bound at the current moment, if a clock can measure the elapsed time.
    #[must_use]
    pub fn latest(&self, now: &Clocks) -> Option<u64> {
        let passed_ms = if now.boot == self.clocks.boot && !now.boot.is_empty() {
            now.boot_ms.checked_sub(self.clocks.boot_ms)?
        } else {
            let passed_ms = now
                .battery_ms?
                .checked_sub(self.clocks.battery_ms?)?
                .saturating_add(BATTERY_STEP_MS);
            // One that has not even counted this boot stands still, or was set back.
            (drifted(passed_ms) >= now.boot_ms).then_some(passed_ms)?
        };
        Some(self.time_ms.saturating_add(drifted(passed_ms)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const THEN: u64 = 1_800_000_000_000;

    fn clocks(boot: &str, boot_ms: u64, battery_ms: Option<u64>) -> Clocks {
        Clocks {
            boot: boot.into(),
            boot_ms,
            battery_ms,
        }
    }

    #[test]
    fn in_the_same_boot_the_kernel_counts_on_whatever_the_battery_clock_says() {
        let mark = Mark::new(THEN, clocks("a", 5_000, Some(THEN)));
        assert_eq!(
            mark.latest(&clocks("a", 1_005_000, Some(0))),
            Some(THEN + 1_000_500)
        );
    }

    #[test]
    fn after_a_power_cut_it_counts_how_far_the_battery_clock_has_gone() {
        let local = THEN - 8 * 3_600_000;
        let mark = Mark::new(THEN, clocks("a", 5_000, Some(local)));
        assert_eq!(
            mark.latest(&clocks("b", 20_000, Some(local + 999_000))),
            Some(THEN + 1_000_500)
        );
    }

    #[test]
    fn a_battery_clock_that_is_missing_stopped_set_back_or_never_set_tells_nothing() {
        for (then, now) in [
            (Some(THEN), None),
            (None, Some(THEN)),
            (Some(THEN), Some(THEN)),
            (Some(THEN), Some(THEN - 1)),
            (Some(5_000), Some(90_000)),
        ] {
            assert_eq!(
                Mark::new(THEN, clocks("a", 5_000, then)).latest(&clocks("b", 20_000, now)),
                None,
                "{then:?} {now:?}"
            );
        }
        assert_eq!(
            Mark::new(THEN, clocks("", 1, None)).latest(&clocks("", 2, None)),
            None
        );
    }
}
