//! The table at the end of a run, and whether the run has passed.

use std::time::Duration;

use anyhow::{Result, ensure};

use super::check::{Outcome, Verdict};
use crate::command::say;

/// What became of the checks of one stage.
pub(super) struct StageResult {
    pub(super) name: &'static str,
    pub(super) took: Duration,
    pub(super) outcomes: Vec<Outcome>,
}

#[derive(Default)]
struct Counts {
    passed: usize,
    failed: usize,
    skipped: usize,
}

fn count<'a>(outcomes: impl IntoIterator<Item = &'a Outcome>, in_ci: bool) -> Counts {
    let mut counts = Counts::default();
    for outcome in outcomes {
        match outcome.verdict {
            Verdict::Passed => counts.passed += 1,
            Verdict::Skipped(_) if !in_ci => counts.skipped += 1,
            Verdict::Skipped(_) | Verdict::Failed(_) => counts.failed += 1,
        }
    }
    counts
}

/// Prints a line for each stage, and one for each check that did not pass.
///
/// # Errors
/// If a check has failed. In CI, a skipped check has failed, too.
pub(super) fn print(stages: &[StageResult], took: Duration, in_ci: bool) -> Result<()> {
    say(&format!("Summary, after {} s", took.as_secs()));
    for stage in stages {
        let counts = count(&stage.outcomes, in_ci);
        println!(
            "{:6} {:13} {:4} of {:4} passed {:7.1} s",
            if counts.failed == 0 { "ok" } else { "FAILED" },
            stage.name,
            counts.passed,
            stage.outcomes.len(),
            stage.took.as_secs_f64()
        );
    }
    let all = || stages.iter().flat_map(|stage| &stage.outcomes);
    for Outcome { name, verdict } in all() {
        match verdict {
            Verdict::Passed => {}
            Verdict::Failed(why) => println!("FAILED: cargo xtask test {name}\n    {why}"),
            Verdict::Skipped(why) if in_ci => {
                println!("FAILED: {name} was skipped, which CI does not allow\n    {why}");
            }
            Verdict::Skipped(why) => println!("skipped: {name}\n    {why}"),
        }
    }
    let Counts {
        passed,
        failed,
        skipped,
    } = count(all(), in_ci);
    match skipped {
        0 => println!("checks: {passed} passed, {failed} failed"),
        _ => println!("checks: {passed} passed, {failed} failed, {skipped} skipped"),
    }
    ensure!(failed == 0, "{failed} of {} checks failed", all().count());
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run_with(verdict: Verdict, in_ci: bool) -> Result<()> {
        let outcomes = [Verdict::Passed, verdict].map(|verdict| Outcome {
            name: "a".to_owned(),
            verdict,
        });
        let stage = StageResult {
            name: "unit",
            took: Duration::ZERO,
            outcomes: outcomes.into(),
        };
        print(&[stage], Duration::ZERO, in_ci)
    }

    #[test]
    fn one_failed_check_fails_the_run() {
        let error = run_with(Verdict::Failed("broken".into()), false).unwrap_err();
        assert_eq!(error.to_string(), "1 of 2 checks failed");
        assert!(run_with(Verdict::Passed, true).is_ok());
    }

    #[test]
    fn a_skipped_check_fails_the_run_only_in_ci() {
        let skipped = || Verdict::Skipped("no Docker".into());
        assert!(run_with(skipped(), false).is_ok());
        assert!(run_with(skipped(), true).is_err());
    }
}
