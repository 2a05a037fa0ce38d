//! Fetch pcscd and a virtual reader, with which a test reads fobs by PC/SC.
//!
//! They are only unpacked, so that they do not become a service of the machine.

use std::path::PathBuf;

use anyhow::Result;

use super::{
    bitcoind::unpack,
    sandbox::{download, make},
};
use crate::project::Project;

const PACKAGES: [&str; 2] = ["pcscd", "vsmartcard-vpcd"];

/// Makes sure that they are there, and returns the folder with their files.
///
/// # Errors
/// If the machine is no Debian, or is offline.
pub(crate) fn install(project: &Project) -> Result<PathBuf> {
    let home = project.cache.join("pcscd");
    let files = home.join("files");
    make(&home, "pcscd", &PACKAGES.join(" "), |downloads| {
        download(&PACKAGES, downloads)?;
        unpack(downloads, &files)
    })?;
    Ok(files)
}
