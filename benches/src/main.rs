//! `dctrl-bench`: the benchmarks with real processes. `cargo xtask bench` starts it,
//! and builds everything first.

use std::{path::PathBuf, process::ExitCode};

use clap::{Parser, Subcommand};
use dctrl_benches::{consensus, crowd, door, idle, import, large, pages, restart, tool, vend, wan};
use dctrl_testnet::Programs;

/// Measure a federation of processes on this machine.
#[derive(Debug, Parser)]
#[command(name = "dctrl-bench", version)]
struct Arguments {
    /// Folder of dctrl-node, dctrl and dctrl-agent [default: beside this program]
    #[arg(long, value_name = "FOLDER")]
    programs: Option<PathBuf>,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// From a payment to the machine's pin, over many vends
    Vend(vend::Arguments),
    /// Purchases and catching up on home connections
    Wan(wan::Arguments),
    /// From a fob to a door's lock, online and offline
    Door(door::Arguments),
    /// From a fob to a tool's relay, online and offline
    Tool(tool::Arguments),
    /// Throughput and latency of consensus, without a ledger
    Consensus(consensus::Arguments),
    /// What a federation costs while nobody wants anything of it
    Idle(idle::Arguments),
    /// How long a node is away after a kill, and how that grows with its history
    Restart(restart::Arguments),
    /// How long a page's first answer takes
    Pages(pages::Arguments),
    /// What idle connections and malformed frames cost honest callers
    Crowd(crowd::Arguments),
    /// How pages, reports and long jobs grow with a federation's size and age
    Large(large::Arguments),
    /// How long the import of a member list takes
    Import(import::Arguments),
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    match run(Arguments::parse()).await {
        Ok(code) => code,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

async fn run(arguments: Arguments) -> anyhow::Result<ExitCode> {
    let programs = match arguments.programs {
        Some(folder) => Programs::new(folder)?,
        None => Programs::find()?,
    };
    match arguments.command {
        Command::Vend(bench) => vend::run(bench, programs).await,
        Command::Wan(bench) => wan::run(bench, programs).await,
        Command::Consensus(bench) => consensus::run(bench, programs).await,
        Command::Door(bench) => door::run(bench, programs).await,
        Command::Tool(bench) => tool::run(bench, programs).await,
        Command::Idle(bench) => idle::run(bench, programs).await,
        Command::Restart(bench) => restart::run(bench, programs).await,
        Command::Crowd(bench) => crowd::run(bench, programs).await,
        Command::Large(bench) => large::run(bench, programs).await,
        Command::Import(bench) => import::run(bench, programs).await,
        Command::Pages(bench) => pages::run(bench, programs).await,
    }
}
