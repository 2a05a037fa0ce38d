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
    Vend(Vend),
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
            Self::Vend(vend) => return vend.run(project),
            Self::Core { arguments } => return build::core_benches(project, arguments),
            Self::Consensus(own) => ("consensus", own),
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

/// Arguments of `cargo xtask bench vend`.
#[derive(Debug, Args)]
pub(crate) struct Vend {
    /// Print the result as one JSON object on the last line.
    #[arg(long)]
    json: bool,
    /// How many vends to measure.
    #[arg(long, default_value_t = 200, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    vends: u32,
    /// How many nodes the federation has.
    #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u16).range(4..=10))]
    nodes: u16,
}

impl Vend {
    fn run(&self, project: &Project) -> Result<()> {
        let mut command = driver(project)?;
        command.arg("vend");
        command.args(["--vends", &self.vends.to_string()]);
        command.args(["--nodes", &self.nodes.to_string()]);
        if self.json {
            command.arg("--json");
        }
        become_program(&mut command)
    }
}

/// Prepared and built.
fn driver(project: &Project) -> Result<Command> {
    setup::prepare(project)?;
    build::federation(project, Profile::Release, Driver::Bench)?;
    Ok(build::driver(project, Profile::Release, Driver::Bench))
}
