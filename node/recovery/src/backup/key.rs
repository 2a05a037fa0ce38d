//! The recovery key, and whether the operator has it on paper.

use std::{fs, io, path::PathBuf};

use dctrl_auth::key_code;
use dctrl_settings::{Config, home};
use dctrl_vault::Secret;
use ring::digest::{SHA256, digest};

use super::{BackupError, at};

pub(crate) fn file(config: &Config) -> PathBuf {
    config.key.with_file_name("backup.key")
}

/// Has the fingerprint of the key that the operator has last written down or typed.
pub(super) fn paper_file(config: &Config) -> PathBuf {
    config.key.with_file_name("backup.key.paper")
}

fn hashed(key: &Secret) -> String {
    let text = format!("dctrl/recovery-key/1\0{}", key_code::typed(key.expose()));
    hex::encode(digest(&SHA256, text.as_bytes()))
}

/// Stands in a backup's name, and tells which key opens it.
pub(super) fn fingerprint(key: &Secret) -> String {
    hashed(key)[..8].to_owned()
}

/// The key that is on this server, if there is one.
pub fn stored(config: &Config) -> Option<Secret> {
    Some(fs::read_to_string(file(config)).ok()?.trim().into())
}

/// The key that opens this node's backups. It is made if there is none.
pub fn recovery_key(config: &Config) -> Result<Secret, BackupError> {
    let file = file(config);
    if !file.exists() {
        replace(config).map_err(at(&file))?;
    }
    Ok(fs::read_to_string(&file).map_err(at(&file))?.trim().into())
}

/// Makes a new key for all later backups.
pub fn replace(config: &Config) -> io::Result<()> {
    let groups = Vec::from_iter(dctrl_auth::random::<16>().chunks(2).map(hex::encode_upper));
    home::write(&file(config), groups.join("-") + "\n")
}

/// Whether this is the server's key. If so, it notes that the operator has it.
pub fn confirm(config: &Config, typed: &Secret) -> io::Result<bool> {
    if stored(config).is_none_or(|own| hashed(&own) != hashed(typed)) {
        return Ok(false);
    }
    home::write(&paper_file(config), fingerprint(typed)).map(|()| true)
}

/// Has the overview ask for the paper again. Until then, backups under other keys are kept.
pub fn doubt(config: &Config) -> io::Result<()> {
    home::remove(&paper_file(config))
}

/// Whether the operator's key opens new backups.
pub fn is_on_paper(config: &Config) -> bool {
    stored(config)
        .is_some_and(|key| fs::read_to_string(paper_file(config)).ok() == Some(fingerprint(&key)))
}
