//! A node's settings: one TOML file with overrides from the environment, such as
//! `DCTRL_NODE__API__LISTEN`. [`load`] reads them once at start-up, [`schema()`] documents each
//! key, and [`Config::validate`] checks that they fit together.

mod chain;
mod check;
pub mod home;
mod hosting;
mod lightning;
mod listeners;
mod operator;
mod price;
mod schema;
mod vault;
mod web;

use std::{
    net::SocketAddr,
    path::{Path, PathBuf},
};

use dctrl_engine::side_chains::ChainsConfig;
use dctrl_host::settings::{Detours, SettingsError};
use dctrl_workers::{
    biller::Biller, cards::CardSettings, email::MailConfig, partners::Partners,
    webhook::WebhookClient,
};
use serde::Deserialize;

pub use chain::{BackendSetting, Chain, ChainBackend};
pub use check::InvalidSetting;
pub use hosting::{Addons, Files, Telemetry};
pub use lightning::Lightning;
pub use listeners::{host_and_port, ip_address, socket_address};
pub use operator::{Backup, Https, Operator};
pub use price::{Price, PriceSource, PriceSourceError};
pub use schema::schema;
pub use vault::Vault;
pub use web::{Frames, Pages, Web};

/// Prefix of environment variables that override the file.
const ENV_PREFIX: &str = "DCTRL_NODE";

/// One node's configuration.
#[derive(Debug, Clone, Deserialize)]
pub struct Config {
    /// The file that these settings come from.
    #[serde(skip)]
    pub file: PathBuf,
    /// Keeps the node from moving to a newer protocol version by itself. Only tests can set it.
    #[serde(skip)]
    pub holds_protocol_version: bool,
    /// The federation's genesis file.
    pub genesis: PathBuf,
    /// The node's key file.
    pub key: PathBuf,
    /// Folder of the database.
    pub data: PathBuf,
    /// How this node reaches others.
    #[serde(default)]
    pub net: Net,
    /// The listener for other nodes.
    pub gossip: Gossip,
    /// The listeners for machines and other subscribers.
    pub bus: Bus,
    /// The gRPC API.
    pub api: Api,
    /// The web pages and the REST API.
    #[serde(default)]
    pub web: Web,
    /// A second listener for the pages, with a certificate that the node manages.
    pub https: Https,
    /// Who runs this node.
    pub operator: Operator,
    /// Scheduled backups.
    pub backup: Backup,
    /// The TLS frames API.
    #[serde(default)]
    pub frames: Frames,
    /// The listener for partner federations.
    #[serde(default)]
    pub partners: Partners,
    /// Side chains.
    pub chains: ChainsConfig,
    /// Where webhooks may go.
    pub webhooks: WebhookClient,
    /// Containers and micro-VMs.
    pub addons: Addons,
    /// Storage for the clubs' files.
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
    /// Card payments.
    #[serde(default)]
    pub cards: CardSettings,
    /// The bitcoin backend.
    pub chain: Chain,
    /// The Lightning node.
    #[serde(default)]
    pub lightning: Lightning,
    /// Price sources.
    pub price: Price,
    /// The event log.
    pub log: Log,
    /// How other nodes' signatures are verified.
    pub check: Check,
    /// How much history is kept.
    pub store: Store,
}

/// How this node reaches others.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct Net {
    /// Other addresses for nodes that are behind a NAT or tunnel.
    #[serde(default)]
    pub dial: Detours,
}

/// Where peers reach this node.
#[derive(Debug, Clone, Deserialize)]
pub struct Gossip {
    /// ZeroMQ endpoint to listen on.
    pub listen: String,
    /// Whether this node joins an existing federation, so that the genesis need not list it.
    #[serde(default)]
    pub join: bool,
}

/// Where subscribers and agents reach this node.
#[derive(Debug, Clone, Deserialize)]
pub struct Bus {
    /// ZeroMQ endpoint of the publisher.
    pub listen: String,
    /// ZeroMQ endpoint of the RPC socket.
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
    /// Anyone who can reach the API.
    Everybody,
    /// Only authenticated readers, each within their permissions.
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
    /// The number of threads, or 0 for one per core.
    pub threads: usize,
}

/// How much history is kept, and when this node catches up from a snapshot.
#[derive(Debug, Clone, Deserialize)]
pub struct Store {
    /// How many recent blocks to keep, or 0 for all.
    pub keep_blocks: u64,
    /// How many days to keep a block, or 0 for no limit.
    pub keep_days: u64,
    /// Seconds of consensus time between snapshots for other nodes.
    pub state_every_s: u64,
    /// How many blocks this node may fall behind before it copies a snapshot.
    pub snapshot_gap: u64,
    /// The node refuses new work if less disk space than this is free.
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
/// Lists every missing or malformed setting.
pub fn load(file: &Path) -> Result<Config, SettingsError> {
    let config = dctrl_host::settings::load(&schema(), file, ENV_PREFIX, std::env::vars())?;
    Ok(Config {
        file: file.to_owned(),
        ..config
    })
}

impl Config {
    /// The folder for encrypted backups.
    pub fn backup_folder(&self) -> PathBuf {
        self.backup
            .dir
            .clone()
            .unwrap_or_else(|| self.data.with_file_name("backups"))
    }

    /// The folder for the clubs' files.
    pub fn files_folder(&self) -> PathBuf {
        self.files
            .dir
            .clone()
            .unwrap_or_else(|| self.log.dir.join("files"))
    }

    /// Whether this server has joined a federation, and its bitcoin backend is still to be set.
    pub fn awaits_backend(&self) -> bool {
        self.gossip.join && self.chain.backend.is_none()
    }
}
