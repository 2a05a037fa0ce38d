//! `dctrl-testnet`: demonstrations, journeys and campaigns of faults. `cargo xtask`
//! starts it, and builds everything first.

use std::{path::PathBuf, process::ExitCode};

use clap::{Parser, Subcommand};
use dctrl_testnet::{Programs, demo, payout};
#[cfg(feature = "scenarios")]
use dctrl_testnet::{chaos, crash_points, journey, lightning, lines, reorgs};

/// Drive a federation of processes on this machine.
#[derive(Debug, Parser)]
#[command(name = "dctrl-testnet", version)]
struct Arguments {
    /// Folder of dctrl-node, dctrl and dctrl-agent [default: beside this program]
    #[arg(long, value_name = "FOLDER")]
    programs: Option<PathBuf>,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// A payment becomes one vend, shown step by step
    Demo(demo::Arguments),
    /// What people do with the product, in a real browser
    #[cfg(feature = "scenarios")]
    Journey(journey::Arguments),
    /// Money leaves the wallet, signed by two copayers
    DemoPayout(payout::Arguments),
    /// Everything fails, in seeded ways, and nothing that was final may be lost
    #[cfg(feature = "scenarios")]
    Chaos(chaos::Arguments),
    /// Agents die at every step of paid vends, and no order moves a machine twice
    #[cfg(feature = "scenarios")]
    Vends(chaos::vends::Arguments),
    /// A process dies at each named crash point, and nothing is lost or doubled
    #[cfg(feature = "scenarios")]
    CrashPoints(crash_points::Arguments),
    /// Blocks of a real bitcoind are undone at each step of vends and payouts
    #[cfg(feature = "scenarios")]
    Reorgs(reorgs::Arguments),
    /// Node, agent and Lightning are killed at each step of payments: no can, no payment
    #[cfg(feature = "scenarios")]
    Lightning(lightning::campaign::Arguments),
    /// The agent drives GPIO lines of a guest kernel, whose trace is judged
    #[cfg(feature = "scenarios")]
    Lines(lines::Arguments),
    /// The first process of that guest
    #[command(hide = true)]
    #[cfg(feature = "scenarios")]
    LinesGuest,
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
        Some(folder) => Programs::new(folder),
        None => Programs::find(),
    };
    match arguments.command {
        Command::Demo(demo) => demo::run(demo, programs?).await,
        #[cfg(feature = "scenarios")]
        Command::Journey(journey) => journey::run(journey, programs?).await,
        Command::DemoPayout(demo) => payout::run(demo, programs?).await,
        #[cfg(feature = "scenarios")]
        Command::Chaos(campaign) => chaos::run(campaign, programs?).await,
        #[cfg(feature = "scenarios")]
        Command::Vends(campaign) => chaos::vends::run(campaign, programs?).await,
        #[cfg(feature = "scenarios")]
        Command::CrashPoints(campaign) => crash_points::run(campaign, programs?).await,
        #[cfg(feature = "scenarios")]
        Command::Lightning(campaign) => lightning::campaign::run(campaign, programs?).await,
        #[cfg(feature = "scenarios")]
        Command::Lines(campaign) => lines::run(campaign, programs?).await,
        #[cfg(feature = "scenarios")]
        Command::LinesGuest => lines::inside::serve().map(|()| ExitCode::SUCCESS),
        #[cfg(feature = "scenarios")]
        Command::Reorgs(campaign) => reorgs::run(campaign, programs?).await,
    }
}
