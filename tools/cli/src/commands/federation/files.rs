//! Files of an operator's folder: keys are made once and never written over,
//! and what people may have changed stays.

use std::path::Path;

use anyhow::Context;
use dctrl_auth::Identity;
use dctrl_host::files::Replacement;

use crate::{context::load_identity, failure::Failure};

/// How a file for people is written.
const WRITTEN: Replacement = Replacement::new([
    "founding.half_written",
    "founding.written",
    "founding.synced",
    "founding.named",
]);

/// The keys in a file, which is made if there is none.
///
/// # Errors
/// What is there is no key file of ours, or the disk refuses.
pub(super) fn keys(file: &Path) -> Result<Identity, Failure> {
    if file.exists() {
        return load_identity(file);
    }
    folder_of(file)?;
    let identity = Identity::generate().map_err(anyhow::Error::from)?;
    identity.save(file).map_err(anyhow::Error::from)?;
    Ok(identity)
}

/// Writes a file, also over an older one.
///
/// # Errors
/// The disk refuses.
pub(super) fn write(file: &Path, text: &str) -> Result<(), Failure> {
    folder_of(file)?;
    let written = WRITTEN.write(file, text.as_bytes());
    Ok(written.with_context(|| format!("cannot write {}", file.display()))?)
}

/// Writes a file if there is none; whether it did.
///
/// # Errors
/// The disk refuses.
pub(super) fn write_first(file: &Path, text: &str) -> Result<bool, Failure> {
    if file.exists() {
        return Ok(false);
    }
    write(file, text).map(|()| true)
}

fn folder_of(file: &Path) -> Result<(), Failure> {
    let Some(folder) = file.parent() else {
        return Ok(());
    };
    let made = std::fs::create_dir_all(folder);
    Ok(made.with_context(|| format!("cannot make {}", folder.display()))?)
}
