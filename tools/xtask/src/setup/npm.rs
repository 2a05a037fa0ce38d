//! Fetches packages from the npm registry with deno, so that Node.js is not needed.

use std::{fs, path::PathBuf, process::Command};

use anyhow::{Context, Result};

use super::{python::READERS, stamped};
use crate::{
    command::{execute, say},
    project::Project,
};

/// Makes sure that the folder `name` in the cache has these packages, and returns it.
pub(super) fn install(
    project: &Project,
    name: &str,
    what: &str,
    packages: &[&str],
) -> Result<PathBuf> {
    let (home, text) = (project.cache.join(name), packages.join(" "));
    let stamp = home.join("stamp");
    if stamped(&stamp, &text) {
        return Ok(home);
    }
    let deno = READERS.install(project)?.with_file_name("deno");
    say(&format!("Fetching {name}, {what}"));
    // A folder that a stopped run left half made is made anew.
    if home.exists() {
        fs::remove_dir_all(&home)?;
    }
    fs::create_dir_all(&home)?;
    let mut fetch = Command::new(deno);
    fetch
        .args(["install", "--quiet", "--node-modules-dir=auto"])
        .args(packages);
    let fetched = execute(fetch.current_dir(&home).env("DENO_DIR", home.join("deno")));
    fetched.with_context(|| format!("{name} cannot be fetched from the npm registry"))?;
    fs::write(&stamp, text)?;
    Ok(home)
}
