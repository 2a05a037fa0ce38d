//! Tracks the progress of a shutdown, for the thread that waits for it.
//!
//! The agent stops in phases: it refuses new orders, finishes and journals the current pulse,
//! journals the remaining sensor reports, submits the receipt if a node accepts it, and ends its
//! threads. Each phase records its name first, so that a stuck one can be reported.

mod cut;

use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

pub use cut::Cut;

/// Exit code if a part of the agent did not stop in time.
pub const UNSTOPPED: u8 = 4;

/// How long a stop may take: the longest pulse, what sensors and RPC calls may take after it, and a
/// little more.
pub const STOP_MAX: Duration = Duration::from_secs(15);

/// The current phase of the shutdown. Share it with an `Arc`.
#[derive(Debug, Default)]
pub struct Phase {
    at: Mutex<At>,
    ended: Condvar,
    cut: Cut,
}

#[derive(Debug)]
struct At {
    name: &'static str,
    ended: bool,
}

impl Default for At {
    fn default() -> Self {
        Self {
            name: "start",
            ended: false,
        }
    }
}

impl Phase {
    /// Another phase begins.
    pub(crate) fn enter(&self, name: &'static str) {
        self.lock().name = name;
    }

    /// The handle that cuts a pulse short before the process exits.
    #[must_use]
    pub fn cut(&self) -> &Cut {
        &self.cut
    }

    /// Everything has stopped.
    pub fn end(&self) {
        self.lock().ended = true;
        self.ended.notify_all();
    }

    /// Waits for the shutdown to end. Returns the phase that is still running after `timeout`.
    #[must_use]
    pub fn outlasts(&self, timeout: Duration) -> Option<&'static str> {
        let at = self.lock();
        let waited = self.ended.wait_timeout_while(at, timeout, |at| !at.ended);
        let (at, _) = waited.unwrap_or_else(PoisonError::into_inner);
        (!at.ended).then_some(at.name)
    }

    fn lock(&self) -> MutexGuard<'_, At> {
        self.at.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_phase_that_does_not_end_is_named() {
        let phase = Phase::default();
        phase.enter("actuator");
        assert_eq!(phase.outlasts(Duration::ZERO), Some("actuator"));
        phase.end();
        assert_eq!(phase.outlasts(STOP_MAX), None);
    }
}
