//! Notices when the running checks leave the processor idle, so that one more can start.

use std::{
    fs,
    time::{Duration, Instant},
};

/// Over this time the processor is watched.
pub(super) const WINDOW: Duration = Duration::from_secs(1);
/// Another check is worth starting if so much of one core is unused.
const SPARE_CORES_MIN: f64 = 0.6;

/// Compares the system's idle time from one window to the next.
pub(super) struct IdleWatch {
    since: Instant,
    idle_s: Option<f64>,
}

impl IdleWatch {
    pub(super) fn new() -> Self {
        Self {
            since: Instant::now(),
            idle_s: idle_s(),
        }
    }

    /// True at most once in a window, so that a new check shows its load before the next starts.
    pub(super) fn has_room(&mut self) -> bool {
        self.since.elapsed() >= WINDOW && self.advance(Instant::now(), idle_s())
    }

    fn advance(&mut self, since: Instant, idle_s: Option<f64>) -> bool {
        let before = std::mem::replace(self, Self { since, idle_s });
        let needed_s = SPARE_CORES_MIN * (since - before.since).as_secs_f64();
        (before.idle_s.zip(idle_s)).is_some_and(|(before, now)| now - before >= needed_s)
    }
}

/// How long all cores together have been idle. Only Linux tells.
fn idle_s() -> Option<f64> {
    let uptime = fs::read_to_string("/proc/uptime").ok()?;
    uptime.split_whitespace().nth(1)?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn there_is_room_only_after_a_window_in_which_a_core_was_mostly_idle() {
        let mut watch = IdleWatch::new();
        let readings = [None, Some(50.0), Some(50.9), Some(51.0), Some(53.0)];
        let room = readings.map(|idle_s| watch.advance(watch.since + WINDOW, idle_s));
        assert_eq!(room, [false, false, true, false, true]);
    }
}
