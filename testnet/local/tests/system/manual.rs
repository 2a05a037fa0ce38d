//! The manual agrees with the programs about their commands, options and settings.

use std::{collections::BTreeMap, env, fs, process::Command};

use anyhow::{Context, Result, ensure};
use dctrl_testnet::Programs;
use regex_lite::Regex;

/// Tests run in their crate's folder.
const PROJECT: &str = "../..";

/// A page is generated from this heading on.
const HEADING: &str = "## All settings\n";

#[test]
#[ignore = "starts processes"]
fn each_list_of_settings_is_generated_by_its_program() -> Result<()> {
    let programs = Programs::find()?;
    for (name, program, argument) in [
        ("node", programs.node(), "settings"),
        ("agent", programs.agent(), "--document"),
    ] {
        let file = format!("{PROJECT}/docs/reference/{name}-settings.md");
        let page = fs::read_to_string(&file)?;
        let (introduction, _) = page.split_once(HEADING).context(HEADING)?;
        let printed = String::from_utf8(Command::new(program).arg(argument).output()?.stdout)?;
        let current = format!(
            "{introduction}{HEADING}\n```toml\n{}\n```\n",
            printed.trim()
        );
        if env::var_os("DCTRL_BLESS").is_some() {
            fs::write(file, current)?;
        } else {
            ensure!(
                page == current,
                "{file} is out of date: run this test with DCTRL_BLESS=1"
            );
        }
    }
    Ok(())
}

/// The words of each call of our programs in shell blocks and code spans, with a page that has it.
fn calls() -> Result<BTreeMap<Vec<String>, String>> {
    let code = Regex::new(r"(?s)```sh\n(.*?)```|```.*?```|`([^`]+)`")?;
    let call = Regex::new(r"(?m)(?:^ *|sudo (?:-u dctrl )?|\$\(|\| )(dctrl(?:-node|-agent)? .*)")?;
    let listed = Command::new("git")
        .args([
            "-C",
            PROJECT,
            "ls-files",
            "*.md",
            ":!docs/reference/actions.md",
        ])
        .output()?;
    let mut calls = BTreeMap::new();
    for page in String::from_utf8(listed.stdout)?.lines() {
        for found in code.captures_iter(&fs::read_to_string(format!("{PROJECT}/{page}"))?) {
            let block = found.get(1).map(|it| it.as_str().replace("\\\n", " "));
            let span = found.get(2).map(|it| it.as_str().replace('\n', " "));
            for line in call.captures_iter(&block.or(span).unwrap_or_default()) {
                let words = shlex::Shlex::new(line[1].trim_end_matches([')', ' ']))
                    .take_while(|it| it != "--" && !it.starts_with(['|', '<', '>', '&', '…']));
                calls.insert(words.collect(), page.to_owned());
            }
        }
    }
    Ok(calls)
}

#[test]
#[ignore = "starts processes"]
fn every_command_and_option_in_the_manual_exists() -> Result<()> {
    let (programs, calls, folder) = (Programs::find()?, calls()?, tempfile::tempdir()?);
    ensure!(calls.len() > 100, "only these were found: {calls:?}");
    let mut unknown = Vec::new();
    for (words, page) in calls
        .iter()
        .filter(|(words, _)| !words.contains(&"help".to_owned()))
    {
        // With `--help` at the end, a program checks the words before it and does nothing else.
        let mut command = Command::new(programs.cli().with_file_name(&words[0]));
        command.args(&words[1..]).arg("--help").current_dir(&folder);
        let errors = String::from_utf8(command.output()?.stderr)?;
        // A value may be refused, because the manual has placeholders.
        if errors.contains("unexpected argument") || errors.contains("unrecognized subcommand") {
            unknown.push(format!("{page}: {}", words.join(" ")));
        }
    }
    ensure!(unknown.is_empty(), "{unknown:#?}");
    Ok(())
}
