//! Makes batches durable: short ones at once, long ones on a thread, so that
//! the pipeline does not wait for them. While one is synced the next one fills.

use std::{
    sync::{
        Arc,
        mpsc::{Receiver, SyncSender, TryRecvError, sync_channel},
    },
    thread::{self, JoinHandle},
    time::Instant,
};

use dctrl_store::{Batch, Store, StoreError};

use super::{Meter, PipelineHandle};

/// Whether a batch is durable, or why it is not.
type Kept = Result<(), StoreError>;

/// The pipeline's end of the thread. Dropping it ends the thread.
pub(crate) struct BatchWriter {
    store: Store,
    took: Arc<Meter>,
    /// `None` only while it is dropped.
    batches: Option<SyncSender<(Batch, bool)>>,
    kept: Receiver<Kept>,
    /// The batch in flight was made durable at once.
    is_kept: bool,
    thread: Option<JoinHandle<()>>,
}

impl BatchWriter {
    /// `wake` is woken after each batch, so that the pipeline reads the result; `took`
    /// notes how long each took.
    pub(crate) fn start(
        store: Store,
        wake: PipelineHandle,
        took: Arc<Meter>,
    ) -> std::io::Result<Self> {
        // One batch is in flight at most, so neither channel ever blocks.
        let (batches, to_keep) = sync_channel::<(Batch, bool)>(1);
        let (results, kept) = sync_channel(1);
        let (own_store, own_took) = (store.clone(), Arc::clone(&took));
        let thread = thread::Builder::new()
            .name("keeper".to_owned())
            .spawn(move || {
                while let Ok((batch, checkpoint)) = to_keep.recv() {
                    let begun = Instant::now();
                    let result = store.commit(batch);
                    took.note(begun.elapsed());
                    if checkpoint
                        && result.is_ok()
                        && let Err(error) = store.checkpoint()
                    {
                        tracing::error!(%error, "the state of a seal cannot be kept aside");
                    }
                    if results.send(result).is_err() {
                        break;
                    }
                    wake.wake();
                }
            })?;
        Ok(Self {
            store: own_store,
            took: own_took,
            batches: Some(batches),
            kept,
            is_kept: false,
            thread: Some(thread),
        })
    }

    /// Begins to make `batch` durable, and to keep the state behind it aside
    /// for peers. Call only when none is in flight.
    pub(super) fn keep(&self, batch: Batch, checkpoint: bool) {
        if let Some(batches) = &self.batches {
            // A thread that has gone is noticed when its answer is missing.
            let _ = batches.send((batch, checkpoint));
        }
    }

    /// Makes `batch` durable before it returns. Call only when none is in
    /// flight.
    pub(super) fn keep_here(&mut self, batch: Batch) -> Kept {
        let begun = Instant::now();
        let kept = self.store.commit(batch);
        self.took.note(begun.elapsed());
        self.is_kept = kept.is_ok();
        kept
    }

    /// Whether the batch in flight is durable.
    pub(super) fn has_ended(&mut self) -> Result<bool, StoreError> {
        if std::mem::take(&mut self.is_kept) {
            return Ok(true);
        }
        match self.kept.try_recv() {
            Ok(kept) => kept.map(|()| true),
            Err(TryRecvError::Empty) => Ok(false),
            Err(TryRecvError::Disconnected) => Err(StoreError::Failed),
        }
    }

    /// Waits until the batch in flight is durable.
    pub(super) fn wait(&mut self) -> Kept {
        if std::mem::take(&mut self.is_kept) {
            return Ok(());
        }
        self.kept.recv().unwrap_or(Err(StoreError::Failed))
    }
}

impl Drop for BatchWriter {
    fn drop(&mut self) {
        self.batches = None;
        if let Some(thread) = self.thread.take()
            && thread.join().is_err()
        {
            tracing::error!("the batch writer's thread panicked");
        }
    }
}
