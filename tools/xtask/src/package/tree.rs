//! What lies where once the package is installed.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result};

use super::{Contents, MDB_DRIVER, SOURCE, builder::Builder, control::Version, libraries};
use crate::{
    command::{execute, output},
    project::Project,
};

/// Files of [`SOURCE`] that are installed as they are.
const FILES: [(&str, &str); 4] = [
    ("usr/lib/systemd/system", "dctrl-node.service"),
    ("usr/lib/systemd/system", "dctrl-agent@.service"),
    ("usr/lib/udev/rules.d", "60-dctrl-gpio.rules"),
    ("usr/share/polkit-1/rules.d", "60-dctrl-pcsc.rules"),
];

/// Example settings: the first that a page of the manual shows.
const EXAMPLES: [(&str, &str); 2] = [
    ("node.toml", "docs/operators/settings.md"),
    ("agent.toml", "docs/reference/agent-settings.md"),
];

/// Folders of the operator, which begin empty.
const FOLDERS: [&str; 2] = ["etc/dctrl", "var/lib/dctrl"];

/// Commits in the changelog: what is older is in git.
const CHANGES: &str = "--max-count=100";

/// Fills the folder `root` as the package will fill `/`.
///
/// # Errors
/// If a program was not built, or a tool refuses.
pub(super) fn fill(
    builder: &Builder<'_>,
    contents: Contents,
    root: &Path,
    version: &Version,
) -> Result<()> {
    let (project, doc) = (
        builder.project,
        format!("usr/share/doc/{}", contents.name()),
    );
    let belongs = |name: &str| contents == Contents::Everything || !name.contains("node");
    for folder in FOLDERS {
        fs::create_dir_all(root.join(folder))?;
    }
    let files = FILES.into_iter().chain([(doc.as_str(), "copyright")]);
    for (folder, name) in files.filter(|(_, name)| belongs(name)) {
        let text = fs::read_to_string(project.root.join(SOURCE).join(name))?;
        write(root, &format!("{folder}/{name}"), &text)?;
    }
    for (name, page) in EXAMPLES.into_iter().filter(|(name, _)| belongs(name)) {
        let text = fs::read_to_string(project.root.join(page))?;
        let example = example(&text).with_context(|| format!("{page} shows no {name}"))?;
        write(root, &format!("{doc}/examples/{name}"), example)?;
    }
    let manual = [project.root.join("docs"), root.join(&doc).join("manual")];
    execute(Command::new("cp").arg("--recursive").args(manual))?;
    fs::create_dir_all(root.join("usr/bin"))?;
    for &name in contents.programs() {
        let program = root.join("usr/bin").join(name);
        let strip = ["--strip-unneeded", "--remove-section=.comment", "-o"];
        let mut command = Command::new(builder.architecture.tool("strip"));
        execute(
            command
                .args(strip)
                .arg(&program)
                .arg(builder.programs().join(name)),
        )?;
        // The programs in Rust write their own man pages and completions.
        let word = match name {
            MDB_DRIVER => continue,
            "dctrl-agent" => "--manual",
            _ => "manual",
        };
        execute(
            builder
                .architecture
                .run(&program)
                .arg(word)
                .arg(root.join("usr/share")),
        )?;
    }
    for page in fs::read_dir(root.join("usr/share/man/man1"))? {
        pack(&page?.path())?;
    }
    for (name, text) in [
        ("changelog", changes(project, contents.name(), version)?),
        ("libraries", libraries::notices(builder, contents)?),
    ] {
        pack(&write(root, &format!("{doc}/{name}"), &text)?)?;
    }
    // What a umask takes away, dpkg would take away everywhere.
    execute(Command::new("chmod").args(["-R", "u=rwX,go=rX"]).arg(root))
}

fn write(root: &Path, path: &str, text: &str) -> Result<PathBuf> {
    let path = root.join(path);
    fs::create_dir_all(path.parent().context("a path below the root")?)?;
    fs::write(&path, text).with_context(|| path.display().to_string())?;
    Ok(path)
}

/// Compresses a file, the same way at any time.
fn pack(file: &Path) -> Result<()> {
    execute(Command::new("gzip").args(["-9", "--no-name"]).arg(file))
}

/// The first block of TOML of a page.
fn example(page: &str) -> Option<&str> {
    let (_, rest) = page.split_once("```toml\n")?;
    rest.split_once("```").map(|(example, _)| example)
}

/// In the form of Debian's changelogs.
fn changes(project: &Project, name: &str, version: &Version) -> Result<String> {
    let mut git = Command::new("git");
    git.current_dir(&project.root);
    let subjects = output(git.args(["log", "--no-merges", CHANGES, "--format=  * %s"]))?;
    Ok(format!(
        "{name} ({}) stable; urgency=medium\n\n{subjects}\n -- The DCTRL maintainers <dctrl@localhost>  {}\n",
        version.text, version.date
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pages_show_settings_with_the_paths_of_the_package() {
        let pages = [
            include_str!("../../../../docs/operators/settings.md"),
            include_str!("../../../../docs/reference/agent-settings.md"),
        ];
        for page in pages {
            let example = example(page).expect("an example");
            assert!(example.contains(" = \"/var/lib/dctrl/"), "{example}");
        }
    }
}
