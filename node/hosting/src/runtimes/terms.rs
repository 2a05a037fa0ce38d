//! What is asked of this crate, and what it answers.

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
    /// The program; looked for in `PATH` where unset. Taken where `/dev/kvm` is usable.
    pub firecracker: Option<PathBuf>,
    /// The program `qemu-system-x86_64`; looked for in `PATH` where unset.
    pub qemu: Option<PathBuf>,
    /// Whether `/dev/kvm` is used where it can be opened; true unless set.
    pub kvm: bool,
    /// Of all add-ons together; 1024 unless set.
    pub memory_mib_max: u32,
    /// Of all add-ons together, 100 being one core; 200 unless set.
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

/// An add-on that is to run. Any change makes it anew.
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
    /// What it is, and what holds it.
    pub sandbox: Sandbox,
}

/// What holds an add-on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sandbox {
    /// A container without privileges.
    Container {
        /// `REPOSITORY[:TAG]@sha256:HEX`. Of an image that was loaded by hand, `HEX` is its id.
        image: String,
        /// Instead of the image's own, unless empty.
        command: Vec<String>,
        /// Each `NAME=VALUE`.
        environment: Vec<String>,
        /// Of its pages; 0 for none.
        port: u16,
        /// Where `GET` must give 2xx or 3xx. If empty, to run is to be healthy.
        health_path: String,
        /// Whether it reaches the outside.
        network: bool,
    },
    /// A micro-VM without network and disk.
    Machine {
        /// Linux.
        kernel: PathBuf,
        /// All its files.
        initrd: PathBuf,
        /// Added to the kernel's command line.
        arguments: String,
        /// From its first start until it is stopped; 0 for no limit.
        life_s: u32,
    },
}

/// How an add-on fares.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Condition {
    /// Of the [`Spec`] that this is about.
    pub revision: u64,
    /// In one word.
    pub health: Health,
    /// Of this health, without a restart.
    pub since: Instant,
    /// Of this revision, since the node started.
    pub restarts: u32,
    /// One sentence of 200 bytes at most.
    pub words: String,
}

/// How an add-on fares, in one word.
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

/// What a node has, or why not and the remedy; each in a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Abilities {
    /// The engine.
    pub containers: Result<String, String>,
    /// The hypervisor.
    pub machines: Result<String, String>,
}

/// What came of a command.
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
    /// Begins with recent output and ends with the VM. What a slow reader lost is said in it.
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
    /// It cannot be asked of this add-on.
    #[error("{0}")]
    Wrong(String),
    /// Too much of it at once.
    #[error("{0}")]
    Busy(String),
    /// The add-on or the engine answered badly.
    #[error("{0}")]
    Upstream(String),
}
