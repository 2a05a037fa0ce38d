//! This program and another one in turns, so that both have the same machine on the same day.

use std::{
    fmt,
    process::{Command, Stdio},
};

use anyhow::{Context, Result, ensure};
use dctrl_testnet::{Programs, Story};
use serde::Serialize;

use super::{
    Arguments, measure,
    said::{self, Figures},
};

/// All turns, and what they come to.
#[derive(Debug, Serialize)]
pub(super) struct Comparison {
    /// Whether nothing of ours was lost.
    pub(super) ok: bool,
    bench: &'static str,
    ours: Vec<Figures>,
    theirs: Vec<Figures>,
    rate_ratio: Option<Ratio>,
    p50_ratio: Option<Ratio>,
    p99_ratio: Option<Ratio>,
}

/// Ours by theirs, over the turns.
#[derive(Debug, Clone, Copy, PartialEq, Serialize)]
struct Ratio {
    median: f64,
    min: f64,
    max: f64,
}

/// Measures in turns with `command`.
///
/// # Errors
/// If a run fails, or the command names no rate.
pub(super) fn compare(
    command: &str,
    arguments: &Arguments,
    programs: &Programs,
    story: &mut Story,
) -> Result<Comparison> {
    let (mut ours, mut theirs, mut ok) = (Vec::new(), Vec::new(), true);
    for _ in 0..arguments.turns {
        // First, so that a mistake in it shows at once.
        story.step(command);
        let other = run(command)?;
        story.say(other);
        theirs.push(other);
        settle_disks();
        let outcome = measure(arguments, programs, story)?;
        story.say(outcome.figures());
        ok &= outcome.is_sound();
        ours.push(outcome.figures());
        settle_disks();
    }
    let ratio = |of| Ratio::of(&ours, &theirs, of);
    Ok(Comparison {
        ok,
        bench: "consensus",
        rate_ratio: ratio(|it| Some(it.committed_tx_per_s)),
        p50_ratio: ratio(|it| it.p50_ms),
        p99_ratio: ratio(|it| it.p99_ms),
        ours,
        theirs,
    })
}

/// What one has left unwritten is not written in the other's time.
fn settle_disks() {
    nix::unistd::sync();
}

fn run(command: &str) -> Result<Figures> {
    let mut shell = Command::new("sh");
    let ended = shell
        .args(["-c", command])
        .stdin(Stdio::null())
        .output()
        .context("cannot start sh")?;
    let [results, remarks] = [&ended.stdout, &ended.stderr].map(|it| String::from_utf8_lossy(it));
    ensure!(
        ended.status.success(),
        "`{command}` has failed ({}):\n{}",
        ended.status,
        remarks.trim()
    );
    said::read(&results).with_context(|| {
        format!(
            "`{command}` has printed no rate. Let it print `95000 tx/s`, or a line of JSON with \
             `committed_tx_per_s`. It has printed:\n{}",
            results.trim()
        )
    })
}

impl Ratio {
    /// Nothing if a turn lacks the figure, or theirs is zero.
    fn of(
        ours: &[Figures],
        theirs: &[Figures],
        figure: fn(&Figures) -> Option<f64>,
    ) -> Option<Self> {
        let ratio =
            |(ours, theirs)| Some(figure(ours)? / figure(theirs)?).filter(|it| it.is_finite());
        let mut all: Vec<f64> = ours.iter().zip(theirs).map(ratio).collect::<Option<_>>()?;
        all.sort_by(f64::total_cmp);
        Some(Self {
            min: *all.first()?,
            max: *all.last()?,
            median: all[(all.len() - 1) / 2].midpoint(all[all.len() / 2]),
        })
    }
}

impl fmt::Display for Figures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:.0} tx/s", self.committed_tx_per_s)?;
        for (name, ms) in [("p50", self.p50_ms), ("p99", self.p99_ms)] {
            if let Some(ms) = ms {
                write!(f, ", {name} {ms:.2} ms")?;
            }
        }
        Ok(())
    }
}

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ours by theirs, the median of {} turns", self.ours.len())?;
        for (name, ratio) in [
            ("rate", self.rate_ratio),
            ("p50", self.p50_ratio),
            ("p99", self.p99_ratio),
        ] {
            if let Some(Ratio { median, min, max }) = ratio {
                write!(f, "\n{name}: {median:.2} times ({min:.2} to {max:.2})")?;
            }
        }
        if !self.ok {
            write!(f, "\ntransactions of ours were LOST")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_turn_is_compared_with_its_own_and_what_one_does_not_say_has_no_ratio() {
        let turns = |rates: [u32; 3]| rates.map(|rate| run(&format!("echo {rate} tx/s")).unwrap());
        let (ours, theirs) = (turns([300, 100, 150]), turns([100, 100, 100]));
        let rate = Ratio::of(&ours, &theirs, |it| Some(it.committed_tx_per_s));
        assert_eq!(
            rate,
            Some(Ratio {
                median: 1.5,
                min: 1.0,
                max: 3.0
            })
        );
        assert_eq!(Ratio::of(&ours, &theirs, |it| it.p50_ms), None);
    }

    #[test]
    fn a_command_that_fails_or_names_no_rate_is_quoted() {
        let said = |command| run(command).unwrap_err().to_string();
        assert!(said("echo 5 tx/s; echo $((6 * 7)) >&2; false").contains("42"));
        assert!(said("echo done").contains("has printed no rate"));
    }
}
