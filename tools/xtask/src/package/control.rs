//! What dpkg reads: name and version, what must be installed, scripts and checksums.

use std::{
    fs::{self, Permissions},
    os::unix::fs::PermissionsExt,
    path::Path,
    process::Command,
};

use anyhow::{Context, Result};

use super::{PROGRAMS, SOURCE};
use crate::{command::output, project::Project};

/// What dpkg runs when it installs, upgrades and removes.
const SCRIPTS: [&str; 3] = ["postinst", "prerm", "postrm"];

/// Which source is packed.
#[derive(Debug)]
pub(super) struct Version {
    /// Grows with each commit.
    pub(super) text: String,
    /// Of the commit, seconds since 1970. All files get it, so that the same source gives
    /// the same package.
    pub(super) time: u64,
    /// As Debian's changelogs write it.
    pub(super) date: String,
}

impl Version {
    /// That of the checkout.
    ///
    /// # Errors
    /// If git does not know it.
    pub(super) fn find(project: &Project) -> Result<Self> {
        let git = |format: &str| {
            let mut command = Command::new("git");
            command.current_dir(&project.root).env("TZ", "UTC");
            command.args(["log", "-1", "--date=format-local:%Y%m%d.%H%M%S", format]);
            output(&mut command).map(|text| text.trim().to_owned())
        };
        let (released, commit) = (env!("CARGO_PKG_VERSION"), git("--format=%cd.%h")?);
        Ok(Self {
            text: format!("{released}+{commit}"),
            time: git("--format=%ct")?.parse().context("git gives a time")?,
            date: git("--format=%cD")?,
        })
    }
}

/// Writes the folder `DEBIAN` of a tree that is complete otherwise.
///
/// # Errors
/// If a tool of dpkg refuses.
pub(super) fn write(project: &Project, root: &Path, version: &Version) -> Result<()> {
    let (depends, kib) = (depends(root)?, kib(root)?);
    let sums = output(
        Command::new("sh")
            .args(["-c", "find * -type f -print0 | sort -z | xargs -0 md5sum"])
            .current_dir(root),
    )?;
    let folder = root.join("DEBIAN");
    fs::create_dir(&folder)?;
    for name in SCRIPTS {
        fs::copy(project.root.join(SOURCE).join(name), folder.join(name))?;
        fs::set_permissions(folder.join(name), Permissions::from_mode(0o755))?;
    }
    fs::write(folder.join("md5sums"), sums)?;
    let (version, architecture) = (&version.text, architecture()?);
    let control = format!(
        "Package: dctrl
Version: {version}
Architecture: {architecture}
Maintainer: The DCTRL maintainers <dctrl@localhost>
Installed-Size: {kib}
Depends: {depends}, adduser
Recommends: chrony | time-daemon
Section: net
Priority: optional
Description: federation of bitcoin-paid vending machines
 Independent operators run machines together, without having to trust each other.
 dctrl-node is one operator's part of the federation, dctrl-agent moves one
 machine, and dctrl is the command line of members, staff, copayers and operators.
"
    );
    fs::write(folder.join("control"), control)?;
    Ok(())
}

/// That of this machine, for which cargo has built.
///
/// # Errors
/// If dpkg does not report it.
pub(super) fn architecture() -> Result<String> {
    let text = output(Command::new("dpkg").arg("--print-architecture"))?;
    Ok(text.trim().to_owned())
}

/// The packages of the libraries that the programs load.
fn depends(root: &Path) -> Result<String> {
    // The tool wants to be in the source of a package.
    let source = root.with_file_name("source");
    fs::create_dir_all(source.join("debian"))?;
    let control = "Source: dctrl\n\nPackage: dctrl\nArchitecture: any\n";
    fs::write(source.join("debian/control"), control)?;
    let programs = PROGRAMS.map(|name| root.join("usr/bin").join(name));
    let text = output(
        Command::new("dpkg-shlibdeps")
            .arg("-O")
            .args(programs)
            .current_dir(&source),
    )?;
    fs::remove_dir_all(&source)?;
    let depends = text.trim().strip_prefix("shlibs:Depends=");
    Ok(depends.context("dpkg-shlibdeps gives names")?.to_owned())
}

fn kib(root: &Path) -> Result<String> {
    let text = output(
        Command::new("du")
            .args(["--summarize", "--block-size=1K"])
            .arg(root),
    )?;
    let kib = text.split_whitespace().next();
    Ok(kib.context("du gives a size")?.to_owned())
}
