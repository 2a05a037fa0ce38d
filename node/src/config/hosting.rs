//! The keys of `[addons]`, `[files]`, `[telemetry]` and `[database]`.

use std::{net::SocketAddr, path::PathBuf};

use dctrl_host::settings::{Key, Kind};
use dctrl_proto::v1::SiteId;
use serde::Deserialize;

/// What this node runs for sites.
#[derive(Debug, Clone, Deserialize)]
pub struct Addons {
    /// Whose add-ons.
    #[serde(default)]
    pub sites: Vec<SiteId>,
    /// With what, and within which bounds.
    #[serde(flatten)]
    pub runtimes: dctrl_hosting::runtimes::Settings,
}

/// The bytes of the sites' files.
#[derive(Debug, Clone, Deserialize)]
pub struct Files {
    /// Their folder.
    pub dir: Option<PathBuf>,
    /// Of all together.
    pub mib_max: u64,
}

/// Metrics, and the node's own log.
#[derive(Debug, Clone, Deserialize)]
pub struct Telemetry {
    /// For Prometheus.
    pub listen: Option<SocketAddr>,
    /// Of the log.
    pub keep_days: u32,
    /// Likewise.
    pub keep_mib: u32,
}

const fn count(path: &'static str, max: i64, default: &'static str, doc: &'static str) -> Key {
    Key::with_default(path, Kind::Integer { min: 1, max }, default, doc)
}

pub(super) const KEYS: [Key; 17] = [
    Key::optional(
        "addons.sites",
        Kind::TextList,
        "The sites whose add-ons this node runs; without them none.",
    ),
    Key::optional(
        "addons.engine",
        Kind::Path,
        "Socket of Docker Engine or Podman, such as /run/docker.sock; without it there are no containers.",
    ),
    Key::optional(
        "addons.images",
        Kind::TextList,
        "Repositories whose images may run; one that ends in / allows all below it.",
    ),
    Key::with_default(
        "addons.network",
        Kind::Bool,
        "false",
        "Whether containers that ask for it reach the outside, and with it the own network.",
    ),
    Key::optional(
        "addons.firecracker",
        Kind::Path,
        "Firecracker, where it is not in PATH.",
    ),
    Key::optional("addons.qemu", Kind::Path, "QEMU, where it is not in PATH."),
    Key::with_default(
        "addons.kvm",
        Kind::Bool,
        "true",
        "Whether micro-VMs use /dev/kvm; without it QEMU emulates.",
    ),
    count(
        "addons.memory_mib_max",
        1 << 20,
        "1024",
        "Memory of all add-ons together.",
    ),
    count(
        "addons.cpu_percent_max",
        1 << 20,
        "200",
        "Processor time of all add-ons together; 100 is one core.",
    ),
    Key::optional(
        "files.dir",
        Kind::Path,
        "Folder of the sites' files; `files` in log.dir where it is not named.",
    ),
    count(
        "files.mib_max",
        1 << 30,
        "4096",
        "MiB of files that this node keeps at most.",
    ),
    Key::optional(
        "telemetry.listen",
        Kind::SocketAddress,
        "Address of /metrics, which takes no login. Beyond loopback it has the API's certificate.",
    ),
    count(
        "telemetry.keep_days",
        3_650,
        "14",
        "Days for which lines of the log are kept.",
    ),
    count("telemetry.keep_mib", 1 << 20, "256", "MiB of them at most."),
    Key::optional(
        "database.url",
        Kind::Text,
        "Where machine events and the log are written, such as postgresql://dctrl@127.0.0.1/dctrl.",
    ),
    Key::optional(
        "database.password_file",
        Kind::Path,
        "File with its password.",
    ),
    Key::optional(
        "database.authority",
        Kind::Path,
        "PEM certificate of who has signed its certificate, if that is no public authority.",
    ),
];
