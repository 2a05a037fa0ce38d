//! The clocks of nodes. The world's time is nanoseconds since the run began;
//! a node is given a date that may be far from it.

use dctrl_consensus::Timestamp;

use crate::scenario::SECOND;

/// The run begins at a real date, so that times look real.
const BEGIN: u64 = 1_700_000_000 * SECOND;
/// By how much an honest clock may be off, nanoseconds to either side.
pub(crate) const HONEST_OFFSET_MAX: i64 = 2_000_000_000;

/// How a clock runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Clock {
    /// Off by a constant number of nanoseconds.
    Off(i64),
    /// Right until `at`, then set back by so many nanoseconds.
    SetBack { at: u64, by: u64 },
    /// Right until `at`, where it stands for good.
    Frozen { at: u64 },
}

impl Clock {
    /// What the clock shows at the world's time.
    pub(crate) fn read(self, now: u64) -> Timestamp {
        let right = BEGIN + now;
        Timestamp(match self {
            Self::Off(by) => right.saturating_add_signed(by),
            Self::SetBack { at, by } if now >= at => right.saturating_sub(by),
            Self::Frozen { at } => BEGIN + now.min(at),
            Self::SetBack { .. } => right,
        })
    }
}

/// A right clock.
pub(crate) fn right(now: u64) -> Timestamp {
    Clock::Off(0).read(now)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_that_is_set_back_goes_on_and_a_frozen_one_does_not() {
        let (at, by) = (5 * SECOND, 3 * SECOND);
        let back = Clock::SetBack { at, by };
        assert_eq!(back.read(at), right(at - by));
        assert_eq!(back.read(at + SECOND), right(at - by + SECOND));
        assert_eq!(Clock::Frozen { at }.read(at + SECOND), right(at));
    }
}
