//! The keys of `[addons]`, `[files]`, `[telemetry]` and `[database]`.

use std::{net::SocketAddr, path::PathBuf};

use dctrl_host::settings::{Key, Kind};
use dctrl_proto::v1::SiteId;
use serde::Deserialize;

/// The add-ons that this node runs.
#[derive(Debug, Clone, Deserialize)]
pub struct Addons {
    /// The clubs whose add-ons it runs.
    #[serde(default)]
    pub sites: Vec<SiteId>,
    /// The sandboxes and their resource limits.
    #[serde(flatten)]
    pub runtimes: dctrl_hosting::runtimes::Settings,
}

/// Storage for the clubs' files.
#[derive(Debug, Clone, Deserialize)]
pub struct Files {
    /// Their folder.
    pub dir: Option<PathBuf>,
    /// The size limit for all files together.
    pub mib_max: u64,
}

/// Metrics, and the node's own log.
#[derive(Debug, Clone, Deserialize)]
pub struct Telemetry {
    /// The address that serves metrics to Prometheus.
    pub listen: Option<SocketAddr>,
    /// How long the log is kept.
    pub keep_days: u32,
    /// The size limit for the log.
    pub keep_mib: u32,
}

const fn count(path: &'static str, max: i64, default: &'static str, doc: &'static str) -> Key {
    Key::with_default(path, Kind::Integer { min: 1, max }, default, doc)
}

pub(super) const KEYS: [Key; 17] = [
    Key::optional(
        "addons.sites",
        Kind::TextList,
        "The clubs whose add-ons this node runs. If unset, it runs none.",
    ),
    Key::optional(
        "addons.engine",
        Kind::Path,
        "The socket of Docker Engine or Podman, such as /run/docker.sock. Containers need it.",
    ),
    Key::optional(
        "addons.images",
        Kind::TextList,
        "The repositories whose images may run. An entry ending in / allows everything below it.",
    ),
    Key::with_default(
        "addons.network",
        Kind::Bool,
        "false",
        "Whether containers may have network access if they ask for it. This includes your local \
         network.",
    ),
    Key::optional(
        "addons.firecracker",
        Kind::Path,
        "The Firecracker program, if it is not in PATH.",
    ),
    Key::optional(
        "addons.qemu",
        Kind::Path,
        "The QEMU program, if it is not in PATH.",
    ),
    Key::with_default(
        "addons.kvm",
        Kind::Bool,
        "true",
        "Whether micro-VMs use /dev/kvm. Otherwise, QEMU emulates the processor.",
    ),
    count(
        "addons.memory_mib_max",
        1 << 20,
        "1024",
        "The memory limit for all add-ons together, in MiB.",
    ),
    count(
        "addons.cpu_percent_max",
        1 << 20,
        "200",
        "The CPU limit for all add-ons together, where 100 is one core.",
    ),
    Key::optional(
        "files.dir",
        Kind::Path,
        "The folder for the clubs' files. Defaults to `files` in `log.dir`.",
    ),
    count(
        "files.mib_max",
        1 << 30,
        "4096",
        "The size limit for all files together, in MiB.",
    ),
    Key::optional(
        "telemetry.listen",
        Kind::SocketAddress,
        "The address that serves /metrics, without authentication. Unless it is a loopback \
         address, it uses the API's certificate.",
    ),
    count(
        "telemetry.keep_days",
        3_650,
        "14",
        "How many days to keep the node's log.",
    ),
    count(
        "telemetry.keep_mib",
        1 << 20,
        "256",
        "The size limit for the node's log, in MiB.",
    ),
    Key::optional(
        "database.url",
        Kind::Text,
        "A PostgreSQL database that receives machine events and the log, such as \
         postgresql://dctrl@127.0.0.1/dctrl.",
    ),
    Key::optional(
        "database.password_file",
        Kind::Path,
        "A file containing the database password.",
    ),
    Key::optional(
        "database.authority",
        Kind::Path,
        "The CA certificate (PEM) for verifying the database server, if it uses a private CA.",
    ),
];
