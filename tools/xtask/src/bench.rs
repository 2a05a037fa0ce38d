//! `bench`: prepare the machine, build for release, and become what measures.

use std::process::Command;

use anyhow::Result;
use clap::{Args, Subcommand};

use crate::{
    build::{self, Driver, Profile},
    command::become_program,
    project::Project,
    setup,
};

/// What is measured.
#[derive(Debug, Subcommand)]
pub(crate) enum Bench {
    /// From a payment on the simulated chain to the machine's pin, over many vends.
    Vend(Own),
    /// Purchases and catching up on home connections, with delay, slow uplinks and lost packets.
    Wan(Own),
    /// From a fob to a door's lock, online and offline.
    Door(Own),
    /// From a fob to a tool's relay, online and offline.
    Tool(Own),
    /// Throughput and latency of consensus over processes.
    Consensus(Own),
    /// What a federation at rest costs.
    Idle(Own),
    /// How long a node is away after `kill -9`, by the length of its history.
    Restart(Own),
    /// How long the first answer of each page takes, and how long it is.
    Pages(Own),
    /// What idle connections and malformed frames cost honest callers.
    Crowd(Own),
    /// How pages, reports and long jobs grow with the size and age of a federation.
    Large(Own),
    /// How long the import of a member list takes.
    Import(Own),
    /// The criterion benches of consensus and ledger.
    Core {
        /// Arguments for criterion, such as a name to filter by.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
}

/// Arguments that the benchmark reads itself, `--help` too.
#[derive(Debug, Args)]
#[command(disable_help_flag = true)]
pub(crate) struct Own {
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    arguments: Vec<String>,
}

impl Bench {
    /// Prepares, builds and becomes the benchmark.
    ///
    /// # Errors
    /// If a preparation fails.
    pub(crate) fn run(&self, project: &Project) -> Result<()> {
        let (name, own) = match self {
            Self::Vend(own) => ("vend", own),
            Self::Tool(own) => {
                let (mut command, mosquitto) =
                    (driver(project)?, setup::mosquitto::install(project)?);
                return become_program(
                    command
                        .env("DCTRL_MOSQUITTO", mosquitto)
                        .arg("tool")
                        .args(&own.arguments),
                );
            }
            Self::Core { arguments } => return build::core_benches(project, arguments),
            Self::Consensus(own) => ("consensus", own),
            Self::Door(own) => ("door", own),
            Self::Wan(own) => ("wan", own),
            Self::Idle(own) => ("idle", own),
            Self::Restart(own) => ("restart", own),
            Self::Crowd(own) => ("crowd", own),
            Self::Pages(own) => ("pages", own),
            Self::Large(own) => ("large", own),
            Self::Import(own) => ("import", own),
        };
        become_program(driver(project)?.arg(name).args(&own.arguments))
    }
}

/// Prepared and built.
fn driver(project: &Project) -> Result<Command> {
    setup::packages()?;
    build::federation(project, Profile::Release, Driver::Bench)?;
    Ok(build::driver(project, Profile::Release, Driver::Bench))
}
