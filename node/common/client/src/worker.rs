//! The one way to write a background job: implement [`Worker`], and start it on a [`Running`].
//!
//! A worker does one round of work in [`Worker::step`] and says when the next one is due. The
//! runner gives it a thread and does the rest. It calls `step` once at the start, and again
//!
//! - after updates from the bus, if it was started with [`Running::start_on_bus`],
//! - soon after a new block, if it was started with [`Running::start_on_blocks`],
//! - when its [`Waker`] is used, or one of its [`Jobs`] ends,
//! - when the time that the last step named has come.
//!
//! The runner also retries after an [`Error`], shows it in the [`Health`], and stops the worker.

mod context;
mod health;
mod jobs;
mod runner;
mod running;
mod waker;

use std::time::Duration;

pub use context::Context;
pub use health::Health;
pub use jobs::Jobs;
pub use running::{Running, StartError, Stop};
pub use waker::Waker;

use crate::subscriber::frames::Update;

/// The longest wait between two steps.
pub const IDLE_MAX: Duration = Duration::from_secs(60);
/// The longest wait for a time of day, because the wall clock may be set meanwhile.
const WALL_CLOCK_WAIT_MAX: Duration = Duration::from_secs(5);

/// A background job.
pub trait Worker: Send + 'static {
    /// Notes one update from the bus. A step follows, so nothing slow belongs here.
    fn update(&mut self, _update: Update) {}

    /// Does whatever is due now. It may block, and it may be called when nothing is due.
    ///
    /// # Errors
    /// Why the work has to be tried again.
    fn step(&mut self, context: &Context) -> Result<Next, Error>;

    /// Cleans up after the last step.
    fn finish(&mut self, _context: &Context) {}
}

/// When the next step is due.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Next {
    /// When the worker is woken.
    #[default]
    Idle,
    /// After this time, or earlier if the worker is woken.
    After(Duration),
    /// After this time, and not earlier.
    Pause(Duration),
}

impl Next {
    /// At a wall clock time, if there is one, or earlier if the worker is woken.
    #[must_use]
    pub fn at(due_ms: Option<u64>, now_ms: u64) -> Self {
        due_ms.map_or(Self::Idle, |due_ms| {
            let wait = Duration::from_millis(due_ms.saturating_sub(now_ms));
            Self::After(wait.min(WALL_CLOCK_WAIT_MAX))
        })
    }
}

/// Why a step failed. Waking the worker does not shorten the wait that follows.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// Expected now and then, such as a sealed vault. The step is tried again after a second.
    #[error("{0}")]
    Temporary(String),
    /// The operator sees this sentence in the node's status until a step succeeds. The wait
    /// doubles with each failure, up to five seconds.
    #[error("{0}")]
    Alert(String),
}

impl From<dctrl_proto::v1::Refusal> for Error {
    fn from(refusal: dctrl_proto::v1::Refusal) -> Self {
        Self::Temporary(refusal.to_string())
    }
}
