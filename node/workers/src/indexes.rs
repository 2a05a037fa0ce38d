//! Keeps the node's indexes and the sums for its reports up to date, so that no page has to wait.

use std::time::{Duration, Instant};

use dctrl_api::Gateway;
use dctrl_client::worker::{Context, Error, Next, Worker};

/// Between two steps, which leaves the processor and the indexes to others.
const STEP_PAUSE: Duration = Duration::from_millis(20);
/// Between two rounds. Each writes to the disk if anything has happened, so they are rare.
const ROUND_PAUSE: Duration = Duration::from_secs(15 * 60);
/// Between two looks at a sealed vault.
const SEALED_PAUSE: Duration = Duration::from_secs(1);

/// The worker.
pub struct IndexWorker {
    gateway: Gateway,
    /// When the next round begins, if the vault stays sealed.
    sealed_until: Option<Instant>,
}

impl IndexWorker {
    /// One that begins with a round.
    #[must_use]
    pub fn new(gateway: Gateway) -> Self {
        Self {
            gateway,
            sealed_until: None,
        }
    }
}

impl Worker for IndexWorker {
    fn step(&mut self, _context: &Context) -> Result<Next, Error> {
        let (gateway, keyring) = (&self.gateway, self.gateway.keyring());
        let is_sealed = gateway.text_keys.is_some() && keyring.is_none();
        if is_sealed && self.sealed_until.is_some_and(|due| Instant::now() < due) {
            return Ok(Next::Pause(SEALED_PAUSE));
        }
        match gateway.indexes.prepare(&gateway.store, keyring) {
            Ok(true) => return Ok(Next::Pause(STEP_PAUSE)),
            Ok(false) => {}
            // Trying again at once could fill a disk that is nearly full, over and over.
            Err(error) => tracing::warn!(?error, "the indexes cannot be brought up to date"),
        }
        self.sealed_until = is_sealed.then(|| Instant::now() + ROUND_PAUSE);
        Ok(Next::Pause(if is_sealed {
            SEALED_PAUSE
        } else {
            ROUND_PAUSE
        }))
    }
}
