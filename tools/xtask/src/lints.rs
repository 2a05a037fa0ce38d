//! `cargo xtask lints`: fails if the compiler or Clippy warns about any target of the workspace.

use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::{build::cargo, project::Project, setup};

/// # Errors
/// If there is a warning, or the code does not compile.
pub(crate) fn check(project: &Project) -> Result<()> {
    setup::prepare(project)?;
    let mut command = cargo(project);
    match &project.long_run {
        // Clippy is the compiler of that build, and cargo repeats the warnings that it has saved.
        Some(long_run) => long_run.apply(command.arg("build")),
        None => drop(command.arg("clippy")),
    }
    silent(command.args(["--workspace", "--all-targets", "--keep-going", "--quiet"]))
}

/// Runs a command that must succeed without a word on standard error.
fn silent(command: &mut Command) -> Result<()> {
    let output = command.output().context("cannot start cargo")?;
    eprint!("{}", String::from_utf8_lossy(&output.stderr));
    ensure!(output.status.success(), "the code does not compile");
    ensure!(output.stderr.is_empty(), "mend the warnings above");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_warning_fails_the_check_though_the_build_succeeds() {
        let passes = |script| silent(Command::new("sh").args(["-c", script])).is_ok();
        assert!(passes("true"));
        assert!(!passes("echo 'warning: unused import' >&2"));
        assert!(!passes("false"));
    }
}
