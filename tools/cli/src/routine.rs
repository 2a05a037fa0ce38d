//! Derives a command from the description of an action's fields: its arguments, their help, and how
//! they are read.

mod table;

use clap::{Arg, ArgAction, ArgMatches, Args, Command, FromArgMatches};
use dctrl_proto::{
    action::{Description, Payload},
    field::{Field, Kind},
};
use dctrl_ui::{
    features::actions,
    parse::{FieldReader, insert},
    text,
};
use serde_json::{Value, json};

use crate::{
    context::Context,
    failure::Failure,
    options::Global,
    sheets,
    submit::{SubmitArgs, describe, submit_encoded},
};

const READER: FieldReader<'static> = FieldReader {
    currency: "",
    decimals: 0,
    day: sheets::day,
};

/// A command that fills in one action.
#[derive(Debug)]
pub(crate) struct Routine {
    /// Such as `slots restock`.
    name: &'static str,
    action: &'static Description,
    arguments: &'static str,
    /// A field that this command sets to true; may be empty.
    switch: &'static str,
    /// Replaces the action's title in the help; may be empty.
    about: &'static str,
}

const fn routine<P: Payload>(name: &'static str, arguments: &'static str) -> Routine {
    Routine {
        name,
        action: P::ACTION,
        arguments,
        switch: "",
        about: "",
    }
}

/// Adds the derived commands to their groups.
pub(crate) trait AddRoutines {
    fn add_routines(self) -> Self;
}

impl AddRoutines for Command {
    fn add_routines(self) -> Self {
        table::ROUTINES.iter().fold(self, |all, routine| {
            let (group, name) = routine.name.split_once(' ').expect("a group and a name");
            // Unlike `mut_subcommand`, this keeps the order of the groups.
            all.mut_subcommands(|one| match one.get_name() == group {
                true => one.subcommand(routine.command(name)),
                false => one,
            })
        })
    }
}

/// The derived command that a command line names, with its arguments.
pub(crate) fn find(matches: &ArgMatches) -> Option<(&'static Routine, &ArgMatches)> {
    let (group, matches) = matches.subcommand()?;
    let (name, matches) = matches.subcommand()?;
    let is_named = |one: &&Routine| one.name.split_once(' ') == Some((group, name));
    Some((table::ROUTINES.iter().find(is_named)?, matches))
}

impl Routine {
    const fn switching(self, switch: &'static str) -> Self {
        Self { switch, ..self }
    }

    const fn about(self, about: &'static str) -> Self {
        Self { about, ..self }
    }

    /// Each argument as the table writes it, with its field.
    fn fields(&self) -> impl Iterator<Item = (&'static str, &'static Field)> {
        self.arguments.split_whitespace().map(|written| {
            let path = written
                .rsplit('=')
                .next()
                .unwrap_or_default()
                .trim_matches(['-', '[', ']']);
            let field = self.action.fields().iter().find(|field| field.path == path);
            (written, field.expect("an argument names a described field"))
        })
    }

    fn command(&self, name: &'static str) -> Command {
        let about = match self.about {
            "" => actions::title(self.action),
            about => about.to_owned(),
        };
        let arguments = self
            .fields()
            .map(|(written, field)| argument(written, field));
        SubmitArgs::augment_args(Command::new(name).args(arguments))
            .about(about)
            .long_about(None)
    }

    /// Signs and submits the action.
    pub(crate) async fn run(&self, global: &Global, matches: &ArgMatches) -> Result<(), Failure> {
        let mut payload = json!({});
        for (_, field) in self.fields() {
            let value = match field.kind {
                Kind::Switch => Some(matches.get_flag(id(field)).into()),
                _ => matches
                    .get_one::<Option<Value>>(id(field))
                    .cloned()
                    .flatten(),
            };
            insert(&mut payload, field.path, value);
        }
        if !self.switch.is_empty() {
            payload[self.switch] = true.into();
        }
        let payload = self.action.payload_from_json(&payload.to_string());
        let payload = payload.map_err(|refusal| Failure::usage("command.line", refusal.message))?;
        let args = SubmitArgs::from_arg_matches(matches).map_err(anyhow::Error::from)?;
        let mut context = Context::new(global)?;
        let outcome = submit_encoded(&context, &args, self.action, payload).await?;
        context
            .out
            .answer(&outcome, |outcome| describe(self.action.name, outcome))
    }
}

/// Every command has the options `--node` and `--key`, so an argument needs another id.
fn id(field: &'static Field) -> &'static str {
    match field.path {
        "node" | "key" => field.id,
        path => path,
    }
}

fn argument(written: &'static str, field: &'static Field) -> Arg {
    let help = match (text::label(field), text::help(field)) {
        (label, help) if help.is_empty() => label,
        (label, help) => format!(
            "{label}. {}",
            help.replace("Leave it empty", "Leave it out")
                .trim_end_matches('.')
        ),
    };
    let argument = Arg::new(id(field)).help(help);
    let argument = match written.strip_prefix("--") {
        Some(flag) => argument
            .long(flag.split('=').next())
            .required(field.is_required),
        None => argument.required(!written.starts_with('[')),
    };
    let value_name = match field.kind {
        Kind::Switch => return argument.action(ArgAction::SetTrue),
        Kind::Id => "ID",
        Kind::Text => "TEXT",
        kind => kind.as_str_name(),
    };
    argument
        .value_name(value_name)
        .value_parser(|text: &str| READER.read(field, &[text]))
}
