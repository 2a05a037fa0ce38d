//! Async jobs that a worker runs side by side, so that one slow server delays no other.

use std::sync::mpsc::{Receiver, Sender, channel};

use tokio::task::JoinSet;

use super::Context;

/// Jobs that outlive the step which started them. Dropping this cancels them.
pub struct Jobs<T> {
    tasks: JoinSet<()>,
    /// A task counts as ended only after it has woken the worker, so results come separately. There
    /// is at most one for each job.
    results: (Sender<T>, Receiver<T>),
}

impl<T> Default for Jobs<T> {
    fn default() -> Self {
        Self {
            tasks: JoinSet::new(),
            results: channel(),
        }
    }
}

impl<T: Send + 'static> Jobs<T> {
    /// Starts a job, whose end wakes the worker. Call it inside [`Context::block_on`].
    pub fn spawn(&mut self, context: &Context, job: impl Future<Output = T> + Send + 'static) {
        let (results, waker) = (self.results.0.clone(), context.waker.clone());
        self.tasks.spawn(async move {
            if results.send(job.await).is_ok() {
                waker.wake();
            }
        });
    }

    /// The results of the jobs that have ended since the last call.
    pub fn finished(&mut self) -> Vec<T> {
        while self.tasks.try_join_next().is_some() {}
        self.results.1.try_iter().collect()
    }

    /// Waits until all jobs have ended.
    pub async fn join(&mut self) {
        while self.tasks.join_next().await.is_some() {}
    }
}
