//! The workers that follow the bus. They run inside the node by default; [`run_worker`] runs one in
//! a process of its own, for `dctrl-node effect`.

use std::{
    future::Future,
    path::PathBuf,
    sync::{Arc, OnceLock},
};

use dctrl_auth::Identity;
use dctrl_bitcoin::{Board, ChainError};
use dctrl_client::follow::{
    Federation, FederationError, Hints, NodeEndpoint, Rosters, RostersError,
};
use dctrl_client::subscriber::{Common, Seat};
use dctrl_client::worker::Running;
use dctrl_engine::{membership::Membership, stopping::Shutdown};
use dctrl_host::clock;
use dctrl_ledger::query;
use dctrl_proto::topic::MAIL_HINT;
use dctrl_proto::v1::ActorLag;
use dctrl_recovery::log_folder;
use dctrl_settings::{Config, PriceSourceError};
use dctrl_store::Store;
use dctrl_workers::{
    deadlines::{self, DeadlineHandle},
    email::{Job, Reply, mailer},
    event_logger::{self, EventLoggerConfig},
    exchange_rates::FixedRateError,
};
use thiserror::Error;

use super::bitcoin::{BitcoinWorkers, start_when_decided};
use crate::{
    lightning,
    run::{RunError, blocking},
    vault::StartedVault,
};

/// The stem of the files in which the workers inside a node remember the rosters.
const ROSTERS_FILE: &str = "effects";

/// A worker that can run alone.
#[derive(Debug, Clone, Copy, clap::ValueEnum)]
#[allow(missing_docs, reason = "clap would print them in the help")]
pub enum WorkerKind {
    Chain,
    Price,
    Log,
    Mail,
}

/// Why the workers did not start.
#[derive(Debug, Error)]
pub enum WorkersError {
    /// The genesis does not say where the nodes are.
    #[error(transparent)]
    Federation(#[from] FederationError),
    /// The rosters that are known cannot be read or kept.
    #[error(transparent)]
    Rosters(#[from] RostersError),
    /// The genesis names a network that does not exist, or a bad block hash.
    #[error("the genesis names no bitcoin network: {0}")]
    Network(String),
    /// A fixed rate.
    #[error("price.fixed: {0}")]
    FixedRate(#[from] FixedRateError),
    /// A price source.
    #[error(transparent)]
    PriceSource(#[from] PriceSourceError),
    /// The bitcoin backends are not set as they must be.
    #[error(transparent)]
    Chain(#[from] ChainError),
    /// The settings of Lightning.
    #[error(transparent)]
    Lightning(#[from] lightning::Unfit),
    /// A worker cannot start.
    #[error(transparent)]
    Start(#[from] dctrl_workers::StartError),
    /// A bitcoin worker cannot start.
    #[error(transparent)]
    ChainStart(#[from] dctrl_bitcoin::StartError),
}

/// The running workers.
pub(crate) struct BusWorkers {
    running: Vec<Running>,
    deadlines: DeadlineHandle,
    /// Empty while the federation has no wallet.
    chain: Arc<OnceLock<Board>>,
}

impl BusWorkers {
    /// Starts the mailer, unless this node sends no email or leaves that to another process.
    pub(crate) fn add_mailer(
        &mut self,
        config: &Config,
        identity: &Identity,
        context: &zmq::Context,
        vault: Option<&StartedVault>,
    ) -> Result<(), RunError> {
        if !config.mail.separate
            && let Some(dispatch) = vault.and_then(StartedVault::dispatch)
        {
            let mailer = start_mailer(config, identity, context, move || dispatch.take())?;
            self.running.push(mailer);
        }
        Ok(())
    }

    /// The status of each bitcoin backend, in one sentence each.
    pub(crate) fn chain(&self) -> Arc<dyn Fn() -> Vec<String> + Send + Sync> {
        let board = self.chain.clone();
        Arc::new(move || board.get().map(Board::sentences).unwrap_or_default())
    }

    /// Notifies the deadline worker when consensus time alone changes something.
    pub(crate) fn deadline_setter(&self) -> Box<dyn Fn(Option<u64>) + Send> {
        let handle = self.deadlines.clone();
        Box::new(move |next_ms| handle.set_next_deadline(next_ms))
    }

    /// Requests a block after a consensus time that somebody is waiting for.
    pub(crate) fn deadline_wish(&self) -> Arc<dyn Fn(u64) + Send + Sync> {
        let handle = self.deadlines.clone();
        Arc::new(move |at_ms| handle.want(at_ms))
    }

    /// The workers' alerts.
    pub(crate) fn alerts(&self) -> Arc<dyn Fn() -> Vec<String> + Send + Sync> {
        let chain = self.chain.clone();
        let healths: Vec<_> = self.running.iter().map(Running::health).collect();
        Arc::new(move || {
            let mut sentences = Vec::new();
            for health in &healths {
                sentences.extend(health.troubles());
            }
            sentences.extend(chain.get().into_iter().flat_map(Board::troubles));
            sentences
        })
    }

    /// How far each worker is behind.
    pub(crate) fn lags(&self) -> Arc<dyn Fn() -> Vec<ActorLag> + Send + Sync> {
        let all: Vec<_> = self
            .running
            .iter()
            .map(|one| (one.name(), one.health()))
            .collect();
        Arc::new(move || {
            let lags = all.iter().map(|(name, health)| {
                let (height, lag) = health.lag();
                ActorLag {
                    name: (*name).to_owned(),
                    height,
                    lag_ms: lag.as_millis().try_into().unwrap_or(u64::MAX),
                }
            });
            lags.collect()
        })
    }

    /// Asks all of them to stop, and each to acknowledge.
    pub(crate) async fn stop(self, shutdown: &mut Shutdown) {
        shutdown.stop_workers(self.running).await;
    }
}

/// What all workers of one node share.
struct Settings<'a> {
    config: &'a Config,
    common: Common,
}

/// Starts all workers of a node.
///
/// # Errors
/// If a worker cannot start.
pub(crate) fn start(
    config: &Config,
    membership: &Membership,
    identity: &Arc<Identity>,
    context: &zmq::Context,
    store: Store,
) -> Result<BusWorkers, WorkersError> {
    let decided = query::decided_genesis(&store.snapshot());
    let seat: Seat = {
        let (store, key) = (store.clone(), identity.public_key());
        Arc::new(move || query::seat_of(&store.snapshot(), &key))
    };
    let settings = Settings::new(config, membership, identity, context, ROSTERS_FILE, seat)?;
    let (deadline_worker, deadlines) = deadlines::start(settings.common.clone())?;
    let (mut running, chain) = (
        vec![settings.log()?, deadline_worker],
        Arc::new(OnceLock::new()),
    );
    let common = settings.common.clone();
    if membership.genesis.has_wallet() && !config.awaits_backend() {
        running.extend(BitcoinWorkers::new(config, decided, common)?.start(&chain, store)?);
    } else {
        running.push(start_when_decided(
            config.clone(),
            common,
            store,
            Arc::clone(&chain),
        )?);
    }
    Ok(BusWorkers {
        running,
        deadlines,
        chain,
    })
}

/// Runs one worker next to a node until `stop` ends.
///
/// # Errors
/// Keys, genesis or configuration that do not fit.
pub async fn run_worker(
    kind: WorkerKind,
    config: Config,
    stop: impl Future<Output = ()>,
) -> Result<(), RunError> {
    let running = blocking(move || start_one(kind, &config)).await?;
    stop.await;
    let mut shutdown = Shutdown::default();
    shutdown.stop_workers(vec![running]).await;
    match shutdown.late() {
        late if late.is_empty() => Ok(()),
        late => Err(RunError::Unstopped(late)),
    }
}

fn start_one(kind: WorkerKind, config: &Config) -> Result<Running, RunError> {
    let identity = Arc::new(Identity::load(&config.key)?);
    let membership = Membership::load(&config.genesis, &identity, config.gossip.join)?;
    let context = zmq::Context::new();
    // Each process keeps its own chain: two must not write one file.
    let name = format!("{kind:?}").to_lowercase();
    // Without the ledger, only a founding node knows its seat. Any other node repeats its reports
    // after a restart, which does no harm.
    let me = membership.me.map(|me| me.0);
    let seat: Seat = Arc::new(move || me.map(u32::from));
    let settings = Settings::new(config, &membership, &identity, &context, &name, seat)?;
    let bitcoin =
        || BitcoinWorkers::new(config, membership.genesis.clone(), settings.common.clone());
    Ok(match kind {
        WorkerKind::Chain => bitcoin()?.chain()?,
        WorkerKind::Price => bitcoin()?.price()?,
        WorkerKind::Log => settings.log()?,
        WorkerKind::Mail => {
            let data = config.data.clone();
            start_mailer(config, &identity, &context, move || {
                dctrl_control::next_email(&data)
            })?
        }
    })
}

impl<'a> Settings<'a> {
    fn new(
        config: &'a Config,
        membership: &Membership,
        identity: &Arc<Identity>,
        context: &zmq::Context,
        name: &str,
        seat: Seat,
    ) -> Result<Self, WorkersError> {
        let federation = Federation {
            nodes: vec![own_node(config, identity)],
            ..Federation::from_genesis(&membership.genesis)?
        };
        let folder = &config.log.dir;
        std::fs::create_dir_all(folder).map_err(|source| RostersError::File {
            path: folder.clone(),
            source,
        })?;
        let rosters = Rosters::open(
            &federation,
            &folder.join(format!("{name}.{}", log_folder::ROSTERS_SUFFIX)),
        )?;
        Ok(Self {
            config,
            common: Common {
                context: context.clone(),
                rosters: rosters.unmoving(),
                nodes: vec![0],
                federation,
                identity: identity.clone(),
                seat,
                clock: Arc::new(clock::now_ms),
            },
        })
    }

    /// A file or folder of this node's workers.
    fn file(&self, name: &str) -> PathBuf {
        self.config.log.dir.join(name)
    }

    fn log(&self) -> Result<Running, WorkersError> {
        let config = EventLoggerConfig::new(self.file(log_folder::EVENTS));
        Ok(event_logger::start(self.common.clone(), config)?)
    }
}

fn start_mailer(
    config: &Config,
    identity: &Identity,
    context: &zmq::Context,
    take: impl Fn() -> Option<(Job, Reply)> + Send + 'static,
) -> Result<Running, RunError> {
    let unset = || RunError::Unfit("the mailer needs the setting mail.host".to_owned());
    let (server, node) = (
        config.mail_server()?.ok_or_else(unset)?,
        own_node(config, identity),
    );
    let hints = Hints::subscribe(context, &node, &identity.curve_secret(), MAIL_HINT)
        .map_err(|error| RunError::Unfit(format!("the mailer cannot follow the bus: {error}")))?;
    Ok(mailer::start(hints, server, take)?)
}

/// Workers follow their own node at the address where it listens, which others may be unable to reach.
fn own_node(config: &Config, identity: &Identity) -> NodeEndpoint {
    NodeEndpoint {
        name: "this node".to_owned(),
        bus: local(&config.bus.listen),
        rpc: local(&config.bus.door),
        curve_public: identity.curve_public(),
    }
}

/// Where this computer reaches a ZeroMQ endpoint that it listens on.
fn local(listen: &str) -> String {
    let everywhere = [
        ("//0.0.0.0:", "//127.0.0.1:"),
        ("//*:", "//127.0.0.1:"),
        ("//[::]:", "//[::1]:"),
    ];
    everywhere
        .iter()
        .fold(listen.to_owned(), |endpoint, (all, one)| {
            endpoint.replace(all, one)
        })
}
