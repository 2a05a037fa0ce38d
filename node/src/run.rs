//! Opens a node's files and starts its parts in order.

mod error;
mod started;

use std::{
    future::Future,
    sync::{Arc, Mutex, PoisonError},
};

use dctrl_api::{Access, ApiConfig, Gateway, NodeIdentity, Progress, TlsFiles};
use dctrl_auth::Identity;
use dctrl_client::worker::Health;
use dctrl_consensus::{Ed25519Signer, PublicKey, Roster, Summary};
use dctrl_engine::{
    admission::Admission,
    boot::{self, BootError},
    crash_report::CrashReport,
    disk::Disk,
    disk_space::DiskSpaceGuard,
    engine::{Engine, Idle, Keeping, Network},
    machines::Machines,
    membership::Membership,
    peers::PeerList,
    pipeline::{LedgerApplication, Meters, PipelineHandle, Publisher, Worth},
    renewal::Renewal,
    rpc::RpcHandler,
    scrub,
    side_chains::{Chains, Founder},
    signatures::ActionSignatures,
    status::LiveViews,
    switch::{self, Waiting, WaitingFor},
};
use dctrl_hosting::blobs::Shelf;
use dctrl_http::Endpoint;
use dctrl_ledger::query;
use dctrl_net::{
    bus::{Bus, BusConfig},
    zap::{AllowList, Zap},
};
use dctrl_recovery::Step;
use dctrl_settings::{Config, Pages, Readers};
use dctrl_store::{Options, Store};
use tokio::sync::watch;

pub use self::{error::RunError, started::Started};
use crate::{
    hosting, payout_inputs,
    vault::{self, StartedVault},
    workers::{
        on_blocks,
        on_bus::{self, BusWorkers},
    },
};

/// Runs a node until `stop` ends.
///
/// # Errors
/// If the node cannot start, or fails while it runs.
pub async fn run(
    config: Config,
    stop: impl Future<Output = ()> + Send + 'static,
) -> Result<(), RunError> {
    start(config).await?.wait(stop).await
}

/// Starts a node, and returns once it answers requests.
///
/// # Errors
/// If one of its parts cannot start.
pub async fn start(config: Config) -> Result<Started, RunError> {
    // Opening files and starting threads waits for disks and peers.
    let parts = blocking(move || Node::open(config)?.start()).await?;
    let started = parts.serve().await?;
    tracing::info!("ready");
    Ok(started)
}

pub(crate) fn progress(store: &Store) -> Result<Progress, BootError> {
    let snapshot = store.snapshot();
    Ok(Progress {
        applied_height: snapshot.height()?,
        final_height: snapshot.final_height()?,
    })
}

/// Runs blocking work on a thread of its own.
pub(crate) async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, RunError> + Send + 'static,
) -> Result<T, RunError> {
    tokio::task::spawn_blocking(work)
        .await
        .unwrap_or_else(|error| Err(RunError::Panicked(error.to_string())))
}

/// Records the operator's confirmation that no other copy of this node will run again, and returns
/// the text to print. A sole voter skips the numbers that the other copy may have issued. One of
/// several voters resumes its seat, which is safe only if this disk has all that its key has
/// signed.
///
/// # Errors
/// If files cannot be read or written, as while the node runs.
pub fn vouch(config: Config) -> Result<String, RunError> {
    let node = Node::open(config)?;
    let (config, roster) = (&node.config, query::roster(&node.store.snapshot()));
    if let Some(why) = dctrl_recovery::shut_out(config) {
        return Err(RunError::Unfit(why));
    }
    let own = roster.with_key(&node.identity.public_key());
    let mut instance = own.map_or(0, |own| own.instance);
    if roster.nodes.len() == 1
        && own.is_some_and(|own| !own.is_standby)
        && instance != node.instance
    {
        let recover = || {
            Step::TakeOver { missing_blocks: 0 }.write(config)?;
            dctrl_recovery::after_opening(config, &node.store, &node.identity, node.instance)
        };
        recover().map_err(RunError::Recovery)?;
        instance = node.instance;
    }
    Disk::new(&config.data, &config.key).write(instance)?;
    let hint = if roster.nodes.len() > 1 {
        "\nIf the other nodes are gone for good, start this one and run `dctrl-node take-over`."
    } else {
        ""
    };
    Ok(format!(
        "this disk speaks for the node now, as instance {instance}{hint}"
    ))
}

/// A node whose files are open.
struct Node {
    /// Identifies the node's current disk.
    instance: u64,
    config: Config,
    identity: Arc<Identity>,
    membership: Membership,
    disk_space: DiskSpaceGuard,
    store: Store,
    damage: scrub::Findings,
    chains: Chains,
    waiting_for: WaitingFor,
    ousted: Arc<Mutex<Option<dctrl_api::Ousted>>>,
}

/// A running node whose API and pages are not open yet.
struct Parts {
    config: Config,
    shelf: Shelf,
    gateway: Gateway,
    admission: Admission,
    api: ApiConfig,
    pages: Option<Pages>,
    frames: Option<Endpoint>,
    vault: Option<StartedVault>,
    /// The alerts of all workers that are not on the bus.
    health: Health,
    bus_workers: BusWorkers,
    bus: Arc<Bus>,
    engine: Engine,
    renewal: Renewal,
    disk_space: DiskSpaceGuard,
    damage: scrub::Findings,
    chains: Chains,
    /// Set if this node runs side chains.
    founder: Option<Founder>,
    /// The data is of a retired protocol version, and the node waits for the switch.
    waits: bool,
}

impl Node {
    fn open(config: Config) -> Result<Self, RunError> {
        crate::check::folders(&config)?;
        dctrl_recovery::before_opening(&config).map_err(RunError::Recovery)?;
        let identity = Arc::new(Identity::load(&config.key)?);
        let membership = Membership::load(&config.genesis, &identity, config.gossip.join)?;
        if config.data.join(crate::read_only::MARK).exists() {
            return Err(BootError::ReadOnly.into());
        }
        let instance = Disk::new(&config.data, &config.key).recognise()?;
        let reserve = config.store.reserve_mib << 20;
        // Before the store, so that it finds the space of the ballast.
        let disk_space = DiskSpaceGuard::start(&config.data, reserve).map_err(RunError::Space)?;
        let store = Self::open_store(&config, &membership)?;
        dctrl_recovery::after_opening(&config, &store, &identity, instance)
            .map_err(RunError::Recovery)?;
        switch::settle(&store, &identity, instance).map_err(BootError::from)?;
        let membership = dctrl_recovery::with_pins(membership, &store)?;
        Ok(Self {
            instance,
            chains: Chains::new(&config.data),
            config,
            identity,
            membership,
            disk_space,
            store,
            damage: scrub::Findings::default(),
            waiting_for: WaitingFor::default(),
            ousted: Arc::default(),
        })
    }

    /// Data of a retired protocol version is backed up before anything changes it.
    fn open_store(config: &Config, membership: &Membership) -> Result<Store, RunError> {
        let open = || Store::open(&config.data, &Options::default()).map_err(BootError::from);
        let store = open()?;
        boot::prepare_store(&store, membership)?;
        if !dctrl_recovery::switch::needs_backup(config, &store).map_err(BootError::from)? {
            return Ok(store);
        }
        drop(store);
        dctrl_recovery::switch::back_up(config).map_err(RunError::Recovery)?;
        Ok(open()?)
    }

    fn start(self) -> Result<Parts, RunError> {
        let (shelf, engine) = (hosting::open(&self.config)?, self.restore()?);
        engine.handle().refuse_where_full(self.disk_space.space());
        let (progress_sender, progress) = watch::channel(progress(&self.store)?);
        let (summary, roster) = (engine.summary(), engine.roster());
        let signatures = ActionSignatures::default();
        let admission = Admission::new(self.store.clone(), engine.handle(), signatures.clone())
            .relaying_as(Arc::clone(&self.identity));

        let context = zmq::Context::new();
        let zap = Zap::start(&context, AllowList::new())?;
        // The allow list must be complete before anyone can connect.
        let machines = self.machines(&zap)?;
        let number = roster.lock().unwrap_or_else(PoisonError::into_inner).number;
        let network = self.network(&zap, number)?;
        let bus = Arc::new(self.start_bus(&zap, &admission, &progress, &shelf)?);
        let mut bus_workers = on_bus::start(
            &self.config,
            &self.membership,
            &self.identity,
            &context,
            self.store.clone(),
        )?;
        let handle = engine.handle();
        let renewal = self.renewal(handle.clone());
        let waits = self.store.snapshot().needs_switch();
        let waits = waits.map_err(BootError::from)?;
        let engine = if waits {
            let why = "this node waits for the other servers to be upgraded; ask another one";
            admission.close("node.migrating", why);
            engine.wait(network, self.waiting(progress_sender))?
        } else {
            let final_height = progress.borrow().final_height;
            let ledger = LedgerApplication {
                store: self.store.clone(),
                signatures,
                publisher: Publisher::start(bus.clone(), self.store.clone(), final_height)?,
                progress: progress_sender,
                next_deadline: bus_workers.deadline_setter(),
                machines,
                admission: admission.clone(),
                peers: self.peers(),
                me: PublicKey(self.identity.public_key()),
                approvals: dctrl_engine::void::Approvals::in_folder(&self.config.log.dir),
            };
            (ledger.next_deadline)(query::next_deadline_ms(&self.store.snapshot()));
            engine.start(network, ledger, Meters::default(), self.keeping()?)?
        };
        let mut gateway = self.gateway(&admission, progress, summary, roster, &bus_workers, handle);
        let health = on_blocks::health(&mut gateway);
        let vault = vault::start(&self.config, &mut gateway, &self.identity, &bus)?;
        bus_workers.add_mailer(&self.config, &self.identity, &context, vault.as_ref())?;
        Ok(Parts {
            vault,
            shelf,
            admission,
            health,
            gateway,
            api: self.api_config(),
            pages: self.config.pages()?,
            frames: self.config.frames_endpoint()?,
            bus_workers,
            bus,
            engine,
            renewal,
            founder: self.founder().filter(|_| !waits),
            waits,
            chains: self.chains,
            disk_space: self.disk_space,
            damage: self.damage,
            config: self.config,
        })
    }

    fn machines(&self, zap: &Zap) -> Result<Machines, RunError> {
        let (allowed, own) = (zap.allowed().clone(), self.identity.curve_public());
        Ok(Machines::new(
            allowed,
            &self.membership,
            own,
            &self.store.snapshot(),
        )?)
    }

    fn core_config(&self) -> dctrl_consensus::Config {
        let mut config = boot::core_config(&self.membership, &self.identity, self.instance);
        config.pace.snapshot_gap = self.config.store.snapshot_gap;
        config
    }

    fn founder(&self) -> Option<Founder> {
        self.config.chains.run.then(|| Founder {
            listen: self.config.gossip.listen.clone(),
            detours: self.config.net.dial.clone(),
            keep_blocks: self.config.store.retention(),
            state_every_s: self.config.store.state_every_s,
            core: self.core_config(),
            identity: self.identity.clone(),
            disk: Disk::new(&self.config.data, &self.config.key),
            space: self.disk_space.space(),
        })
    }

    fn restore(&self) -> Result<Idle, RunError> {
        let signer = Box::new(Ed25519Signer::from_seed(&self.identity.seed()));
        Ok(Idle::restore(
            self.store.clone(),
            self.core_config(),
            signer,
        )?)
    }

    fn waiting(&self, progress: watch::Sender<Progress>) -> Waiting {
        Waiting {
            store: self.store.clone(),
            identity: self.identity.clone(),
            instance: self.instance,
            peers: self.peers(),
            progress,
            waiting_for: self.waiting_for.clone(),
        }
    }

    fn renewal(&self, pipeline: PipelineHandle) -> Renewal {
        Renewal {
            store: self.store.clone(),
            pipeline,
            identity: self.identity.clone(),
            cluster: self.membership.cluster,
            disk: Disk::new(&self.config.data, &self.config.key),
            instance: self.instance,
            ousted: self.ousted.clone(),
        }
    }

    fn keeping(&self) -> Result<Keeping, BootError> {
        let every_ms = self.config.store.state_every_s.saturating_mul(1000);
        Ok(Keeping {
            blocks: self.config.store.retention(),
            worth: Some(Worth::since(&self.store, every_ms)?),
        })
    }

    fn peers(&self) -> PeerList {
        PeerList {
            detours: self.config.net.dial.clone(),
            invited_to: dctrl_recovery::known_nodes(&self.config),
        }
    }

    fn network(&self, zap: &Zap, roster: u64) -> Result<Network, RunError> {
        // Use the peers of this node's epoch. The state may already include a change of membership
        // that is not final here.
        let peers = self.peers().at(&self.store.snapshot(), roster);
        Ok(Network {
            zap: zap.clone(),
            me: PublicKey(self.identity.public_key()),
            listen: self.config.gossip.listen.clone(),
            curve_secret: self.identity.curve_secret(),
            peers,
            encrypted: true,
            check_threads: self.config.check.threads,
            label: Vec::new(),
        })
    }

    /// The node's name in the roster, or the first digits of its key until it has one.
    fn name(&self) -> String {
        let key = self.identity.public_key();
        let roster = query::roster(&self.store.snapshot());
        roster
            .with_key(&key)
            .map_or_else(|| hex::encode(&key[..4]), |own| own.name().to_owned())
    }

    fn start_bus(
        &self,
        zap: &Zap,
        admission: &Admission,
        progress: &watch::Receiver<Progress>,
        shelf: &Shelf,
    ) -> Result<Bus, RunError> {
        let rpc_handler = RpcHandler::new(
            self.store.clone(),
            admission.clone(),
            progress.clone(),
            zap.allowed().clone(),
            hosting::pieces(shelf.clone()),
            self.chains.clone(),
        );
        let config = BusConfig {
            zap: zap.clone(),
            listen: self.config.bus.listen.clone(),
            rpc_listen: self.config.bus.door.clone(),
            curve_secret: self.identity.curve_secret(),
        };
        let answer = Box::new(move |caller, request| rpc_handler.answer(&caller, request));
        Ok(Bus::start(config, answer)?)
    }

    fn api_config(&self) -> ApiConfig {
        let api = &self.config.api;
        if api.readers == Readers::Everybody {
            tracing::warn!(
                "whoever reaches {} may read everything, because `api.readers` is \"everybody\"",
                api.listen
            );
        }
        ApiConfig {
            listen: api.listen,
            tls: api
                .tls()
                .map(|(certificate, key)| TlsFiles { certificate, key }),
            access: match api.readers {
                Readers::Known => Access::Public,
                Readers::Everybody => Access::Everything,
            },
        }
    }

    fn gateway(
        &self,
        admission: &Admission,
        progress: watch::Receiver<Progress>,
        summary: Arc<Mutex<Summary>>,
        roster: Arc<Mutex<Roster>>,
        bus_workers: &BusWorkers,
        pipeline: PipelineHandle,
    ) -> Gateway {
        let admission = admission.clone();
        let views = LiveViews {
            summary,
            roster,
            me: PublicKey(self.identity.public_key()),
            alerts: bus_workers.alerts(),
            chain: bus_workers.chain(),
            actors: bus_workers.lags(),
            space: self.disk_space.space(),
            crash: CrashReport::in_folder(&self.config.log.dir),
            damage: self.damage.clone(),
            waiting_for: self.waiting_for.clone(),
            chains: self.chains.clone(),
            ousted: self.ousted.clone(),
        };
        Gateway {
            store: self.store.clone(),
            identity: Arc::new(NodeIdentity {
                url: self.config.rest_url(),
                name: self.name(),
                key: self.identity.public_key().to_vec(),
                index: self.membership.me.map_or(u16::MAX, |me| me.0),
                cluster: self.membership.cluster,
                genesis: self.membership.genesis.clone(),
                version: env!("CARGO_PKG_VERSION").to_owned(),
            }),
            waiting: {
                let admission = admission.clone();
                Arc::new(move |id| admission.holds(id))
            },
            submit: Arc::new(move |action| admission.submit(action)),
            expire: bus_workers.deadline_wish(),
            progress,
            live: Arc::new(move || views.read()),
            window: Arc::new(move |events_max| pipeline.window(events_max)),
            seen: Arc::default(),
            presence: Arc::default(),
            indexes: Arc::new(dctrl_api::Indexes::of(&self.store)),
            details: None,
            text_keys: None,
            transactions: payout_inputs::reader(self.config.chain.clone()),
        }
    }
}
