//! Fetches Mosquitto, the MQTT broker through which tests reach simulated plugs.
//!
//! It is only unpacked, so that it does not become a service of the machine.

use std::path::PathBuf;

use anyhow::Result;

use super::{
    bitcoind::unpack,
    sandbox::{download, make},
};
use crate::project::Project;

/// With the libraries that a minimal Debian 12 lacks.
const PACKAGES: [&str; 5] = ["mosquitto", "libdlt2", "libnsl2", "libtirpc3", "libwrap0"];

/// Makes sure that it is there, and returns the folder with its files.
///
/// # Errors
/// If the machine is no Debian, or is offline.
pub(crate) fn install(project: &Project) -> Result<PathBuf> {
    let home = project.cache.join("mosquitto");
    let files = home.join("files");
    make(&home, "mosquitto", &PACKAGES.join(" "), |downloads| {
        download(&PACKAGES, downloads)?;
        unpack(downloads, &files)
    })?;
    Ok(files)
}
