//! The settings, requests and results of the add-on runtimes.

use std::{path::PathBuf, time::Instant};

use bytes::Bytes;
use serde::Deserialize;
use thiserror::Error;
use tokio::sync::mpsc;

/// What the supervisor of a node allows on it.
#[derive(Clone, Debug, Deserialize)]
#[serde(default)]
pub struct Settings {
    /// The Unix socket of Docker's API. Without it there are no containers.
    pub engine: Option<PathBuf>,
    /// Repositories, or prefixes that end in `/`, spelled as in manifests. Empty allows none.
    pub images: Vec<String>,
    /// Whether add-ons may reach the outside.
    pub network: bool,
    /// The Firecracker binary, found in `PATH` by default. Used if `/dev/kvm` is usable.
    pub firecracker: Option<PathBuf>,
    /// The program `qemu-system-x86_64`; looked for in `PATH` where unset.
    pub qemu: Option<PathBuf>,
    /// Whether `/dev/kvm` is used where it can be opened; true unless set.
    pub kvm: bool,
    /// The memory limit for all add-ons together. The default is 1024.
    pub memory_mib_max: u32,
    /// The CPU limit for all add-ons together, where 100 is one core. The default is 200.
    pub cpu_percent_max: u32,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            engine: None,
            images: Vec::new(),
            network: false,
            firecracker: None,
            qemu: None,
            kvm: true,
            memory_mib_max: 1024,
            cpu_percent_max: 200,
        }
    }
}

/// An add-on that is to run. Any change recreates it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spec {
    /// `SITE/ID`.
    pub name: String,
    /// Comes back in its [`Condition`].
    pub revision: u64,
    /// Its memory.
    pub memory_mib: u32,
    /// Its share of the processor, 100 being one core.
    pub cpu_percent: u32,
    /// What to run, and in which kind of sandbox.
    pub sandbox: Sandbox,
}

/// The sandbox in which an add-on runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sandbox {
    /// A container without privileges.
    Container {
        /// `REPOSITORY[:TAG]@sha256:HEX`. Of an image that was loaded by hand, `HEX` is its id.
        image: String,
        /// Overrides the image's command, unless empty.
        command: Vec<String>,
        /// Each `NAME=VALUE`.
        environment: Vec<String>,
        /// The port of its pages, or 0 for none.
        port: u16,
        /// Where `GET` must give 2xx or 3xx. If empty, a running container counts as healthy.
        health_path: String,
        /// Whether it reaches the outside.
        network: bool,
    },
    /// A micro-VM without network and disk.
    Machine {
        /// The Linux kernel image.
        kernel: PathBuf,
        /// The initial RAM disk, which holds all its files.
        initrd: PathBuf,
        /// Added to the kernel's command line.
        arguments: String,
        /// Its lifetime in seconds from its first start, or 0 for no limit.
        life_s: u32,
    },
}

/// The current condition of an add-on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Condition {
    /// The revision of the [`Spec`] that this describes.
    pub revision: u64,
    /// Its health.
    pub health: Health,
    /// Since when it has had this health without a restart.
    pub since: Instant,
    /// How often this revision has been restarted since the node started.
    pub restarts: u32,
    /// One sentence of 200 bytes at most.
    pub words: String,
}

/// The health of an add-on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Health {
    /// It was neither healthy nor failing yet.
    Starting,
    /// It runs and passes its health check.
    Healthy,
    /// It died or failed its check, and was not healthy since. It is started again and again.
    Failing,
    /// A micro-VM reached its time limit or powered off. Only another revision runs again.
    Ended,
    /// The node's settings do not admit it.
    Refused,
    /// There is no engine or hypervisor for it just now.
    Unavailable,
}

/// The runtimes that a node has. Each is described in a sentence, or has a reason and a remedy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Abilities {
    /// The engine.
    pub containers: Result<String, String>,
    /// The hypervisor.
    pub machines: Result<String, String>,
}

/// The result of a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Executed {
    /// Its exit code; -1 where it was cut and had none yet.
    pub code: i32,
    /// Standard output and error, as they came.
    pub output: Vec<u8>,
    /// Whether it wrote too much or took too long.
    pub cut: bool,
}

/// The serial console of a micro-VM.
#[derive(Debug)]
pub struct Console {
    /// Begins with recent output and ends with the VM. Gaps for a slow reader are marked.
    pub output: mpsc::Receiver<Bytes>,
    /// What is typed.
    pub input: mpsc::Sender<Bytes>,
}

/// Why something was not done, in a sentence.
#[derive(Clone, Debug, Error, PartialEq, Eq)]
pub enum RuntimeError {
    /// No such add-on is wanted here.
    #[error("{0}")]
    Unknown(String),
    /// It does not run, or its engine is away.
    #[error("{0}")]
    Unavailable(String),
    /// This add-on does not support the operation.
    #[error("{0}")]
    Wrong(String),
    /// There are too many concurrent operations.
    #[error("{0}")]
    Busy(String),
    /// The add-on or the engine answered badly.
    #[error("{0}")]
    Upstream(String),
}
