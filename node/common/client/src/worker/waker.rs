//! Asks for a worker's next step from another thread or task.

use std::{
    sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use crate::follow;

/// Wakes one worker. Several calls before its next step count as one.
#[derive(Clone, Debug)]
pub struct Waker(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    is_woken: Mutex<bool>,
    changed: Condvar,
    /// A worker on the bus waits on sockets, not on `changed`.
    sockets: Option<follow::Waker>,
}

impl Waker {
    pub(super) fn new(sockets: Option<follow::Waker>) -> Self {
        Self(Arc::new(Shared {
            is_woken: Mutex::new(false),
            changed: Condvar::new(),
            sockets,
        }))
    }

    /// Never blocks. A step that is running now is followed by another one.
    pub fn wake(&self) {
        *self.lock() = true;
        self.0.changed.notify_one();
        if let Some(sockets) = &self.0.sockets {
            sockets.wake();
        }
    }

    /// Whether there was a call to [`Self::wake`] since the last time, or is within `timeout`.
    pub(super) fn wait(&self, timeout: Duration) -> bool {
        let changed = &self.0.changed;
        let waited = changed.wait_timeout_while(self.lock(), timeout, |is_woken| !*is_woken);
        std::mem::take(&mut waited.unwrap_or_else(PoisonError::into_inner).0)
    }

    fn lock(&self) -> MutexGuard<'_, bool> {
        let is_woken = self.0.is_woken.lock();
        is_woken.unwrap_or_else(PoisonError::into_inner)
    }
}
