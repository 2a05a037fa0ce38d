//! What journeys need: Debian's Chromium with its driver, and axe, which checks that pages
//! can be used by everybody.

use std::{fs, path::PathBuf, process::Command};

use anyhow::{Context, Result};

use super::{Need, packages_of, python::READERS, stamped};
use crate::{
    command::{execute, exists, say},
    project::Project,
};

const NEEDS: [Need; 2] = [
    Need {
        package: "chromium-headless-shell",
        why: "shows the pages as people see them",
    },
    Need {
        package: "chromium-driver",
        why: "touches and reads them",
    },
];

/// Pinned, so that a new version's rules fail no change that has nothing to do with them.
const AXE: &str = "npm:axe-core@4.12.1";

/// Makes sure that both are there; the file of axe.
///
/// # Errors
/// If one is missing and cannot be fetched.
pub(crate) fn install(project: &Project) -> Result<PathBuf> {
    if !(exists("chromium-headless-shell") && exists("chromedriver")) {
        packages_of(&NEEDS)?;
    }
    let home = project.cache.join("axe");
    let (stamp, axe) = (
        home.join("stamp"),
        home.join("node_modules/axe-core/axe.min.js"),
    );
    if stamped(&stamp, AXE) {
        return Ok(axe);
    }
    let deno = READERS.install(project)?.with_file_name("deno");
    say("Fetching axe, which checks pages");
    // A folder that a stopped run left half made is made anew.
    if home.exists() {
        fs::remove_dir_all(&home)?;
    }
    fs::create_dir_all(&home)?;
    let mut fetch = Command::new(deno);
    fetch.args(["install", "--quiet", "--node-modules-dir=auto", AXE]);
    let fetched = execute(fetch.current_dir(&home).env("DENO_DIR", home.join("deno")));
    fetched.context("axe cannot be fetched from the npm registry")?;
    fs::write(&stamp, AXE)?;
    Ok(axe)
}

/// Makes sure that Debian's test authority for ACME is there.
///
/// # Errors
/// If it is missing and cannot be installed.
pub(crate) fn certificate_authority() -> Result<()> {
    if !exists("pebble") {
        packages_of(&[Need {
            package: "pebble",
            why: "issues a certificate to the node",
        }])?;
    }
    Ok(())
}
