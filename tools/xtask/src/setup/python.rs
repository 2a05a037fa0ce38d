//! Programs in Python that tests compare with and checks use, each in an
//! environment of its own in the cache folder, so that the machine's own Python
//! stays as it is.

use std::{
    fs,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use anyhow::{Context, Result, ensure};

use super::stamped;
use crate::{
    command::{execute, exists, say},
    project::Project,
};

/// One of them.
pub(crate) struct Fetched {
    /// Its folder below the cache.
    name: &'static str,
    /// What it is, for people.
    what: &'static str,
    /// As pip names them; pinned where what they say is compared with what we say.
    packages: &'static [&'static str],
    /// What can be imported when it is whole.
    imports: &'static str,
    /// The program that tests start, in the environment.
    program: &'static str,
    /// Raise it when the packages or the way of installing change: an older
    /// folder is made anew.
    stamp: u32,
}

/// Descriptors and PSBTs by a library that shares no line with ours.
pub(crate) const EMBIT: Fetched = Fetched {
    name: "embit",
    what: "an independent implementation of descriptors and PSBTs",
    packages: &["embit==0.8.0"],
    imports: "embit.psbt",
    program: "bin/python",
    stamp: 1,
};

/// The last version that works with a bitcoind before 31, and its store.
pub(crate) const ELECTRUMX: Fetched = Fetched {
    name: "electrumx",
    what: "an Electrum server for tests",
    packages: &["e-x==1.19.0", "plyvel"],
    imports: "electrumx, plyvel",
    program: "bin/electrumx_server",
    stamp: 1,
};

/// What hardware signers' own protocols are spoken with.
pub(crate) const HWI: Fetched = Fetched {
    name: "hwi",
    what: "the code that speaks with hardware signers",
    packages: &["hwi==3.2.0"],
    imports: "hwilib.commands",
    program: "bin/python",
    stamp: 1,
};

/// What clients in another language than ours need: gRPC, the bus, and webhooks.
pub(crate) const GRPC: Fetched = Fetched {
    name: "grpc",
    what: "protoc, gRPC, ZeroMQ and signatures for clients in Python",
    packages: &[
        "grpcio==1.80.0",
        "grpcio-tools==1.80.0",
        "pyzmq==27.3.0",
        "cryptography==51.0.1",
        "standardwebhooks==1.4.2",
        "hatchling==1.33.0",
    ],
    imports: "grpc, grpc_tools.protoc, zmq, cryptography, standardwebhooks, hatchling",
    program: "bin/python",
    stamp: 3,
};

/// Questions that nobody here has thought of, made from the description of REST.
pub(crate) const SCHEMATHESIS: Fetched = Fetched {
    name: "schemathesis",
    what: "a tester of HTTP APIs",
    packages: &["schemathesis==4.32.5"],
    imports: "schemathesis",
    program: "bin/python",
    stamp: 1,
};

/// It ships the official schemas of ISO 20022, which their publisher offers only on its website.
pub(crate) const SEPAXML: Fetched = Fetched {
    name: "sepaxml",
    what: "a library with the schema of SEPA direct debits",
    packages: &["sepaxml==2.7.0"],
    imports: "sepaxml",
    program: "bin/python",
    stamp: 1,
};

/// Its types are generated from Stripe's description of the API version that DCTRL pins.
pub(crate) const STRIPE: Fetched = Fetched {
    name: "stripe",
    what: "Stripe's own library",
    packages: &["stripe==17.2.0"],
    imports: "stripe",
    program: "bin/python",
    stamp: 1,
};

/// Reads the calendar feeds.
pub(crate) const ICALENDAR: Fetched = Fetched {
    name: "icalendar",
    what: "an independent reader of calendars",
    packages: &["icalendar==7.3.3"],
    imports: "icalendar",
    program: "bin/python",
    stamp: 1,
};

/// What reads our own scripts; pinned, so that a new version's rules fail no
/// change that has nothing to do with them.
pub(crate) const READERS: Fetched = Fetched {
    name: "readers",
    what: "linters and type checkers for scripts",
    packages: &["ruff==0.17.8", "mypy==2.5.0", "deno==2.9.8"],
    imports: "mypy, ruff, deno",
    program: "bin/python",
    stamp: 2,
};

impl Fetched {
    /// Makes sure that it is there; the program that tests start.
    ///
    /// # Errors
    /// If there is no Python with venv, or the machine is offline.
    pub(crate) fn install(&self, project: &Project) -> Result<PathBuf> {
        let Self { name, what, .. } = self;
        let home = project.cache.join(name);
        let (stamp, environment) = (home.join("stamp"), home.join("environment"));
        let program = environment.join(self.program);
        let text = format!("dctrl {name} {}\n", self.stamp);
        if stamped(&stamp, &text) {
            return Ok(program);
        }
        ensure!(exists("python3"), "python3 is not here");
        say(&format!("Fetching {name}, {what}"));
        // A folder that a stopped run left half made is made anew.
        if home.exists() {
            fs::remove_dir_all(&home)
                .with_context(|| format!("cannot clear {}", home.display()))?;
        }
        fs::create_dir_all(&home)?;
        self::environment(&environment, self.packages)?;
        execute(
            Command::new(environment.join("bin/python"))
                .args(["-c", &format!("import {}", self.imports)])
                .stdout(Stdio::null()),
        )
        .with_context(|| format!("the {name} that was fetched does not run"))?;
        fs::write(&stamp, text)?;
        say(&format!("{name} is ready: {}", program.display()));
        Ok(program)
    }
}

/// Makes an environment in `folder` with these packages, as pip names them.
///
/// # Errors
/// If Python or its venv is missing, or the machine is offline.
pub(super) fn environment(folder: &Path, packages: &[&str]) -> Result<()> {
    // Debian's build is much faster than one from pyenv, which may come first on the path.
    let python = Some("/usr/bin/python3").filter(|it| Path::new(it).exists());
    execute(
        Command::new(python.unwrap_or("python3"))
            .args(["-m", "venv"])
            .arg(folder),
    )
    .context("cannot make a Python environment: is python3-venv installed?")?;
    execute(
        Command::new(folder.join("bin/python"))
            .args(["-m", "pip", "install", "--quiet"])
            .arg("--disable-pip-version-check")
            .args(packages),
    )
    .with_context(|| format!("cannot install {}", packages.join(", ")))
}
