//! Put a backup in place.

use std::{
    fs::{self, File},
    io::{self, Write},
    os::unix::fs::{MetadataExt, chown},
    path::{Component, Path, PathBuf},
};

use dctrl_engine::disk::Disk;
use ring::digest::{Context, SHA256};

use super::{BackupError, DATA, SETTINGS, SUMS, at, make_folder, pieces, small, write_new};
use crate::config;

/// Puts a backup where the settings say. Where there are none yet, those of the backup are
/// taken. Nothing is overwritten; what is there already as it was may stay.
///
/// # Errors
/// If the backup is damaged, something is in its place, or the disk fails.
pub fn restore(folder: &Path, settings: &Path) -> Result<(), BackupError> {
    let files = check(folder)?;
    if !settings.exists() {
        put(&folder.join(SETTINGS), settings)?;
    }
    let config = config::load(settings)?;
    let small = small(settings, &config);
    let target = |name: &Path| match name.strip_prefix(DATA) {
        Ok(inside) => Some(config.data.join(inside)),
        Err(_) => {
            let known = small.iter().find(|(known, _)| Path::new(known) == name);
            known.map(|(_, target)| target.clone())
        }
    };
    let copies: Vec<(PathBuf, PathBuf)> = files
        .iter()
        .filter(|name| name.as_path() != Path::new(SETTINGS))
        .filter_map(|name| Some((folder.join(name), target(name)?)))
        .collect();
    let (found, free): (Vec<_>, Vec<_>) = copies.into_iter().partition(|(_, to)| to.exists());
    let mut there = Vec::new();
    for (from, to) in found {
        if sum_of(&from).map_err(at(&from))? != sum_of(&to).map_err(at(&to))? {
            there.push(to);
        }
    }
    if Disk::mark_of(&config.data).exists() {
        there.push(config.data.clone());
    }
    if !there.is_empty() {
        return Err(BackupError::There(there));
    }
    for (from, to) in free {
        put(&from, &to)?;
    }
    Ok(())
}

/// The names of a backup's files, all of which are as they were written.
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
    let mut sum = Context::new(&SHA256);
    pieces(&mut File::open(path)?, |piece| {
        sum.update(piece);
        Ok(())
    })?;
    Ok(hex::encode(sum.finish()))
}

/// Copies a file to a new place, where it belongs to whom its folder belongs.
fn put(from: &Path, to: &Path) -> Result<(), BackupError> {
    let folder = match to.parent() {
        Some(folder) if folder != Path::new("") => folder,
        _ => Path::new("."),
    };
    let made = !folder.exists();
    make_folder(folder)?;
    let above = folder.parent().unwrap_or(folder);
    if made {
        inherit(folder, above).map_err(at(folder))?;
    }
    let mut source = File::open(from).map_err(at(from))?;
    write_new(to, |file| {
        pieces(&mut source, |piece| file.write_all(piece)).map(drop)
    })?;
    inherit(to, folder).map_err(at(to))
}

fn inherit(path: &Path, from: &Path) -> io::Result<()> {
    let (own, other) = (fs::metadata(path)?, fs::metadata(from)?);
    if (own.uid(), own.gid()) == (other.uid(), other.gid()) {
        return Ok(());
    }
    match chown(path, Some(other.uid()), Some(other.gid())) {
        // Only the system's administrator can give files away.
        Err(error) if error.kind() == io::ErrorKind::PermissionDenied => Ok(()),
        given => given,
    }
}
