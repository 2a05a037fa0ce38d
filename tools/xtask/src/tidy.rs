//! The project's rules that no compiler knows. Each finding says how to fix it.

mod files;
mod imports;
mod layers;
mod top_level;
mod versions;
mod words;

use std::{
    fmt,
    path::{Path, PathBuf},
};

use anyhow::{Result, bail};

use crate::{command::output, project::Project};

/// A rule that does not hold somewhere, and what to do about it.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Finding {
    location: String,
    fault: String,
    remedy: &'static str,
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{}: {}\n    remedy: {}",
            self.location, self.fault, self.remedy
        )
    }
}

/// Checks all rules.
///
/// # Errors
/// If one does not hold.
pub(crate) fn run(project: &Project) -> Result<()> {
    let tracked = tracked(project)?;
    let mut findings = imports::check(project)?;
    findings.extend(top_level::check(&tracked));
    findings.extend(layers::check(&project.root, &tracked)?);
    let mut wire = words::WireNames::default();
    for path in tracked.iter().filter(|path| has_extension(path, "proto")) {
        wire.add(&std::fs::read_to_string(project.root.join(path)).unwrap_or_default());
    }
    for path in &tracked {
        // A deleted file is still listed until the deletion is committed.
        if let Ok(text) = std::fs::read_to_string(project.root.join(path)) {
            findings.extend(files::check(&path.to_string_lossy(), &text));
            if has_extension(path, "rs") {
                findings.extend(words::check(&path.to_string_lossy(), &text, &wire));
                findings.extend(versions::check(&path.to_string_lossy(), &text));
            }
        }
    }
    for finding in &findings {
        println!("{finding}");
    }
    if !findings.is_empty() {
        bail!("{} of the project's rules are broken", findings.len());
    }
    println!("tidy: {} files keep the project's rules", tracked.len());
    Ok(())
}

fn has_extension(path: &Path, extension: &str) -> bool {
    path.extension().is_some_and(|it| it == extension)
}

/// The files of the project, as git knows them: built files do not count.
fn tracked(project: &Project) -> Result<Vec<PathBuf>> {
    let text = output(
        std::process::Command::new("git")
            .args(["ls-files", "--cached", "--others", "--exclude-standard"])
            .current_dir(&project.root),
    )?;
    Ok(text.lines().map(PathBuf::from).collect())
}
