//! How a subscriber is started, and how it is stopped.

use std::{
    collections::VecDeque,
    sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError},
    thread::JoinHandle,
    time::{Duration, Instant},
};

use crate::follow::Follower;

use crate::subscriber::Health;

/// Longest wait of an effect that has nothing to do. What happens, and a stop,
/// wake it.
pub const AT_REST: Duration = Duration::from_secs(60);

/// What a stop wakes at most.
const WAKES_MAX: usize = 16;

/// Why a subscriber did not start. Both are the operator's to mend.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// The bus could not be joined.
    #[error("cannot follow the bus: {0}")]
    Follow(#[from] crate::follow::FollowError),
    /// The system refused a thread.
    #[error("cannot start a thread: {0}")]
    Thread(std::io::Error),
}

/// An effect at work. Dropping it asks it to stop; [`Running::join`] waits.
pub struct Running {
    name: &'static str,
    stop: Arc<Stop>,
    health: Health,
    threads: Vec<JoinHandle<()>>,
}

impl Running {
    /// The effect's name, for logs.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.name
    }

    /// Present troubles of the effect.
    #[must_use]
    pub fn health(&self) -> Health {
        self.health.clone()
    }

    /// Asks the effect to stop and returns at once.
    pub fn stop(&self) {
        self.stop.set();
    }

    /// Stops the effect and waits for its threads.
    pub fn join(mut self) {
        self.stop.set();
        for thread in self.threads.drain(..) {
            if thread.join().is_err() {
                tracing::error!(effect = self.name, "a thread of the effect panicked");
            }
        }
    }

    /// Nothing runs yet: see [`Self::spawn`].
    #[must_use]
    pub fn new(name: &'static str, health: Health) -> Self {
        Self {
            name,
            stop: Arc::new(Stop::default()),
            health,
            threads: Vec::new(),
        }
    }

    /// What its threads look at to know when to end.
    #[must_use]
    pub fn stop_flag(&self) -> Arc<Stop> {
        self.stop.clone()
    }

    /// Adds one thread to the effect.
    ///
    /// # Errors
    /// The system gives no thread.
    pub fn spawn(&mut self, work: impl FnOnce() + Send + 'static) -> Result<(), StartError> {
        let thread = std::thread::Builder::new()
            .name(self.name.to_owned())
            .spawn(work)
            .map_err(StartError::Thread)?;
        self.threads.push(thread);
        Ok(())
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.stop.set();
    }
}

/// A flag that can be waited for, and that wakes who waits for something else.
#[derive(Default)]
pub struct Stop {
    state: Mutex<Stopping>,
    changed: Condvar,
}

#[derive(Default)]
struct Stopping {
    stopped: bool,
    wakes: VecDeque<Box<dyn Fn() + Send>>,
}

impl Stop {
    /// From now on whoever looks shall end, and whoever waits wakes.
    pub fn set(&self) {
        let mut state = self.lock();
        state.stopped = true;
        for wake in std::mem::take(&mut state.wakes) {
            wake();
        }
        self.changed.notify_all();
    }

    /// Whether the effect shall end.
    #[must_use]
    pub fn is_set(&self) -> bool {
        self.lock().stopped
    }

    /// A stop calls `wake`, which must not block. Of too many the oldest is
    /// forgotten: it belongs to what was opened anew since.
    pub fn wakes(&self, wake: impl Fn() + Send + 'static) {
        let mut state = self.lock();
        if state.stopped {
            wake();
            return;
        }
        if state.wakes.len() >= WAKES_MAX {
            state.wakes.pop_front();
        }
        state.wakes.push_back(Box::new(wake));
    }

    /// A stop ends what this follower waits for.
    pub fn wakes_follower(&self, follower: &Follower) {
        let waker = follower.waker();
        self.wakes(move || waker.wake());
    }

    /// Waits at most `timeout`; true when the effect shall stop.
    pub fn wait(&self, timeout: Duration) -> bool {
        let until = Instant::now() + timeout;
        let mut state = self.lock();
        while !state.stopped {
            let left = until.saturating_duration_since(Instant::now());
            if left.is_zero() {
                return false;
            }
            state = self
                .changed
                .wait_timeout(state, left)
                .unwrap_or_else(PoisonError::into_inner)
                .0;
        }
        true
    }

    fn lock(&self) -> MutexGuard<'_, Stopping> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stop_wakes_what_waits_for_something_else_now_and_later() {
        let stop = Stop::default();
        let woken = Arc::new(std::sync::atomic::AtomicUsize::new(0));
        let wake = |woken: &Arc<std::sync::atomic::AtomicUsize>| {
            let woken = woken.clone();
            move || {
                woken.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
            }
        };
        for _ in 0..10 * WAKES_MAX {
            stop.wakes(wake(&woken));
        }
        stop.set();
        stop.set();
        stop.wakes(wake(&woken));
        assert_eq!(
            woken.load(std::sync::atomic::Ordering::Relaxed),
            WAKES_MAX + 1
        );
    }

    #[test]
    fn a_stopped_effect_joins_without_waiting_out_its_timeout() {
        let mut running = Running::new("test", Health::default());
        let stop = running.stop_flag();
        running
            .spawn(move || {
                stop.wait(Duration::from_secs(600));
            })
            .unwrap();
        let begin = Instant::now();
        running.join();
        assert!(begin.elapsed() < Duration::from_secs(60));
    }
}
