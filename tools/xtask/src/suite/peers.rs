//! Other people's programs, which system tests run DCTRL against.

use std::{cell::OnceCell, path::PathBuf, process::Command};

use anyhow::{Result, bail};

use super::sizes::Size;
use crate::{
    project::Project,
    setup::{self, python},
};

type Install = fn(&Project) -> Result<PathBuf>;

/// For each program: a word in the names of the tests that need it, the environment variable that
/// tells a test where it is, and how it is fetched.
const PEERS: [(&str, &str, Install); 18] = [
    ("bitcoind", "DCTRL_BITCOIND", |it| {
        Ok(setup::bitcoind::install(it)?.bin)
    }),
    ("chromium", "DCTRL_AXE", setup::browser::install),
    ("embit", "DCTRL_EMBIT", |it| python::EMBIT.install(it)),
    ("electrumx", "DCTRL_ELECTRUMX", |it| {
        python::ELECTRUMX.install(it)
    }),
    ("javascript", "DCTRL_READERS", |it| {
        python::READERS.install(it)
    }),
    ("hwi", "DCTRL_HWI", |it| python::HWI.install(it)),
    ("in_python", "DCTRL_GRPC", |it| python::GRPC.install(it)),
    ("schemathesis", "DCTRL_SCHEMATHESIS", |it| {
        python::SCHEMATHESIS.install(it)
    }),
    (
        "electrum_derives",
        "DCTRL_ELECTRUM",
        setup::electrum::install,
    ),
    ("docker", "DCTRL_DOCKER", setup::sandbox::engine),
    ("mosquitto", "DCTRL_MOSQUITTO", setup::mosquitto::install),
    ("icalendar", "DCTRL_ICALENDAR", |it| {
        python::ICALENDAR.install(it)
    }),
    (
        "openid_client",
        "DCTRL_OPENID_CLIENT",
        setup::relying_parties::openid_client,
    ),
    ("pcscd", "DCTRL_PCSCD", setup::pcscd::install),
    ("qemu", "DCTRL_MICROVM", setup::sandbox::machine),
    ("postgres", "DCTRL_POSTGRES", setup::postgres::install),
    ("rclone", "DCTRL_RCLONE", setup::storage::s3),
    ("stripes_library", "DCTRL_STRIPE", |it| {
        python::STRIPE.install(it)
    }),
];

/// Fetches each program when the first test needs it.
pub(super) struct Peers<'a> {
    project: &'a Project,
    programs: [OnceCell<Result<PathBuf>>; PEERS.len()],
}

impl<'a> Peers<'a> {
    pub(super) fn new(project: &'a Project) -> Self {
        Self {
            project,
            programs: Default::default(),
        }
    }

    /// Tells a test where the programs are. A test of the standard run gets only those that it
    /// names, so that a newcomer does not wait for the others.
    ///
    /// # Errors
    /// If the test needs a program that could not be installed.
    pub(super) fn provide(&self, test: &str, command: &mut Command) -> Result<()> {
        // Stored folders run at the time when they were made.
        if test.contains("fixture::") {
            setup::needed_clock()?;
        }
        let is_standard = Size::Extended.of_check(test) == Size::Standard;
        for ((word, variable, install), program) in PEERS.iter().zip(&self.programs) {
            if is_standard && !test.contains(word) {
                continue;
            }
            match program.get_or_init(|| install(self.project)) {
                Ok(program) => drop(command.env(variable, program)),
                Err(error) if test.contains(word) => bail!("{error:#}"),
                Err(_) => {}
            }
        }
        Ok(())
    }
}
