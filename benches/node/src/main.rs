//! `dctrl-bench-node`: the node processes that `dctrl-bench` starts.
//!
//! The allocator, the log and the runtime are set up as in `dctrl-node`, so that the measurements
//! apply to the shipped program.

use std::path::PathBuf;

use anyhow::{Context, Result};
use clap::Parser;
use dctrl_bench_node::{
    fill::{Fill, NodeFiles, fill, fill_bulk},
    opaque,
};
use dctrl_engine::crash_report::CrashReport;
use dctrl_host::process::log_through;
use dctrl_node::{exit, memory, shutdown};
use dctrl_settings::{Config, home::SettingsArg};
use dctrl_telemetry::{Journal, Redacting};
use tokio::task::spawn_blocking;

/// Run a node for a benchmark.
#[derive(Debug, Parser)]
enum Command {
    /// Order opaque bytes, for `cargo xtask bench consensus`.
    Opaque(opaque::Arguments),
    /// Write a history into the folder of a stopped node that is alone in its federation.
    Fill {
        #[command(flatten)]
        config: SettingsArg,
        /// How many actions to write.
        #[arg(long)]
        actions: u64,
        /// The key file that signs them.
        #[arg(long)]
        key: PathBuf,
    },
    /// Run a complete node that submits actions to itself, for `cargo xtask bench restart`.
    Run {
        #[command(flatten)]
        config: SettingsArg,
        /// How many actions to submit.
        #[arg(long = "fill")]
        actions: u64,
        /// The key file that signs them.
        #[arg(long = "fill-key")]
        key: PathBuf,
    },
}

fn main() {
    memory::share_heaps();
    let command = Command::parse();
    log_through(false, Redacting::stderr(), Journal::global().layer());
    let outcome = perform(command).inspect_err(|error| tracing::error!("{error:#}"));
    Journal::global().flush();
    exit::now(outcome.map_or(exit::OTHER, |()| 0));
}

#[tokio::main]
async fn perform(command: Command) -> Result<()> {
    match command {
        Command::Opaque(arguments) => opaque::run(arguments, shutdown()).await,
        Command::Fill {
            config,
            actions,
            key,
        } => fill_folder(config.load()?, Fill { actions, key }).await,
        Command::Run {
            config,
            actions,
            key,
        } => run_filled(config.load()?, Fill { actions, key }).await,
    }
}

async fn fill_folder(config: Config, order: Fill) -> Result<()> {
    let node = NodeFiles {
        key: config.key,
        genesis: config.genesis,
        data: config.data,
        listen: config.gossip.listen,
        join: config.gossip.join,
    };
    report(move || fill_bulk(&node, &order)).await
}

async fn run_filled(config: Config, order: Fill) -> Result<()> {
    memory::trim_after_large_jobs();
    CrashReport::in_folder(&config.log.dir).watch();
    let node = dctrl_node::start(config).await?;
    let (gateway, admission) = (node.gateway().clone(), node.admission().clone());
    let filling = move || fill(&order, &gateway.store, &admission, gateway.progress);
    if let Err(error) = report(filling).await {
        node.stop().await?;
        return Err(error);
    }
    Ok(node.wait(shutdown()).await?)
}

/// Runs `filling` on a thread that may block, and prints the line that the benchmark waits for.
async fn report(filling: impl FnOnce() -> Result<u64> + Send + 'static) -> Result<()> {
    let height = spawn_blocking(filling)
        .await?
        .context("cannot fill the node")?;
    println!("filled, final at height {height}");
    Ok(())
}
