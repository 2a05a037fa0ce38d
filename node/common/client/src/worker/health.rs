//! What is wrong with a worker at present, one sentence for each cause, and how far it lags.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, PoisonError},
    time::{Duration, Instant},
};

/// A shared list of present troubles; empty means healthy.
#[derive(Clone, Debug, Default)]
pub struct Health {
    troubles: Arc<Mutex<BTreeMap<String, String>>>,
    /// The height of the last event that was taken, and since when the worker is busy.
    pace: Arc<Mutex<(u64, Option<Instant>)>>,
}

impl Health {
    /// The present troubles, each as one sentence.
    #[must_use]
    pub fn troubles(&self) -> Vec<String> {
        self.lock().values().cloned().collect()
    }

    /// The current problems, by cause.
    #[must_use]
    pub fn causes(&self) -> BTreeMap<String, String> {
        self.lock().clone()
    }

    /// Whether there is no trouble.
    #[must_use]
    pub fn is_ok(&self) -> bool {
        self.lock().is_empty()
    }

    /// Records a problem under `cause`, and logs it if it is new or has changed.
    pub fn raise(&self, cause: &str, sentence: impl Into<String>) {
        let sentence = sentence.into();
        let before = self.lock().insert(cause.to_owned(), sentence.clone());
        if before.as_ref() != Some(&sentence) {
            tracing::warn!(cause, "{sentence}");
        }
    }

    /// Raises the problem under `cause`, or clears it if there is none.
    pub fn set(&self, cause: &str, sentence: Option<String>) {
        match sentence {
            Some(sentence) => self.raise(cause, sentence),
            None => self.clear(cause),
        }
    }

    /// The trouble under `cause` is over.
    pub fn clear(&self, cause: &str) {
        if let Some(sentence) = self.lock().remove(cause) {
            tracing::info!(cause, "over: {sentence}");
        }
    }

    /// The worker waits for an event.
    pub fn waiting(&self) {
        self.pace.lock().unwrap_or_else(PoisonError::into_inner).1 = None;
    }

    /// The worker has received an event of this height.
    pub fn received(&self, height: u64) {
        *self.pace.lock().unwrap_or_else(PoisonError::into_inner) = (height, Some(Instant::now()));
    }

    /// The worker begins a step, or another part of one.
    pub(super) fn busy(&self) {
        self.pace.lock().unwrap_or_else(PoisonError::into_inner).1 = Some(Instant::now());
    }

    /// The height of its last event, and for how long it has been busy without progress.
    #[must_use]
    pub fn lag(&self) -> (u64, Duration) {
        let (height, since) = *self.pace.lock().unwrap_or_else(PoisonError::into_inner);
        (
            height,
            since.map(|since| since.elapsed()).unwrap_or_default(),
        )
    }

    fn lock(&self) -> std::sync::MutexGuard<'_, BTreeMap<String, String>> {
        self.troubles.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_worker_lags_from_receiving_an_event_until_it_waits_again() {
        let health = Health::default();
        health.received(7);
        std::thread::sleep(Duration::from_millis(2));
        assert!(health.lag().1 >= Duration::from_millis(2));
        health.waiting();
        assert_eq!(health.lag(), (7, Duration::ZERO));
    }

    #[test]
    fn a_trouble_stays_until_it_is_cleared() {
        let health = Health::default();
        health.raise("rpc", "the chain is unreachable");
        assert_eq!(health.troubles(), ["the chain is unreachable"]);
        health.clear("rpc");
        assert!(health.is_ok());
    }
}
