//! Restores a backup over a server that exists, and keeps its old files aside.
//!
//! The backup is first copied into the log folder. Replacing the files is a [`Step`], so a running
//! node can do it as it starts again, and it is repeated after a crash. Settings, certificates and
//! the recovery key stay as they are.

use std::{
    fs,
    path::{Path, PathBuf},
};

use dctrl_control::Operation;
use dctrl_host::clock;
use dctrl_settings::{Config, home};
use dctrl_store::{Blame, SideStores};
use dctrl_ui::t;
use dctrl_workers::incidents::utc;

use super::{
    BackupError, DATA, Extent, GENESIS, GUARD, KEY, Mode, VAULT, at, key, list_files, locations,
    restore,
};
use crate::{Step, db, keys};

/// The files that have to be of the same day as the ledger, or that may be the damaged ones.
const REPLACED: [&str; 6] = [GENESIS, KEY, GUARD, VAULT, "vault.key", "operator.key"];

fn staged(config: &Config) -> PathBuf {
    config.log.dir.join("restoring")
}

/// Whether the server has data with which it could go on.
fn has_good_data(config: &Config) -> Result<bool, BackupError> {
    if !config.data.exists() {
        return Ok(false);
    }
    match dctrl_control::hold(&config.data) {
        Ok(Some(held)) => return Ok(held.height > 0),
        Err(error) if error.to_string().starts_with(dctrl_control::DAMAGED) => return Ok(false),
        other => other.map_err(BackupError::Node)?,
    };
    match db::check(&config.data, None) {
        Ok(outcome) => Ok(outcome.has_good_data()),
        Err(error) if error.blame() == Blame::Damage || !config.data.join("CURRENT").exists() => {
            Ok(false)
        }
        Err(error) => Err(error.into()),
    }
}

/// `in_the_way` are the files that keep the backup in `folder` from simply being copied.
pub(super) fn begin(
    folder: &Path,
    names: &[PathBuf],
    config: &Config,
    replace: bool,
    in_the_way: Vec<PathBuf>,
) -> Result<Vec<String>, BackupError> {
    if !names.iter().any(|name| name.starts_with(DATA)) {
        return Err(BackupError::AlreadyExists(in_the_way));
    }
    if keys::first(&config.key).is_some_and(|own| Some(own) != keys::first(&folder.join(KEY))) {
        let folder = home::folder_of(&config.key).display();
        return Err(BackupError::Refused(t!(
            "restore-other-server",
            folder = folder
        )));
    }
    let time_ms = restore::time_ms(folder, names);
    let mut notes = vec![t!("restore-enter-again", time = utc(time_ms))];
    if replace {
        // Data that is damaged or empty cannot be saved like this, but it is still set aside.
        let saved = super::for_undoing(config).map(Some).or_else(|why| {
            if has_good_data(config)? {
                Err(why)
            } else {
                Ok(None)
            }
        })?;
        notes.extend(saved.map(|file| t!("restore-undo", file = file.display())));
    } else if has_good_data(config)? {
        let hours = clock::now_ms().saturating_sub(time_ms).div_ceil(3_600_000);
        return Err(BackupError::Refused(t!(
            "restore-good-data",
            time = utc(time_ms),
            hours = hours
        )));
    }
    let own_key = key::file(config);
    if let (Ok(own), Ok(other)) = (fs::read(&own_key), fs::read(folder.join("backup.key")))
        && own != other
    {
        key::doubt(config).map_err(at(&own_key))?;
        notes.push(t!("restore-keeps-key"));
    }
    let staged = staged(config);
    if staged.exists() {
        fs::remove_dir_all(&staged).map_err(at(&staged))?;
    }
    for name in names {
        restore::put(&folder.join(name), &staged.join(name), &mut Vec::new())?;
    }
    Step::Staged.write(config).map_err(at(&staged))?;
    if dctrl_control::is_running(&config.data) {
        // The node may stop before it has answered. Its next start takes the step in any case.
        drop(dctrl_control::operate(&config.data, Operation::Restart));
    }
    notes.push(t!(
        "restore-set-aside",
        folder = config.data.join("set-aside").display()
    ));
    Ok(notes)
}

/// Sets the old files aside, and puts the staged backup in their place.
pub(crate) fn finish(config: &Config) -> anyhow::Result<()> {
    let (staged, mut files) = (staged(config), Vec::new());
    list_files(Path::new(""), &staged, &mut files)?;
    anyhow::ensure!(
        !files.is_empty(),
        "the backup in {} is gone: restore it again",
        staged.display()
    );
    home::make_folder(&config.data)?;
    let aside = crate::set_data_aside(config)?;
    // The files of two stores must not be mixed.
    let side_chains = config.data.join(SideStores::FOLDER);
    if side_chains.exists() {
        fs::rename(side_chains, aside.join(SideStores::FOLDER))?;
    }
    for (name, place) in locations(config, Extent::Complete) {
        if REPLACED.contains(&name)
            && let (Ok(old), Ok(new)) = (fs::read(&place), fs::read(staged.join(name)))
            && old != new
        {
            home::write(&aside.join(name), old)?;
            home::write(&place, new)?;
        }
    }
    let names = Vec::from_iter(files.into_iter().map(|(name, _)| name));
    restore::put_in_place(&staged, &names, &config.file, Mode::Replace)?;
    Ok(fs::remove_dir_all(staged)?)
}
