//! Install what builds and runs programs for another architecture.

use std::{fs, path::Path, process::Command};

use anyhow::{Context, Result};

use super::{as_root, install, installed};
use crate::{
    architecture::Architecture,
    command::{execute, say},
};

/// Where the kernel is told which emulator runs which programs.
const BINFMT: &str = "/proc/sys/fs/binfmt_misc";

/// Installs Debian's compilers, the libraries of that architecture, and QEMU.
///
/// # Errors
/// If this is not Debian, or `apt-get` fails.
pub(crate) fn tools(architecture: Architecture) -> Result<()> {
    let name = architecture.name();
    let compiler = architecture
        .tool("")
        .trim_end_matches('-')
        .replace('_', "-");
    let libraries = [
        "libpcsclite-dev",
        "libsodium-dev",
        "libstd-rust-web-dev",
        "pkgconf",
    ];
    let mut needed = libraries.map(|it| format!("{it}:{name}")).to_vec();
    needed.push(format!("g++-{compiler}"));
    needed.extend(["qemu-user-static", "rustc-web"].map(str::to_owned));
    let installed = installed().context("building for another architecture needs Debian")?;
    needed.retain(|package| !installed.contains(package));
    if needed.is_empty() {
        return Ok(());
    }
    say(&format!(
        "Installing Debian packages to build for {name}: {}",
        needed.join(", ")
    ));
    execute(as_root("dpkg").args(["--add-architecture", name]))?;
    install(&Vec::from_iter(needed.iter().map(String::as_str)))
}

/// Lets the kernel start programs of that architecture through QEMU. Debian's package has done
/// this already, unless the computer runs without systemd.
///
/// # Errors
/// If we are not root, or the kernel cannot do it.
pub(crate) fn emulation(architecture: Architecture) -> Result<()> {
    let (folder, name) = (
        Path::new(BINFMT),
        format!("qemu-{}", architecture.processor()),
    );
    if !folder.join("register").exists() {
        execute(Command::new("mount").args(["-t", "binfmt_misc", "binfmt_misc", BINFMT]))?;
    }
    if folder.join(&name).exists() {
        return Ok(());
    }
    let rule = fs::read_to_string(format!("/usr/lib/binfmt.d/{name}.conf"))?;
    fs::write(folder.join("register"), rule.trim())
        .context("the kernel does not let programs run under emulation")
}
