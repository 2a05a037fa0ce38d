//! `dctrl db` and `dctrl log`, which run `dctrl-node` to inspect a node's data.
//!
//! The CLI opens no database itself, so that it stays small. It replaces its own process with
//! `dctrl-node`, which must be in the same folder or in the search path.

use std::{
    os::unix::process::CommandExt,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::anyhow;
use clap::Subcommand;

use crate::failure::Failure;

const PROGRAM: &str = "dctrl-node";

/// `dctrl db`.
#[derive(Clone, Debug, Subcommand)]
pub enum DbCommand {
    /// Check a node's data and list any damage. Exit codes: 0 intact, 1 damaged, 2 could not check
    Check {
        /// The node's data folder
        data_dir: PathBuf,
        /// Also include this log folder, where the node's workers keep their files
        #[arg(long)]
        log: Option<PathBuf>,
    },
    /// Set damaged data aside, so that the node fetches it from its peers when it next starts
    Repair {
        /// The node's data folder
        data_dir: PathBuf,
        /// Also include this log folder, where the node's workers keep their files
        #[arg(long)]
        log: Option<PathBuf>,
        /// Set aside everything in the data folder, even if it looks intact
        #[arg(long)]
        all: bool,
    },
}

/// Replaces this process with `dctrl-node`. Returns only if that fails.
///
/// # Errors
/// If there is no such program.
pub fn run(command: &DbCommand, json: bool) -> Result<(), Failure> {
    let mut node = Command::new(program());
    node.arg("db");
    let log = match command {
        DbCommand::Check { data_dir, log } => {
            node.arg("check").arg(data_dir);
            log
        }
        DbCommand::Repair { data_dir, log, all } => {
            node.arg("repair").arg(data_dir);
            node.args(all.then_some("--all"));
            log
        }
    };
    if let Some(log) = log {
        node.arg("--log").arg(log);
    }
    node.args(json.then_some("--json"));
    become_node(&mut node)
}

/// `dctrl log`.
#[derive(Clone, Debug, Subcommand)]
pub enum LogCommand {
    /// Check that the event log is complete and unchanged, and report any altered entry or gap
    Verify {
        /// The log's folder, such as log/events
        dir: PathBuf,
    },
}

/// [`run`] for the event log.
///
/// # Errors
/// As [`run`].
pub fn log(LogCommand::Verify { dir }: &LogCommand) -> Result<(), Failure> {
    become_node(Command::new(program()).args(["verify-log", "--"]).arg(dir))
}

fn become_node(node: &mut Command) -> Result<(), Failure> {
    let error = node.exec();
    Err(anyhow!("cannot run {PROGRAM}, which looks at a node's data: {error}").into())
}

/// The node program in this program's folder, or else the one in the search path.
pub(super) fn program() -> PathBuf {
    let own = std::env::current_exe().ok();
    let sibling = own
        .as_deref()
        .and_then(Path::parent)
        .map(|folder| folder.join(PROGRAM));
    sibling
        .filter(|program| program.exists())
        .unwrap_or_else(|| PathBuf::from(PROGRAM))
}
