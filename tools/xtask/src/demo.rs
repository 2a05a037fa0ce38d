//! `demo`, journeys and campaigns of faults: prepare the machine, build, and become
//! the testnet driver, which owns the processes and tells the story.

use std::{
    ffi::OsStr,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Result, ensure};
use clap::{Args, ValueEnum};

use crate::{
    build::{self, Driver, Profile},
    command::become_program,
    package,
    project::Project,
    setup,
};

/// Where bitcoin comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Chain {
    /// The chain simulated by `dctrl-node sim-chain`: nothing to install.
    Simulated,
    /// A real bitcoind on regtest.
    Bitcoind,
}

/// What is shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum What {
    /// A payment becomes one vend.
    Vend,
    /// The same by Lightning, over a real channel on a real bitcoind.
    Lightning,
    /// Money leaves the wallet, signed by two copayers, one of them with Electrum.
    Payout,
}

/// Arguments of `cargo xtask demo`.
#[derive(Debug, Args)]
pub(crate) struct Demo {
    /// What is shown.
    #[arg(value_enum, default_value = "vend")]
    what: What,
    /// Stop after the first vend instead of waiting for Ctrl-C.
    #[arg(long)]
    once: bool,
    /// Print the result as one JSON object on the last line.
    #[arg(long)]
    json: bool,
    /// Where bitcoin comes from.
    #[arg(long, value_enum, default_value = "simulated")]
    chain: Chain,
    /// How many nodes the federation has.
    #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u16).range(4..=10))]
    nodes: u16,
    /// Stop this many nodes before the payment.
    #[arg(long, default_value_t = 0)]
    kill: u16,
    /// Make the federation in this folder and keep it; else in a temporary one.
    #[arg(long)]
    dir: Option<PathBuf>,
}

impl Demo {
    /// Prepares, builds and becomes the demonstration.
    ///
    /// # Errors
    /// If the arguments contradict each other or a preparation fails.
    pub(crate) fn run(&self, project: &Project) -> Result<()> {
        // Refused now and not after a build of many minutes.
        let faults = (self.nodes - 1) / 3;
        ensure!(
            self.kill <= faults,
            "a federation of {} nodes goes on without {faults} of them, not without {}: \
             use --kill {faults} or more --nodes",
            self.nodes,
            self.kill
        );
        setup::prepare(project)?;
        if !self.once {
            setup::clock();
        }
        let is_real = self.chain == Chain::Bitcoind || self.what == What::Lightning;
        let bitcoind = is_real
            .then(|| setup::bitcoind::install(project))
            .transpose()?;
        let electrum = match self.what {
            What::Payout => self.electrum(project),
            What::Vend | What::Lightning => None,
        };
        match self.what {
            What::Lightning => build::federation(project, Profile::Development, Driver::Testnet)?,
            What::Vend | What::Payout => build::demo(project)?,
        }
        let mut command = driver(project, Profile::Development);
        match self.what {
            What::Vend | What::Lightning => {
                command.arg("demo");
                command.args((self.what == What::Lightning).then_some("--lightning"));
                command.args(["--nodes", &self.nodes.to_string()]);
                command.args(["--kill", &self.kill.to_string()]);
            }
            What::Payout => {
                command.arg("demo-payout");
            }
        }
        if let Some(electrum) = electrum {
            command.arg("--electrum").arg(electrum);
        }
        if let Some(bitcoind) = bitcoind {
            command.args(["--chain", "bitcoind"]);
            command.arg("--bitcoind").arg(bitcoind.bin);
        }
        if self.once {
            command.arg("--once");
        }
        if self.json {
            command.arg("--json");
        }
        if let Some(dir) = &self.dir {
            command.arg("--dir").arg(dir);
        }
        become_program(&mut command)
    }
}

impl Demo {
    /// Electrum, where it can be had: without it the demonstration says so.
    fn electrum(&self, project: &Project) -> Option<PathBuf> {
        match setup::electrum::install(project) {
            Ok(python) => Some(python),
            Err(error) => {
                eprintln!("Electrum cannot be installed, our own signer signs twice: {error:#}");
                None
            }
        }
    }
}

/// Prepares, builds for release and becomes a campaign that reads its own arguments.
///
/// # Errors
/// If a preparation fails.
pub(crate) fn driven(project: &Project, name: &str, arguments: &[String]) -> Result<()> {
    setup::packages()?;
    build::federation(project, Profile::Release, Driver::Testnet)?;
    let mut command = driver(project, Profile::Release);
    become_program(command.arg(name).args(arguments))
}

/// Prepares, builds and becomes a campaign of faults, such as `chaos` or
/// `crash-points`, which reads its own arguments. Not for release: assertions
/// are to be on.
///
/// # Errors
/// If a preparation fails.
pub(crate) fn faults(project: &Project, name: &str, arguments: &[String]) -> Result<()> {
    setup::prepare(project)?;
    build::federation(project, Profile::Development, Driver::Testnet)?;
    let mut command = driver(project, Profile::Development);
    become_program(command.arg(name).args(arguments))
}

/// As [`faults`] for the campaign `lines`, which needs its guest.
///
/// # Errors
/// If a preparation fails.
pub(crate) fn lines(project: &Project, mut arguments: Vec<String>) -> Result<()> {
    if !arguments.iter().any(|one| one == "--help") {
        arguments.push(format!(
            "--guest={}",
            setup::guest::install(project)?.display()
        ));
    }
    faults(project, "lines", &arguments)
}

/// Prepares, builds and becomes a journey, which reads the rest of its arguments.
///
/// # Errors
/// If a preparation fails.
pub(crate) fn journey(project: &Project, arguments: &[String]) -> Result<()> {
    setup::prepare(project)?;
    if arguments
        .iter()
        .any(|one| ["--list", "--help"].contains(&one.as_str()))
    {
        build::federation(project, Profile::Development, Driver::Testnet)?;
        let mut command = driver(project, Profile::Development);
        return become_program(command.arg("journey").args(arguments));
    }
    if arguments.iter().any(|one| one == FOUND) {
        setup::clock();
        build::federation(project, Profile::Development, Driver::Testnet)?;
        return become_program(
            founding(project).args(arguments.iter().filter(|one| *one != FOUND)),
        );
    }
    if arguments.iter().any(|one| one == "upgrade") {
        build::federation(project, Profile::Development, Driver::Testnet)?;
        let mut command = driver(project, Profile::Development);
        command.arg("journey").args(arguments);
        command
            .arg("--released")
            .arg(setup::released::install(project)?);
        return become_program(&mut command);
    }
    let axe = setup::browser::install(project)?;
    build::federation(project, Profile::Development, Driver::Testnet)?;
    let mut command = journeying(project, &axe, arguments)?;
    command
        .arg("--pictures")
        .arg(project.target.join("journeys"));
    if arguments.iter().any(|one| one == TUTORIALS) {
        return package::tutorials::follow(project, &mut command);
    }
    become_program(&mut command)
}

/// The journey that needs the package and clean systems.
pub(crate) const TUTORIALS: &str = "tutorials";

/// The journey on which nobody sees a page.
const FOUND: &str = "found";

/// The command that goes on it.
pub(crate) fn founding(project: &Project) -> Command {
    let mut command = driver(project, Profile::Development);
    command.args(["journey", FOUND]);
    command
}

/// The command that goes on a journey with pages; what only that journey needs is fetched.
///
/// # Errors
/// If that cannot be had.
pub(crate) fn journeying<A: AsRef<OsStr>>(
    project: &Project,
    axe: &Path,
    arguments: &[A],
) -> Result<Command> {
    let mut command = driver(project, Profile::Development);
    command.arg("journey").args(arguments);
    command.arg("--axe").arg(axe);
    let is = |name: &str| arguments.iter().any(|one| one.as_ref() == name);
    if ["admin", "bad-day", "card", "dues", "join", "tour"]
        .into_iter()
        .any(is)
    {
        setup::needed_clock()?;
    }
    if is("bad-day") {
        setup::storage::webdav()?;
    }
    if is("single-sign-on") {
        setup::relying_parties::apache()?;
    }
    if is("setup") {
        setup::browser::certificate_authority()?;
    }
    if is("treasurer") || is("second-year") {
        command.env("DCTRL_SEPA_SCHEMA", setup::papers::install(project)?);
    }
    if is("lightning") {
        setup::bitcoind::install(project)?;
        command.env(
            "DCTRL_ELECTRUMX",
            setup::python::ELECTRUMX.install(project)?,
        );
        command.env(
            "DCTRL_ELECTRUM_WALLET",
            setup::electrum::install_wallet(project)?,
        );
    }
    if is("program") {
        setup::compiler()?;
    }
    if is("workshop") {
        command.env("DCTRL_MOSQUITTO", setup::mosquitto::install(project)?);
    }
    if is("split") {
        command.env("DCTRL_ELECTRUM", setup::electrum::install(project)?);
    }
    if [
        "admin",
        "card",
        "dues",
        "join",
        "second-year",
        "setup",
        "sign-in",
        "single-sign-on",
        "treasurer",
    ]
    .into_iter()
    .any(is)
    {
        command.env("DCTRL_SMTP", setup::mail::install(project)?);
    }
    Ok(command)
}

fn driver(project: &Project, profile: Profile) -> Command {
    build::driver(project, profile, Driver::Testnet)
}
