//! Puts a backup in place, and says what is left to do.

use std::{
    fs::{self, File},
    io::{self, Write},
    os::unix::fs::{MetadataExt, PermissionsExt},
    path::{Component, Path, PathBuf},
};

use dctrl_engine::disk::Disk;
use dctrl_settings::{Config, home};
use dctrl_ui::t;
use dctrl_vault::Secret;
use dctrl_workers::incidents::utc;
use ring::digest::{Context, SHA256};

use super::{
    BackupError, DATA, Extent, MOVED, SETTINGS, SUMS, archive, at, locations, read_chunks,
    write_new,
};
use crate::Step;

/// What the operator says about a restore.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// The server may have done more after the backup. Only data that is damaged or empty is set aside.
    Repair,
    /// The same, but intact data is set aside too.
    Replace,
    /// The backup is from `dctrl-node move`, and has never run anywhere.
    Move,
}

/// Restores a backup to the paths in the settings, or in the backup's own settings if there are
/// none yet. `key` supplies the recovery key of an encrypted backup. Returns the operator's remaining steps.
///
/// # Errors
/// If the backup is damaged, something is in its place, or the disk fails.
pub fn restore(
    backup: &Path,
    settings: &Path,
    mode: Mode,
    key: impl FnOnce() -> io::Result<Secret>,
) -> Result<Vec<String>, BackupError> {
    let settings = std::path::absolute(settings).map_err(at(settings))?;
    let careful = if mode == Mode::Move {
        mode
    } else {
        Mode::Repair
    };
    let install =
        |folder: &Path, names: &[PathBuf]| match put_in_place(folder, names, &settings, careful) {
            Err(BackupError::AlreadyExists(found)) if settings.exists() => super::in_place::begin(
                folder,
                names,
                &dctrl_settings::load(&settings)?,
                mode == Mode::Replace,
                found,
            ),
            other => other,
        };
    if !fs::metadata(backup).map_err(at(backup))?.is_file() {
        return install(backup, &check(backup)?);
    }
    let key = key().map_err(at(backup))?;
    // The whole file is read first, so that damage is not taken for a fault of this disk.
    archive::read(backup, &key, |_| Ok(())).map_err(at(backup))?;
    let (unpacked, mut names) = (
        scratch_folder(&settings).map_err(at(&settings))?,
        Vec::new(),
    );
    let unpack = archive::read(backup, &key, |entry| {
        if entry.header().entry_type().is_file() && entry.unpack_in(unpacked.path())? {
            names.push(entry.path()?.into_owned());
        }
        Ok(())
    });
    unpack.map_err(at(backup))?;
    install(unpacked.path(), &names)
}

/// A temporary folder on the disk that the data will be on.
pub fn scratch_folder(settings: &Path) -> io::Result<tempfile::TempDir> {
    let log = dctrl_settings::load(settings)
        .ok()
        .map(|it| it.log.dir)
        .filter(|it| it.is_dir());
    let parent = log.as_deref().unwrap_or(home::folder_of(settings));
    home::make_folder(parent)?;
    tempfile::Builder::new()
        .prefix("restoring-")
        .permissions(PermissionsExt::from_mode(0o700))
        .tempdir_in(parent)
}

/// When a backup was made.
pub(super) fn time_ms(folder: &Path, names: &[PathBuf]) -> u64 {
    let times = names
        .iter()
        .filter_map(|name| fs::metadata(folder.join(name)).ok());
    1000 * times.map(|it| it.mtime().unsigned_abs()).max().unwrap_or(0)
}

/// With [`Mode::Replace`], the caller has set aside what is replaced. Any other file stays, even if the backup's differs.
pub(super) fn put_in_place(
    folder: &Path,
    names: &[PathBuf],
    settings: &Path,
    mode: Mode,
) -> Result<Vec<String>, BackupError> {
    // A server that waits for its set-up starts as soon as there are settings, so they come last.
    let draft = (!settings.exists()).then(|| settings.with_extension("toml.new"));
    let mut written = Vec::new();
    let mut work = || {
        if let Some(draft) = &draft {
            home::remove(draft).map_err(at(draft))?;
            put(&folder.join(SETTINGS), draft, &mut written)?;
        }
        let config = Config {
            file: settings.to_owned(),
            ..dctrl_settings::load(draft.as_deref().unwrap_or(settings))?
        };
        for (from, to) in copies(folder, names, &config, mode == Mode::Replace)? {
            put(&from, &to, &mut written)?;
        }
        let has_data = names.iter().any(|name| name.starts_with(DATA));
        let has_moved =
            mode == Mode::Move && crate::moving::arrive(&config, &folder.join(MOVED)).is_some();
        let is_older = has_data && !has_moved;
        if is_older {
            Step::Restored.write(&config).map_err(at(&config.log.dir))?;
        }
        if let Some(mark) = config.vault_restored_marker() {
            home::write(&mark, "").map_err(at(&mark))?;
        }
        draft
            .iter()
            .try_for_each(|draft| fs::rename(draft, settings))
            .map_err(at(settings))?;
        Ok(left_to_do(
            &config,
            is_older.then(|| time_ms(folder, names)),
        ))
    };
    work().inspect_err(|_| written.iter().for_each(|path| drop(fs::remove_file(path))))
}

/// The source and destination of each file that does not exist yet.
fn copies(
    folder: &Path,
    names: &[PathBuf],
    config: &Config,
    keep_existing: bool,
) -> Result<Vec<(PathBuf, PathBuf)>, BackupError> {
    let mut locations = locations(config, Extent::Complete);
    locations.push((DATA, config.data.clone()));
    let destination = |name: &Path| {
        locations
            .iter()
            .filter(|(known, _)| *known != SETTINGS)
            .find_map(|(known, place)| {
                Some(
                    place
                        .components()
                        .chain(name.strip_prefix(known).ok()?.components())
                        .collect::<PathBuf>(),
                )
            })
    };
    let all = names
        .iter()
        .filter_map(|name| Some((folder.join(name), destination(name)?)));
    let (found, mut free): (Vec<(PathBuf, PathBuf)>, Vec<_>) = all.partition(|(_, to)| to.exists());
    let mut there = Vec::new();
    for (from, to) in found {
        if !keep_existing && sum_of(&from).map_err(at(&from))? != sum_of(&to).map_err(at(&to))? {
            there.push(to);
        }
    }
    there.extend(
        Disk::mark_of(&config.data)
            .exists()
            .then(|| config.data.clone()),
    );
    // Two settings may name the same file.
    free.sort_by(|one, other| one.1.cmp(&other.1));
    free.dedup_by(|one, other| one.1 == other.1);
    if there.is_empty() {
        Ok(free)
    } else {
        Err(BackupError::AlreadyExists(there))
    }
}

fn left_to_do(config: &Config, data_ms: Option<u64>) -> Vec<String> {
    let vault_key = match (&config.vault.file, &config.vault.key_file) {
        (Some(_), Some(key)) if !key.exists() => Some(format!(
            "Copy the vault's key to {} before you start the node: this kind of backup leaves it out.",
            key.display()
        )),
        (Some(_), None) => Some(
            "Once the node runs, open its vault with `dctrl-node vault unseal --restored`."
                .to_owned(),
        ),
        _ => None,
    };
    let url = config.pages_url();
    let all = [
        Some(t!("restore-old-server")),
        vault_key,
        (!url.is_empty()).then(|| t!("restore-address", url = url)),
        data_ms.map(|ms| t!("restore-enter-again", time = utc(ms))),
        config
            .lightning
            .folder
            .is_some()
            .then(|| t!("restore-lightning")),
    ];
    all.into_iter().flatten().collect()
}

/// Verifies the checksums of a backup folder, and returns the names of its files.
fn check(folder: &Path) -> Result<Vec<PathBuf>, BackupError> {
    let list = folder.join(SUMS);
    let sums = match fs::read_to_string(&list) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            return Err(BackupError::NoBackup(folder.to_owned()));
        }
        sums => sums.map_err(at(&list))?,
    };
    let (mut names, mut damaged) = (Vec::new(), Vec::new());
    for line in sums.lines() {
        let Some((sum, name)) = line.split_once("  ") else {
            damaged.push(format!("a line of {SUMS}"));
            continue;
        };
        let mut parts = Path::new(name).components();
        if !parts.all(|part| matches!(part, Component::Normal(_))) {
            damaged.push(format!("{name} is not in it"));
            continue;
        }
        match sum_of(&folder.join(name)) {
            Ok(found) if found == sum => names.push(name.into()),
            Ok(_) => damaged.push(format!("{name} has changed")),
            Err(error) => damaged.push(format!("{name}: {error}")),
        }
    }
    match damaged.is_empty() {
        true => Ok(names),
        false => Err(BackupError::Damaged(damaged)),
    }
}

fn sum_of(path: &Path) -> io::Result<String> {
    digest_of(File::open(path)?)
}

pub(super) fn digest_of(mut from: impl io::Read) -> io::Result<String> {
    let mut sum = Context::new(&SHA256);
    read_chunks(&mut from, |piece| {
        sum.update(piece);
        Ok(())
    })?;
    Ok(hex::encode(sum.finish()))
}

/// Copies a file, and gives the copy to the owner of its folder.
pub(super) fn put(from: &Path, to: &Path, written: &mut Vec<PathBuf>) -> Result<(), BackupError> {
    home::make_folder(home::folder_of(to)).map_err(at(to))?;
    let mut source = File::open(from).map_err(at(from))?;
    written.push(to.to_owned());
    write_new(to, |file| {
        read_chunks(&mut source, |piece| file.write_all(piece)).map(drop)
    })?;
    home::inherit_owner(to).map_err(at(to))
}
