//! Make the guest of `campaign lines`: QEMU, and a kernel with simulated GPIO lines.
//!
//! No kernel that Debian ships has both gpio-sim and both versions of the interface, so
//! a small one is compiled from Debian's source. QEMU is only unpacked: installing it
//! would remove the parts of another version that a machine may have.

use std::{
    fs::{self, Permissions},
    os::unix::fs::PermissionsExt,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, ensure};

use super::{Need, bitcoind::unpack, packages_of, stamped, update};
use crate::{
    command::{exists, output, say},
    project::Project,
};

/// The kernel is compiled anew when this changes.
const OPTIONS: &str = include_str!("guest.config");

const QEMU: [&str; 4] = [
    "qemu-system-x86",
    "qemu-system-common",
    "qemu-system-data",
    "seabios",
];

/// Starts the unpacked QEMU with its own libraries and firmware.
const STARTER: &str = r#"#!/bin/sh
usr="$(dirname "$0")/qemu-files/usr"
export LD_LIBRARY_PATH="$usr/lib/x86_64-linux-gnu:$usr/../lib/x86_64-linux-gnu"
export QEMU_MODULE_DIR="$usr/lib/x86_64-linux-gnu/qemu"
exec "$usr/bin/qemu-system-x86_64" -L "$usr/share/qemu" -L "$usr/share/seabios" "$@"
"#;

const NEEDS: [Need; 9] = [
    builds("bc"),
    builds("bison"),
    builds("flex"),
    builds("gcc"),
    builds("libelf-dev"),
    builds("make"),
    builds("xz-utils"),
    Need {
        package: "cpio",
        why: "packs the guest's files",
    },
    Need {
        package: "socat",
        why: "leads the guest to the nodes' ports",
    },
];

const fn builds(package: &'static str) -> Need {
    Need {
        package,
        why: "builds the guest's kernel",
    }
}

/// Makes sure that both are there; the folder of `kernel` and `qemu`.
///
/// # Errors
/// If the machine is no Debian on x86-64, or is offline.
pub(crate) fn install(project: &Project) -> Result<PathBuf> {
    ensure!(
        exists("apt-get") && std::env::consts::ARCH == "x86_64",
        "the guest is a PC that runs the programs of this machine: it takes a Debian on x86-64"
    );
    packages_of(&NEEDS)?;
    let home = project.cache.join("guest");
    if output(Command::new(home.join("qemu")).arg("--version")).is_err() {
        say("Fetching QEMU");
        with_scratch(&home, qemu)?;
    }
    if !stamped(&home.join("stamp"), OPTIONS) {
        say("Compiling the guest's kernel: about six minutes on two cores, and 2 GB meanwhile");
        with_scratch(&home, kernel)?;
        fs::write(home.join("stamp"), OPTIONS)?;
    }
    Ok(home)
}

fn with_scratch(home: &Path, make: fn(&Path, &Path) -> Result<()>) -> Result<()> {
    update()?;
    let scratch = home.join("scratch");
    empty(&scratch)?;
    let made = make(home, &scratch);
    fs::remove_dir_all(scratch)?;
    made
}

fn empty(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder)?;
    }
    Ok(fs::create_dir_all(folder)?)
}

fn fetch(packages: &[&str], scratch: &Path, files: &Path) -> Result<()> {
    output(
        Command::new("apt-get")
            .arg("download")
            .args(packages)
            .current_dir(scratch),
    )?;
    unpack(scratch, files)
}

fn qemu(home: &Path, scratch: &Path) -> Result<()> {
    let simulate = ["install", "--simulate", "--no-install-recommends"];
    let plan = output(Command::new("apt-get").args(simulate).args(QEMU))?;
    let missing = plan
        .lines()
        .filter_map(|line| line.strip_prefix("Inst ")?.split(' ').next());
    let packages: Vec<&str> = missing
        .filter(|one| !QEMU.contains(one))
        .chain(QEMU)
        .collect();
    let (files, starter) = (home.join("qemu-files"), home.join("qemu"));
    empty(&files)?;
    fetch(&packages, scratch, &files)?;
    fs::write(&starter, STARTER)?;
    fs::set_permissions(&starter, Permissions::from_mode(0o755))?;
    output(Command::new(starter).arg("--version")).map(drop)
}

fn kernel(home: &Path, scratch: &Path) -> Result<()> {
    let depends = output(Command::new("apt-cache").args(["depends", "linux-source"]))?;
    let package = depends
        .split_whitespace()
        .find(|word| word.starts_with("linux-source-"));
    let package = package.context("apt knows no linux-source")?;
    fetch(&[package], scratch, scratch)?;
    let archive = format!("usr/src/{package}.tar.xz");
    output(
        Command::new("tar")
            .args(["--extract", "--file", &archive])
            .current_dir(scratch),
    )?;

    let source = scratch.join(package);
    let make = |words: &[&str]| output(Command::new("make").args(words).current_dir(&source));
    make(&["tinyconfig"])?;
    let tiny = fs::read_to_string(source.join(".config"))?;
    fs::write(source.join("wanted.config"), tiny + OPTIONS)?;
    // Whatever our options make possible stays off.
    make(&["KCONFIG_ALLCONFIG=wanted.config", "allnoconfig"])?;
    let taken = fs::read_to_string(source.join(".config"))?;
    for option in OPTIONS.lines().filter(|line| line.starts_with("CONFIG")) {
        ensure!(
            taken.lines().any(|line| line == option),
            "{package} does not take {option}"
        );
    }
    make(&[
        &format!("--jobs={}", std::thread::available_parallelism()?),
        "bzImage",
    ])?;
    fs::copy(source.join("arch/x86/boot/bzImage"), home.join("kernel"))?;
    Ok(())
}
