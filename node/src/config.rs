//! The node's configuration: one TOML file, environment overrides
//! (`DCTRL_NODE__API__LISTEN`), read once at the start.

mod chain;
pub(crate) mod edit;
mod hosting;
mod lightning;
mod operator;
mod price;
mod schema;
mod vault;
mod web;

use std::{
    net::SocketAddr,
    path::{Path, PathBuf},
};

use dctrl_host::settings::{Detours, SettingsError};
use dctrl_workers::{
    biller::Biller, email::MailConfig, partners::Partners, webhook::WebhookClient,
};
use serde::Deserialize;

pub use chain::{BackendSetting, Chain, ChainBackend};
pub use hosting::{Addons, Files, Telemetry};
pub use lightning::Lightning;
pub use operator::{Backup, Https, Operator};
pub use price::{Price, PriceSource, PriceSourceError};
pub use schema::schema;
pub use vault::Vault;
pub use web::Web;

pub use dctrl_engine::side_chains::ChainsConfig;

pub use crate::frames::Frames;

/// Prefix of environment variables that override the file.
pub const ENV_PREFIX: &str = "DCTRL_NODE";

/// One node's configuration.
#[derive(Debug, Clone, Deserialize)]
pub struct Config {
    /// The file that these settings come from.
    #[serde(skip)]
    pub file: PathBuf,
    /// The federation's genesis file.
    pub genesis: PathBuf,
    /// The node's key file.
    pub key: PathBuf,
    /// Folder of the database.
    pub data: PathBuf,
    /// How this node reaches others.
    #[serde(default)]
    pub net: Net,
    /// Peers.
    pub gossip: Gossip,
    /// Subscribers and agents.
    pub bus: Bus,
    /// People and programs.
    pub api: Api,
    /// Browsers.
    #[serde(default)]
    pub web: Web,
    /// The same with a certificate that the node looks after.
    pub https: Https,
    /// Who runs this node.
    pub operator: Operator,
    /// Scheduled backups.
    pub backup: Backup,
    /// Programs that speak TLS frames.
    #[serde(default)]
    pub frames: Frames,
    /// Nodes of other federations.
    #[serde(default)]
    pub partners: Partners,
    /// Further chains.
    pub chains: ChainsConfig,
    /// Where webhooks may go.
    pub webhooks: WebhookClient,
    /// Containers and micro-VMs.
    pub addons: Addons,
    /// The bytes of files.
    pub files: Files,
    /// Metrics and the node's own log.
    pub telemetry: Telemetry,
    /// Where events and the log are written.
    #[serde(default)]
    pub database: dctrl_telemetry::Database,
    /// Secrets and passwords.
    #[serde(default)]
    pub vault: Vault,
    /// The mail server.
    #[serde(default)]
    pub mail: MailConfig,
    /// The outside biller.
    #[serde(default)]
    pub biller: Biller,
    /// The bitcoin backend.
    pub chain: Chain,
    /// The Lightning node.
    #[serde(default)]
    pub lightning: Lightning,
    /// Price sources.
    pub price: Price,
    /// The event log.
    pub log: Log,
    /// Peers' signatures.
    pub check: Check,
    /// How much of the past is kept.
    pub store: Store,
}

/// How this node reaches others.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct Net {
    /// Endpoints of the federation that are dialled elsewhere.
    #[serde(default)]
    pub dial: Detours,
}

/// Where peers reach this node.
#[derive(Debug, Clone, Deserialize)]
pub struct Gossip {
    /// ZeroMQ endpoint to listen on.
    pub listen: String,
    /// Whether the key may be in no roster yet.
    #[serde(default)]
    pub join: bool,
}

/// Where subscribers and agents reach this node.
#[derive(Debug, Clone, Deserialize)]
pub struct Bus {
    /// ZeroMQ endpoint of the publisher.
    pub listen: String,
    /// ZeroMQ endpoint for replay and submission.
    pub door: String,
}

/// Where gRPC clients reach this node.
#[derive(Debug, Clone, Deserialize)]
pub struct Api {
    /// Address and port.
    pub listen: SocketAddr,
    /// PEM certificate chain; needed if `listen` is not loopback.
    pub tls_certificate: Option<PathBuf>,
    /// PEM private key.
    pub tls_key: Option<PathBuf>,
    /// Who may read people's records.
    pub readers: Readers,
}

/// Who may read people's records over the API.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Readers {
    /// Whoever reaches it.
    Everybody,
    /// Whom they concern, and who answers for the federation.
    Known,
}

/// The event log.
#[derive(Debug, Clone, Deserialize)]
pub struct Log {
    /// Folder of the hash-chained segments.
    pub dir: PathBuf,
}

/// How peers' signatures are checked.
#[derive(Debug, Clone, Deserialize)]
pub struct Check {
    /// Threads; 0 for as many as there are cores.
    pub threads: usize,
}

/// How much of the past is kept, and when this node skips some of it.
#[derive(Debug, Clone, Deserialize)]
pub struct Store {
    /// The last final blocks that are kept; 0 for all.
    pub keep_blocks: u64,
    /// Older blocks are not kept; 0 for any age.
    pub keep_days: u64,
    /// Seconds of consensus time between states kept for peers.
    pub state_every_s: u64,
    /// Blocks behind which this node takes over a state.
    pub snapshot_gap: u64,
    /// MiB below which no new work is taken.
    pub reserve_mib: u64,
}

impl Store {
    /// Which blocks are kept.
    #[must_use]
    pub fn retention(&self) -> dctrl_store::Retention {
        dctrl_store::Retention {
            blocks: self.keep_blocks,
            days: self.keep_days,
        }
    }
}

/// Reads the file and the environment.
///
/// # Errors
/// Every problem at once.
pub fn load(file: &Path) -> Result<Config, SettingsError> {
    let config = dctrl_host::settings::load(&schema(), file, ENV_PREFIX, std::env::vars())?;
    Ok(Config {
        file: file.to_owned(),
        ..config
    })
}

impl Config {
    pub(crate) fn backup_folder(&self) -> PathBuf {
        self.backup
            .dir
            .clone()
            .unwrap_or_else(|| self.data.with_file_name("backups"))
    }

    pub(crate) fn files_folder(&self) -> PathBuf {
        self.files
            .dir
            .clone()
            .unwrap_or_else(|| self.log.dir.join("files"))
    }

    /// A server that has joined in the browser gets its bitcoin backend later, on its own page.
    pub(crate) fn awaits_backend(&self) -> bool {
        self.gossip.join && self.chain.backend.is_none()
    }
}
