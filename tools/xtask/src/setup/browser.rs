//! What journeys need: Debian's Chromium with its driver, and axe, which checks that pages
//! can be used by everybody.

use std::path::PathBuf;

use anyhow::Result;

use super::{Need, npm, packages_of};
use crate::{command::exists, project::Project};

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
    let home = npm::install(project, "axe", "which checks pages", &[AXE])?;
    Ok(home.join("node_modules/axe-core/axe.min.js"))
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
