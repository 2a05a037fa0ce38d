//! Says how far a build is when the output is not a terminal, where cargo has no progress bar.

use std::{
    io::{self, BufRead, BufReader, IsTerminal},
    process::{ChildStderr, Command, Stdio},
    time::{Duration, Instant},
};

const INTERVAL: Duration = Duration::from_secs(20);

/// Has cargo draw its progress bar into a pipe, unless it can draw it on a terminal.
pub(super) fn request(cargo: &mut Command) {
    if !io::stderr().is_terminal() {
        cargo
            .env("CARGO_TERM_COLOR", "never")
            .env("CARGO_TERM_PROGRESS_WHEN", "always")
            .env("CARGO_TERM_PROGRESS_WIDTH", "120")
            .stderr(Stdio::piped());
    }
}

/// Passes cargo's messages on, with a line now and then in place of the bar and the list of crates.
pub(super) fn show(cargo: ChildStderr) {
    let (start, mut next) = (Instant::now(), INTERVAL);
    for drawn in BufReader::new(cargo).split(b'\r').map_while(Result::ok) {
        for line in String::from_utf8_lossy(&drawn)
            .replace("\x1b[K", "")
            .lines()
        {
            match position(line) {
                Some(position) if start.elapsed() >= next => {
                    let seconds = start.elapsed().as_secs();
                    eprintln!("{:5}:{:02}  {position}", seconds / 60, seconds % 60);
                    next = start.elapsed() + INTERVAL;
                }
                None if !line.starts_with("   Compiling ") => eprintln!("{line}"),
                _ => {}
            }
        }
    }
}

/// What a progress bar says, in words.
fn position(line: &str) -> Option<String> {
    let (_, rest) = line.trim().strip_prefix("Building [")?.split_once("] ")?;
    let (steps, crates) = rest.split_once(": ").unwrap_or((rest, "the next"));
    Some(format!(
        "{} steps are done; compiling {crates}",
        steps.replace('/', " of ")
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_progress_bar_becomes_a_sentence_and_a_message_does_not() {
        let bar = "    Building [=====>      ] 120/480: ring(build), tokio    ";
        let words = "120 of 480 steps are done; compiling ring(build), tokio";
        assert_eq!(position(bar).as_deref(), Some(words));
        assert_eq!(position("error[E0425]: cannot find value"), None);
    }
}
