//! The top-level help, which lists the commands by task.
//!
//! clap can put subcommands under one heading only, so the list is written into the help template.

use clap::Command;

/// Each heading with its commands, which are separated by spaces.
const GROUPS: [(&str, &str); 10] = [
    ("Start here", "status doctor inbox search"),
    (
        "Identity: people, sites and keys",
        "members sites offers credentials invitations key",
    ),
    (
        "Money: balances, payments and the wallet",
        "tab claim payments lightning payout wallet trial-balance debts export",
    ),
    (
        "Vending: sales, products and machines",
        "sale sales products prices machines slots stock",
    ),
    (
        "Club: dues, doors and reports",
        "club dues email contracts doors balances fobs report",
    ),
    (
        "Community: tasks, equipment and messages",
        "lists tasks equipment messages present",
    ),
    (
        "Hosting: files, add-ons and webhooks",
        "files addons releases scripts webhooks api-keys",
    ),
    (
        "Federation: nodes, decisions and partners",
        "federation nodes decisions partners visits side-chains",
    ),
    (
        "Auditing and troubleshooting",
        "audit prove action block events records dag logs log db",
    ),
    (
        "Scripting, testing and installing",
        "actions submit authproxy testnet chain completions manual help",
    ),
];

/// The summary of `help`, a command that clap adds only when it parses.
const HELP_SUMMARY: &str = "Explain a command and its options, as in `dctrl help dues`";

/// Lets `#[command(group_commands())]` change the help after all commands have been added.
pub(crate) trait GroupCommands {
    /// Replaces the flat list of commands with one list for each group.
    fn group_commands(self) -> Self;
}

impl GroupCommands for Command {
    fn group_commands(self) -> Self {
        let styles = self.get_styles();
        let (header, literal) = (styles.get_header(), styles.get_literal());
        let names = self
            .get_subcommands()
            .map(|command| command.get_name().len());
        let width = names.max().unwrap_or(0);
        let mut template = "{about-with-newline}\n{usage-heading} {usage}\n\n".to_owned();
        for (heading, names) in GROUPS {
            template += &format!("{header}{heading}{header:#}\n");
            for name in names.split(' ') {
                let summary = self.find_subcommand(name).and_then(Command::get_about);
                let summary = summary.map_or(HELP_SUMMARY.to_owned(), ToString::to_string);
                template += &format!("  {literal}{name:width$}{literal:#}  {summary}\n");
            }
            template.push('\n');
        }
        template += &format!("{header}Options:{header:#}\n{{options}}{{after-help}}");
        self.help_template(template)
    }
}

#[cfg(test)]
mod tests {
    use clap::{CommandFactory, Parser};

    use super::*;
    use crate::args::Cli;

    fn help(arguments: &[&str]) -> String {
        let line = ["dctrl"].iter().chain(arguments);
        Cli::try_parse_from(line).unwrap_err().to_string()
    }

    /// The order matters because the man page lists the commands in the order of the table.
    #[test]
    fn every_visible_command_is_in_exactly_one_group_in_the_order_of_the_table() {
        let mut program = Cli::command();
        program.build();
        let visible = program
            .get_subcommands()
            .filter(|command| !command.is_hide_set());
        let visible: Vec<&str> = visible.map(Command::get_name).collect();
        let grouped: Vec<&str> = GROUPS
            .iter()
            .flat_map(|(_, names)| names.split(' '))
            .collect();
        assert_eq!(grouped, visible);
    }

    #[test]
    fn every_way_to_ask_for_help_shows_the_groups() {
        for arguments in [&["--help"][..], &["-h"], &["help"], &[]] {
            let help = help(arguments);
            for part in [
                "\nClub: dues, doors and reports\n  club           Set up a club",
                "\nOptions:\n",
                "--json",
                "\nExit codes:\n",
            ] {
                assert!(help.contains(part), "{arguments:?} lacks {part:?}:\n{help}");
            }
        }
    }

    #[test]
    fn the_help_of_a_command_lists_only_its_own_subcommands() {
        let help = help(&["dues", "--help"]);
        assert!(
            help.contains("\nCommands:\n") && !help.contains(GROUPS[0].0),
            "{help}"
        );
    }

    /// clap does not wrap the lines of a template.
    #[test]
    fn the_list_of_commands_fits_in_eighty_columns() {
        for line in help(&["--help"])
            .lines()
            .take_while(|line| *line != "Options:")
        {
            assert!(line.len() <= 80, "{line}");
        }
    }
}
