//! The engine: consensus core, gossip, signature checks and storage, started
//! and stopped together, for whatever application gives the order a meaning.
//!
//! Deliberately absent: the ledger, people's RPC sockets, effects.

use std::{
    sync::{Arc, Mutex},
    thread::{self, JoinHandle},
    time::Duration,
};

use dctrl_consensus::{Config as CoreConfig, PublicKey, Roster, Signer, Summary};
use dctrl_net::{
    NetError,
    gossip::{Gossip, GossipConfig, Peer},
    limits::{LEAVING_MS, UNANSWERED_MS_MAX},
    wake::WakeEnd,
    zap::Zap,
};
use dctrl_pipeline::{Restored, Rules};
use dctrl_store::Retention;
use dctrl_store::Store;
use thiserror::Error;
use tokio::sync::oneshot;

use crate::{
    boot::{self, BootError},
    checker::{self, Checker},
    inbox::Inbox,
    pipeline::{
        self, Around, BatchWriter, CommandsEnd, Driver, Meters, Ordered, PipelineError,
        PipelineHandle, States, Views, Worth,
    },
    switch::Waiting,
};

/// Why the engine did not start, or ended by itself.
#[derive(Debug, Error)]
pub enum EngineError {
    /// The data folder cannot be used.
    #[error(transparent)]
    Boot(#[from] BootError),
    /// A ZeroMQ endpoint cannot be used.
    #[error(transparent)]
    Net(#[from] NetError),
    /// A thread could not be spawned.
    #[error("cannot start a thread: {0}")]
    Thread(#[from] std::io::Error),
    /// The pipeline stopped.
    #[error(transparent)]
    Pipeline(#[from] PipelineError),
    /// A thread panicked, which is a bug.
    #[error("a thread ended without a reason, see the log: {0}")]
    Panicked(&'static str),
}

/// Where the other nodes are.
pub struct Network {
    /// Decides which CURVE keys may connect.
    pub zap: Zap,
    /// This node.
    pub me: PublicKey,
    /// Where this node listens.
    pub listen: String,
    /// This node's secret CURVE key.
    pub curve_secret: [u8; 32],
    /// The other nodes.
    pub peers: Vec<Peer>,
    /// Off only for measurements.
    pub encrypted: bool,
    /// Threads that check signatures; 0 for as many as there are cores.
    pub check_threads: usize,
    /// Goes ahead of every frame, and frames without it are dropped. It is empty for the main chain.
    pub label: Vec<u8>,
}

impl Network {
    fn open(
        self,
        frame_bytes_max: usize,
        handle: &PipelineHandle,
        wake_end: WakeEnd,
    ) -> Result<Gossip, NetError> {
        let config = GossipConfig {
            zap: self.zap,
            me: self.me,
            listen: self.listen,
            curve_secret: self.curve_secret,
            peers: self.peers,
            linger: Duration::from_millis(LEAVING_MS),
            unanswered_max: Duration::from_millis(UNANSWERED_MS_MAX),
            frame_bytes_max,
            encrypted: self.encrypted,
        };
        Gossip::open(config, handle.waker(), wake_end)
    }
}

/// How much history is kept, for this node's readers and for peers.
#[derive(Debug, Clone, Copy)]
pub struct Keeping {
    /// Which blocks.
    pub blocks: Retention,
    /// Which sealed states are kept. `None` keeps none.
    pub worth: Option<Worth>,
}

impl Keeping {
    /// All blocks, and no states.
    pub fn everything() -> Self {
        Self {
            blocks: Retention::default(),
            worth: None,
        }
    }
}

/// An engine that has been restored, but not started yet.
pub struct Idle {
    store: Store,
    config: CoreConfig,
    restored: Restored,
    handle: PipelineHandle,
    commands: CommandsEnd,
    summary: Arc<Mutex<Summary>>,
    roster: Arc<Mutex<Roster>>,
}

impl Idle {
    /// Replays the log in `store`.
    ///
    /// # Errors
    /// If the log or the last header is inconsistent.
    pub fn restore(
        store: Store,
        config: CoreConfig,
        signer: Box<dyn Signer>,
    ) -> Result<Self, BootError> {
        let restored = boot::restore_core(&store, config.clone(), signer)?;
        let (handle, commands) = pipeline::channel(&config.limits)?;
        let summary = Arc::new(Mutex::new(restored.core.summary()));
        let roster = Arc::new(Mutex::new(restored.core.epoch().roster.clone()));
        Ok(Self {
            store,
            config,
            restored,
            handle,
            commands,
            summary,
            roster,
        })
    }

    /// The handle for submitting transactions.
    pub fn handle(&self) -> PipelineHandle {
        self.handle.clone()
    }

    /// What the core says about itself.
    pub fn summary(&self) -> Arc<Mutex<Summary>> {
        Arc::clone(&self.summary)
    }

    /// The members that the summary's rows are about.
    pub fn roster(&self) -> Arc<Mutex<Roster>> {
        Arc::clone(&self.roster)
    }

    /// Connects to the peers and starts the threads, which record their timings in `meters`.
    ///
    /// # Errors
    /// If a port is in use, or a thread cannot be spawned.
    pub fn start(
        self,
        network: Network,
        application: impl Ordered,
        meters: Meters,
        keeping: Keeping,
    ) -> Result<Engine, EngineError> {
        let (commands, wake_end) = self.commands;
        let frame_bytes_max = self.config.limits.message_bytes_max;
        let (check_threads, label) = (network.check_threads, network.label.clone());
        let gossip = network.open(frame_bytes_max, &self.handle, wake_end)?;
        let epoch = self.restored.core.epoch().clone();
        let checks = checker::Rules::new(epoch, self.config.limits);
        let (to_pipeline, waker) = (self.handle.clone(), self.handle.clone());
        let checker = Checker::start(
            Inbox::new(),
            checks.clone(),
            Arc::clone(&meters.verify),
            check_threads,
            move |from, message, bytes| to_pipeline.receive(from, message, bytes),
            move || waker.wake(),
        )?;
        let sync = Arc::clone(&meters.sync);
        let batch_writer = BatchWriter::start(self.store.clone(), self.handle.clone(), sync)?;
        let states = States::start(&self.store, &self.handle, keeping.blocks, keeping.worth)?;
        let views = Views {
            summary: self.summary.clone(),
            roster: Arc::clone(&self.roster),
            gate: self.handle.gate(),
            set_back: self.handle.set_back(),
            meters,
        };
        let rules = Rules {
            cluster: self.config.cluster,
            frame_bytes_max: frame_bytes_max - label.len(),
        };
        let mut around = Around::new(self.store, batch_writer, states, gossip, checks, views);
        around.label = label;
        let driver = Driver::new(self.restored, application, rules, around, checker);
        Engine::spawn(self.handle, move || driver.run(commands))
    }

    /// Connects to the peers, and waits for the switch from a retired protocol version.
    ///
    /// # Errors
    /// If a port is in use, or a thread cannot be spawned.
    pub fn wait(self, network: Network, waiting: Waiting) -> Result<Engine, EngineError> {
        let (commands, wake_end) = self.commands;
        let gossip = network.open(self.config.limits.message_bytes_max, &self.handle, wake_end)?;
        let run = move || waiting.run(gossip, &commands, &self.summary);
        Engine::spawn(self.handle, run)
    }
}

/// A running engine.
pub struct Engine {
    handle: PipelineHandle,
    thread: JoinHandle<Result<Gossip, PipelineError>>,
    ended: oneshot::Receiver<()>,
}

impl Engine {
    fn spawn(
        handle: PipelineHandle,
        run: impl FnOnce() -> Result<Gossip, PipelineError> + Send + 'static,
    ) -> Result<Self, EngineError> {
        let (ended_sender, ended) = oneshot::channel::<()>();
        let thread = thread::Builder::new()
            .name("pipeline".to_owned())
            .spawn(move || {
                // Dropped when the thread ends, for whatever reason.
                let _ended = ended_sender;
                run()
            })?;
        Ok(Self {
            handle,
            thread,
            ended,
        })
    }

    /// Waits until it ends by itself.
    pub async fn ended(&mut self) {
        // A dropped sender says the same.
        let _ = (&mut self.ended).await;
    }

    /// Whether it has.
    pub(crate) fn has_ended(&self) -> bool {
        self.thread.is_finished()
    }

    /// Finishes what is queued, and leaves the network last.
    ///
    /// # Errors
    /// The error that had already stopped the engine, if any.
    pub fn stop(self) -> Result<(), EngineError> {
        self.handle.stop();
        match self.thread.join() {
            Ok(Ok(gossip)) => {
                gossip.stop();
                Ok(())
            }
            Ok(Err(error)) => Err(error.into()),
            Err(_) => Err(EngineError::Panicked("pipeline")),
        }
    }
}
