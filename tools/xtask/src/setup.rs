//! Install what a build needs: Debian packages, and RocksDB.
//!
//! Nothing missing means nothing printed and no network, and takes less than a second,
//! so every other command begins with this.

pub(crate) mod bitcoind;
pub(crate) mod browser;
pub(crate) mod cross;
pub(crate) mod electrum;
pub(crate) mod guest;
pub(crate) mod mail;
pub(crate) mod mosquitto;
mod npm;
pub(crate) mod papers;
pub(crate) mod pcscd;
pub(crate) mod podman;
pub(crate) mod postgres;
pub(crate) mod python;
pub(crate) mod released;
pub(crate) mod relying_parties;
pub(crate) mod rocksdb;
pub(crate) mod sandbox;
pub(crate) mod storage;

use std::{collections::BTreeSet, path::Path, process::Command};

use anyhow::{Context, Result, bail};

use crate::{
    command::{execute, exists, output, say},
    project::Project,
};

/// A package that the build needs, and why.
struct Need {
    package: &'static str,
    why: &'static str,
}

const NEEDS: [Need; 9] = [
    Need {
        package: "clang",
        why: "compiles RocksDB for development",
    },
    Need {
        package: "g++",
        why: "compiles RocksDB, the store of every node",
    },
    Need {
        package: "iproute2",
        why: "gives each node a network of its own in campaigns of faults",
    },
    Need {
        package: "libclang-dev",
        why: "generates the Rust bindings of RocksDB",
    },
    Need {
        package: "libpcsclite-dev",
        why: "lets the agent use PC/SC readers of fobs",
    },
    Need {
        package: "libsodium-dev",
        why: "encrypts ZeroMQ, which carries gossip and bus",
    },
    Need {
        package: "openssl",
        why: "signs with RSA for the tests, as a client would",
    },
    Need {
        package: "pkg-config",
        why: "finds native libraries",
    },
    Need {
        package: "python3-venv",
        why: "runs the programs of others that tests compare with, and checks our scripts",
    },
];

/// Makes this machine ready to build.
///
/// # Errors
/// If something cannot be installed or compiled.
pub(crate) fn prepare(project: &Project) -> Result<()> {
    packages()?;
    rocksdb::install(project)
}

/// Installs what is missing.
///
/// # Errors
/// If a package is missing and this is not Debian, or `apt-get` fails.
pub(crate) fn packages() -> Result<()> {
    packages_of(&NEEDS)
}

/// What gives a node a wrong clock. Without it the demo and `found` leave that out, and say so;
/// other journeys and the stored folders cannot do without.
const CLOCK: Need = Need {
    package: "libfaketime",
    why: "shows a process a wrong clock, for the demo's year of history and for tests",
};

/// Installs [`CLOCK`] where that can be done.
pub(crate) fn clock() {
    if let Err(error) = needed_clock() {
        say(&format!("all clocks will be right: {error:#}"));
    }
}

/// Installs [`CLOCK`].
///
/// # Errors
/// As [`packages`].
pub(crate) fn needed_clock() -> Result<()> {
    packages_of(&[CLOCK])
}

/// Installs what makes WebAssembly of C.
///
/// # Errors
/// As [`packages`].
pub(crate) fn compiler() -> Result<()> {
    packages_of(&["clang", "lld"].map(|package| Need {
        package,
        why: "builds the template of a price rule, on the journey `program`",
    }))
}

/// Installs `cwebp`.
///
/// # Errors
/// As [`packages`].
pub(crate) fn webp() -> Result<()> {
    packages_of(&[Need {
        package: "webp",
        why: "compresses the manual's screenshots",
    }])
}

/// Installs what makes and tries a package.
///
/// # Errors
/// As [`packages`].
pub(crate) fn package_tools() -> Result<()> {
    packages_of(&[
        Need {
            package: "dpkg-dev",
            why: "finds out which packages the programs need",
        },
        Need {
            package: "debootstrap",
            why: "makes a clean Debian to try the package in",
        },
        Need {
            package: "make",
            why: "builds the MDB driver",
        },
        Need {
            package: "systemd-container",
            why: "boots that Debian, to try the services",
        },
    ])
}

/// Installs those of `needs` that are missing.
fn packages_of(needs: &[Need]) -> Result<()> {
    if !exists("dpkg-query") {
        if has_native_parts() {
            return Ok(());
        }
        bail!(
            "this is not a Debian system, so install these by hand (Debian's names):\n{}",
            list(&needs.iter().collect::<Vec<_>>())
        );
    }
    let installed = installed()?;
    let missing: Vec<&Need> = needs
        .iter()
        .filter(|need| !installed.contains(need.package))
        .collect();
    if missing.is_empty() {
        return Ok(());
    }
    say("Installing Debian packages");
    eprintln!("{}", list(&missing));
    install(&missing.iter().map(|need| need.package).collect::<Vec<_>>())
}

fn list(needs: &[&Need]) -> String {
    needs
        .iter()
        .map(|need| format!("    {:14} {}", need.package, need.why))
        .collect::<Vec<_>>()
        .join("\n")
}

/// On another system the user may already have followed our advice: a C++
/// compiler and libsodium are what can be looked for cheaply.
fn has_native_parts() -> bool {
    exists("c++")
        && exists("pkg-config")
        && Command::new("pkg-config")
            .args(["--exists", "libsodium"])
            .status()
            .is_ok_and(|status| status.success())
}

/// Names of all packages that are installed. Those of another architecture end in it, as `libc6:arm64`.
fn installed() -> Result<BTreeSet<String>> {
    let format = "--showformat=${db:Status-Status} ${Package}:${Architecture}\n";
    let text = output(Command::new("dpkg-query").args(["--show", format]))?;
    let own = output(Command::new("dpkg").arg("--print-architecture"))?;
    Ok(parse_installed(&text, own.trim()))
}

fn parse_installed(text: &str, own: &str) -> BTreeSet<String> {
    text.lines()
        .filter_map(|line| line.strip_prefix("installed "))
        .map(|package| match package.split_once(':') {
            Some((name, architecture)) if [own, "all"].contains(&architecture) => name.to_owned(),
            _ => package.to_owned(),
        })
        .collect()
}

fn update() -> Result<()> {
    execute(apt_get().arg("update").arg("--quiet"))
        .context("apt-get update failed: is this machine online?")
}

fn install(packages: &[&str]) -> Result<()> {
    update()?;
    execute(
        apt_get()
            .args(["install", "--yes", "--quiet", "--no-install-recommends"])
            .args(packages),
    )
    .context("apt-get could not install what the build needs")
}

fn apt_get() -> Command {
    let mut command = as_root("apt-get");
    command.env("DEBIAN_FRONTEND", "noninteractive");
    command
}

/// A program, through `sudo` where we are not root.
fn as_root(program: &str) -> Command {
    let mut command = Command::new(if is_root() { program } else { "sudo" });
    command.args((!is_root()).then_some(program));
    command
}

/// Whether we may do everything.
pub(crate) fn is_root() -> bool {
    output(Command::new("id").arg("-u")).is_ok_and(|id| id.trim() == "0")
}

/// Whether `path` holds exactly `text`; what a stamp file is for.
fn stamped(path: &Path, text: &str) -> bool {
    std::fs::read_to_string(path).is_ok_and(|found| found == text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_package_that_was_removed_counts_as_missing() {
        let listed = "installed g++:amd64\nconfig-files pkg-config:amd64\ninstalled zsh:arm64\n";
        let found = parse_installed(listed, "amd64");
        assert!(found.contains("g++"));
        assert!(!found.contains("pkg-config"));
        assert!(!found.contains("zsh") && found.contains("zsh:arm64"));
    }

    #[test]
    fn the_advice_names_every_package_and_its_reason() {
        let text = list(&NEEDS.iter().collect::<Vec<_>>());
        for need in &NEEDS {
            assert!(text.contains(need.package) && text.contains(need.why));
        }
    }
}
