//! Keeps the data of a retired protocol version aside, as it was before the switch.

use std::{
    fs::{self, File},
    path::PathBuf,
};

use anyhow::Context as _;
use dctrl_proto::protocol_version::NEWEST;
use dctrl_settings::Config;
use dctrl_store::{Store, StoreError};

/// The name that the backup gets once it is complete.
fn file(config: &Config) -> PathBuf {
    crate::undo_folder(config).join(format!("before-version-{NEWEST}.backup"))
}

/// Whether the store has old blocks, and they have not been backed up yet.
pub fn needs_backup(config: &Config, store: &Store) -> Result<bool, StoreError> {
    let snapshot = store.snapshot();
    Ok(snapshot.height()? > 0 && snapshot.needs_switch()? && !file(config).exists())
}

/// Writes the backup. The store must be closed.
pub fn back_up(config: &Config) -> anyhow::Result<()> {
    let saved = crate::backup::for_undoing(config)
        .context("the data has to be backed up before it is migrated; nothing has changed")?;
    fs::rename(saved, file(config))?;
    File::open(crate::undo_folder(config))?.sync_all()?;
    tracing::info!(file = %file(config).display(), "backed up the data before the switch");
    Ok(())
}
