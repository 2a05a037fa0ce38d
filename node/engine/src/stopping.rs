//! Shuts the node down in phases. Each actor is asked to stop in turn, and any that does not
//! acknowledge in time is reported.
//!
//! 1. *Intake*: actions are refused with `node.stopping`; all else is answered.
//! 2. *In flight*: admitted actions are ordered, certified and answered, if that happens within
//!    [`IN_FLIGHT`].
//! 3. *API*: calls that wait end, connections close.
//! 4. *Followers*: each worker on the bus saves its position and ends.
//! 5. *Pipeline*: all that was performed is made durable, the network is left.
//! 6. *Bus and RPC socket*.
//!
//! An actor that is stuck does not block the later phases: the store is closed by whoever holds it
//! last, and all that was acknowledged is already on disk. A second signal ends the process at
//! once, for the same reason.

use std::time::{Duration, Instant};

use dctrl_api::Progress;
use dctrl_client::worker::Running;
use tokio::sync::watch;

use crate::admission::Admission;

/// Exit code if an actor did not stop in time.
pub const UNSTOPPED: u8 = 4;

/// How long admitted actions get to finish: a few blocks in a healthy federation.
pub const IN_FLIGHT: Duration = Duration::from_secs(2);

/// How long the API may take: its own grace for open streams and a little more.
pub const API: Duration = Duration::from_secs(7);

/// How long each of the other actors may take.
pub const ACTOR: Duration = Duration::from_secs(5);

/// Tracks the actors that did not stop in time.
#[derive(Debug, Default)]
pub struct Shutdown {
    late: Vec<String>,
}

impl Shutdown {
    /// Calls `stop` on a separate thread and returns its result, or `None` on timeout.
    pub async fn ask<T: Send + 'static>(
        &mut self,
        actor: &str,
        timeout: Duration,
        stop: impl FnOnce() -> T + Send + 'static,
    ) -> Option<T> {
        let asked = tokio::task::spawn_blocking(stop);
        self.hear(actor, timeout, asked).await?.ok()
    }

    /// Like [`Self::ask`], for an actor that is a future.
    pub async fn hear<T>(
        &mut self,
        actor: &str,
        timeout: Duration,
        stopped: impl Future<Output = T>,
    ) -> Option<T> {
        let begun = Instant::now();
        let acknowledged = tokio::time::timeout(timeout, stopped).await.ok();
        let took_ms = begun.elapsed().as_millis();
        if acknowledged.is_some() {
            tracing::info!(actor, took_ms, "has stopped");
        } else {
            tracing::error!(actor, took_ms, "does not stop; the others go on without it");
            self.late.push(actor.to_owned());
        }
        acknowledged
    }

    /// Asks all these workers to stop at once, then waits for each.
    pub async fn stop_workers(&mut self, workers: Vec<Running>) {
        workers.iter().for_each(Running::stop);
        for worker in workers {
            self.ask(worker.name(), ACTOR, move || worker.join()).await;
        }
    }

    /// The actors that did not stop in time.
    pub fn late(self) -> Vec<String> {
        self.late
    }
}

/// Waits up to [`IN_FLIGHT`] for all admitted actions to be final, and returns whether they are.
pub async fn finish(admission: &Admission, mut progress: watch::Receiver<Progress>) -> bool {
    let ended =
        progress.wait_for(|now| admission.is_empty() && now.final_height >= now.applied_height);
    matches!(tokio::time::timeout(IN_FLIGHT, ended).await, Ok(Ok(_)))
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use super::*;

    #[tokio::test]
    async fn who_does_not_stop_is_named_and_who_does_is_heard() {
        let mut shutdown = Shutdown::default();
        let (release, held) = mpsc::channel::<()>();
        let stuck = shutdown
            .ask("log", Duration::from_millis(20), move || {
                // Until the test ends.
                let _ = held.recv();
            })
            .await;
        assert_eq!(stuck, None);
        assert_eq!(shutdown.ask("bus", ACTOR, || 7).await, Some(7));
        assert_eq!(shutdown.late(), ["log"]);
        drop(release);
    }
}
