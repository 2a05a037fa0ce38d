//! Checks advisories, licences, bans and sources with cargo-deny, by the rules in `.deny.toml`.

use anyhow::{Context, Result};

use crate::{
    build::cargo,
    command::{execute, output, say},
    project::Project,
};

/// Runs all its checks, and installs it first if it is missing.
///
/// # Errors
/// If a check fails, or cargo-deny cannot be installed.
pub(crate) fn run(project: &Project) -> Result<()> {
    if output(cargo(project).args(["deny", "--version"])).is_err() {
        say("Compiling cargo-deny once (several minutes)");
        execute(cargo(project).args(["install", "--locked", "cargo-deny"]))
            .context("cargo-deny could not be installed")?;
    }
    execute(cargo(project).args(["deny", "check"]))
}
