//! The entry point: parse a command line, run it and report how it went.

use std::{ffi::OsString, io::Write};

use clap::{ArgMatches, CommandFactory, FromArgMatches};

use crate::{
    args::Cli,
    console::{self, Captured, Stdout},
    failure::Failure,
    options::Global,
    routine, run,
};

/// Runs a command line, which begins with the program's name, and returns its exit code.
#[must_use]
pub fn main(arguments: &[OsString]) -> u8 {
    let matches = match Cli::command().try_get_matches_from(arguments) {
        Ok(matches) => matches,
        Err(error) => return wrong_command_line(&error, arguments),
    };
    let json = matches.get_flag("json");
    dctrl_ui::format::money::write_prices_with_codes();
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build();
    let outcome = match runtime {
        Ok(runtime) => runtime.block_on(dispatch(&matches)),
        Err(error) => Err(Failure::from(error)),
    };
    match outcome {
        Ok(()) => 0,
        Err(failure) => report(&failure, json),
    }
}

async fn dispatch(matches: &ArgMatches) -> Result<(), Failure> {
    match routine::find(matches) {
        Some((routine, own)) => {
            let global = Global::from_arg_matches(matches).map_err(anyhow::Error::from)?;
            routine.run(&global, own).await
        }
        None => run(Cli::from_arg_matches(matches).map_err(anyhow::Error::from)?).await,
    }
}

/// Like [`main`], but returns the output instead of printing it. For tests.
#[must_use]
pub fn capture(arguments: &[OsString]) -> Captured {
    console::capture(|| main(arguments))
}

/// One line on standard error; for programs also an object on standard output.
fn report(failure: &Failure, json: bool) -> u8 {
    if !matches!(failure, Failure::PipeClosed | Failure::AlreadyPrinted) {
        eprintln!("error: {}", failure.for_people());
        if json {
            // A reader that went away must not turn a refusal into a panic.
            let _ = writeln!(Stdout, "{}", failure.to_json());
        }
    }
    failure.exit_code()
}

/// Prints clap's message. Help and version are not failures.
fn wrong_command_line(error: &clap::Error, arguments: &[OsString]) -> u8 {
    if !console::is_captured() {
        // Clap adds colours on a terminal.
        let _ = error.print();
    } else if error.use_stderr() {
        eprint!("{error}");
    } else {
        let _ = write!(Stdout, "{error}");
    }
    if !error.use_stderr() {
        return 0;
    }
    let failure = Failure::usage("command.line", error.kind().to_string());
    if arguments.iter().any(|argument| argument == "--json") {
        let _ = writeln!(Stdout, "{}", failure.to_json());
    }
    failure.exit_code()
}
