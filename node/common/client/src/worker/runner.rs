//! The loop on a worker's thread: wait, hand over updates, step.

use std::time::{Duration, Instant};

use super::{Context, Error, IDLE_MAX, Next, Worker};
use crate::subscriber::frames::{Feed, Lost};

/// A step comes after this many updates at the latest, however busy the bus is.
const UPDATES_PER_STEP_MAX: usize = 512;
/// The wait after a first failure, and the longest one after many.
const RETRY_MIN: Duration = Duration::from_secs(1);
const RETRY_MAX: Duration = Duration::from_secs(5);

/// When the next step is due.
struct Schedule {
    due: Instant,
    /// A wake-up moves `due` forward to here.
    earliest: Instant,
    /// The wait after the next alert.
    backoff: Duration,
}

impl Schedule {
    fn new(now: Instant) -> Self {
        Self {
            due: now,
            earliest: now,
            backoff: RETRY_MIN,
        }
    }

    fn wake(&mut self) {
        self.due = self.earliest;
    }

    fn plan(&mut self, outcome: &Result<Next, Error>, now: Instant) {
        let next = match outcome {
            Ok(next) => {
                self.backoff = RETRY_MIN;
                *next
            }
            Err(Error::Temporary(_)) => Next::Pause(RETRY_MIN),
            Err(Error::Alert(_)) => {
                let doubled = (2 * self.backoff).min(RETRY_MAX);
                Next::Pause(std::mem::replace(&mut self.backoff, doubled))
            }
        };
        (self.earliest, self.due) = match next {
            Next::Idle => (now, now + IDLE_MAX),
            Next::After(wait) => (now, now + wait.min(IDLE_MAX)),
            Next::Pause(wait) => (now + wait, now + wait),
        };
    }
}

/// Runs a worker until it is stopped, or until the bus cannot be followed any more.
pub(super) fn run(name: &str, worker: &mut dyn Worker, mut feed: Option<Feed>, context: &Context) {
    let mut schedule = Schedule::new(Instant::now());
    while !context.stop.is_set() {
        let timeout = schedule.due.saturating_duration_since(Instant::now());
        let is_woken = match &mut feed {
            None => context.waker.wait(timeout),
            Some(feed) => match receive(feed, worker, timeout) {
                Ok(has_updates) => context.waker.wait(Duration::ZERO) || has_updates,
                Err(Lost) => break,
            },
        };
        if is_woken {
            schedule.wake();
        }
        // A worker that knows only a part of the state would act on what is long over.
        let is_caught_up = feed.as_ref().is_none_or(Feed::is_caught_up);
        if !is_caught_up || Instant::now() < schedule.due || context.stop.is_set() {
            continue;
        }
        if context.is_on_bus {
            context.health.busy();
        }
        let outcome = worker.step(context);
        match &outcome {
            Ok(_) => context.health.clear(name),
            Err(Error::Temporary(why)) => tracing::debug!(worker = name, why, "trying again"),
            Err(Error::Alert(sentence)) => context.health.raise(name, sentence),
        }
        schedule.plan(&outcome, Instant::now());
    }
    worker.finish(context);
}

/// Waits for updates and hands them to the worker. Returns whether there were any.
fn receive(feed: &mut Feed, worker: &mut dyn Worker, timeout: Duration) -> Result<bool, Lost> {
    // The feed ends this wait itself when it has caught up.
    let mut timeout = if feed.is_caught_up() {
        timeout
    } else {
        IDLE_MAX
    };
    for count in 0..UPDATES_PER_STEP_MAX {
        match feed.next(std::mem::take(&mut timeout))? {
            Some(update) => worker.update(update),
            None => return Ok(count > 0),
        }
    }
    Ok(true)
}

#[cfg(test)]
mod tests;
