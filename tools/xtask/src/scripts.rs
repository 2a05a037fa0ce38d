//! Our scripts: linted and formatted all of them, and those that are no tests with their
//! types checked. Python by ruff and mypy, JavaScript and its stylesheets by deno.

use std::{path::Path, process::Command};

use anyhow::Result;

use crate::{
    command::{execute, output},
    project::Project,
    setup::python,
};

/// How deno reads our files.
const CONFIG: &str = "node/common/ui/deno.json";

/// Checks every script that git knows or would add.
///
/// # Errors
/// If one has a fault, or the programs that check them cannot be fetched.
pub(crate) fn check(project: &Project) -> Result<()> {
    let program = python::READERS.install(project)?;
    let run = |arguments: &[&str], scripts: &[&str]| {
        let mut command = Command::new(&program);
        command.current_dir(&project.root).arg("-m");
        execute(command.args(arguments).args(scripts))
    };
    pages(project, &program.with_file_name("deno"))?;
    let scripts = listed(project, &["*.py"])?;
    let scripts: Vec<&str> = scripts.iter().map(String::as_str).collect();
    if scripts.is_empty() {
        return Ok(());
    }
    run(&["ruff", "check", "--quiet"], &scripts)?;
    run(&["ruff", "format", "--quiet", "--check"], &scripts)?;
    // What a script imports is installed where it runs, not here.
    let sources = Vec::from_iter(scripts.into_iter().filter(|path| !is_test(path)));
    run(&["mypy", "--strict", "--ignore-missing-imports"], &sources)
}

/// Files of these kinds that git knows or would add.
fn listed(project: &Project, kinds: &[&str]) -> Result<Vec<String>> {
    let listed = output(
        Command::new("git")
            .current_dir(&project.root)
            .args([
                "ls-files",
                "--cached",
                "--others",
                "--exclude-standard",
                "--",
            ])
            .args(kinds),
    )?;
    let there = listed
        .lines()
        .filter(|path| project.root.join(path).exists());
    Ok(there.map(str::to_owned).collect())
}

/// What browsers run.
fn pages(project: &Project, deno: &Path) -> Result<()> {
    let run = |arguments: &[&str], files: &[String]| {
        let mut command = Command::new(deno);
        command.current_dir(&project.root).env("NO_COLOR", "1");
        command
            .args(arguments)
            .args(["--quiet", "--config", CONFIG]);
        execute(command.args(files))
    };
    let scripts = listed(project, &["*.js"])?;
    run(&["fmt", "--check"], &listed(project, &["*.js", "*.css"])?)?;
    run(&["lint"], &scripts)?;
    run(&["check"], &scripts)
}

fn is_test(path: &str) -> bool {
    Path::new(path)
        .components()
        .any(|part| part.as_os_str() == "tests")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_lies_below_tests_needs_no_types() {
        assert!(is_test("tools/cli/tests/hwi/told.py"));
        assert!(!is_test("testnet/local/src/electrum_sign.py"));
    }
}
