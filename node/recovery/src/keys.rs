//! The files beside a node's key, through which it changes that key and stays the same server.

use std::{
    fs,
    path::{Path, PathBuf},
};

use dctrl_auth::Identity;
use dctrl_settings::{Config, home};

/// The key that the node has proposed as its next.
pub fn proposed(config: &Config) -> PathBuf {
    config.key.with_added_extension("new")
}

/// The key that it had before the present one.
pub fn former(config: &Config) -> PathBuf {
    config.key.with_added_extension("former")
}

pub(crate) fn first_file(key: &Path) -> PathBuf {
    key.with_added_extension("first")
}

/// The first public key of the server that has this key file. Its backups and containers go by that.
pub fn first(key: &Path) -> Option<[u8; 32]> {
    let noted = fs::read(first_file(key))
        .ok()
        .and_then(|it| hex::FromHex::from_hex(it).ok());
    noted.or_else(|| Some(Identity::load(key).ok()?.public_key()))
}

/// Takes the key in `from`, and keeps the present one in `aside`. It may be cut off and repeated.
pub(crate) fn exchange(config: &Config, from: &Path, aside: &Path) -> anyhow::Result<()> {
    if !from.exists() {
        return Ok(());
    }
    let next = Identity::load(from)?;
    if let Some(first) = first(&config.key) {
        home::write(&first_file(&config.key), hex::encode(first))?;
    }
    if let Some(own) = Identity::load(&config.key)
        .ok()
        .filter(|it| it.public_key() != next.public_key())
    {
        home::save_key(&own, aside)?;
    }
    home::save_key(&next, &config.key)?;
    Ok(home::remove(from)?)
}
