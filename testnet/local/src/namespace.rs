//! A network namespace that a process of ours keeps open, and `ip` in it.
//!
//! It is made within a network namespace of our own ([`crate::chaos`]), so that
//! nobody else sees it, and ends with the process that holds it.

use std::{
    ffi::OsString,
    fs,
    path::Path,
    process::Command,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, bail, ensure};

use crate::process::Process;

/// How long a new namespace may take.
const OPENING_LIMIT: Duration = Duration::from_secs(10);

/// How often it is looked for.
const POLL_INTERVAL: Duration = Duration::from_millis(5);

/// One network namespace.
#[derive(Debug)]
pub(crate) struct Namespace {
    holder: Process,
}

impl Namespace {
    /// Makes one, with a loopback that works.
    ///
    /// # Errors
    /// If that is not permitted.
    pub(crate) fn open(name: impl Into<String>, log: &Path) -> Result<Self> {
        let mut command = Command::new("unshare");
        command.args(["--net", "--", "sleep", "infinity"]);
        let holder = Process::start(name, &command, log)?;
        let namespace = Self { holder };
        let inner = namespace.path();
        let ours = fs::read_link("/proc/self/ns/net")?;
        let begun = Instant::now();
        // Until `unshare` has done its work it is still in our own.
        while fs::read_link(&inner).map_or(true, |found| found == ours) {
            ensure!(begun.elapsed() < OPENING_LIMIT, "no namespace comes");
            std::thread::sleep(POLL_INTERVAL);
        }
        namespace.ip(&["link", "set", "lo", "up"])?;
        Ok(namespace)
    }

    /// Lays a cable: `outer` is its end in our own namespace, and `inner`, with
    /// this address, the one in there.
    ///
    /// # Errors
    /// If `ip` refuses.
    pub(crate) fn join(&self, outer: &str, inner: &str, address: &str) -> Result<()> {
        let id = self.holder.id().to_string();
        ip(&[
            "link", "add", outer, "type", "veth", "peer", "name", inner, "netns", &id,
        ])?;
        ip(&["link", "set", outer, "up"])?;
        self.ip(&["address", "add", address, "dev", inner])?;
        self.ip(&["link", "set", inner, "up"])
    }

    /// Its name in the file system.
    pub(crate) fn path(&self) -> String {
        format!("/proc/{}/ns/net", self.holder.id())
    }

    /// The option with which `nsenter` enters it.
    pub(crate) fn enter(&self) -> OsString {
        format!("--net={}", self.path()).into()
    }

    /// `ip` in there.
    ///
    /// # Errors
    /// If it refuses.
    pub(crate) fn ip<S: AsRef<str>>(&self, arguments: &[S]) -> Result<()> {
        let mut command = Command::new("nsenter");
        command.arg(self.enter()).args(["--", "ip"]);
        run(command, arguments).with_context(|| format!("in the {}", self.holder.name()))
    }
}

/// `ip` in our own namespace.
///
/// # Errors
/// If it refuses.
pub(crate) fn ip<S: AsRef<str>>(arguments: &[S]) -> Result<()> {
    run(Command::new("ip"), arguments)
}

fn run<S: AsRef<str>>(mut command: Command, arguments: &[S]) -> Result<()> {
    let output = command
        .args(arguments.iter().map(AsRef::as_ref))
        .output()
        .context("`ip` cannot be run")?;
    if output.status.success() {
        return Ok(());
    }
    let words: Vec<&str> = arguments.iter().map(AsRef::as_ref).collect();
    bail!(
        "ip {}: {}",
        words.join(" "),
        String::from_utf8_lossy(&output.stderr).trim()
    )
}
