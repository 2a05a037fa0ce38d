//! Starting and stopping the threads of a worker.

use std::{
    collections::VecDeque,
    sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError},
    thread::JoinHandle,
    time::{Duration, Instant},
};

use tokio::{
    runtime::Handle,
    sync::{Notify, watch},
    time::timeout,
};

use super::{Context, Health, Waker, Worker, runner};
use crate::follow::Follower;
use crate::subscriber::{Common, frames::Feed};

/// A purchase takes several blocks in quick succession, and somebody waits for each. So workers are
/// woken when no block has come for this long, or at the latest after [`WAKE_DELAY_MAX`].
const LULL: Duration = Duration::from_millis(50);
const WAKE_DELAY_MAX: Duration = Duration::from_millis(250);

/// With this, a thread still gets a quarter of a core that it shares with a busy one.
const NICENESS: i32 = 5;

/// What a stop wakes at most.
const WAKES_MAX: usize = 16;

/// Why a worker did not start.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// The bus could not be joined.
    #[error("cannot follow the bus: {0}")]
    Follow(#[from] crate::follow::FollowError),
    /// The system refused a thread.
    #[error("cannot start a thread: {0}")]
    Thread(std::io::Error),
}

/// The threads that share one name and one [`Health`]. Dropping it asks it to stop; [`Running::join`] waits.
pub struct Running {
    name: &'static str,
    stop: Arc<Stop>,
    health: Health,
    threads: Vec<JoinHandle<()>>,
    is_unhurried: bool,
}

impl Running {
    /// The name in logs and in the node's status.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.name
    }

    /// Present troubles of the worker.
    #[must_use]
    pub fn health(&self) -> Health {
        self.health.clone()
    }

    /// Asks the worker to stop and returns at once.
    pub fn stop(&self) {
        self.stop.set();
    }

    /// Stops the worker and waits for its threads.
    pub fn join(mut self) {
        self.stop.set();
        for thread in self.threads.drain(..) {
            if thread.join().is_err() {
                tracing::error!(worker = self.name, "a thread panicked");
            }
        }
    }

    /// Nothing runs yet: see [`Self::start`] and [`Self::start_on_bus`].
    #[must_use]
    pub fn new(name: &'static str, health: Health) -> Self {
        Self {
            name,
            stop: Arc::new(Stop::default()),
            health,
            threads: Vec::new(),
            is_unhurried: false,
        }
    }

    /// Gives its threads a lower priority, for work that nobody is waiting for. Threads and
    /// processes that they start inherit it, so it is not for workers with async steps.
    #[must_use]
    pub fn unhurried(mut self) -> Self {
        self.is_unhurried = true;
        self
    }

    /// What its threads check to know when to end.
    #[must_use]
    pub fn stop_flag(&self) -> Arc<Stop> {
        self.stop.clone()
    }

    /// Runs a worker on a new thread, and returns what wakes it.
    ///
    /// # Errors
    /// If a thread cannot be spawned.
    pub fn start(&mut self, worker: impl Worker) -> Result<Waker, StartError> {
        self.run(Box::new(worker), None)
    }

    /// Like [`Self::start`], for a worker that gets the current records of `topics` and then their
    /// frames. Its first step comes when it has caught up.
    ///
    /// # Errors
    /// The bus cannot be followed, or a thread cannot be spawned.
    pub fn start_on_bus(
        &mut self,
        common: &Common,
        topics: &[&str],
        worker: impl Worker,
    ) -> Result<Waker, StartError> {
        let feed = common.feed(topics, &self.health, &self.stop)?;
        self.run(Box::new(worker), Some(feed))
    }

    /// Like [`Self::start`], for a worker inside the node that reads the store. `blocks` changes
    /// with each new block. Call it inside an async runtime.
    ///
    /// # Errors
    /// If a thread cannot be spawned.
    pub fn start_on_blocks<T: Send + Sync + 'static>(
        &mut self,
        blocks: watch::Receiver<T>,
        worker: impl Worker,
    ) -> Result<Waker, StartError> {
        let waker = self.start(worker)?;
        tokio::spawn(wake_on_blocks(blocks, waker.clone(), self.stop_flag()));
        Ok(waker)
    }

    fn run(
        &mut self,
        mut worker: Box<dyn Worker>,
        feed: Option<Feed>,
    ) -> Result<Waker, StartError> {
        let (name, waker) = (self.name, Waker::new(feed.as_ref().map(Feed::waker)));
        let context = Context {
            health: self.health(),
            stop: self.stop_flag(),
            waker: waker.clone(),
            is_on_bus: feed.is_some(),
            runtime: Handle::try_current().ok(),
        };
        let on_stop = waker.clone();
        self.stop.wakes(move || on_stop.wake());
        self.spawn(move || runner::run(name, &mut *worker, feed, &context))?;
        Ok(waker)
    }

    /// Adds a plain thread, for code that blocks on a socket, a device or a child process.
    ///
    /// # Errors
    /// If a thread cannot be spawned.
    pub fn spawn(&mut self, work: impl FnOnce() + Send + 'static) -> Result<(), StartError> {
        let is_unhurried = self.is_unhurried;
        let work = move || {
            if is_unhurried {
                // On Linux, each thread has a priority of its own. Failing to set it does no harm.
                let _ = rustix::process::nice(NICENESS);
            }
            work();
        };
        let thread = std::thread::Builder::new()
            .name(self.name.to_owned())
            .spawn(work)
            .map_err(StartError::Thread)?;
        self.threads.push(thread);
        Ok(())
    }
}

async fn wake_on_blocks<T>(mut blocks: watch::Receiver<T>, waker: Waker, stop: Arc<Stop>) {
    while blocks.changed().await.is_ok() && !stop.is_set() {
        lull(&mut blocks, LULL, WAKE_DELAY_MAX).await;
        waker.wake();
    }
}

/// Returns when no block has come for `quiet`, or after `longest`.
async fn lull<T>(blocks: &mut watch::Receiver<T>, quiet: Duration, longest: Duration) {
    let is_quiet = async { while let Ok(Ok(())) = timeout(quiet, blocks.changed()).await {} };
    let _ = timeout(longest, is_quiet).await;
}

impl Drop for Running {
    fn drop(&mut self) {
        self.stop.set();
    }
}

/// A stop flag that threads can wait for. Setting it also interrupts other registered waits.
#[derive(Default)]
pub struct Stop {
    state: Mutex<Stopping>,
    changed: Condvar,
    /// The same for async code.
    notify: Notify,
}

#[derive(Default)]
struct Stopping {
    stopped: bool,
    wakes: VecDeque<Box<dyn Fn() + Send>>,
}

impl Stop {
    /// Sets the flag and wakes all waiting threads.
    pub fn set(&self) {
        let mut state = self.lock();
        state.stopped = true;
        for wake in std::mem::take(&mut state.wakes) {
            wake();
        }
        self.changed.notify_all();
        self.notify.notify_waiters();
    }

    /// Returns once the flag is set.
    pub(super) async fn stopped(&self) {
        // Made first, so that a stop between the check and the wait is not missed.
        let notified = self.notify.notified();
        if !self.is_set() {
            notified.await;
        }
    }

    /// Whether the worker shall end.
    #[must_use]
    pub fn is_set(&self) -> bool {
        self.lock().stopped
    }

    /// Registers `wake` to be called on a stop. It must not block. If there are too many, the
    /// oldest is dropped, because it belongs to something that has since been reopened.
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

    /// Makes a stop interrupt this follower's wait.
    pub fn wakes_follower(&self, follower: &Follower) {
        let waker = follower.waker();
        self.wakes(move || waker.wake());
    }

    /// Waits at most `timeout`; true when the worker shall stop.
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

    #[tokio::test]
    async fn a_lull_comes_after_the_last_block_or_at_the_limit() {
        let (short, never) = (Duration::from_millis(20), Duration::from_secs(3_600));
        let (height, mut blocks) = watch::channel(0);
        height.send(1).unwrap();
        lull(&mut blocks, short, never).await;
        assert!(!blocks.has_changed().unwrap());

        height.send(2).unwrap();
        assert!(
            timeout(short, lull(&mut blocks, never, never))
                .await
                .is_err()
        );
        lull(&mut blocks, never, short).await;
    }

    #[test]
    fn only_the_threads_of_an_unhurried_worker_have_a_lower_priority() {
        let niceness = || rustix::process::getpriority_process(None).unwrap();
        let inside = |mut running: Running| {
            let (sender, received) = std::sync::mpsc::channel();
            running
                .spawn(move || sender.send(niceness()).unwrap())
                .unwrap();
            received.recv().unwrap()
        };
        let (own, new) = (niceness(), || Running::new("test", Health::default()));
        assert_eq!(inside(new().unhurried()), (own + NICENESS).min(19));
        assert_eq!([inside(new()), niceness()], [own; 2]);
    }

    #[test]
    fn a_stopped_worker_joins_without_waiting_out_its_timeout() {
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
