//! Builds what is packed, for this computer or for another architecture.

use std::{
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Result, ensure};

use crate::{
    architecture::Architecture,
    build::{self, Driver, PRODUCT, Profile},
    command::{execute, output, say},
    project::Project,
    setup,
};

/// The tests that replay what each release has recorded, and compare every digest.
const HISTORIES: [&str; 2] = [
    "switch::a_switch_makes_of_every_old_state",
    "released::replay::blocks_of",
];

/// One build.
pub(super) struct Builder<'a> {
    pub(super) project: &'a Project,
    pub(super) architecture: Architecture,
    pub(super) profile: Profile,
}

impl Builder<'_> {
    /// The folder of its programs.
    pub(super) fn programs(&self) -> PathBuf {
        if !self.architecture.is_foreign() {
            return build::programs(self.project, self.profile);
        }
        let folder = self.project.target.join(self.architecture.triple());
        folder.join(self.profile.folder())
    }

    /// Builds the programs. With `for_trial`, it also builds the one that plays a customer, and the
    /// tests that replay the histories.
    ///
    /// # Errors
    /// If a preparation or the build fails.
    pub(super) fn build(&self, for_trial: bool) -> Result<()> {
        let mut cargo = self.cargo("build")?;
        if self.architecture.runs_nodes() {
            cargo.arg("--workspace").args(PRODUCT);
            if for_trial {
                cargo.args(["--bin", Driver::Testnet.name()]);
            }
        } else {
            cargo.args(["--package", "dctrl-agent"]);
        }
        say(&format!("Building for {}", self.architecture.name()));
        execute(&mut cargo)?;
        if for_trial && self.replays_histories() {
            execute(self.ledger_tests()?.arg("--no-run"))?;
        }
        self.mdb_driver(&self.programs())
    }

    /// Whether the trial replays the histories. On this computer's processor, the tests do that.
    pub(super) fn replays_histories(&self) -> bool {
        self.architecture.is_foreign() && self.architecture.runs_nodes()
    }

    fn ledger_tests(&self) -> Result<Command> {
        let mut cargo = self.cargo("test")?;
        cargo.args(["--workspace", "--test", "ledger"]);
        Ok(cargo)
    }

    fn mdb_driver(&self, folder: &Path) -> Result<()> {
        let mut make = Command::new("make");
        make.args(["--silent", "--directory", "machine-agent/driver/mdb"])
            .arg(format!("CC={}", self.architecture.tool("gcc")))
            .arg(format!("OUT={}", folder.display()));
        execute(make.current_dir(&self.project.root))
    }

    /// Replays the recorded histories of every release. A node of this architecture then computes
    /// the same digests as the others. Returns the number of tests.
    ///
    /// # Errors
    /// If a digest differs.
    pub(super) fn replay_histories(&self) -> Result<usize> {
        let mut cargo = self.ledger_tests()?;
        say("Replaying the recorded histories");
        let said = output(cargo.arg("--").args(HISTORIES).stderr(std::io::stderr()))?;
        let passed = Vec::from_iter(said.lines().filter(|line| line.ends_with("... ok")));
        for name in HISTORIES {
            let has_run = passed.iter().any(|line| line.contains(name));
            ensure!(has_run, "no test {name} has run: {said}");
        }
        Ok(passed.len())
    }

    fn cargo(&self, verb: &str) -> Result<Command> {
        setup::packages()?;
        let mut cargo = build::cargo(self.project);
        cargo.arg(verb);
        if self.profile == Profile::Release {
            cargo.arg("--release");
            cargo.env(
                "CARGO_ENCODED_RUSTFLAGS",
                build::without_paths(self.project),
            );
        }
        if !self.architecture.is_foreign() {
            match self.profile {
                Profile::Development => match &self.project.long_run {
                    Some(long_run) => long_run.apply(&mut cargo),
                    None => setup::rocksdb::install(self.project)?,
                },
                Profile::Release => build::for_release(self.project, &mut cargo)?,
            }
            return Ok(cargo);
        }
        setup::cross::tools(self.architecture)?.apply(&mut cargo);
        self.architecture.cross_build(&mut cargo);
        if self.architecture.runs_nodes() {
            let rocksdb = setup::rocksdb::cross(self.project, self.architecture)?;
            cargo.env("ROCKSDB_LIB_DIR", rocksdb);
        }
        Ok(cargo)
    }
}
