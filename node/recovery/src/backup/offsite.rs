//! Copies backups to storage outside this server, and reads each copy back.

use std::{
    fs::{self, File},
    io::{Read, Write},
    path::{Path, PathBuf},
};

use anyhow::{Result, ensure};
use dctrl_settings::{Config, home};
use dctrl_ui::t;

use super::{
    restore::digest_of,
    rotation::{self, Name},
    storage::Storage,
};

/// Where the vault has the storage's password.
pub const PASSWORD: &str = "backup/password";

/// Has the storage's address and the name of the last verified copy.
fn record(config: &Config) -> PathBuf {
    config.log.dir.join("last-offsite-backup")
}

pub(super) fn last(config: &Config) -> Option<Name> {
    let text = fs::read_to_string(record(config)).ok()?;
    Name::parse(
        text.strip_prefix(config.backup.url.as_deref()?)?
            .strip_prefix('\n')?,
    )
}

/// The time of the newest backup that has a verified copy.
pub fn last_ms(config: &Config) -> Option<u64> {
    last(config).map(|it| it.time_ms)
}

/// Whether one failed disk would take the data and every backup.
pub fn is_missing(config: &Config) -> bool {
    let is_here = |folder: PathBuf| super::is_on_data_disk(config, &folder);
    is_here(config.backup_folder())
        && Storage::of(config).is_none_or(|it| it.folder().is_some_and(is_here))
}

fn put_verified(storage: &Storage, name: &str, file: &Path) -> Result<Vec<String>> {
    // A refusal is easier to read here than in the middle of an upload.
    let was_there = storage.list()?.iter().any(|it| it == name);
    let (expected, length) = (digest_of(File::open(file)?)?, fs::metadata(file)?.len());
    let is_intact = || anyhow::Ok(digest_of(storage.get(name)?.take(length + 1))? == expected);
    if !was_there || !is_intact()? {
        let copied = storage.put(name, file).and_then(|()| is_intact());
        if !matches!(copied, Ok(true)) {
            // Rotation would otherwise count it as a good one.
            drop(storage.delete(name));
        }
        ensure!(copied?, t!("storage-copy-differs"));
    }
    let files = storage.list()?;
    ensure!(
        files.iter().any(|it| it == name),
        t!("storage-copy-differs")
    );
    Ok(files)
}

/// Writes, reads, lists and deletes a small file.
pub fn test(storage: &Storage) -> Result<()> {
    let name = format!("dctrl-test-{}", hex::encode(dctrl_auth::random::<4>()));
    let mut file = tempfile::NamedTempFile::new()?;
    file.write_all(&dctrl_auth::random::<32>())?;
    storage.create()?;
    put_verified(storage, &name, file.path())?;
    storage.delete(&name)
}

/// Copies a backup, and rotates the older copies once it is verified.
pub(super) fn copy(config: &Config, storage: &Storage, backup: &Path) -> Result<()> {
    let name = backup.file_name().unwrap_or_default().to_string_lossy();
    // It may have been damaged on this disk since it was written.
    super::archive::read(backup, &super::recovery_key(config)?, |_| Ok(()))?;
    let files = put_verified(storage, &name, backup)?;
    for old in rotation::obsolete(config, &files, &name) {
        storage.delete(&old.text)?;
    }
    Ok(home::write(
        &record(config),
        format!("{}\n{name}", storage.url),
    )?)
}
