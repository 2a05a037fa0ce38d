//! The node's configuration: one TOML file, environment overrides
//! (`DCTRL_NODE__API__LISTEN`), read once at the start.

mod chain;
pub(crate) mod edit;
mod hosting;
mod lightning;
mod operator;
mod price;
mod vault;
mod web;

use std::{
    net::SocketAddr,
    path::{Path, PathBuf},
};

use dctrl_host::settings::{Detours, Key, Kind, SettingsError};
use dctrl_workers::{
    biller::Biller, email::MailConfig, partners::Partners, webhook::WebhookClient,
};
use serde::Deserialize;

use chain::KEYS as CHAIN;
pub use chain::{BackendSetting, Chain, ChainBackend};
use hosting::KEYS as HOSTING;
pub use hosting::{Addons, Files, Telemetry};
use lightning::KEYS as LIGHTNING;
pub use lightning::Lightning;
use operator::KEYS as OPERATOR;
pub use operator::{Backup, Https, Operator};
use price::SOURCE as PRICE_SOURCE;
pub use price::{Price, PriceSource, PriceSourceError};
use vault::KEYS as VAULT;
pub use vault::Vault;
use web::KEYS as WEB;
pub use web::Web;

pub use dctrl_engine::side_chains::ChainsConfig;

pub use crate::frames::Frames;

/// Prefix of environment variables that override the file.
pub const ENV_PREFIX: &str = "DCTRL_NODE";

/// The largest count of blocks that a setting takes.
const COUNT_MAX: i64 = 1_000_000_000_000;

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

/// Every key of the file, in the order of the documentation.
pub const SCHEMA: &[Key] = &[
    Key::required("genesis", Kind::Path, "The federation's genesis file."),
    Key::required("key", Kind::Path, "This node's key file."),
    Key::required("data", Kind::Path, "The folder for the node's database."),
    Key::optional(
        "net.dial",
        Kind::TextList,
        "Other addresses for nodes that you reach through a NAT or tunnel, each as \
         REGISTERED=ACTUAL.",
    ),
    Key::required(
        "gossip.listen",
        Kind::Text,
        "The endpoint that other nodes connect to, such as tcp://0.0.0.0:17000.",
    ),
    Key::with_default(
        "gossip.join",
        Kind::Bool,
        "false",
        "Whether this node joins an existing federation, rather than being in its genesis file.",
    ),
    Key::required(
        "bus.listen",
        Kind::Text,
        "The ZeroMQ endpoint that publishes events to machines and other clients.",
    ),
    Key::required(
        "bus.door",
        Kind::Text,
        "The ZeroMQ endpoint of the RPC socket, where clients replay events and submit actions.",
    ),
    Key::required(
        "api.listen",
        Kind::SocketAddress,
        "The address of the gRPC API. Without TLS, it must be a loopback address.",
    ),
    Key::optional(
        "api.tls_certificate",
        Kind::Path,
        "The TLS certificate chain, as a PEM file.",
    ),
    Key::optional(
        "api.tls_key",
        Kind::Path,
        "The TLS private key, as a PEM file.",
    ),
    Key::with_default(
        "api.readers",
        Kind::Choice(&["everybody", "known"]),
        "everybody",
        "Who may read members, tabs, sales and the books. `everybody` is anyone who can reach the \
         API. With `known`, readers must authenticate and see only what they are allowed to.",
    ),
    WEB[0],
    WEB[1],
    WEB[2],
    WEB[3],
    WEB[4],
    WEB[5],
    WEB[6],
    WEB[7],
    WEB[8],
    WEB[9],
    WEB[10],
    WEB[11],
    WEB[12],
    OPERATOR[0],
    OPERATOR[1],
    OPERATOR[2],
    OPERATOR[3],
    OPERATOR[4],
    OPERATOR[5],
    OPERATOR[6],
    OPERATOR[7],
    OPERATOR[8],
    OPERATOR[9],
    OPERATOR[10],
    OPERATOR[11],
    Key::optional(
        "partners.listen",
        Kind::SocketAddress,
        "The address that partner federations connect to, over TLS with their node keys. If unset, \
         this node exchanges no messages with partners.",
    ),
    Key::with_default(
        "chains.run",
        Kind::Bool,
        "true",
        "Whether this node runs the side chains assigned to it.",
    ),
    VAULT[0],
    VAULT[1],
    VAULT[2],
    VAULT[3],
    VAULT[4],
    VAULT[5],
    VAULT[6],
    VAULT[7],
    VAULT[8],
    VAULT[9],
    VAULT[10],
    VAULT[11],
    VAULT[12],
    HOSTING[0],
    HOSTING[1],
    HOSTING[2],
    HOSTING[3],
    HOSTING[4],
    HOSTING[5],
    HOSTING[6],
    HOSTING[7],
    HOSTING[8],
    HOSTING[9],
    HOSTING[10],
    HOSTING[11],
    HOSTING[12],
    HOSTING[13],
    HOSTING[14],
    HOSTING[15],
    CHAIN[0],
    CHAIN[1],
    CHAIN[2],
    CHAIN[3],
    CHAIN[4],
    CHAIN[5],
    CHAIN[6],
    CHAIN[7],
    CHAIN[8],
    CHAIN[9],
    LIGHTNING[0],
    LIGHTNING[1],
    LIGHTNING[2],
    LIGHTNING[3],
    LIGHTNING[4],
    LIGHTNING[5],
    LIGHTNING[6],
    LIGHTNING[7],
    LIGHTNING[8],
    Key::optional(
        "price.fixed",
        Kind::TextList,
        "Fixed prices of one bitcoin, each as CURRENCY:PRICE, such as EUR:60000.50 or \
         JPY:10000000.",
    ),
    Key::with_default(
        "price.poll_s",
        Kind::Integer {
            min: 1,
            max: 86_400,
        },
        "60",
        "Seconds between requests to the exchange rate sources.",
    ),
    Key::with_default(
        "price.age_ms_max",
        Kind::Integer {
            min: 1,
            max: 86_400_000,
        },
        "300000",
        "The maximum age of a rate in milliseconds, counted from its timestamp or, if it has none, \
         from its arrival.",
    ),
    Key::with_default(
        "price.spread_bps_max",
        Kind::Integer {
            min: 1,
            max: 10_000,
        },
        "200",
        "How far a source's rate may be from the median, in basis points (100 is 1%).",
    ),
    Key::optional(
        "price.source",
        Kind::Tables(PRICE_SOURCE),
        "Exchange rate sources that serve JSON over HTTP.",
    ),
    Key::required(
        "log.dir",
        Kind::Path,
        "The folder for the hash-chained event log.",
    ),
    Key::with_default(
        "check.threads",
        Kind::Integer { min: 0, max: 8 },
        "0",
        "How many threads verify other nodes' signatures, or 0 for one per core.",
    ),
    Key::with_default(
        "store.keep_blocks",
        Kind::Integer {
            min: 0,
            max: COUNT_MAX,
        },
        "1000000",
        "How many recent blocks to keep, or 0 for all. Older blocks are deleted only once a \
         snapshot covers them.",
    ),
    Key::with_default(
        "store.keep_days",
        Kind::Integer {
            min: 0,
            max: 36_500,
        },
        "0",
        "Delete blocks after this many days, even within `keep_blocks`. 0 means no age limit.",
    ),
    Key::with_default(
        "store.state_every_s",
        Kind::Integer {
            min: 0,
            max: 86_400,
        },
        "600",
        "Seconds of consensus time between snapshots that other nodes can copy, or 0 for one after \
         every epoch. Use the same value on all nodes.",
    ),
    Key::with_default(
        "store.reserve_mib",
        Kind::Integer {
            min: 0,
            max: 1_048_576,
        },
        "128",
        "The node refuses new work if fewer MiB than this are free. It always reserves at least 5% \
         of the disk or 2048 MiB, whichever is less.",
    ),
    Key::with_default(
        "store.snapshot_gap",
        Kind::Integer {
            min: 1,
            max: COUNT_MAX,
        },
        "20000",
        "How many blocks this node may fall behind before it copies a snapshot to catch up.",
    ),
];

/// Reads the file and the environment.
///
/// # Errors
/// Every problem at once.
pub fn load(file: &Path) -> Result<Config, SettingsError> {
    let config = dctrl_host::settings::load(SCHEMA, file, ENV_PREFIX, std::env::vars())?;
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
