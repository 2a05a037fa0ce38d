//! Moves a node to another computer.
//!
//! The node stops for good, and only then is its backup written. That backup therefore has everything
//! that the node has signed, so the new computer goes on as the same disk and skips no numbers.

use std::{
    fs,
    path::Path,
    thread::sleep,
    time::{Duration, Instant},
};

use anyhow::{Context as _, ensure};
use dctrl_control::Operation;
use dctrl_engine::disk::Disk;
use dctrl_host::clock;
use dctrl_settings::{Config, home};
use dctrl_store::StoreError;

use crate::{Step, backup};

/// Why a node that has moved does not start.
pub const MOVED: &str = "This server has moved to another computer, so it no longer runs here. If it \
                         never runs there, `dctrl-node move --undo` brings it back.";

/// How long a node may take to stop.
const STOP_TIMEOUT: Duration = Duration::from_secs(120);
/// An older file is restored like any other backup, since it has probably been used before.
const FRESH_MS: u64 = 48 * 60 * 60 * 1000;

/// Stops the node, writes its last backup into `folder`, and says what to do with it.
pub fn leave(config: &Config, folder: &Path) -> anyhow::Result<String> {
    let folder = std::path::absolute(folder)?;
    // A mistake in the folder's name should show while the node still runs.
    tempfile::tempfile_in(&folder)
        .with_context(|| format!("cannot write to {}", folder.display()))?;
    let pending = Step::read(config);
    ensure!(
        matches!(pending, None | Some(Step::Moved { .. })),
        "This server is in the middle of a recovery. Finish that first."
    );
    let instance = Disk::new(&config.data, &config.key).instance();
    let instance =
        instance.context("This server has not run on this disk, so there is nothing to move.")?;
    if pending.is_none() {
        let time_ms = clock::now_ms();
        Step::Moved { instance, time_ms }.write(config)?;
    }
    // The node may stop before it has answered.
    drop(dctrl_control::operate(&config.data, Operation::Restart));
    let began = Instant::now();
    while let Err(error) = crate::open(config) {
        let is_running = matches!(error.downcast_ref(), Some(StoreError::InUse { .. }));
        ensure!(is_running && began.elapsed() < STOP_TIMEOUT, error);
        sleep(Duration::from_millis(200));
    }
    let file = backup::write_into(config, folder, &|| true)?;
    let lightning = config
        .lightning
        .folder
        .as_ref()
        .map_or(String::new(), |folder| {
            format!(
                "\nLightning is not in that file. Move {} as the manual says.\n",
                folder.display()
            )
        });
    Ok(format!(
        "This server has stopped, and will not run here again. Copy\n\n    {}\n\nto the new computer. \
         Within two days, run this there, and enter your recovery key:\n\n    dctrl-node restore --moved {}\n\n\
         If you have lost that key, it is in {}.\n{lightning}",
        file.display(),
        file.file_name().unwrap_or_default().display(),
        backup::key::file(config).display(),
    ))
}

/// Lets the node run here again, as a new disk in case it has run elsewhere meanwhile.
pub fn undo(config: &Config) -> anyhow::Result<String> {
    ensure!(
        matches!(Step::read(config), Some(Step::Moved { .. })),
        "This server has not moved."
    );
    Step::NewDisk.write(config)?;
    Ok("This server may run here again, so start it if it is stopped. Make sure that it no longer runs \
        on the other computer. If it is the only voter, run `dctrl-node take-over` afterwards.\n"
        .to_owned())
}

/// Gives restored data its old disk number, if `step` is the record of a recent move.
pub(crate) fn arrive(config: &Config, step: &Path) -> Option<()> {
    let Step::Moved { instance, time_ms } = serde_json::from_slice(&fs::read(step).ok()?).ok()?
    else {
        return None;
    };
    let disk = Disk::new(&config.data, &config.key);
    (clock::now_ms().abs_diff(time_ms) < FRESH_MS).then(|| disk.write(instance).ok())??;
    home::inherit_owner(&Disk::mark_of(&config.data)).ok()?;
    home::inherit_owner(disk.guard()).ok()
}
