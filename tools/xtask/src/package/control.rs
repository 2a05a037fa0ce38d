//! What dpkg reads: name and version, what must be installed, scripts and checksums.

use std::{
    fs::{self, Permissions},
    os::unix::fs::PermissionsExt,
    path::Path,
    process::Command,
};

use anyhow::{Context, Result};

use super::{Contents, SOURCE, builder::Builder};
use crate::{command::output, project::Project};

/// What dpkg runs when it installs, upgrades and removes.
const SCRIPTS: [&str; 3] = ["postinst", "prerm", "postrm"];

const EVERYTHING: &str = "federation of bitcoin-paid vending machines
 Independent operators run machines together, without having to trust each other.
 dctrl-node is one operator's part of the federation, dctrl-agent moves one
 machine, and dctrl is the command line of members, staff, copayers and operators.";

const AGENT: &str = "agent for one vending machine or door of DCTRL
 dctrl-agent runs on the computer in a machine or at a door, and obeys a
 federation of nodes elsewhere. dctrl-mdb connects it to an MDB bus.";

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
pub(super) fn write(
    builder: &Builder<'_>,
    contents: Contents,
    root: &Path,
    version: &Version,
) -> Result<()> {
    let (project, architecture) = (builder.project, builder.architecture.name());
    let (depends, kib) = (depends(root, contents, architecture)?, kib(root)?);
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
    let (name, version) = (contents.name(), &version.text);
    let (other, description) = match contents {
        Contents::Everything => (Contents::Agent.name(), EVERYTHING),
        Contents::Agent => (Contents::Everything.name(), AGENT),
    };
    // Invoices need these for names in scripts that the built-in font lacks.
    let (fonts, more_fonts) = match contents {
        Contents::Everything => (", fonts-noto-core", ", fonts-noto-cjk"),
        Contents::Agent => ("", ""),
    };
    let control = format!(
        "Package: {name}
Version: {version}
Architecture: {architecture}
Maintainer: The DCTRL maintainers <dctrl@localhost>
Installed-Size: {kib}
Depends: {depends}, adduser
Recommends: chrony | time-daemon{fonts}
Suggests: mosquitto, pcscd{more_fonts}
Conflicts: {other}
Replaces: {other}
Section: net
Priority: optional
Description: {description}
"
    );
    fs::write(folder.join("control"), control)?;
    Ok(())
}

/// The packages of the libraries that the programs load.
fn depends(root: &Path, contents: Contents, architecture: &str) -> Result<String> {
    // The tool wants to be in the source of a package.
    let source = root.with_file_name("source");
    fs::create_dir_all(source.join("debian"))?;
    let control = "Source: dctrl\n\nPackage: dctrl\nArchitecture: any\n";
    fs::write(source.join("debian/control"), control)?;
    let programs = contents
        .programs()
        .iter()
        .map(|name| root.join("usr/bin").join(name));
    let text = output(
        Command::new("dpkg-architecture")
            .args([
                "--host-arch",
                architecture,
                "--command",
                "dpkg-shlibdeps",
                "-O",
            ])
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
