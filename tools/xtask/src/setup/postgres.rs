//! Find or fetch PostgreSQL, the database of tests.
//!
//! Installed, it would start a cluster as a service of the machine. So Debian's packages are
//! only unpacked; the programs find their files from where they are.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, ensure};

use super::{bitcoind::unpack, installed, update};
use crate::{
    command::{exists, output, say},
    project::Project,
};

const PROGRAMS: [&str; 3] = ["initdb", "postgres", "psql"];

/// Makes sure that it is there; the folder of its programs.
///
/// # Errors
/// If none is installed and the machine is no Debian, or is offline.
pub(crate) fn install(project: &Project) -> Result<PathBuf> {
    match newest_in(Path::new("/")) {
        Some(bin) => Ok(bin),
        None => unpacked(&project.cache.join("postgres")),
    }
}

fn unpacked(home: &Path) -> Result<PathBuf> {
    ensure!(
        exists("apt-get"),
        "apt-get, which fetches PostgreSQL, is not here"
    );
    let files = home.join("files");
    if newest_in(&files).is_none() {
        say("Fetching PostgreSQL, a database");
        // A folder that a stopped run left half made is made anew.
        if home.exists() {
            fs::remove_dir_all(home)?;
        }
        let (downloads, draft) = (home.join("packages"), home.join("draft"));
        fs::create_dir_all(&downloads)?;
        if download(&downloads).is_err() {
            // The lists of packages may be old, or missing.
            update()?;
            download(&downloads).context("cannot download PostgreSQL")?;
        }
        fs::write(home.join("libraries"), libraries(&downloads)?.join("\n"))?;
        unpack(&downloads, &draft)?;
        fs::rename(draft, &files)?;
        fs::remove_dir_all(downloads)?;
    }
    // A cache may be older than the machine.
    let (libraries, installed) = (fs::read_to_string(home.join("libraries"))?, installed()?);
    let missing: Vec<&str> = libraries
        .lines()
        .filter(|it| !installed.contains(*it))
        .collect();
    if !missing.is_empty() {
        say(&format!(
            "Installing what PostgreSQL links: {}",
            missing.join(", ")
        ));
        super::install(&missing)?;
    }
    newest_in(&files).context("Debian's packages of PostgreSQL lack its programs")
}

/// The programs of the highest version under `root`.
fn newest_in(root: &Path) -> Option<PathBuf> {
    let versions = fs::read_dir(root.join("usr/lib/postgresql")).ok()?;
    let whole = versions.flatten().filter_map(|entry| {
        let version: u32 = entry.file_name().to_str()?.parse().ok()?;
        let bin = entry.path().join("bin");
        PROGRAMS
            .iter()
            .all(|it| bin.join(it).is_file())
            .then_some((version, bin))
    });
    whole.max().map(|(_, bin)| bin)
}

/// Server and client of the version that this Debian has.
fn download(downloads: &Path) -> Result<()> {
    let needs = output(Command::new("apt-cache").args(["depends", "postgresql"]))?;
    let mut versions = needs
        .split_whitespace()
        .filter_map(|it| it.strip_prefix("postgresql-"));
    let version = versions.find_map(|it| it.parse::<u32>().ok());
    let version = version.context("apt knows no version of PostgreSQL")?;
    let packages = ["postgresql", "postgresql-client"].map(|name| format!("{name}-{version}"));
    output(
        Command::new("apt-get")
            .arg("download")
            .args(packages)
            .current_dir(downloads),
    )
    .map(drop)
}

/// What the downloaded packages link; the names change with each Debian.
fn libraries(downloads: &Path) -> Result<Vec<String>> {
    let mut libraries = Vec::new();
    for entry in fs::read_dir(downloads)? {
        let mut field = Command::new("dpkg-deb");
        field.arg("--field").arg(entry?.path()).arg("Depends");
        libraries.extend(libraries_among(&output(&mut field)?).map(str::to_owned));
    }
    Ok(libraries)
}

/// LLVM is large, and only compiles queries, which the tests turn off.
fn libraries_among(depends: &str) -> impl Iterator<Item = &str> {
    let names = depends
        .split(',')
        .filter_map(|it| it.split_whitespace().next());
    names.filter(|name| name.contains("lib") && !name.contains("llvm"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn libraries_are_installed_but_not_what_makes_a_service() {
        let depends = "postgresql-common (>= 241~), libicu72 (>= 72), libllvm14, zlib1g\n";
        assert!(libraries_among(depends).eq(["libicu72", "zlib1g"]));
    }
}
