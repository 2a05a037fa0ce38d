//! Set up, demonstrate, test and tidy the project: `cargo xtask <command>`.
//!
//! This is the first thing that is built on a bare machine, so it has no
//! native dependency and links nothing of ours. Whatever needs the product's
//! crates (the federation of processes, the simulator, the model) lives in `testnet/`;
//! xtask builds it and hands over.
//!
//! Deliberately absent: any knowledge of the wire, of configuration files or
//! of how a process is started and stopped.

mod architecture;
mod bench;
mod build;
mod command;
mod corruption;
mod demo;
mod deny;
mod lints;
mod package;
mod project;
mod screenshots;
mod scripts;
mod setup;
mod suite;
mod tidy;

use std::process::ExitCode;

use clap::{Parser, Subcommand};

use crate::project::Project;

/// Set up, demonstrate, test and tidy DCTRL.
#[derive(Debug, Parser)]
#[command(name = "cargo xtask", bin_name = "cargo xtask", version)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Install the Debian packages that a build needs, and compile RocksDB; nothing to do is silent.
    Setup {
        #[command(subcommand)]
        extra: Option<Extra>,
    },
    /// Start a federation and show how a machine dispenses, or how money leaves the wallet.
    Demo(demo::Demo),
    /// Do with the product what people do: `journey --list` says what there is.
    #[command(disable_help_flag = true)]
    Journey {
        /// Which journey, and `--json` for the result as one JSON object.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
    /// Set up, build, and run the tests for every commit, the extended ones, or those that you name.
    Test(suite::Test),
    /// Measure; every benchmark prints the machine-readable result last.
    Bench {
        #[command(subcommand)]
        what: bench::Bench,
    },
    /// Kill, freeze, cut off and starve a federation of processes, and check
    /// that nothing final is lost; arguments are its own (try `--help`).
    #[command(disable_help_flag = true)]
    Chaos {
        /// Arguments for the campaign.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
    /// Run the deterministic simulator; arguments are its own (try `--help`).
    #[command(disable_help_flag = true)]
    Sim {
        /// Arguments for `dctrl-sim`.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
    /// Check the election of the layered profile with the model checker;
    /// arguments are its own (try `--help`).
    #[command(disable_help_flag = true)]
    Model {
        /// Arguments for `dctrl-model`.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
    /// Long searches that no other command runs.
    Campaign {
        #[command(subcommand)]
        what: Campaign,
    },
    /// Make the Debian packages, for this computer or a Raspberry Pi, and print where they are.
    Package(package::Package),
    /// Take the manual's screenshots again, by running the journeys that they come from.
    Screenshots {
        /// Only those of these journeys.
        journeys: Vec<String>,
    },
    /// Check the project rules: import table, file sizes, words, top level.
    Tidy,
    /// Check all Rust code with Clippy; any warning is a failure.
    Lints,
    /// Check the format, lints and types of the scripts in Python and JavaScript.
    Scripts,
    /// Check advisories, licences, bans and sources with cargo-deny, which is
    /// compiled on the first use (several minutes).
    Deny,
}

#[derive(Debug, Subcommand)]
enum Extra {
    /// Fetch a bitcoind for regtest into the cache folder.
    Bitcoind,
    /// Fetch Electrum, an independent signer of payouts, into the cache folder.
    Electrum,
    /// Fetch embit, an independent implementation of descriptors and PSBTs, into the cache folder.
    Embit,
    /// Fetch ElectrumX, an Electrum server for tests, into the cache folder.
    Electrumx,
    /// Fetch protoc and gRPC for a client in Python, into the cache folder.
    Grpc,
    /// Fetch HWI, which speaks with hardware signers, into the cache folder.
    Hwi,
    /// Fetch schemathesis, a tester of HTTP APIs, into the cache folder.
    Schemathesis,
    /// Fetch what journeys need: Debian's Chromium, and axe.
    Browser,
    /// Fetch Exim, the mail server of journeys, into the cache folder.
    Mail,
    /// Fetch Docker Engine, QEMU and a kernel, which tests run add-ons with, into the cache folder.
    Sandboxes,
    /// Fetch PostgreSQL into the cache folder, unless it is installed.
    Postgres,
    /// Fetch QEMU and compile a kernel with simulated GPIO lines, into the cache folder.
    Guest,
    /// Build the programs of the last release into the cache folder.
    Releases,
}

#[derive(Debug, Subcommand)]
enum Campaign {
    /// The election's random graphs against its definition, and twins; for
    /// changes to the election, several minutes.
    Election,
    /// Thousands of damaged files of a node and of an agent, each of which must
    /// be detected and healed; the last line is the result as JSON.
    Corruption(corruption::Corruption),
    /// Paid vends of real processes in which the machine's agent dies at each
    /// of its steps; arguments are its own (try `--help`).
    #[command(disable_help_flag = true)]
    Vends {
        /// Arguments for the campaign.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
    /// A real process dies at each named crash point of a node, its effects, its
    /// followers and an agent; nothing may be lost or doubled. Arguments are its
    /// own (`--json`, `--points NAME,NAME`).
    #[command(disable_help_flag = true)]
    CrashPoints {
        /// Arguments for the campaign.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
    /// Node, agent and Lightning process are killed at each step of payments by
    /// Lightning; none may be claimed without a can. Arguments are its own (try `--help`).
    #[command(disable_help_flag = true)]
    Lightning {
        /// Arguments for the campaign.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
    /// The agent drives GPIO lines of a guest kernel and is killed at each step; the
    /// kernel's trace is judged. Arguments are its own (try `--help`).
    #[command(disable_help_flag = true)]
    Lines {
        /// Arguments for the campaign.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
    /// Blocks of a real bitcoind are undone, one to six, at each step of vends
    /// and payouts; nothing may be counted, credited or paid twice. Arguments are
    /// its own (`--json`, `--depths N,N`).
    #[command(disable_help_flag = true)]
    Reorgs {
        /// Arguments for the campaign.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    match Project::find().and_then(|project| run(&project, arguments.command)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(project: &Project, command: Command) -> anyhow::Result<()> {
    match command {
        Command::Setup { extra: None } => setup::prepare(project),
        Command::Setup { extra: Some(extra) } => fetch(project, &extra),
        Command::Demo(demo) => demo.run(project),
        Command::Journey { arguments } => demo::journey(project, &arguments),
        Command::Test(test) => test.run(project),
        Command::Bench { what } => what.run(project),
        Command::Chaos { arguments } => demo::faults(project, "chaos", &arguments),
        Command::Sim { arguments } => build::simulator(project, &arguments),
        Command::Model { arguments } => build::model(project, &arguments),
        Command::Campaign {
            what: Campaign::Election,
        } => build::election_campaign(project),
        Command::Campaign {
            what: Campaign::Corruption(campaign),
        } => campaign.run(project),
        Command::Campaign {
            what: Campaign::Vends { arguments },
        } => demo::driven(project, "vends", &arguments),
        Command::Campaign {
            what: Campaign::CrashPoints { arguments },
        } => demo::faults(project, "crash-points", &arguments),
        Command::Campaign {
            what: Campaign::Reorgs { arguments },
        } => {
            setup::bitcoind::install(project)?;
            demo::faults(project, "reorgs", &arguments)
        }
        Command::Campaign {
            what: Campaign::Lightning { arguments },
        } => {
            setup::bitcoind::install(project)?;
            demo::faults(project, "lightning", &arguments)
        }
        Command::Campaign {
            what: Campaign::Lines { arguments },
        } => demo::lines(project, arguments),
        Command::Package(package) => package.run(project),
        Command::Screenshots { journeys } => screenshots::run(project, &journeys),
        Command::Tidy => tidy::run(project),
        Command::Lints => lints::check(project),
        Command::Scripts => scripts::check(project),
        Command::Deny => deny::run(project),
    }
}

/// Fetches what is not needed for a build.
fn fetch(project: &Project, extra: &Extra) -> anyhow::Result<()> {
    match extra {
        Extra::Bitcoind => setup::bitcoind::install(project).map(drop),
        Extra::Electrum => setup::electrum::install(project).map(drop),
        Extra::Embit => setup::python::EMBIT.install(project).map(drop),
        Extra::Electrumx => setup::python::ELECTRUMX.install(project).map(drop),
        Extra::Grpc => setup::python::GRPC.install(project).map(drop),
        Extra::Hwi => setup::python::HWI.install(project).map(drop),
        Extra::Schemathesis => setup::python::SCHEMATHESIS.install(project).map(drop),
        Extra::Guest => setup::guest::install(project).map(drop),
        Extra::Sandboxes => setup::sandbox::engine(project)
            .and(setup::sandbox::machine(project))
            .map(drop),
        Extra::Postgres => setup::postgres::install(project).map(drop),
        Extra::Mail => setup::mail::install(project).map(drop),
        Extra::Releases => setup::released::install(project).map(drop),
        Extra::Browser => setup::browser::install(project).map(drop),
    }
}
