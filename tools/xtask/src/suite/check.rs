//! One thing to check, and how it turned out.

use std::{
    process::Command,
    time::{Duration, Instant},
};

use anyhow::{Error, Result};

use super::stages::Pace;

/// A test, a journey or one run of a tool.
pub(super) struct Check<'a> {
    pub(super) name: String,
    /// If it differs from that of its stage.
    pace: Option<Pace>,
    /// Installs what only this check needs. It is called only if the check was selected.
    prepare: Box<dyn FnOnce() -> Result<Command, Verdict> + 'a>,
}

/// A check that is ready to run, or the verdict that it cannot.
pub(super) struct Prepared {
    pub(super) stage: &'static str,
    pub(super) pace: Pace,
    pub(super) name: String,
    pub(super) command: Result<Command, Verdict>,
}

/// How a check turned out.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    Passed,
    /// With the reason.
    Failed(String),
    /// This machine lacks something that the check, or a part of it, needs.
    Skipped(String),
}

/// A check that has ended.
#[derive(Debug)]
pub(super) struct Outcome {
    pub(super) stage: &'static str,
    pub(super) start: Instant,
    pub(super) took: Duration,
    /// Its processor time, which is what a check costs a run whose cores are always busy.
    pub(super) worked: Duration,
    pub(super) name: String,
    pub(super) verdict: Verdict,
}

impl<'a> Check<'a> {
    /// Passes if the command does.
    pub(super) fn new(name: impl Into<String>, command: Command) -> Self {
        Self::needing(name, || Ok(command))
    }

    /// As [`Self::new`], but skipped if `prepare` cannot get what the command needs.
    pub(super) fn needing(
        name: impl Into<String>,
        prepare: impl FnOnce() -> Result<Command> + 'a,
    ) -> Self {
        let skipped = |error: Error| Verdict::Skipped(format!("{error:#}"));
        Self {
            name: name.into(),
            pace: None,
            prepare: Box::new(move || prepare().map_err(skipped)),
        }
    }

    /// Makes it wait until everything else has ended, whatever the rest of its stage does.
    pub(super) fn alone(self) -> Self {
        let pace = Some(Pace::Alone);
        Self { pace, ..self }
    }

    /// Whether the filter is a part of the name. People may type a crate or a journey with either
    /// a hyphen or an underscore.
    pub(super) fn matches(&self, filter: &str) -> bool {
        (self.name.replace('-', "_")).contains(&filter.replace('-', "_"))
    }

    pub(super) fn prepare(self, stage: &'static str, pace: Pace) -> Prepared {
        Prepared {
            stage,
            pace: self.pace.unwrap_or(pace),
            name: self.name,
            command: (self.prepare)(),
        }
    }
}

#[cfg(test)]
mod tests {
    use anyhow::anyhow;

    use super::*;

    #[test]
    fn a_filter_matches_any_part_of_a_name_with_either_separator() {
        let check = Check::new("journey::sign-in", Command::new("true"));
        assert!(check.matches("sign_in") && check.matches("journey::sign-in"));
        assert!(!check.matches("sign-out"));
    }

    #[test]
    fn a_check_that_lacks_a_program_is_skipped_with_the_reason() {
        let check = Check::needing("browser", || Err(anyhow!("no Chromium")));
        let verdict = check
            .prepare("system", Pace::Alone)
            .command
            .expect_err("it cannot run");
        assert_eq!(verdict, Verdict::Skipped("no Chromium".to_owned()));
    }
}
