//! Reports the process's state to the service manager, as `sd_notify(3)` describes. If no
//! manager asks for it, nothing is sent.

use std::time::{Duration, Instant};

use sd_notify::NotifyState;

/// So many signs of life there are in the time after which the manager takes us for dead.
const SIGNS: u32 = 3;

/// Reports that the program has started and is ready.
pub fn ready() {
    notify_manager(NotifyState::Ready);
}

/// Reports that the program is shutting down, which may take a while.
pub fn stopping() {
    notify_manager(NotifyState::Stopping);
}

/// Reports that a loop is still running. The service manager restarts a process that stays silent
/// for too long.
#[derive(Debug)]
pub struct Watchdog {
    /// `None` if nobody asks.
    every: Option<Duration>,
    notified_at: Instant,
}

impl Default for Watchdog {
    /// As often as the manager wants it.
    fn default() -> Self {
        Self {
            every: sd_notify::watchdog_enabled().map(|limit| limit / SIGNS),
            notified_at: Instant::now(),
        }
    }
}

impl Watchdog {
    /// Call this on each iteration. Most calls cost no more than reading the clock.
    pub fn turn(&mut self) {
        if self.is_due() {
            self.notified_at = Instant::now();
            notify_manager(NotifyState::Watchdog);
        }
    }

    /// How long the loop may sleep before it has to turn again.
    #[must_use]
    pub fn timeout(&self) -> Duration {
        self.every.map_or(Duration::MAX, |every| {
            every.saturating_sub(self.notified_at.elapsed())
        })
    }

    fn is_due(&self) -> bool {
        self.timeout().is_zero()
    }
}

fn notify_manager(state: NotifyState<'_>) {
    if let Err(error) = sd_notify::notify(&[state]) {
        tracing::warn!(%error, "the service manager cannot be notified");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn watchdog(every: Option<Duration>) -> Watchdog {
        let notified_at = Instant::now();
        Watchdog { every, notified_at }
    }

    #[test]
    fn a_sign_is_due_in_its_interval_and_never_where_nobody_asks() {
        assert!(watchdog(Some(Duration::ZERO)).is_due());
        assert!(!watchdog(Some(Duration::from_secs(3600))).is_due());
        assert!(!watchdog(None).is_due());
    }
}
