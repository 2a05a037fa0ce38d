//! `dctrl-node`: one operator's node, and the tools that belong to it.

use std::{
    net::SocketAddr,
    path::{Path, PathBuf},
    time::Duration,
};

use anyhow::Context;
use clap::{CommandFactory, Parser, Subcommand};
use dctrl_control::{Operation, VaultCommand, operate};
use dctrl_engine::{crash_report::CrashReport, stopping::UNSTOPPED};
use dctrl_host::process::{log_through, write_manual};
use dctrl_node::{RunError, WorkerKind, damage, exit, lightning, run, run_worker, shutdown};
use dctrl_recovery::{Step, backup, db, moving};
use dctrl_settings::{Config, home::SettingsArg};
use dctrl_telemetry::{Journal, Redacting};

/// One node of a DCTRL federation.
#[derive(Debug, Parser)]
#[command(
    name = "dctrl-node",
    version,
    about = "Run the server for your club's vending machines, doors, dues and balances"
)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
    /// Write the log as JSON lines.
    #[arg(long, global = true)]
    log_json: bool,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run the node until SIGTERM or Ctrl-C. On a new server, print a link for setting it up in the
    /// browser.
    Run {
        #[command(flatten)]
        config: SettingsArg,
        #[command(flatten)]
        ports: dctrl_setup::Ports,
    },
    /// Set up a new server without a browser: start a club, or join a federation.
    Setup(Box<dctrl_setup::SetupCommand>),
    /// Make this running node the only voter, when the others are permanently lost.
    TakeOver {
        /// Go ahead. Without this flag, the command only prints what would happen.
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        config: SettingsArg,
    },
    /// Discard this running node's future-dated history, after you have corrected its clock.
    Rewind {
        /// Go ahead. Without this flag, the command only prints what would happen.
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        config: SettingsArg,
    },
    /// Let billing go on after this running node's clock has leapt ahead, if the time is right.
    ConfirmTime {
        /// Go ahead. Without this flag, the command only prints what would happen.
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        config: SettingsArg,
    },
    /// Take this running node's seat back from a copy of it.
    Reclaim {
        /// Go ahead. Without this flag, the command only prints what would happen.
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        config: SettingsArg,
    },
    /// Give this running node a new key. It keeps its data and its duties.
    NewKey {
        /// Go ahead. Without this flag, the command only prints what would happen.
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        config: SettingsArg,
    },
    /// Stop this node for good, and write the file from which another computer goes on.
    Move {
        /// The folder for that file, such as a USB drive.
        #[arg(required_unless_present = "undo")]
        folder: Option<PathBuf>,
        /// Let the node run on this computer again.
        #[arg(long, conflicts_with = "folder")]
        undo: bool,
        #[command(flatten)]
        config: SettingsArg,
    },
    /// Check the settings, keys, ports and folders for problems that would prevent a start.
    Check {
        #[command(flatten)]
        config: SettingsArg,
    },
    /// Print a single-use sign-in link for the browser.
    SignIn(dctrl_setup::SignInCommand),
    /// Confirm that no other copy of this stopped node will ever run again.
    ///
    /// A node on a new disk normally asks the other nodes to accept it. Use this command if too few
    /// of them are left. A sole voter then continues alone, and skips the numbers and addresses
    /// that its old disk may have issued.
    Vouch {
        #[command(flatten)]
        config: SettingsArg,
    },
    /// Approve voiding an action or deadline that crashes every node.
    Void(dctrl_recovery::void::VoidCommand),
    /// Browse a stopped node's data, or keep a verified copy of the federation's state as an
    /// auditor.
    #[command(visible_alias = "inspect")]
    ReadOnly(dctrl_node::read_only::ReadOnly),
    /// Create a complete, encrypted backup now. The node can keep running.
    Backup {
        /// Write an unencrypted copy to this new folder instead. It contains the node's key, but
        /// not the vault's key.
        folder: Option<PathBuf>,
        #[command(flatten)]
        config: SettingsArg,
        /// Leave out the data that other nodes also have.
        #[arg(long, requires = "folder")]
        without_data: bool,
    },
    /// Restore a backup on a new server, or in place of damaged data. The old files are kept aside.
    Restore(dctrl_setup::restore::RestoreCommand),
    /// Unseal the running node's vault and manage its secrets.
    Vault {
        #[command(flatten)]
        config: SettingsArg,
        #[command(subcommand)]
        command: VaultCommand,
    },
    /// Carry out a command of `dctrl lightning`.
    #[command(hide = true)]
    Lightning {
        /// The configuration file.
        config: PathBuf,
        /// In JSON.
        command: String,
    },
    /// Be the built-in Lightning node; a node starts this by itself.
    #[command(hide = true, name = dctrl_lightning::ldk::COMMAND)]
    LightningProcess,
    /// Print every setting with its meaning and default.
    Settings,
    /// Run one of the node's workers as a separate process.
    Effect {
        /// The worker to run.
        effect: WorkerKind,
        #[command(flatten)]
        config: SettingsArg,
    },
    /// Check or repair a stopped node's data.
    #[command(subcommand)]
    Db(Db),
    /// Print the name of every crash point that a node may pass, for campaigns.
    #[command(hide = true)]
    CrashPoints,
    /// Check the hash chain of an event log.
    VerifyLog {
        /// The log's folder.
        dir: PathBuf,
    },
    /// Serve a simulated bitcoin chain for demonstrations and tests.
    SimChain {
        /// The address of its gRPC service.
        #[arg(long)]
        listen: SocketAddr,
        /// Milliseconds between blocks. By default, blocks are mined only on demand.
        #[arg(long)]
        block_every_ms: Option<u64>,
        /// Save the chain in this file. Otherwise, it is lost when the process exits.
        #[arg(long)]
        file: Option<PathBuf>,
    },
    /// Write man pages and shell completions to a folder, such as ~/.local/share.
    Manual {
        /// The folder.
        share: PathBuf,
    },
}

#[derive(Debug, Subcommand)]
enum Db {
    /// Report any damage. The exit code is 0 if the data is intact, 1 if it is damaged, and 2 if it
    /// could not be checked.
    Check {
        /// The node's data folder.
        data: PathBuf,
        /// Also include this log folder, where the node's workers keep their files.
        #[arg(long)]
        log: Option<PathBuf>,
        /// Print one JSON object.
        #[arg(long)]
        json: bool,
    },
    /// Set damaged data aside, without deleting anything. The node fetches it from other nodes at
    /// its next start.
    Repair {
        /// The node's data folder.
        data: PathBuf,
        /// Also include this log folder, where the node's workers keep their files.
        #[arg(long)]
        log: Option<PathBuf>,
        /// Print one JSON object.
        #[arg(long)]
        json: bool,
        /// Set everything in the data folder aside, even if it looks intact.
        #[arg(long)]
        all: bool,
    },
}

/// The exit code if a data folder cannot be checked.
const DB_UNKNOWN: u8 = 2;

impl Db {
    /// Prints the result, and returns the exit code.
    fn run(self) -> u8 {
        let (json, outcome) = match self {
            Self::Check { data, log, json } => (json, db::check(&data, log.as_deref())),
            Self::Repair {
                data,
                log,
                json,
                all,
            } => (json, db::repair(&data, log.as_deref(), all)),
        };
        match outcome {
            Ok(outcome) => {
                if json {
                    println!("{}", outcome.json());
                } else {
                    print!("{}", outcome.text());
                }
                outcome.exit_code()
            }
            Err(error) => {
                if json {
                    println!("{}", serde_json::json!({"error": error.to_string()}));
                }
                eprintln!("error: {error}");
                DB_UNKNOWN
            }
        }
    }
}

fn main() {
    dctrl_node::memory::share_heaps();
    let arguments = Arguments::parse();
    log_through(
        arguments.log_json,
        Redacting::stderr(),
        Journal::global().layer(),
    );
    let outcome = match arguments.command {
        Command::Db(db) => exit::now(db.run()),
        Command::LightningProcess => lightning::process(),
        Command::Lightning { config, command } => {
            println!("{}", lightning::manage(&config, &command));
            Ok(())
        }
        command => perform(command),
    };
    let code = match outcome {
        Ok(()) => 0,
        Err(error) if matches!(error.downcast_ref(), Some(RunError::Restart)) => {
            Journal::global().flush();
            tracing::error!(error = %dctrl_host::process::restart(), "cannot start again");
            exit::OTHER
        }
        Err(error) => {
            tracing::error!("{error:#}");
            error.downcast_ref().map_or(exit::OTHER, exit::code)
        }
    };
    Journal::global().flush();
    exit::now(code);
}

/// Exits with a code of its own if a part did not stop, since waiting for it could take for ever.
fn ended(result: Result<(), RunError>) -> Result<(), RunError> {
    if let Err(error @ RunError::Unstopped(_)) = &result {
        tracing::error!("{error}");
        exit::now(UNSTOPPED);
    }
    result
}

/// Checks an event log and says what it holds.
fn verify_log(dir: &Path) -> anyhow::Result<()> {
    let verified = dctrl_workers::event_logger::verify(dir)
        .with_context(|| format!("the event log in {}", dir.display()))?;
    println!(
        "{} entries in {} segments are in order, up to height {}; last hash {}",
        verified.entries, verified.segments, verified.height, verified.hash
    );
    if verified.missing_blocks > 0 {
        println!(
            "{} blocks are missing, as the log itself says and why (topic _gap)",
            verified.missing_blocks
        );
    }
    if verified.torn_tail {
        println!("the last line has no end, as a power cut leaves it");
    }
    Ok(())
}

/// Writes a backup and says what is in it.
fn back_up(config: &SettingsArg, folder: Option<PathBuf>, data: bool) -> anyhow::Result<()> {
    let loaded = config.load()?;
    let Some(folder) = folder else {
        println!(
            "{} is written and verified.",
            backup::archive(&loaded, &|| true)?.display()
        );
        println!(
            "Keep a copy of it elsewhere, and of the recovery key in backup.key beside the node's key."
        );
        return Ok(());
    };
    let made = backup::backup(&config.path(), &folder, data)?;
    let (folder, kilobytes) = (folder.display(), made.bytes.div_ceil(1000));
    match made.height {
        Some(height) => println!("{folder}: {kilobytes} kB, up to block {height}"),
        None => println!("{folder}: {kilobytes} kB"),
    }
    println!("It holds the node's key: keep it where nobody else can read it.");
    if let Some(key) = loaded.vault.key_file {
        println!(
            "It does not hold {}, without which the vault stays sealed: keep that apart.",
            key.display()
        );
    }
    Ok(())
}

fn print_operation(config: &SettingsArg, operation: Operation) -> anyhow::Result<()> {
    print!("{}", operate(&config.load()?.data, operation)?);
    Ok(())
}

fn move_node(config: &Config, folder: Option<PathBuf>) -> anyhow::Result<String> {
    folder.map_or_else(|| moving::undo(config), |it| moving::leave(config, &it))
}

/// Waits for as long as the node has moved. Ending instead would also end a container, and with it the
/// command that writes the last backup.
async fn wait_for_undo(config: &Config) {
    let has_moved = || matches!(Step::read(config), Some(Step::Moved { .. }));
    if has_moved() {
        tracing::warn!("{}", moving::MOVED);
    }
    while has_moved() {
        tokio::time::sleep(std::time::Duration::from_secs(1)).await;
    }
}

/// Runs a node. A new server shows the set-up wizard first.
async fn run_node(config: &SettingsArg, ports: dctrl_setup::Ports) -> anyhow::Result<()> {
    dctrl_node::memory::trim_after_large_jobs();
    if config.is_missing() && !dctrl_setup::serve(config, ports, shutdown()).await? {
        return Ok(());
    }
    let config = config.load()?;
    tokio::select! {
        biased;
        () = wait_for_undo(&config) => {}
        () = shutdown() => return Ok(()),
    }
    CrashReport::in_folder(&config.log.dir).watch();
    if damage::was_found(&config) && !dctrl_setup::rescue(&config, shutdown()).await? {
        return Ok(());
    }
    damage::watch(config.clone());
    let result = ended(run(config.clone(), shutdown()).await);
    Ok(result.inspect_err(|error| damage::review(&config, error))?)
}

#[tokio::main]
async fn perform(command: Command) -> anyhow::Result<()> {
    match command {
        Command::Run { config, ports } => run_node(&config, ports).await?,
        Command::Check { config } => {
            dctrl_node::check(&config.load()?)?;
            println!("{} is in order", config.path().display());
        }
        Command::Vouch { config } => println!("{}", dctrl_node::vouch(config.load()?)?),
        Command::Setup(command) => print!("{}", command.run()?),
        Command::TakeOver { yes, config } => {
            print_operation(&config, Operation::TakeOver { is_sure: yes })?
        }
        Command::Rewind { yes, config } => {
            print_operation(&config, Operation::Rewind { is_sure: yes })?
        }
        Command::ConfirmTime { yes, config } => {
            print_operation(&config, Operation::ConfirmTime { is_sure: yes })?
        }
        Command::Reclaim { yes, config } => {
            print_operation(&config, Operation::Reclaim { is_sure: yes })?
        }
        Command::NewKey { yes, config } => {
            print_operation(&config, Operation::NewKey { is_sure: yes })?
        }
        Command::Move { folder, config, .. } => print!("{}", move_node(&config.load()?, folder)?),
        Command::Backup {
            folder,
            config,
            without_data,
        } => back_up(&config, folder, !without_data)?,
        Command::Restore(command) => print!("{}", command.run()?),
        Command::SignIn(command) => print!("{}", command.run()?),
        Command::Void(command) => command.run()?,
        Command::ReadOnly(settings) => settings.run(shutdown()).await?,
        Command::Vault { config, command } => command.run(&config.path())?,
        // They run without this runtime.
        Command::Db(_) | Command::Lightning { .. } | Command::LightningProcess => {}
        Command::CrashPoints => {
            for name in dctrl_node::crash::all() {
                println!("{name}");
            }
        }
        Command::Manual { share } => write_manual(Arguments::command(), &share)?,
        Command::Settings => print!(
            "{}",
            dctrl_host::settings::document(&dctrl_settings::schema())
        ),
        Command::Effect { effect, config } => {
            ended(run_worker(effect, config.load()?, shutdown()).await)?;
        }
        Command::VerifyLog { dir } => verify_log(&dir)?,
        Command::SimChain {
            listen,
            block_every_ms,
            file,
        } => {
            let block_every = block_every_ms.map(Duration::from_millis);
            dctrl_bitcoin::server::serve(listen, block_every, file.as_deref(), shutdown()).await?;
        }
    }
    Ok(())
}
