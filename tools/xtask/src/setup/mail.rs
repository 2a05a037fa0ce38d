//! Fetch Exim, the mail server of journeys.
//!
//! Installed, it would become the machine's mail system. So Debian's package is only unpacked,
//! and one program of it is kept, without its right to become root.

use std::{
    fs::{self, Permissions},
    os::unix::fs::PermissionsExt,
    path::PathBuf,
    process::Command,
};

use anyhow::{Context, Result, ensure};

use super::{Need, bitcoind::unpack, packages_of, update};
use crate::{
    command::{exists, output, say},
    project::Project,
};

const PACKAGE: &str = "exim4-daemon-light";

/// Beyond what every Debian has.
const NEEDS: [Need; 4] = [
    linked("libgnutls-dane0"),
    linked("libidn12"),
    linked("libnsl2"),
    Need {
        package: "libnss-wrapper",
        why: "gives Exim its user without adding one to the machine",
    },
];

const fn linked(package: &'static str) -> Need {
    Need {
        package,
        why: "is linked by Exim, the mail server of journeys",
    }
}

/// Makes sure that it is there; its program.
///
/// # Errors
/// If the machine is no Debian, or is offline.
pub(crate) fn install(project: &Project) -> Result<PathBuf> {
    ensure!(
        exists("apt-get"),
        "apt-get, which fetches Exim, is not here"
    );
    packages_of(&NEEDS)?;
    let home = project.cache.join("mail");
    let program = home.join("exim4");
    if program.is_file() {
        return Ok(program);
    }
    say("Fetching Exim, a mail server");
    // A folder that a stopped run left half made is made anew.
    if home.exists() {
        fs::remove_dir_all(&home)?;
    }
    let (downloads, files) = (home.join("packages"), home.join("packages/root"));
    fs::create_dir_all(&downloads)?;
    // Nobody else may reach the program while it is setuid.
    fs::set_permissions(&downloads, Permissions::from_mode(0o700))?;
    let mut download = Command::new("apt-get");
    download.args(["download", PACKAGE]).current_dir(&downloads);
    if output(&mut download).is_err() {
        // The lists of packages may be old, or missing.
        update()?;
        output(&mut download).context("cannot download Exim")?;
    }
    unpack(&downloads, &files)?;
    let unpacked = files.join("usr/sbin/exim4");
    fs::set_permissions(&unpacked, Permissions::from_mode(0o755))?;
    fs::rename(unpacked, &program)?;
    fs::remove_dir_all(downloads)?;
    say(&format!("Exim is ready: {}", program.display()));
    Ok(program)
}
