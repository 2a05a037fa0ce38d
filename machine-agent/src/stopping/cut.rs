//! Cuts a pulse short when the process must exit immediately.
//!
//! Whoever ends the process must not leave a motor running: nobody would switch it
//! off. So it ends the pulse first, and waits until the line is at rest.

use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

/// How long a line may take to come to rest.
const REST_MAX: Duration = Duration::from_secs(1);

/// Coordinates the thread that pulses with the one that ends the process.
#[derive(Debug, Default)]
pub struct Cut {
    at: Mutex<At>,
    changed: Condvar,
}

#[derive(Debug, Default)]
struct At {
    /// A line is switched on, or about to be.
    on: bool,
    /// No line may be on any more.
    cut: bool,
}

impl Cut {
    /// A line is about to be switched on; false if none may be any more.
    pub(crate) fn begins(&self) -> bool {
        let mut at = self.lock();
        at.on = !at.cut;
        at.on
    }

    /// Lets `length` pass; false if the pulse ends before.
    pub(crate) fn holds(&self, length: Duration) -> bool {
        let at = self.lock();
        let waited = self.changed.wait_timeout_while(at, length, |at| !at.cut);
        let (at, _) = waited.unwrap_or_else(PoisonError::into_inner);
        !at.cut
    }

    /// The line is at rest again.
    pub(crate) fn rests(&self) {
        self.lock().on = false;
        self.changed.notify_all();
    }

    /// Whether no line may be on any more.
    pub(crate) fn is_cut(&self) -> bool {
        self.lock().cut
    }

    /// Ends the current pulse and prevents new ones. Returns whether the line is at rest.
    pub fn now(&self) -> bool {
        let mut at = self.lock();
        at.cut = true;
        self.changed.notify_all();
        let waited = self.changed.wait_timeout_while(at, REST_MAX, |at| at.on);
        let (at, _) = waited.unwrap_or_else(PoisonError::into_inner);
        !at.on
    }

    fn lock(&self) -> MutexGuard<'_, At> {
        self.at.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pulse_ends_when_it_is_cut_and_none_begins_afterwards() {
        let cut = Cut::default();
        assert!(cut.begins());
        std::thread::scope(|scope| {
            scope.spawn(|| {
                // Far longer than the test: it is the cut that ends it.
                assert!(!cut.holds(Duration::from_secs(3600)));
                cut.rests();
            });
            assert!(cut.now());
        });
        assert!(cut.is_cut() && !cut.begins());
    }
}
