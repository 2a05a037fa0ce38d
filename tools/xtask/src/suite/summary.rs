//! The table at the end of a run, and whether the run has passed.

use std::{cmp::Reverse, time::Duration};

use anyhow::{Result, ensure};

use super::{
    check::{Outcome, Verdict},
    stages::STAGES,
};
use crate::command::say;

/// How many of the slowest checks are listed.
const SLOWEST: usize = 10;

/// How long a run took.
pub(super) struct Times {
    /// Installing and building.
    pub(super) preparation: Duration,
    pub(super) checks: Duration,
    /// For the checks. A run of chosen names has none.
    pub(super) budget_minutes: Option<u64>,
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

fn clock(time: Duration) -> String {
    format!("{}:{:02}", time.as_secs() / 60, time.as_secs() % 60)
}

/// The time of each stage, the slowest checks and the budget.
fn timing(outcomes: &[Outcome], times: &Times, in_ci: bool) -> Vec<String> {
    let mut lines = vec![format!(
        "{:7}{:34}{:>7}",
        "",
        "set-up and build",
        clock(times.preparation)
    )];
    for stage in STAGES {
        let own = || outcomes.iter().filter(|it| it.stage == stage.name);
        let (start, end) = (own().map(|it| it.start), own().map(|it| it.start + it.took));
        if let Some((start, end)) = start.min().zip(end.max()) {
            let counts = count(own(), in_ci);
            lines.push(format!(
                "{:6} {:13} {:4} of {:4} passed {:>7}",
                if counts.failed == 0 { "ok" } else { "FAILED" },
                stage.name,
                counts.passed,
                own().count(),
                clock(end - start)
            ));
        }
    }
    lines.push("The slowest checks, by the clock and in processor time:".to_owned());
    let mut slowest = Vec::from_iter(outcomes);
    slowest.sort_by_key(|it| Reverse((it.worked, it.took)));
    let slowest = slowest.iter().take(SLOWEST);
    lines.extend(
        slowest.map(|it| format!("{:>6} {:>6} {}", clock(it.took), clock(it.worked), it.name)),
    );
    lines.extend(times.budget_minutes.map(|minutes| {
        let is_over = times.checks > Duration::from_mins(minutes);
        format!(
            "The checks took {}, which is {} their budget of {minutes} minutes on two slow cores.",
            clock(times.checks),
            if is_over { "OVER" } else { "within" }
        )
    }));
    lines
}

/// Prints the times, and a line for each check that did not pass.
///
/// # Errors
/// If a check has failed. In CI, a skipped check has failed, too.
pub(super) fn print(outcomes: &[Outcome], times: &Times, in_ci: bool) -> Result<()> {
    say(&format!(
        "Summary, after {} minutes",
        clock(times.preparation + times.checks)
    ));
    println!("{}", timing(outcomes, times, in_ci).join("\n"));
    for Outcome { name, verdict, .. } in outcomes {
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
    } = count(outcomes, in_ci);
    match skipped {
        0 => println!("checks: {passed} passed, {failed} failed"),
        _ => println!("checks: {passed} passed, {failed} failed, {skipped} skipped"),
    }
    ensure!(failed == 0, "{failed} of {} checks failed", outcomes.len());
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    const SLOW: Times = Times {
        preparation: Duration::ZERO,
        checks: Duration::from_secs(721),
        budget_minutes: Some(12),
    };

    fn outcome(seconds: u64, verdict: Verdict) -> Outcome {
        Outcome {
            stage: "unit",
            start: std::time::Instant::now(),
            took: Duration::from_secs(seconds),
            worked: Duration::from_secs(seconds),
            name: format!("takes-{seconds}"),
            verdict,
        }
    }

    fn run_with(verdict: Verdict, in_ci: bool) -> Result<()> {
        print(
            &[outcome(1, Verdict::Passed), outcome(1, verdict)],
            &SLOW,
            in_ci,
        )
    }

    #[test]
    fn a_run_over_budget_passes_and_names_its_ten_slowest_checks() {
        let outcomes = Vec::from_iter((50..=65).map(|it| outcome(it, Verdict::Passed)));
        let lines = timing(&outcomes, &SLOW, true);
        assert!(lines[1].contains("16 of   16 passed"), "{lines:?}");
        assert_eq!(
            [&lines[3], &lines[12]],
            ["  1:05   1:05 takes-65", "  0:56   0:56 takes-56"]
        );
        assert!(lines[13].contains("12:01, which is OVER their budget of 12"));
        assert!(print(&outcomes, &SLOW, true).is_ok());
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
