//! Names and checks the files that workers keep in a node's log folder.
//!
//! Damaged files can be set aside, because all can be rebuilt: the event log from the bus, the
//! cursor by scanning again, and rosters and endpoints from other nodes.
//!
//! Without a repair, workers ignore a damaged cursor or endpoint file. A damaged event log
//! or roster chain keeps the node from starting, since somebody may want to save it.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use dctrl_bitcoin::notifier::cursor;
use dctrl_client::follow::NodeEndpoints;
use dctrl_consensus::RosterChain;
use dctrl_workers::event_logger;

/// The folder of the event log.
pub const EVENTS: &str = "events";
/// The IP address in the roster, once this computer has had it.
pub const ADDRESS: &str = "own-address";
/// The chain notifier's cursor.
pub const CURSOR: &str = "chain.cursor";
/// How far the wallet's coins have been checked, and which were spent without a payout.
pub const COINS: &str = "coins.cursor";
/// The extension of files with verified rosters.
pub const ROSTERS_SUFFIX: &str = "rosters";
/// The extension of files with the current nodes' endpoints.
const ENDPOINTS_SUFFIX: &str = "places";

/// Whether this file is derived from blocks, and becomes invalid if they are abandoned.
pub(crate) fn follows_blocks(path: &Path) -> bool {
    path.ends_with(EVENTS)
        || path
            .extension()
            .is_some_and(|it| it == ROSTERS_SUFFIX || it == ENDPOINTS_SUFFIX)
}

/// One damaged file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Damage {
    /// The file, or the folder of the event log.
    pub path: PathBuf,
    /// What is wrong.
    pub problem: String,
}

/// Checks the workers' files in a folder, and ignores all others.
///
/// # Errors
/// If the folder or a file cannot be read.
pub fn check(folder: &Path) -> io::Result<Vec<Damage>> {
    let mut paths = fs::read_dir(folder)?
        .map(|entry| entry.map(|entry| entry.path()))
        .collect::<io::Result<Vec<_>>>()?;
    paths.sort();
    let mut damages = Vec::new();
    for path in paths {
        if let Some(problem) = problem(&path)? {
            damages.push(Damage { path, problem });
        }
    }
    Ok(damages)
}

fn problem(path: &Path) -> io::Result<Option<String>> {
    let text =
        |part: Option<&std::ffi::OsStr>| part.and_then(|part| part.to_str().map(String::from));
    let (name, suffix) = (text(path.file_name()), text(path.extension()));
    let unreadable = || "it is damaged, and as good as none".to_owned();
    Ok(match (name.as_deref(), suffix.as_deref()) {
        (Some(EVENTS), _) => event_logger::verify(path)
            .err()
            .map(|error| error.to_string()),
        (Some(CURSOR), _) => cursor::read(path).is_none().then(unreadable),
        (_, Some(ROSTERS_SUFFIX)) => RosterChain::decode(&fs::read(path)?)
            .err()
            .map(|error| format!("it is damaged: {error}")),
        (_, Some(ENDPOINTS_SUFFIX)) => NodeEndpoints::read(path).is_none().then(unreadable),
        _ => None,
    })
}
