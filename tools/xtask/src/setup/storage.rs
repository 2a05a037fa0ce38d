//! The servers that off-site backups are tested against.

use std::{
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Result, ensure};

use super::{Need, packages_of};
use crate::{
    command::{exists, output, say},
    project::Project,
};

/// Installs Apache's programs, without its service.
///
/// # Errors
/// If the package cannot be installed.
pub(crate) fn webdav() -> Result<()> {
    if !Path::new("/usr/sbin/apache2").exists() {
        packages_of(&[Need {
            package: "apache2-bin",
            why: "keeps backups by WebDAV",
        }])?;
    }
    Ok(())
}

/// Finds or fetches an rclone that can serve S3, which the one of Debian 12 cannot.
///
/// # Errors
/// If there is none, and it cannot be had from conda-forge.
pub(crate) fn s3(project: &Project) -> Result<PathBuf> {
    let home = project.cache.join("rclone");
    let fetched = home.join("bin/rclone");
    for program in [Path::new("rclone"), &fetched] {
        if output(Command::new(program).args(["serve", "s3", "--help"]))
            .is_ok_and(|help| help.contains("--auth-key"))
        {
            return Ok(program.to_owned());
        }
    }
    ensure!(
        exists("micromamba"),
        "this test needs rclone 1.65 or later, or micromamba to fetch it"
    );
    say("Fetching rclone, an S3 server");
    output(
        Command::new("micromamba")
            .args([
                "create",
                "--yes",
                "--channel",
                "conda-forge",
                "rclone>=1.65",
                "--prefix",
            ])
            .arg(home),
    )?;
    Ok(fetched)
}
