//! Install what builds and runs programs for another architecture.

use std::{fs, path::Path, process::Command};

use anyhow::{Context, Result};

use super::{as_root, install, installed};
use crate::{
    architecture::Architecture,
    command::{execute, output, say},
};

/// Where the kernel is told which emulator runs which programs.
const BINFMT: &str = "/proc/sys/fs/binfmt_misc";

/// Where the standard library for another architecture comes from. Each needs its own compiler.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rust {
    Rustup,
    /// For a computer where rustup is missing or cannot download. This compiler is slower.
    Debian,
}

impl Rust {
    /// Makes cargo use this compiler.
    pub(crate) fn apply(self, cargo: &mut Command) {
        if self == Self::Debian {
            cargo.env("RUSTC", "/usr/bin/rustc");
        }
    }
}

/// Installs the compilers and libraries for that architecture, and QEMU.
///
/// # Errors
/// If this is not Debian, or `apt-get` fails.
pub(crate) fn tools(architecture: Architecture) -> Result<Rust> {
    let name = architecture.name();
    let mut rustup = Command::new("rustup");
    let rust = match output(rustup.args(["target", "add", architecture.triple()])) {
        Ok(_) => Rust::Rustup,
        Err(error) => {
            say(&format!("Using Debian's Rust for {name}: {error:#}"));
            Rust::Debian
        }
    };
    let mut needed = packages(architecture, rust);
    let installed = installed().context("building for another architecture needs Debian")?;
    needed.retain(|package| !installed.contains(package));
    if !needed.is_empty() {
        say(&format!(
            "Installing Debian packages to build for {name}: {}",
            needed.join(", ")
        ));
        execute(as_root("dpkg").args(["--add-architecture", name]))?;
        install(&Vec::from_iter(needed.iter().map(String::as_str)))?;
    }
    Ok(rust)
}

fn packages(architecture: Architecture, rust: Rust) -> Vec<String> {
    let foreign = |package| format!("{package}:{}", architecture.name());
    let prefix = architecture.tool("").replace('_', "-");
    // Under QEMU, programs do not find the cross compiler's own copy of libstdc++.
    let libraries = ["libpcsclite-dev", "libsodium-dev", "libstdc++6", "pkgconf"];
    let mut packages = Vec::from(libraries.map(foreign));
    packages.push(format!("g++-{}", prefix.trim_end_matches('-')));
    packages.push("qemu-user-static".to_owned());
    if rust == Rust::Debian {
        packages.extend([foreign("libstd-rust-web-dev"), "rustc-web".to_owned()]);
    }
    packages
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rust_of_debian_is_installed_and_used_only_in_place_of_rustup() {
        for (rust, expected) in [(Rust::Rustup, false), (Rust::Debian, true)] {
            let packages = packages(Architecture::Arm64, rust);
            let has = |name| packages.iter().any(|it| it == name);
            assert!(has("g++-aarch64-linux-gnu") && has("libsodium-dev:arm64"));
            assert!(has("libstdc++6:arm64"), "packing runs the programs");
            assert_eq!(has("rustc-web"), expected);
            assert_eq!(has("libstd-rust-web-dev:arm64"), expected);
            let mut cargo = Command::new("cargo");
            rust.apply(&mut cargo);
            assert_eq!(cargo.get_envs().any(|(name, _)| name == "RUSTC"), expected);
        }
    }
}
