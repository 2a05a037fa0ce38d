//! One revision of one add-on: what its supervisor writes and everybody else reads.

use std::{
    net::SocketAddr,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::{Duration, Instant},
};

use tokio::sync::{Semaphore, watch};

use crate::runtimes::{
    Condition, Health, RuntimeError, Spec,
    limits::{BACK_OFF_FIRST, BACK_OFF_MAX, CONNECTIONS_EACH_MAX, WORDS_BYTES_MAX},
    machine::Tape,
};

/// Of the owner's name, and of the add-on's, in a stem.
const STEM_PART_MAX: usize = 20;

/// Why an add-on is kept no longer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Leave {
    /// It was removed or replaced.
    Unwanted,
    /// The node stops.
    Shutdown,
}

pub(crate) struct Addon {
    pub(crate) spec: Spec,
    /// Names its container, network or folder; the same for all revisions.
    pub(crate) stem: String,
    /// Differs where anything in the spec does.
    pub(crate) fingerprint: String,
    /// The console of a micro-VM.
    pub(crate) tape: Tape,
    /// Connections to the pages of a container.
    pub(crate) connections: Arc<Semaphore>,
    state: Mutex<State>,
    leave: watch::Sender<Option<Leave>>,
}

struct State {
    condition: Condition,
    pages: Option<SocketAddr>,
    back_off: Duration,
}

impl Addon {
    pub(crate) fn new(owner: &str, spec: Spec) -> Self {
        let condition = Condition {
            revision: spec.revision,
            health: Health::Starting,
            since: Instant::now(),
            restarts: 0,
            words: "It is being started.".to_owned(),
        };
        let mark = digest(&format!("{:?}", (owner, &spec.name)));
        Self {
            stem: format!("dctrl-{}-{}-{mark}", plain(owner), plain(&spec.name)),
            fingerprint: digest(&format!("{spec:?}")),
            spec,
            tape: Tape::new(),
            connections: Arc::new(Semaphore::new(CONNECTIONS_EACH_MAX)),
            state: Mutex::new(State {
                condition,
                pages: None,
                back_off: BACK_OFF_FIRST,
            }),
            leave: watch::Sender::new(None),
        }
    }

    pub(crate) fn condition(&self) -> Condition {
        lock(&self.state).condition.clone()
    }

    pub(crate) fn health(&self) -> Health {
        lock(&self.state).condition.health
    }

    pub(crate) fn set_health(&self, health: Health, words: &str) {
        let words = sentence(words);
        let state = &mut *lock(&self.state);
        let condition = &mut state.condition;
        if condition.health != health {
            if condition.health == Health::Healthy && condition.since.elapsed() > BACK_OFF_MAX {
                state.back_off = BACK_OFF_FIRST;
            }
            (condition.health, condition.since) = (health, Instant::now());
            let (addon, revision) = (&self.spec.name, self.spec.revision);
            if matches!(health, Health::Failing | Health::Refused) {
                tracing::warn!(addon, revision, ?health, "{words}");
            } else {
                tracing::info!(addon, revision, ?health, "{words}");
            }
        }
        condition.words = words;
    }

    /// Says that it is on its way, unless it has failed: that stands until it is healthy.
    pub(crate) fn starting(&self, words: &str) {
        if self.health() != Health::Failing {
            self.set_health(Health::Starting, words);
        }
    }

    /// Says that it failed, and waits until it may be started again.
    pub(crate) async fn fail(&self, words: &str) {
        self.set_health(Health::Failing, words);
        let pause = lock(&self.state).back_off;
        tokio::time::sleep(pause).await;
        let mut state = lock(&self.state);
        state.back_off = BACK_OFF_MAX.min(pause * 2);
        state.condition.restarts = state.condition.restarts.saturating_add(1);
        state.condition.since = Instant::now();
    }

    /// The error for whoever needs it running.
    pub(crate) fn not_running(&self) -> RuntimeError {
        let (name, words) = (&self.spec.name, self.condition().words);
        RuntimeError::Unavailable(format!("The add-on {name} does not run. {words}"))
    }

    /// Where its pages are, while it is known to run.
    pub(crate) fn pages(&self) -> Option<SocketAddr> {
        lock(&self.state).pages
    }

    pub(crate) fn set_pages(&self, pages: Option<SocketAddr>) {
        lock(&self.state).pages = pages;
    }

    pub(crate) fn dismiss(&self, leave: Leave) {
        self.leave.send_replace(Some(leave));
    }

    pub(crate) async fn dismissed(&self) -> Leave {
        let mut leave = self.leave.subscribe();
        let leave = leave.wait_for(Option::is_some).await;
        leave.ok().and_then(|it| *it).unwrap_or(Leave::Shutdown)
    }
}

pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

fn digest(text: &str) -> String {
    blake3::hash(text.as_bytes()).to_hex()[..16].to_owned()
}

fn plain(name: &str) -> String {
    let letters = name.chars().take(STEM_PART_MAX);
    (letters.map(|it| if it.is_ascii_alphanumeric() { it } else { '-' })).collect()
}

/// One short line, whatever an engine or a guest put into it.
fn sentence(words: &str) -> String {
    let mut line = words.trim().replace(char::is_control, " ");
    if line.len() > WORDS_BYTES_MAX {
        line.truncate(line.floor_char_boundary(WORDS_BYTES_MAX - '…'.len_utf8()));
        line.push('…');
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_are_one_short_line() {
        let line = sentence(&"ä\n".repeat(200));
        assert!(line.len() <= WORDS_BYTES_MAX && line.ends_with('…') && !line.contains('\n'));
    }
}
