//! What the runner offers a worker during a step.

use std::{sync::Arc, time::Duration};

use tokio::runtime::Handle;

use super::{Error, Health, Next, Stop, Waker};

/// A worker's view of its runner.
pub struct Context {
    pub(super) health: Health,
    pub(super) stop: Arc<Stop>,
    pub(super) waker: Waker,
    /// Only a worker on the bus has a lag. Others may share its health.
    pub(super) is_on_bus: bool,
    /// The async runtime from which the worker was started, if any.
    pub(super) runtime: Option<Handle>,
}

impl Context {
    /// For alerts about one part of the work, while the rest goes on.
    #[must_use]
    pub fn health(&self) -> &Health {
        &self.health
    }

    /// False once the worker is asked to stop. A long step calls this between its parts, which
    /// also shows that it is not stuck.
    #[must_use]
    pub fn keep_going(&self) -> bool {
        if self.is_on_bus {
            self.health.busy();
        }
        !self.stop.is_set()
    }

    /// The stop signal, for jobs that outlive a step.
    #[must_use]
    pub fn stop_flag(&self) -> Arc<Stop> {
        self.stop.clone()
    }

    /// Runs a step that is async. A stop cancels it.
    ///
    /// # Errors
    /// Any error that the step returns.
    pub fn block_on(&self, step: impl Future<Output = Result<Next, Error>>) -> Result<Next, Error> {
        self.block_on_with_grace(Duration::ZERO, step)
            .unwrap_or(Ok(Next::Idle))
    }

    /// Runs async work that gets `grace` to finish after a stop. Returns `None` if it is cancelled.
    ///
    /// # Panics
    /// If the worker was started outside an async runtime.
    pub fn block_on_with_grace<F: Future>(&self, grace: Duration, work: F) -> Option<F::Output> {
        let Some(runtime) = &self.runtime else {
            panic!("a worker with async steps must be started inside an async runtime");
        };
        let cancelled = async {
            self.stop.stopped().await;
            if !grace.is_zero() {
                // Work that is ready needs no timer, nor a runtime that still has any.
                tokio::task::yield_now().await;
                tokio::time::sleep(grace).await;
            }
        };
        runtime.block_on(async {
            tokio::select! {
                biased;
                () = cancelled => None,
                output = work => Some(output),
            }
        })
    }
}
