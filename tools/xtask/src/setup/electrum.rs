//! Fetch Electrum, as a signer of payouts and a Lightning wallet that shares no line with ours.
//!
//! Debian's packages are downloaded with the machine's own apt, which checks
//! their signatures, and unpacked into one folder; what Electrum imports comes
//! into a Python environment of its own there. The machine stays as it is.

use std::{
    fs,
    os::unix::fs::PermissionsExt,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use anyhow::{Context, Result, ensure};

use super::{
    bitcoind::{download_unstable, unpack},
    python, stamped,
};
use crate::{
    command::{execute, exists, say},
    project::Project,
};

/// One version of Electrum.
struct Version {
    /// Its folder below the cache.
    name: &'static str,
    /// Packages of Debian 12.
    stable: &'static [&'static str],
    /// Packages of Debian's unstable suite, which have only Python in them.
    unstable: &'static [&'static str],
    /// What it imports, as pip names it.
    imports: &'static [&'static str],
}

/// Electrum 4.3. It does not run with newer versions of two of its imports.
const SIGNER: Version = Version {
    name: "electrum",
    stable: &["python3-electrum", "libsecp256k1-1"],
    unstable: &[],
    imports: &[
        "aiorpcx<0.23",
        "aiohttp",
        "aiohttp_socks",
        "attrs",
        "bitstring",
        "certifi",
        "dnspython",
        "protobuf<4",
        "cryptography",
    ],
};

/// The current Electrum, which opens channels with anchors as ldk-node does.
const WALLET: Version = Version {
    name: "electrum-lightning",
    stable: &["libsecp256k1-1"],
    unstable: &[
        "python3-electrum",
        "python3-electrum-ecc",
        "python3-electrum-aionostr",
    ],
    imports: &[
        "aiorpcx>=0.25,<0.26",
        "aiohttp",
        "aiohttp_socks",
        "attrs",
        "certifi",
        "dnspython",
        "jsonpatch",
        "cryptography",
    ],
};

/// Raise it when the way of unpacking changes: an older folder is made anew.
const STAMP: &str = "dctrl electrum 1\n";

/// Makes sure that there is a Python that can import Electrum; its path.
///
/// # Errors
/// If the machine is no Debian with Python, or is offline.
pub(crate) fn install(project: &Project) -> Result<PathBuf> {
    fetch(project, &SIGNER)
}

/// The same for the version that pays by Lightning.
///
/// # Errors
/// If the machine is no Debian with Python, or is offline.
pub(crate) fn install_wallet(project: &Project) -> Result<PathBuf> {
    fetch(project, &WALLET)
}

fn fetch(project: &Project, version: &Version) -> Result<PathBuf> {
    let home = project.cache.join(version.name);
    let stamp = home.join("stamp");
    let program = home.join("python");
    if stamped(&stamp, STAMP) {
        return Ok(program);
    }
    for needed in ["apt-get", "dpkg", "python3"] {
        ensure!(exists(needed), "{needed} is not here");
    }
    say("Fetching Electrum, an independent wallet");
    // A folder that a stopped run left half made is made anew.
    if home.exists() {
        fs::remove_dir_all(&home).with_context(|| format!("cannot clear {}", home.display()))?;
    }
    let (downloads, files) = (home.join("packages"), home.join("root"));
    fs::create_dir_all(&downloads)?;
    execute(
        Command::new("apt-get")
            .args(["download", "--quiet"])
            .args(version.stable)
            .current_dir(&downloads)
            .stdout(Stdio::null())
            .stderr(Stdio::null()),
    )
    .context("cannot download Electrum's packages: is this Debian 12, and online?")?;
    if !version.unstable.is_empty() {
        download_unstable(version.unstable, &downloads)?;
    }
    unpack(&downloads, &files)?;
    let environment = home.join("environment");
    python::environment(&environment, version.imports)?;
    wrapper(&files, &environment, &program)?;
    execute(
        Command::new(&program)
            .args(["-c", "import electrum.wallet"])
            .stdout(Stdio::null()),
    )
    .context("the Electrum that was fetched does not run")?;
    fs::remove_dir_all(&downloads)?;
    fs::write(&stamp, STAMP)?;
    say(&format!("Electrum is ready: {}", program.display()));
    Ok(program)
}

/// A small script that starts Python with the unpacked packages, and lets it keep their bytecode.
fn wrapper(files: &Path, environment: &Path, program: &Path) -> Result<()> {
    let modules = files.join("usr/lib/python3/dist-packages");
    let libraries = fs::read_dir(files.join("usr/lib"))?
        .filter_map(Result::ok)
        .map(|entry| entry.path())
        .find(|path| path.join("libsecp256k1.so.1").exists())
        .context("the unpacked packages have no libsecp256k1")?;
    let script = format!(
        "#!/bin/sh\nunset PYTHONDONTWRITEBYTECODE\n\
         PYTHONPATH='{}' LD_LIBRARY_PATH='{}' exec '{}' \"$@\"\n",
        modules.display(),
        libraries.display(),
        environment.join("bin/python").display()
    );
    fs::write(program, script)?;
    fs::set_permissions(program, fs::Permissions::from_mode(0o755))?;
    Ok(())
}
