//! One node, running on threads of this process.

use std::{
    fs::File,
    path::{Path, PathBuf},
    sync::{Arc, Mutex},
    thread::{self, JoinHandle},
};

use dctrl_ledger::StateRead;
use dctrl_store::Store;
use tokio::sync::oneshot;

use crate::wait_until;

/// The stack of a program's main thread. Unoptimised code needs more than a test thread has.
pub(crate) const MAIN_STACK_BYTES: usize = 8 << 20;

/// A running node. Dropping it stops it.
pub(crate) struct Node {
    lock_file: PathBuf,
    /// Is there while the node runs.
    store: Arc<Mutex<Option<Store>>>,
    stop: Option<oneshot::Sender<()>>,
    thread: Option<JoinHandle<Result<(), String>>>,
}

impl Node {
    /// Starts the node without waiting for it.
    pub(crate) fn start(settings: &Path, holds_protocol_version: bool) -> Self {
        let mut config = dctrl_settings::load(settings)
            .unwrap_or_else(|error| panic!("the node's settings are wrong: {error}"));
        config.holds_protocol_version = holds_protocol_version;
        let lock_file = config.data.join("dctrl.lock");
        let (stop, stopped) = oneshot::channel();
        let store = Arc::new(Mutex::new(None));
        let shared = Arc::clone(&store);
        let run = move || {
            let runtime = tokio::runtime::Builder::new_multi_thread()
                .worker_threads(2)
                .enable_all()
                .build()
                .map_err(|error| error.to_string())?;
            let share = move |it| *shared.lock().expect("no holder panics") = it;
            let ended = runtime.block_on(async move {
                let started = dctrl_node::start(config).await?;
                share(Some(started.gateway().store.clone()));
                let stopped = async move {
                    stopped.await.unwrap_or_default();
                    share(None);
                };
                started.wait(stopped).await
            });
            ended.map_err(|error| error.to_string())
        };
        let thread = thread::Builder::new().stack_size(MAIN_STACK_BYTES);
        Self {
            lock_file,
            store,
            stop: Some(stop),
            thread: Some(thread.spawn(run).expect("a thread for the node")),
        }
    }

    /// Panics with the reason if the node has ended by itself.
    pub(crate) fn assert_running(&mut self) {
        if let Some(thread) = self.thread.take_if(|thread| thread.is_finished()) {
            panic!("the node has ended: {:?}", thread.join());
        }
    }

    /// A row of its state, as its operator could read it from the disk.
    pub(crate) fn row(&self, key: &[u8]) -> Option<Vec<u8>> {
        let store = self.store.lock().expect("no holder panics").clone()?;
        store.snapshot().get(key)
    }

    /// Tells the node to stop, without waiting for it.
    pub(crate) fn begin_stop(&mut self) {
        self.stop = None;
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.begin_stop();
        if let Some(ended) = self.thread.take().map(JoinHandle::join) {
            let is_clean = matches!(ended, Ok(Ok(())));
            assert!(
                is_clean || thread::panicking(),
                "the node did not stop cleanly: {ended:?}"
            );
            // Some of its threads end a moment later, and keep the store open until then.
            if let (true, Ok(file)) = (is_clean, File::open(&self.lock_file)) {
                wait_until("the store to close", || {
                    file.try_lock().map_err(|error| error.to_string())
                });
                // Closing the file is not enough while a child that another thread forks has it too.
                file.unlock().expect("the lock is ours");
            }
        }
    }
}
