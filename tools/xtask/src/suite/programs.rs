//! Builds the test programs, and lists the tests in them.

use std::{path::PathBuf, process::Command};

use anyhow::{Context, Result};
use cargo_metadata::Artifact;

use super::targets;
use crate::{
    build::{self, Profile},
    command::output,
    project::Project,
};

/// The test programs of `testnet/sim`.
const SIMULATOR: &str = "sim";

/// Decides which stage runs a test.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// An ordinary test.
    Unit,
    /// It plays through long histories, which takes many seconds: a test of the simulator, or one
    /// that is marked `#[ignore = "simulation"]`.
    Simulation,
    /// It tries seeds for minutes, and is marked `#[ignore = "long search"]`.
    Search,
    /// It is marked `#[ignore]`, so that a plain `cargo test` stays quick and needs no other programs.
    System,
    /// It is ignored with a reason that begins with `on request`: a campaign, a recorder, or
    /// another test's child process.
    OnRequest,
}

/// One test function.
pub(super) struct TestCase {
    /// The test program without `dctrl_`, then the path of the function: `ledger::vends::…`.
    pub(super) name: String,
    pub(super) kind: Kind,
    path: String,
    program: PathBuf,
    crate_folder: PathBuf,
}

impl TestCase {
    /// Runs this test alone, in the environment that `cargo test` would give it.
    pub(super) fn command(&self, project: &Project) -> Command {
        let mut command = Command::new(&self.program);
        command
            .args(["--exact", &self.path, "--include-ignored", "--nocapture"])
            .current_dir(&self.crate_folder)
            .env("CARGO_MANIFEST_DIR", &self.crate_folder)
            .env("INSTA_WORKSPACE_ROOT", &project.root)
            .env(
                "DCTRL_PROGRAMS",
                build::programs(project, Profile::Development),
            );
        command
    }
}

/// Builds the test programs that can have a test with one of these names, and lists their tests.
/// Without filters, it builds every program and test of the workspace.
///
/// # Errors
/// If the build fails.
pub(super) fn build(project: &Project, filters: &[&str]) -> Result<Vec<TestCase>> {
    let targets = targets::select(&project.root, filters)?;
    let mut tests = Vec::new();
    if targets.is_empty() {
        return Ok(tests);
    }
    let arguments = if targets.contains("--tests") {
        vec!["build", "--bins", "--tests", "--keep-going"]
    } else {
        ["test", "--no-run"]
            .into_iter()
            .chain(targets.iter().map(String::as_str))
            .collect()
    };
    for artifact in build::build(project, Profile::Development, &arguments)? {
        if artifact.profile.test {
            tests.extend(list(&artifact)?);
        }
    }
    tests.sort_by(|one, other| one.name.cmp(&other.name));
    Ok(tests)
}

fn list(artifact: &Artifact) -> Result<Vec<TestCase>> {
    let program = artifact.executable.as_ref();
    let program = program.context("a test is no program")?;
    let folder = artifact.manifest_path.parent();
    let folder = folder.context("a manifest has no folder")?;
    let paths = |options: &[&str]| -> Result<Vec<String>> {
        let listed = output(Command::new(program).arg("--list").args(options))?;
        let tests = listed.lines().filter_map(|it| it.strip_suffix(": test"));
        Ok(tests.map(str::to_owned).collect())
    };
    let ignored = paths(&["--ignored"])?;
    // A list has no reasons. Asking for the ignored tests by name runs nothing, and prints them.
    let reasons = if ignored.is_empty() {
        String::new()
    } else {
        output(
            Command::new(program)
                .args(["--color=never", "--exact"])
                .args(&ignored),
        )?
    };
    let prefix = artifact.target.name.trim_start_matches("dctrl_");
    let case = |path: String| TestCase {
        name: format!("{prefix}::{path}"),
        kind: match kind(&path, &reasons) {
            Kind::Unit if prefix == SIMULATOR => Kind::Simulation,
            kind => kind,
        },
        path,
        program: program.into(),
        crate_folder: folder.into(),
    };
    Ok(paths(&[])?.into_iter().map(case).collect())
}

fn kind(path: &str, reasons: &str) -> Kind {
    let start = format!("test {path} ... ignored");
    match reasons.lines().find_map(|line| line.strip_prefix(&start)) {
        None => Kind::Unit,
        Some(reason) if reason.starts_with(", on request") => Kind::OnRequest,
        Some(", simulation") => Kind::Simulation,
        Some(", long search") => Kind::Search,
        Some(_) => Kind::System,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_ignored_test_is_a_system_test_unless_its_reason_says_otherwise() {
        let reasons = "running 5 tests\n\
                       test a::finds ... ignored, long search\n\
                       test a::any_order ... ignored, simulation\n\
                       test a::sells ... ignored, starts processes\n\
                       test a::bare ... ignored\n\
                       test a::record ... ignored, on request: writes files\n";
        assert_eq!(kind("a::sells", reasons), Kind::System);
        assert_eq!(kind("a::any_order", reasons), Kind::Simulation);
        assert_eq!(kind("a::finds", reasons), Kind::Search);
        assert_eq!(kind("a::bare", reasons), Kind::System);
        assert_eq!(kind("a::record", reasons), Kind::OnRequest);
        assert_eq!(kind("a::sell", reasons), Kind::Unit);
    }
}
