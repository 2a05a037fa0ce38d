//! Other people's programs, which system tests run DCTRL against.

use std::{path::PathBuf, process::Command};

use anyhow::{Result, bail};

use crate::{
    project::Project,
    setup::{self, python},
};

/// One such program.
struct Peer {
    /// A test that needs the program has this word in its name.
    word: &'static str,
    /// The environment variable that tells the test where the program is.
    variable: &'static str,
    program: Result<PathBuf>,
}

/// All of them, as far as they could be installed.
pub(super) struct Peers(Vec<Peer>);

impl Peers {
    /// Fetches those that are not in the cache folder yet.
    pub(super) fn install(project: &Project) -> Self {
        let bitcoind = setup::bitcoind::install(project).map(|it| it.bin);
        let all = [
            ("bitcoind", "DCTRL_BITCOIND", bitcoind),
            ("chromium", "DCTRL_AXE", setup::browser::install(project)),
            ("embit", "DCTRL_EMBIT", python::EMBIT.install(project)),
            (
                "electrumx",
                "DCTRL_ELECTRUMX",
                python::ELECTRUMX.install(project),
            ),
            (
                "javascript",
                "DCTRL_READERS",
                python::READERS.install(project),
            ),
            ("hwi", "DCTRL_HWI", python::HWI.install(project)),
            ("in_python", "DCTRL_GRPC", python::GRPC.install(project)),
            (
                "schemathesis",
                "DCTRL_SCHEMATHESIS",
                python::SCHEMATHESIS.install(project),
            ),
            (
                "electrum_derives",
                "DCTRL_ELECTRUM",
                setup::electrum::install(project),
            ),
            ("docker", "DCTRL_DOCKER", setup::sandbox::engine(project)),
            ("pcscd", "DCTRL_PCSCD", setup::pcscd::install(project)),
            ("qemu", "DCTRL_MICROVM", setup::sandbox::machine(project)),
            (
                "postgres",
                "DCTRL_POSTGRES",
                setup::postgres::install(project),
            ),
        ];
        let peer = |(word, variable, program)| Peer {
            word,
            variable,
            program,
        };
        Self(all.map(peer).into())
    }

    /// Tells a test where the programs are.
    ///
    /// # Errors
    /// If the test needs a program that could not be installed.
    pub(super) fn provide(&self, test: &str, command: &mut Command) -> Result<()> {
        for peer in &self.0 {
            match &peer.program {
                Ok(program) => drop(command.env(peer.variable, program)),
                Err(error) if test.contains(peer.word) => bail!("{error:#}"),
                Err(_) => {}
            }
        }
        Ok(())
    }
}
