//! The workers that follow the bus. They run inside the node by default; [`run_worker`] runs one in
//! a process of its own, for `dctrl-node effect`.

use std::{
    future::Future,
    path::PathBuf,
    sync::{Arc, OnceLock},
};

use dctrl_auth::Identity;
use dctrl_bitcoin::{Board, ChainError};
use dctrl_client::follow::{Federation, FederationError, Rosters, RostersError};
use dctrl_client::subscriber::{Common, Seat};
use dctrl_client::worker::Running;
use dctrl_engine::{membership::Membership, stopping::Shutdown};
use dctrl_host::clock;
use dctrl_ledger::query;
use dctrl_proto::v1::{ActorLag, NodeRoster, Policy};
use dctrl_store::Store;
use dctrl_workers::{
    deadlines::{self, DeadlineHandle},
    event_logger::{self, EventLoggerConfig},
    exchange_rates::FixedRateError,
    machine::{self, Alerts, MachineNotifierConfig},
};
use thiserror::Error;

use super::bitcoin::{BitcoinWorkers, start_when_decided};
use crate::{
    config::{Config, PriceSourceError},
    lightning, log_folder,
    run::{RunError, blocking},
};

/// The stem of the files in which the workers inside a node remember the rosters.
const ROSTERS_FILE: &str = "effects";

/// A worker that can run alone.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WorkerKind {
    /// ChainNotifier.
    Chain,
    /// PriceNotifier.
    Price,
    /// MachineNotifier.
    Machine,
    /// EventLogger.
    Log,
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
    /// A worker refused.
    #[error(transparent)]
    Start(#[from] dctrl_workers::StartError),
    /// What watches the chain refused.
    #[error(transparent)]
    ChainStart(#[from] dctrl_bitcoin::StartError),
}

/// The running workers.
pub(crate) struct BusWorkers {
    running: Vec<Running>,
    deadlines: DeadlineHandle,
    alerts: Alerts,
    /// Empty while the federation has no wallet.
    chain: Arc<OnceLock<Board>>,
    rosters: Rosters,
    seat: Seat,
}

impl BusWorkers {
    /// How each bitcoin backend stands, one sentence each.
    pub(crate) fn chain(&self) -> Arc<dyn Fn() -> Vec<String> + Send + Sync> {
        let board = self.chain.clone();
        Arc::new(move || board.get().map(Board::sentences).unwrap_or_default())
    }

    /// Notifies the deadline worker when consensus time alone changes something.
    pub(crate) fn deadline_setter(&self) -> Box<dyn Fn(Option<u64>) + Send> {
        let handle = self.deadlines.clone();
        Box::new(move |next_ms| handle.set_next_deadline(next_ms))
    }

    /// Gives the workers the current roster. Those of a node that has just joined know only the
    /// nodes of the genesis, which may all be gone. A removed node's workers are not updated, so
    /// that they read its last blocks first.
    pub(crate) fn roster_setter(&self) -> Box<dyn Fn(&NodeRoster) + Send> {
        roster_setter(self.rosters.clone(), self.seat.clone())
    }

    /// Asks for a block behind a consensus time that somebody waits for.
    pub(crate) fn deadline_wish(&self) -> Arc<dyn Fn(u64) + Send + Sync> {
        let handle = self.deadlines.clone();
        Arc::new(move |at_ms| handle.want(at_ms))
    }

    /// What needs a person: machines' alerts and the workers' own troubles.
    pub(crate) fn alerts(&self) -> Arc<dyn Fn() -> Vec<String> + Send + Sync> {
        let alerts = self.alerts.clone();
        let chain = self.chain.clone();
        let healths: Vec<_> = self.running.iter().map(Running::health).collect();
        Arc::new(move || {
            let mut sentences = alerts.sentences();
            for health in &healths {
                sentences.extend(health.troubles());
            }
            sentences.extend(chain.get().into_iter().flat_map(Board::troubles));
            sentences
        })
    }

    /// How far each of them is.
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

/// The nodes and this one among them, as far as they are known.
struct Nodes {
    federation: Federation,
    /// In `federation.nodes`.
    me: Option<usize>,
    seat: Seat,
}

/// What all workers of one node share.
struct Settings<'a> {
    config: &'a Config,
    common: Common,
    policy: Policy,
}

/// Starts all workers of a node.
///
/// # Errors
/// The first that refuses.
pub(crate) fn start(
    config: &Config,
    membership: &Membership,
    identity: &Arc<Identity>,
    context: &zmq::Context,
    store: Store,
) -> Result<BusWorkers, WorkersError> {
    let (key, curve_public) = (identity.public_key(), identity.curve_public());
    let roster = query::roster(&store.snapshot());
    let decided = query::decided_genesis(&store.snapshot());
    let federation = Federation::from_genesis(&membership.genesis)?.at_present(&roster)?;
    let federation = federation.dialled(|named| config.net.dial.lead(named));
    let mut all = federation.nodes.iter();
    let nodes = Nodes {
        me: all.position(|node| node.curve_public == curve_public),
        federation,
        seat: {
            let store = store.clone();
            Arc::new(move || query::seat_of(&store.snapshot(), &key))
        },
    };
    let mut settings = Settings::new(config, membership, identity, context, ROSTERS_FILE, nodes)?;
    // What operators have decided since the genesis.
    settings.policy = decided.policy.clone().unwrap_or_default();
    // It may know more than was reported when the workers ran last.
    settings.common.rosters.learn(&roster);
    let (machine, alerts) = settings.machine()?;
    let (deadline_worker, deadlines) = deadlines::start(settings.common.clone())?;
    let (mut running, chain) = (
        vec![settings.log()?, machine, deadline_worker],
        Arc::new(OnceLock::new()),
    );
    let common = settings.common.clone();
    if membership.genesis.has_wallet() {
        running.extend(BitcoinWorkers::new(config, decided, common)?.start(&chain)?);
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
        alerts,
        chain,
        rosters: settings.common.rosters,
        seat: settings.common.seat,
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
    // Without the ledger it is known of a node of the genesis only. Another one
    // says again what it said before its restart, which does no harm.
    let me = membership.me.map(|me| me.0);
    let federation = Federation::from_genesis(&membership.genesis).map_err(WorkersError::from)?;
    let nodes = Nodes {
        me: me.map(usize::from),
        federation: federation.dialled(|named| config.net.dial.lead(named)),
        seat: Arc::new(move || me.map(u32::from)),
    };
    let settings = Settings::new(config, &membership, &identity, &context, &name, nodes)?;
    let bitcoin =
        || BitcoinWorkers::new(config, membership.genesis.clone(), settings.common.clone());
    Ok(match kind {
        WorkerKind::Chain => bitcoin()?.chain()?,
        WorkerKind::Price => bitcoin()?.price()?,
        WorkerKind::Machine => settings.machine()?.0,
        WorkerKind::Log => settings.log()?,
    })
}

impl<'a> Settings<'a> {
    fn new(
        config: &'a Config,
        membership: &Membership,
        identity: &Arc<Identity>,
        context: &zmq::Context,
        name: &str,
        nodes: Nodes,
    ) -> Result<Self, WorkersError> {
        let folder = &config.log.dir;
        std::fs::create_dir_all(folder).map_err(|source| RostersError::File {
            path: folder.clone(),
            source,
        })?;
        let rosters = Rosters::open(
            &nodes.federation,
            &folder.join(format!("{name}.{}", log_folder::ROSTERS_SUFFIX)),
        )?;
        Ok(Self {
            config,
            common: Common {
                context: context.clone(),
                rosters,
                // A node that has no seat follows all that have one.
                nodes: match nodes.me {
                    Some(me) => vec![me],
                    None => (0..nodes.federation.nodes.len()).collect(),
                },
                federation: nodes.federation,
                identity: identity.clone(),
                seat: nodes.seat,
                clock: Arc::new(clock::now_ms),
            },

            policy: membership.genesis.policy.clone().unwrap_or_default(),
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

    fn machine(&self) -> Result<(Running, Alerts), WorkersError> {
        let config = MachineNotifierConfig {
            file: self.file(log_folder::ALERTS),
            heartbeat_ms_max: u64::from(self.policy.heartbeat_ms_max),
        };
        Ok(machine::start(self.common.clone(), config)?)
    }
}

fn roster_setter(rosters: Rosters, seat: Seat) -> Box<dyn Fn(&NodeRoster) + Send> {
    Box::new(move |roster| {
        if seat().is_some() {
            rosters.learn(roster);
        }
    })
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::{Genesis, Node, RosterNode};

    use super::*;

    /// The number of the roster whose endpoints the workers know after a change to roster 1.
    fn known_after_a_change(seat: Option<u32>) -> Option<u64> {
        let node = Node {
            name: "alpha".to_owned(),
            key: Identity::generate().unwrap().public_key().to_vec(),
            curve_key: vec![2; 32],
            ..Node::default()
        };
        let genesis = Genesis {
            nodes: vec![node.clone()],
            ..Genesis::default()
        };
        let rosters = Rosters::of(&Federation::from_genesis(&genesis).unwrap());
        let next = NodeRoster {
            number: 1,
            nodes: vec![RosterNode {
                node: Some(node),
                ..RosterNode::default()
            }],
            ..NodeRoster::default()
        };
        roster_setter(rosters.clone(), Arc::new(move || seat))(&next);
        rosters.node_endpoints().map(|known| known.number)
    }

    #[test]
    fn workers_learn_a_new_roster_early_unless_their_node_was_removed() {
        assert_eq!(known_after_a_change(Some(0)), Some(1));
        assert_eq!(known_after_a_change(None), None);
    }
}
