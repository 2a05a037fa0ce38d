//! Checks advisories, licences, bans and sources with cargo-deny, by the rules in `.deny.toml`.

use anyhow::{Context, Result};

use crate::{
    build::cargo,
    command::{execute, output, say},
    place::Place,
};

/// Runs all its checks, and installs it first if it is missing.
///
/// # Errors
/// If a check fails, or cargo-deny cannot be installed.
pub(crate) fn run(place: &Place) -> Result<()> {
    if output(cargo(place).args(["deny", "--version"])).is_err() {
        say("Compiling cargo-deny once (several minutes)");
        execute(cargo(place).args(["install", "--locked", "cargo-deny"]))
            .context("cargo-deny could not be installed")?;
    }
    execute(cargo(place).args(["deny", "check"]))
}
