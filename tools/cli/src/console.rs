//! Standard output and standard error, which a test can capture.
//!
//! A command runs on one thread, so the capture is per thread, and several tests in one process
//! can run commands at the same time. Standard input is not replaced.

use std::{
    cell::RefCell,
    fmt,
    io::{self, BufRead, IsTerminal, Write},
};

use crate::{failure::Failure, output::Output};

/// Replaces the standard macro in this crate, so that a capture includes standard error.
macro_rules! eprint {
    ($($argument:tt)*) => { $crate::console::write_stderr(format_args!($($argument)*)) };
}

/// Like `eprint!` above, with a newline.
macro_rules! eprintln {
    ($($argument:tt)*) => { eprint!("{}\n", format_args!($($argument)*)) };
}

thread_local! {
    static CAPTURE: RefCell<Option<Captured>> = const { RefCell::new(None) };
}

/// What a command printed, and how it ended.
#[derive(Clone, Debug, Default)]
pub struct Captured {
    /// The exit code.
    pub code: u8,
    /// Standard output.
    pub stdout: Vec<u8>,
    /// Standard error.
    pub stderr: String,
}

/// Runs `command`, which returns an exit code, and collects what it prints.
pub(crate) fn capture(command: impl FnOnce() -> u8) -> Captured {
    CAPTURE.set(Some(Captured::default()));
    let code = command();
    let captured = CAPTURE.take().unwrap_or_default();
    Captured { code, ..captured }
}

pub(crate) fn is_captured() -> bool {
    CAPTURE.with_borrow(Option::is_some)
}

/// Whether standard output goes to a terminal.
pub(crate) fn is_terminal() -> bool {
    !is_captured() && io::stdout().is_terminal()
}

/// Whether somebody would see a question and could answer it.
pub(crate) fn is_interactive() -> bool {
    is_terminal() && io::stdin().is_terminal() && io::stderr().is_terminal()
}

/// Asks a question, and fails unless the answer is yes.
pub(crate) fn confirm(rule: &'static str, question: &str) -> Result<(), Failure> {
    let no = |message: &str| Err(Failure::usage(rule, message));
    let mut answer = String::new();
    if !io::stdin().is_terminal() {
        return no("say --yes where nobody can be asked");
    }
    eprint!("{question} Write yes: ");
    io::stdin().lock().read_line(&mut answer)?;
    if answer.trim().eq_ignore_ascii_case("yes") {
        Ok(())
    } else {
        no("you did not write yes, so nothing was done")
    }
}

/// Asks before an approval if a person is at the terminal. Scripts are not asked.
pub(crate) fn confirm_approval(
    out: &Output,
    yes: bool,
    rule: &'static str,
    question: &str,
) -> Result<(), Failure> {
    if yes || out.is_json() || !is_interactive() {
        return Ok(());
    }
    confirm(rule, question)
}

pub(crate) fn write_stderr(text: fmt::Arguments<'_>) {
    CAPTURE.with_borrow_mut(|capture| match capture {
        Some(captured) => captured.stderr += &text.to_string(),
        // A reader that went away must not turn a message into a panic.
        None => drop(io::stderr().write_fmt(text)),
    });
}

/// Standard output, or the capture if there is one.
pub(crate) struct Stdout;

impl Write for Stdout {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        CAPTURE.with_borrow_mut(|capture| match capture {
            Some(captured) => captured.stdout.write(bytes),
            None => io::stdout().write(bytes),
        })
    }

    fn flush(&mut self) -> io::Result<()> {
        io::stdout().flush()
    }
}
