//! The manual's list of commands says what `--help` says.
//!
//! After a change: `DCTRL_BLESS=1 cargo xtask test is_generated`.

use std::{env, fs};

use clap::{Arg, Command, CommandFactory};
use dctrl_cli::args::Cli;

const PAGE: &str = "../../docs/reference/commands.md";
/// The page is generated from this heading on.
const HEADING: &str = "## Options of every command\n";
/// The options of all commands that submit an action. The introduction explains them once.
const SUBMITTING: [&str; 3] = ["request-id", "timeout", "wait"];

fn options<'a>(arguments: impl Iterator<Item = &'a Arg>) -> String {
    let rows = arguments.filter(|it| !it.is_hide_set() && it.get_id() != "help");
    let rows = rows.map(|argument| {
        let help = argument
            .get_long_help()
            .or(argument.get_help())
            .map(ToString::to_string);
        let mut notes = Vec::from_iter(help.map(|it| it.trim_end_matches('.').replace('\n', " ")));
        if argument.get_action().takes_values() {
            let values = argument.get_possible_values();
            let values = values.iter().filter(|it| !it.is_hide_set());
            let values = Vec::from_iter(values.map(|it| it.get_name())).join("`, `");
            notes.extend((!values.is_empty()).then(|| format!("One of `{values}`")));
            let default = argument
                .get_default_values()
                .iter()
                .find(|it| !it.is_empty());
            notes.extend(default.map(|it| format!("Default: `{}`", it.display())));
        }
        notes.extend(argument.is_required_set().then(|| "Required".to_owned()));
        format!("- `{argument}`: {}.\n", notes.join(". ")).replace(": .\n", "\n")
    });
    let rows: String = rows.collect();
    if rows.is_empty() {
        rows
    } else {
        format!("\n{rows}")
    }
}

fn sections(parent: &Command, path: &str) -> String {
    let mut commands = Vec::from_iter(parent.get_subcommands());
    commands.retain(|it| !it.is_hide_set() && it.get_name() != "help");
    commands.sort_by_key(|it| it.get_name());
    let level = if path.contains(' ') { "###" } else { "##" };
    let section = |command: &Command| {
        let path = format!("{path} {}", command.get_name());
        let is_shared = |it: &Arg| SUBMITTING.contains(&it.get_long().unwrap_or_default());
        let submits =
            command.get_arguments().filter(|it| is_shared(it)).count() == SUBMITTING.len();
        let is_own = |it: &&Arg| !(it.is_global_set() || submits && is_shared(it));
        let own = options(command.get_arguments().filter(is_own));
        let about = command.get_long_about().or(command.get_about()).unwrap();
        format!(
            "\n{level} {path}\n\n{about}\n{own}{}",
            sections(command, &path)
        )
    };
    commands.into_iter().map(section).collect()
}

#[test]
fn the_list_of_commands_is_generated_from_their_help() {
    let mut root = Cli::command();
    root.build();
    let page = fs::read_to_string(PAGE).unwrap();
    let (introduction, _) = page.split_once(HEADING).unwrap();
    let common = options(root.get_arguments().filter(|it| it.is_global_set()));
    let current = [introduction, HEADING, &common, &sections(&root, "dctrl")].concat();
    if env::var_os("DCTRL_BLESS").is_some() {
        fs::write(PAGE, current).unwrap();
    } else {
        assert!(
            page == current,
            "{PAGE} is out of date: run this test with DCTRL_BLESS=1"
        );
    }
}
