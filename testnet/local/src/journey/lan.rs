//! Operators on computers of their own: each has a network namespace, joined to
//! the others by a bridge, and a folder. Only what is carried over crosses.

use std::{
    fs,
    net::Ipv4Addr,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result};
use serde_json::Value;

use crate::{
    cli::{Cli, Said},
    clock::Clock,
    namespace::{Namespace, ip},
    process::{Process, STOP_LIMIT},
    programs::Programs,
};

/// The bridge that all cables lead to, in a network namespace of our own.
pub(super) const BRIDGE: &str = "dctrl-lan";

/// Address of the bridge, where whatever belongs to nobody listens.
pub(super) const COMMON: Ipv4Addr = address(254);

/// The address of the computer with this number.
pub(super) const fn address(number: u8) -> Ipv4Addr {
    Ipv4Addr::new(10, 78, 0, number)
}

/// Lays the bridge.
pub(super) fn bridge() -> Result<()> {
    ip(&["link", "add", BRIDGE, "type", "bridge"])?;
    ip(&["address", "add", &format!("{COMMON}/24"), "dev", BRIDGE])?;
    ip(&["link", "set", BRIDGE, "up"])
}

/// An operator's computer.
pub(super) struct Computer {
    pub(super) name: &'static str,
    /// How the others reach it.
    pub(super) address: Ipv4Addr,
    pub(super) dir: PathBuf,
    namespace: Namespace,
    programs: Programs,
    running: Vec<Process>,
}

impl Computer {
    /// Sets a computer up, with an empty folder.
    ///
    /// # Errors
    /// If the network cannot be had.
    pub(super) fn new(
        name: &'static str,
        number: u8,
        programs: &Programs,
        dir: &Path,
    ) -> Result<Self> {
        let dir = dir.join(name);
        fs::create_dir(&dir)?;
        let address = address(number);
        let log = dir.with_extension("network.log");
        let namespace = Namespace::open(format!("network of {name}"), &log)?;
        let cable = format!("dctrl-o{number}");
        namespace.join(&cable, "dctrl0", &format!("{address}/24"))?;
        ip(&["link", "set", &cable, "master", BRIDGE])?;
        Ok(Self {
            name,
            address,
            dir,
            namespace,
            programs: programs.clone(),
            running: Vec::new(),
        })
    }

    /// `program` on this computer, in its folder.
    fn command(&self, program: &Path) -> Vec<std::ffi::OsString> {
        let mut folder = std::ffi::OsString::from("--wd=");
        folder.push(&self.dir);
        vec![
            self.namespace.enter(),
            folder,
            "--".into(),
            program.as_os_str().to_owned(),
        ]
    }

    /// Runs `dctrl`, with a clock that is so many seconds ahead.
    ///
    /// # Errors
    /// If it cannot be started.
    pub(super) async fn says(&self, clock: &Clock, arguments: &[&str]) -> Result<Said> {
        let mut words = [clock.variables(), vec!["nsenter".into()]].concat();
        words.extend(self.command(&self.programs.cli()));
        words.extend(arguments.iter().map(|one| (*one).into()));
        Cli::new("env".into()).run(&words).await
    }

    /// What `dctrl` prints if it succeeds.
    ///
    /// # Errors
    /// If it does not.
    pub(super) async fn dctrl(&self, arguments: &[&str]) -> Result<String> {
        let said = self.says(&Clock::Right, arguments).await?.ok();
        said.with_context(|| format!("{}: `dctrl {}`", self.name, arguments.join(" ")))
    }

    /// The object that `dctrl` prints, and whether it found all well.
    ///
    /// # Errors
    /// If it prints none.
    pub(super) async fn json(&self, arguments: &[&str]) -> Result<(bool, Value)> {
        let all = [arguments, &["--json"]].concat();
        let said = self.says(&Clock::Right, &all).await?;
        let value = serde_json::from_str(&said.out);
        let value = value.with_context(|| format!("{}: {} {}", self.name, said.out, said.err))?;
        Ok((said.code == 0, value))
    }

    /// Starts the node, with this clock.
    ///
    /// # Errors
    /// If it cannot be started.
    pub(super) fn start_node(&mut self, clock: &Clock) -> Result<()> {
        let program = self.programs.node();
        self.start("node", &program, clock, &["run", "--config", "node.toml"])
    }

    /// Removes what the node has written, but for its keys.
    ///
    /// # Errors
    /// If the disk refuses.
    pub(super) fn forget(&self) -> Result<()> {
        for made in ["data", "log"] {
            fs::remove_dir_all(self.dir.join(made))?;
        }
        Ok(())
    }

    /// Starts a machine's agent.
    ///
    /// # Errors
    /// If it cannot be started.
    pub(super) fn start_agent(&mut self, settings: &str) -> Result<()> {
        let program = self.programs.agent();
        self.start("agent", &program, &Clock::Right, &["--config", settings])
    }

    fn start(
        &mut self,
        what: &str,
        program: &Path,
        clock: &Clock,
        arguments: &[&str],
    ) -> Result<()> {
        let mut command = Command::new("env");
        command
            .args([clock.variables(), vec!["nsenter".into()]].concat())
            .args(self.command(program));
        command.args(arguments);
        let name = format!("{what} of {}", self.name);
        let log = self.log(what);
        self.running.push(Process::start(name, &command, &log)?);
        Ok(())
    }

    /// Next to the folder, which holds what the operator has.
    fn log(&self, what: &str) -> PathBuf {
        self.dir.with_extension(format!("{what}.log"))
    }

    /// What everything that runs here has said.
    pub(super) fn logs(&self) -> impl Iterator<Item = &Path> {
        self.running.iter().map(Process::log)
    }

    /// Stops everything that runs here.
    pub(super) async fn stop(&mut self) {
        for process in &mut self.running {
            process.ask_to_stop();
        }
        for mut process in self.running.drain(..) {
            process.stopped(STOP_LIMIT).await;
        }
    }
}
