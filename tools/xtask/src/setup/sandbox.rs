//! Fetch what sandboxs add-ons in tests: Docker Engine, and QEMU with a kernel.
//!
//! Installed, Docker would become a service of the machine and change its firewall. So Debian's
//! packages are only unpacked. `node/hosting/tests/hosting/fixtures` starts what is here.

use std::{
    fs::{self, Permissions},
    os::unix::fs::{PermissionsExt, symlink},
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, ensure};

use super::{bitcoind::unpack, is_root, stamped, update};
use crate::{
    command::{exists, output, say},
    project::Project,
};

const ENGINE: [&str; 6] = [
    "busybox-static",
    "containerd",
    "docker.io",
    "iptables",
    "runc",
    "tini",
];

const QEMU: [&str; 5] = [
    "busybox-static",
    "qemu-system-common",
    "qemu-system-data",
    "qemu-system-x86",
    "seabios",
];

/// Runs a command with the unpacked programs and libraries.
const WITH: &str = r#"#!/bin/sh
usr="$(dirname "$0")/files/usr"
lib="$usr/lib/$(uname -m)-linux-gnu"
export PATH="$usr/sbin:$usr/bin:$PATH:/usr/sbin:/sbin"
export LD_LIBRARY_PATH="$lib" XTABLES_LIBDIR="$lib/xtables"
exec "$@"
"#;

/// Starts the unpacked QEMU with its own libraries and firmware.
const STARTER: &str = r#"#!/bin/sh
usr="$(dirname "$0")/files/usr"
export LD_LIBRARY_PATH="$usr/lib/x86_64-linux-gnu:$usr/../lib/x86_64-linux-gnu"
export QEMU_MODULE_DIR="$usr/lib/x86_64-linux-gnu/qemu"
exec "$usr/bin/qemu-system-x86_64" -L "$usr/share/qemu" -L "$usr/share/seabios" "$@"
"#;

/// Makes sure that Docker Engine is there; the folder of `with` and `busybox`.
///
/// # Errors
/// If the machine is no Debian, is offline, or does not let us make namespaces.
pub(crate) fn engine(project: &Project) -> Result<PathBuf> {
    ensure!(is_root(), "only root can start Docker Engine");
    output(Command::new("unshare").args(["--net", "--mount", "--pid", "--fork", "true"]))
        .context("Docker Engine needs namespaces, and this machine gives none")?;
    let home = project.cache.join("docker");
    make(&home, "Docker Engine", WITH, |downloads| {
        let mut packages = ENGINE.to_vec();
        // From Debian 13 on the client is a package of its own.
        if depends("docker.io")?.contains("Recommends: docker-cli") {
            packages.push("docker-cli");
        }
        fetch(&packages, downloads, &home)?;
        symlink("xtables-nft-multi", home.join("files/usr/sbin/iptables"))?;
        script(&home.join("with"), WITH)?;
        output(Command::new(home.join("with")).args(["dockerd", "--version"])).map(drop)
    })?;
    Ok(home)
}

/// Makes sure that a micro-VM can be started; the folder of `qemu`, `kernel` and `busybox`.
///
/// # Errors
/// If the machine is no Debian on x86-64, or is offline.
pub(crate) fn machine(project: &Project) -> Result<PathBuf> {
    ensure!(
        std::env::consts::ARCH == "x86_64",
        "QEMU's microvm is a PC, and Debian's packages here are not"
    );
    let home = project.cache.join("microvm");
    make(&home, "QEMU and a kernel", STARTER, |downloads| {
        fetch(&QEMU, downloads, &home)?;
        kernel(&downloads.join("kernel"), &home)?;
        script(&home.join("qemu"), STARTER)?;
        output(Command::new(home.join("qemu")).arg("--version")).map(drop)
    })?;
    Ok(home)
}

/// Fills `home` anew, unless a run with this `stamp` came to its end.
pub(super) fn make(
    home: &Path,
    what: &str,
    stamp: &str,
    fill: impl Fn(&Path) -> Result<()>,
) -> Result<()> {
    if stamped(&home.join("stamp"), stamp) {
        return Ok(());
    }
    ensure!(
        exists("apt-get"),
        "apt-get, which fetches {what}, is not here"
    );
    say(&format!("Fetching {what}"));
    let downloads = home.join("packages");
    let attempt = || {
        if home.exists() {
            fs::remove_dir_all(home)?;
        }
        fill(&downloads)
    };
    if attempt().is_err() {
        // The lists of packages may be old, or missing.
        update()?;
        attempt().with_context(|| format!("cannot fetch {what}"))?;
    }
    fs::remove_dir_all(&downloads)?;
    Ok(fs::write(home.join("stamp"), stamp)?)
}

/// Unpacks `packages`, and what this machine lacks for them, into `files`.
fn fetch(packages: &[&str], downloads: &Path, home: &Path) -> Result<()> {
    let simulate = ["install", "--simulate", "--no-install-recommends"];
    let plan = output(Command::new("apt-get").args(simulate).args(packages))?;
    let missing = plan
        .lines()
        .filter_map(|line| line.strip_prefix("Inst ")?.split(' ').next())
        .filter(|one| !packages.contains(one));
    let all: Vec<&str> = missing.chain(packages.iter().copied()).collect();
    download(&all, downloads)?;
    unpack(downloads, &home.join("files"))?;
    let places = ["files/bin/busybox", "files/usr/bin/busybox"];
    let busybox = places.into_iter().find(|it| home.join(it).is_file());
    let busybox = busybox.context("busybox-static has no busybox")?;
    Ok(symlink(busybox, home.join("busybox"))?)
}

/// The kernel for clouds: of Debian's it unpacks itself fastest, and needs no module here.
fn kernel(downloads: &Path, home: &Path) -> Result<()> {
    let depends = depends("linux-image-cloud-amd64")?;
    let mut names = depends.split_whitespace().skip(1);
    let version = names.find_map(|name| name.strip_prefix("linux-image-"));
    let version = version.context("apt knows no kernel for clouds")?;
    download(&[&format!("linux-image-{version}")], downloads)?;
    let files = downloads.join("files");
    unpack(downloads, &files)?;
    let kernel = files.join(format!("boot/vmlinuz-{version}"));
    Ok(fs::rename(kernel, home.join("kernel"))?)
}

fn depends(package: &str) -> Result<String> {
    let mut ask = Command::new("apt-cache");
    output(ask.env("LC_ALL", "C").args(["depends", package]))
}

pub(super) fn download(packages: &[&str], downloads: &Path) -> Result<()> {
    fs::create_dir_all(downloads)?;
    let mut download = Command::new("apt-get");
    output(
        download
            .arg("download")
            .args(packages)
            .current_dir(downloads),
    )
    .map(drop)
}

pub(super) fn script(path: &Path, text: &str) -> Result<()> {
    fs::write(path, text)?;
    Ok(fs::set_permissions(path, Permissions::from_mode(0o755))?)
}
