//! What dpkg reads: name and version, what must be installed, scripts and checksums.

use std::{
    fs::{self, Permissions},
    os::unix::fs::PermissionsExt,
    path::Path,
    process::Command,
};

use anyhow::{Context, Result, ensure};

use super::{Contents, SOURCE, builder::Builder};
use crate::{command::output, project::Project};

/// What `--version` prints.
const NUMBER: &str = env!("CARGO_PKG_VERSION");

/// What dpkg runs when it installs, upgrades and removes.
const SCRIPTS: [&str; 3] = ["postinst", "prerm", "postrm"];

const EVERYTHING: &str = "members, dues, doors, tools and vending machines of a club
 DCTRL runs a hackerspace, co-op or club, alone or in a federation of clubs that
 need not trust each other. dctrl-node is the server, dctrl-agent controls a
 machine, door or tool, and dctrl is the command line.";

const AGENT: &str = "agent for one vending machine or door of DCTRL
 dctrl-agent runs on the computer in a machine or at a door, and obeys a
 federation of nodes elsewhere. dctrl-mdb connects it to an MDB bus.";

/// Which source is packed.
#[derive(Debug)]
pub(super) struct Version {
    /// The number of a release. Any other build adds its commit, so that it grows with each one.
    pub(super) text: String,
    /// Of the commit, seconds since 1970. All files get it, so that the same source gives
    /// the same package.
    pub(super) time: u64,
    /// As Debian's changelogs write it.
    pub(super) date: String,
}

impl Version {
    /// That of the checkout, which is a release if it has a `tag`.
    ///
    /// # Errors
    /// If git does not know it, or the tag names another version.
    pub(super) fn find(project: &Project, tag: Option<&str>) -> Result<Self> {
        let git = |format: &str| {
            let mut command = Command::new("git");
            command.current_dir(&project.root).env("TZ", "UTC");
            command.args(["log", "-1", "--date=format-local:%Y%m%d.%H%M%S", format]);
            output(&mut command).map(|text| text.trim().to_owned())
        };
        Ok(Self {
            text: text(tag, &git("--format=%cd.%h")?)?,
            time: git("--format=%ct")?.parse().context("git gives a time")?,
            date: git("--format=%cD")?,
        })
    }
}

fn text(tag: Option<&str>, commit: &str) -> Result<String> {
    let Some(tag) = tag else {
        return Ok(format!("{NUMBER}+{commit}"));
    };
    ensure!(
        tag.strip_prefix('v') == Some(NUMBER),
        "the tag is {tag}, but the version in Cargo.toml needs the tag v{NUMBER}"
    );
    Ok(NUMBER.to_owned())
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
Suggests: mosquitto, openssl, pcscd{more_fonts}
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_tag_of_this_version_makes_a_release() {
        assert_eq!(text(Some(&format!("v{NUMBER}")), "1.a").unwrap(), NUMBER);
        assert_eq!(text(None, "1.a").unwrap(), format!("{NUMBER}+1.a"));
        for tag in [NUMBER, "v0.1.0", "main"] {
            assert!(text(Some(tag), "1.a").is_err(), "{tag}");
        }
    }

    #[test]
    fn the_changelog_and_the_python_package_have_the_version_of_the_programs() {
        let read = |path| fs::read_to_string(Path::new("../..").join(path)).unwrap();
        let changelog = read("docs/changelog.md");
        let mut numbers = changelog
            .lines()
            .filter_map(|line| line.strip_prefix("## ")?.split(' ').next());
        assert_eq!(numbers.find(|it| *it != "Unreleased"), Some(NUMBER));
        assert!(read("proto/pyproject.toml").contains(&format!("\nversion = \"{NUMBER}\"\n")));
    }
}
