//! The programs of the last release, built from its commit: nodes of two neighbouring
//! releases have to work together, and a journey tries it.
//!
//! A release is built with today's development profile in today's build folder, so it
//! reuses every dependency that has the same version and features. Two things keep it
//! apart from today's code:
//!
//! - Its programs go to a target folder of their own, so ours are not overwritten.
//! - Cargo gives workspace crates of the same name and relative path the same hash, and
//!   would mistake the release's crates for ours. But the path of a workspace wrapper is
//!   part of that hash, so the release has a wrapper that only runs the compiler.

use std::{
    fs,
    os::unix::fs::PermissionsExt,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result};

use crate::{
    build::cargo,
    command::{execute, say},
    project::Project,
};

/// The commit of the last release.
const COMMIT: &str = "700417b";
const PROGRAMS: [&str; 3] = ["dctrl", "dctrl-agent", "dctrl-node"];

/// Builds the release unless it is in the cache, and returns its folder.
///
/// # Errors
/// If the history is not there, as in a shallow clone, or the build fails.
pub(crate) fn install(project: &Project) -> Result<PathBuf> {
    let folder = project.cache.join("released").join(COMMIT);
    if !PROGRAMS.iter().all(|name| folder.join(name).is_file()) {
        say(&format!(
            "Building the release {COMMIT}, which takes minutes, but only once"
        ));
        build(project, COMMIT, &folder)?;
    }
    Ok(folder)
}

fn build(project: &Project, commit: &str, folder: &Path) -> Result<()> {
    super::prepare(project)?;
    let work = folder.join("build");
    let (source, target) = (work.join("source"), work.join("target"));
    let _ = fs::remove_dir_all(&work);
    unpack(project, commit, &source)?;
    let wrapper = work.join("wrapper");
    fs::write(&wrapper, "#!/bin/sh\nexec \"$@\"\n")?;
    fs::set_permissions(&wrapper, fs::Permissions::from_mode(0o755))?;
    let mut build = cargo(project);
    build
        .current_dir(&source)
        .env("CARGO_TARGET_DIR", &target)
        .env("CARGO_BUILD_BUILD_DIR", &project.target)
        .env("CARGO_INCREMENTAL", "0")
        .env("RUSTC_WORKSPACE_WRAPPER", &wrapper)
        .args(["build", "--workspace", "--config"])
        .arg(project.root.join(".cargo/config.toml"));
    for name in PROGRAMS {
        build.args(["--bin", name]);
    }
    execute(&mut build)?;
    for name in PROGRAMS {
        // The copy gets its name last, so that an interrupted one is not taken for a program.
        let copy = work.join(name);
        fs::copy(target.join("debug").join(name), &copy)
            .with_context(|| format!("the build made no {name}"))?;
        fs::rename(copy, folder.join(name))?;
    }
    Ok(fs::remove_dir_all(&work)?)
}

/// Writes the sources of a commit, with today's profiles and without its cargo settings.
fn unpack(project: &Project, commit: &str, source: &Path) -> Result<()> {
    fs::create_dir_all(source)?;
    let archive = source.with_extension("tar");
    let mut git = Command::new("git");
    git.current_dir(&project.root).args(["archive", "--output"]);
    execute(git.arg(&archive).arg(commit)).context("the released commit is not in this clone")?;
    let mut tar = Command::new("tar");
    execute(tar.arg("xf").arg(&archive).arg("-C").arg(source))?;
    fs::remove_dir_all(source.join(".cargo"))?;
    let manifest = source.join("Cargo.toml");
    let ours = fs::read_to_string(project.root.join("Cargo.toml"))?;
    let theirs = with_profiles(&fs::read_to_string(&manifest)?, &ours);
    Ok(fs::write(manifest, theirs)?)
}

/// The manifest `theirs`, with the `[profile]` tables of `ours` in place of its own.
fn with_profiles(theirs: &str, ours: &str) -> String {
    let lines = |manifest: &str, of_profiles: bool| {
        let (mut text, mut in_profile) = (String::new(), false);
        for line in manifest.split_inclusive('\n') {
            if line.starts_with('[') {
                in_profile = line.starts_with("[profile.");
            }
            if in_profile == of_profiles {
                text += line;
            }
        }
        text
    };
    lines(theirs, false) + &lines(ours, true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_release_keeps_its_manifest_but_for_the_profiles() {
        let theirs = "[workspace]\na = 1\n[profile.dev]\nb = 1\n[patch.x]\nc = 1\n";
        let ours = "[workspace]\na = 2\n[profile.dev]\nb = 2\n";
        assert_eq!(
            with_profiles(theirs, ours),
            "[workspace]\na = 1\n[patch.x]\nc = 1\n[profile.dev]\nb = 2\n"
        );
    }
}
