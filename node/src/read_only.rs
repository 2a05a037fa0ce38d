//! A read-only node. It serves a stopped node's folder, or a copy that it builds from other nodes'
//! blocks. It signs nothing and accepts no actions.

mod base;
mod mirror;
pub(crate) mod shadow;

use std::{
    future::Future,
    net::SocketAddr,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
};

use anyhow::{Context as _, ensure};
use clap::Args;
use dctrl_api::{Access, ApiConfig, Gateway, LiveStatus, NodeIdentity, Progress, Service};
use dctrl_auth::Identity;
use dctrl_consensus::{Core, Ed25519Signer, PublicKey};
use dctrl_engine::{boot, membership::Membership, side_chains::Chains, status};
use dctrl_http::Endpoint;
use dctrl_ledger::query;
use dctrl_proto::v1::{Genesis, Refusal, RefusalCode};
use dctrl_store::{Options, Store};
use tokio::sync::watch;

use crate::run::progress;

/// The file that marks a folder as a copy, which no voting node may use.
pub(crate) const MARK: &str = "read-only";

/// The arguments of `dctrl-node read-only`.
#[derive(Debug, Args)]
pub struct ReadOnly {
    /// A stopped node's data folder. With --from, an empty folder or the one from the last run.
    data: PathBuf,
    /// Follow this node's API, such as https://node.example.org:17003. May be repeated.
    #[arg(long, value_name = "URL", requires_all = ["genesis", "key"])]
    from: Vec<String>,
    /// The federation's genesis file, against which everything is verified.
    #[arg(long, requires = "from")]
    genesis: Option<PathBuf>,
    /// The key file of an auditor.
    #[arg(long, requires = "from")]
    key: Option<PathBuf>,
    /// The CA certificate (PEM) for verifying the nodes' certificates.
    #[arg(long, requires = "from")]
    tls_authority: Option<PathBuf>,
    /// The address of the gRPC API. It has no access control, so it must be a loopback address.
    #[arg(long, default_value = "127.0.0.1:17903")]
    listen: SocketAddr,
    /// The loopback address of the explorer, which is served at /chain.
    #[arg(long, default_value = "127.0.0.1:17904")]
    pages: SocketAddr,
}

fn refused(message: &str) -> Refusal {
    Refusal::rule(RefusalCode::Unavailable, "node.read_only", message)
}

fn open_copy(data: &Path, genesis: Genesis) -> anyhow::Result<Store> {
    let is_empty = std::fs::read_dir(data).map_or(true, |mut entries| entries.next().is_none());
    ensure!(
        is_empty || data.join(MARK).exists(),
        "{} is not empty, and no read-only node's: name another folder",
        data.display()
    );
    std::fs::create_dir_all(data)
        .and_then(|()| std::fs::write(data.join(MARK), ""))
        .with_context(|| data.display().to_string())?;
    let options = Options {
        history_bytes: u64::MAX,
        ..Options::default()
    };
    let store = Store::open(data, &options)?;
    boot::prepare_store(&store, &Membership::of_stranger(genesis)?)?;
    store.keep_base()?;
    Ok(store)
}

/// Restores a stopped node's event graph, using a key that is not in the roster.
fn graph(store: &Store, membership: &Membership) -> anyhow::Result<Core> {
    let stranger = Identity::generate()?;
    let signer = Box::new(Ed25519Signer::from_seed(&stranger.seed()));
    Ok(boot::restore_core(store, boot::core_config(membership, &stranger, 0), signer)?.core)
}

fn gateway(
    store: Store,
    has_graph: bool,
    progress: watch::Receiver<Progress>,
    trouble: watch::Receiver<String>,
) -> anyhow::Result<Gateway> {
    let membership = Membership::of_stranger(query::genesis(&store.snapshot()))?;
    let core = has_graph.then(|| graph(&store, &membership)).transpose()?;
    let seen = core
        .as_ref()
        .map(|core| status::seen(&core.summary(), &core.epoch().roster, PublicKey([0; 32])));
    let core = core.map(Mutex::new);
    Ok(Gateway {
        store,
        identity: Arc::new(NodeIdentity {
            url: String::new(),
            name: MARK.to_owned(),
            key: Vec::new(),
            index: u16::MAX,
            cluster: membership.cluster,
            genesis: membership.genesis,
            version: env!("CARGO_PKG_VERSION").to_owned(),
        }),
        submit: Arc::new(|_| Err(refused("This node only shows; ask another one."))),
        waiting: Arc::new(|_| false),
        expire: Arc::new(|_| {}),
        progress,
        live: Arc::new(move || LiveStatus {
            alerts: Vec::from_iter(Some(trouble.borrow().clone()).filter(|text| !text.is_empty())),
            ..seen.clone().unwrap_or_default()
        }),
        window: Arc::new(move |events_max| {
            let core = core
                .as_ref()
                .ok_or_else(|| refused("This node has blocks only, and no graph."))?;
            Ok(core
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
                .window(events_max))
        }),
        transactions: Arc::new(|_| Err(refused("This node has no bitcoin backend."))),
        seen: Arc::default(),
        presence: Arc::default(),
        indexes: Arc::default(),
        details: None,
        text_keys: None,
    })
}

impl ReadOnly {
    fn open(&self, data: &Path) -> anyhow::Result<Store> {
        if let Some(file) = &self.genesis {
            return open_copy(&self.data, dctrl_host::settings::read_genesis(file)?);
        }
        let store = Store::open(data, &Options::default())?;
        ensure!(
            query::has_genesis(&store.snapshot()),
            "{} has no state yet",
            self.data.display()
        );
        Ok(store)
    }

    /// Serves until `stop` ends.
    ///
    /// # Errors
    /// A folder, file or address that cannot be used.
    pub async fn run(self, stop: impl Future<Output = ()>) -> anyhow::Result<()> {
        let is_local = self.listen.ip().is_loopback() && self.pages.ip().is_loopback();
        ensure!(
            is_local,
            "a read-only node shows everything to everybody, so it listens on loopback only"
        );
        let shadow = self
            .genesis
            .is_none()
            .then(|| shadow::Shadow::of(&self.data))
            .transpose()?;
        let data = shadow.as_ref().map_or(&*self.data, |it| it.folder.path());
        let store = self.open(data)?;
        let ((heights, progress), (troubles, trouble)) = (
            watch::channel(progress(&store)?),
            watch::channel(String::new()),
        );
        let gateway = gateway(store, !self.data.join(MARK).exists(), progress, trouble)?;
        let mirror = mirror::Mirror::new(&self, &gateway)?;
        let (end, ended) = watch::channel(false);
        let over = || {
            let mut ended = ended.clone();
            async move { drop(ended.changed().await) }
        };
        let routes = dctrl_api::with_history(
            Default::default(),
            gateway.clone(),
            Access::Everything,
            Chains::new(data).stores(),
        );
        let (listen, tls) = (self.listen, None);
        let api = dctrl_api::serve_with(
            routes,
            &["dctrl.v1.History"],
            ApiConfig {
                listen,
                tls,
                access: Access::Everything,
            },
            gateway.clone(),
            Box::pin(over()),
        )
        .await?;
        let routes = dctrl_web::read_only(Arc::new(Service::new(
            gateway,
            Access::Everything,
            ended.clone(),
        )));
        let pages = dctrl_http::serve(
            Endpoint {
                listen: self.pages,
                tls: None,
            },
            routes,
            over(),
        )
        .await?;
        tracing::info!("ready: http://{}/chain", pages.address());
        let followed = tokio::select! {
            followed = mirror.follow(&heights, &troubles) => followed,
            () = stop => Ok(()),
        };
        end.send_replace(true);
        pages.join().await?;
        api.join().await?;
        followed
    }
}
