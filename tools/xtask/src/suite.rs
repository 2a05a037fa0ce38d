//! `cargo xtask test`: everything that CI checks.
//!
//! Tests that start processes or need bitcoind are marked `#[ignore]`, so that
//! a plain `cargo test` stays quick; they run here, one at a time, because
//! each starts a whole federation.

use std::{
    path::{Path, PathBuf},
    process::Command,
    thread,
    time::{Duration, Instant},
};

use anyhow::{Result, bail};

use crate::{
    build::{self, Profile, cargo},
    command::{execute, exists, output, say},
    demo, deny,
    place::Place,
    scripts, setup, tidy,
};

/// One thing that is checked.
struct Outcome {
    name: &'static str,
    took: Duration,
    result: Result<()>,
}

/// Runs everything; a failed check does not keep the others from running.
///
/// # Errors
/// Where the machine cannot be prepared, the build fails, or a check failed.
pub(crate) fn run(place: &Place) -> Result<()> {
    setup::prepare(place)?;
    let bitcoind = setup::bitcoind::install(place)?;
    let peers = peers(place);
    let mut outcomes = vec![
        check("formatting", || format(place)),
        check("house rules", || tidy::run(place)),
        check("scripts", || scripts::check(place)),
    ];
    build::programs_and_tests(place)?;
    if deny::available(place) {
        outcomes.push(check("dependencies", || deny::offline(place)));
    } else {
        say("cargo-deny is not installed, so dependencies are not judged; see `cargo xtask deny`");
    }
    outcomes.push(check("unit tests", || unit_tests(place)));
    outcomes.push(check("documentation tests", || doc_tests(place)));
    thread::scope(|scope| {
        let computing = scope.spawn(|| computing(place));
        outcomes.push(check("system tests", || {
            system_tests(place, &bitcoind, &peers)
        }));
        outcomes.push(check("founding", || {
            setup::clock();
            execute(&mut demo::founding(place))
        }));
        match setup::browser::install(place) {
            Ok(axe) => outcomes.push(check("journeys", || journeys(place, &axe))),
            Err(error) => say(&format!("journeys are left out: {error:#}")),
        }
        outcomes.extend(
            computing
                .join()
                .unwrap_or_else(|panic| std::panic::resume_unwind(panic)),
        );
    });
    summary(&outcomes)
}

/// What knows no clock, with the time that real processes leave while they wait. Lints come last:
/// they hold cargo's lock, which the system tests need to begin.
fn computing(place: &Place) -> Vec<Outcome> {
    if let Err(error) = give_way() {
        say(&format!(
            "simulations and lints keep their priority: {error:#}"
        ));
    }
    vec![
        check("simulation", || build::short_simulation(place)),
        check("whole system", || build::short_whole_simulation(place)),
        check("payouts", || build::short_payouts(place)),
        check("lints", || clippy(place)),
    ]
}

/// On Linux a priority is one thread's, and that of all which it starts.
fn give_way() -> Result<()> {
    let own = std::fs::read_link("/proc/thread-self")?;
    output(
        Command::new("renice")
            .args(["19", "-p"])
            .args(own.file_name()),
    )
    .map(drop)
}

/// A program of others that tests are compared with.
struct Peer {
    /// A word in the names of those tests.
    word: &'static str,
    /// The variable that tells them where it is.
    variable: &'static str,
    /// Where it is; without it there is nothing to compare with.
    program: Option<PathBuf>,
}

/// Fetches them all, and says of each that cannot be had.
fn peers(place: &Place) -> Vec<Peer> {
    let python = |word, variable, it: &setup::python::Fetched| (word, variable, it.install(place));
    let all = [
        python("embit", "DCTRL_EMBIT", &setup::python::EMBIT),
        python("electrumx", "DCTRL_ELECTRUMX", &setup::python::ELECTRUMX),
        python("javascript", "DCTRL_READERS", &setup::python::READERS),
        python("hwi", "DCTRL_HWI", &setup::python::HWI),
        python("in_python", "DCTRL_GRPC", &setup::python::GRPC),
        python(
            "schemathesis",
            "DCTRL_SCHEMATHESIS",
            &setup::python::SCHEMATHESIS,
        ),
        (
            "electrum_derives",
            "DCTRL_ELECTRUM",
            setup::electrum::install(place),
        ),
        ("docker", "DCTRL_DOCKER", setup::cage::engine(place)),
        ("qemu", "DCTRL_MICROVM", setup::cage::machine(place)),
        (
            "postgres",
            "DCTRL_POSTGRES",
            setup::postgres::install(place),
        ),
    ];
    let tell = |(word, variable, program): (&'static str, &'static str, Result<PathBuf>)| Peer {
        word,
        variable,
        program: program
            .inspect_err(|error| say(&format!("tests with {word} are left out: {error:#}")))
            .ok(),
    };
    all.into_iter().map(tell).collect()
}

fn check(name: &'static str, work: impl FnOnce() -> Result<()>) -> Outcome {
    say(&format!("Checking: {name}"));
    let start = Instant::now();
    let result = work();
    if let Err(error) = &result {
        eprintln!("error: {error:#}");
    }
    Outcome {
        name,
        took: start.elapsed(),
        result,
    }
}

fn format(place: &Place) -> Result<()> {
    execute(cargo(place).args(["fmt", "--all", "--check"]))
}

fn clippy(place: &Place) -> Result<()> {
    execute(cargo(place).args([
        "clippy",
        "--workspace",
        "--all-targets",
        "--quiet",
        "--",
        "--deny",
        "warnings",
    ]))
}

fn unit_tests(place: &Place) -> Result<()> {
    let mut command = cargo(place);
    if exists("cargo-nextest") {
        command.args([
            "nextest",
            "run",
            "--workspace",
            "--no-fail-fast",
            "--status-level",
            "fail",
        ]);
    } else {
        command.args(["test", "--workspace", "--all-targets", "--no-fail-fast"]);
    }
    execute(&mut command)
}

/// nextest runs no documentation tests; they are few, so both runners are
/// followed by this.
fn doc_tests(place: &Place) -> Result<()> {
    execute(cargo(place).args(["test", "--workspace", "--doc", "--quiet"]))
}

fn system_tests(place: &Place, bitcoind: &setup::bitcoind::Bitcoind, peers: &[Peer]) -> Result<()> {
    let missing = peers.iter().filter(|peer| peer.program.is_none());
    let present = peers
        .iter()
        .filter_map(|peer| Some((peer.variable, peer.program.as_deref()?)));
    execute(
        cargo(place)
            .args([
                "test",
                "--workspace",
                // What it ignores are campaigns of minutes.
                "--exclude=dctrl-consensus",
                "--tests",
                "--no-fail-fast",
                "--",
                "--ignored",
                "--test-threads=1",
                // Campaigns, and what writes into the source tree.
                "--skip=corruption_campaign",
                "--skip=no_mutated_psbt_of_a_million",
                "--skip=fixture::make",
                "--skip=released::recorder",
                "--skip=conforms_in_full",
            ])
            // The last arguments go to the tests.
            .args(missing.map(|peer| format!("--skip={}", peer.word)))
            .envs(present)
            .env(
                "DCTRL_PROGRAMS",
                build::programs(place, Profile::Development),
            )
            .env("DCTRL_BITCOIND", &bitcoind.bin),
    )
}

/// What people do with the product, in a real browser. Two go at once, since they mostly wait. Those
/// that install a program are in one lane, since apt takes one caller at a time.
fn journeys(place: &Place, axe: &Path) -> Result<()> {
    let lane = |names: &[&str]| {
        names
            .iter()
            .try_for_each(|name| execute(&mut demo::journeying(place, axe, &[name])?))
    };
    thread::scope(|scope| {
        let other = scope.spawn(|| {
            lane(&[
                "kiosk",
                "phone",
                "lightning",
                "member",
                "door",
                "guest-member",
            ])
        });
        let own = lane(&[
            "sign-in", "dues", "restock", "split", "chores", "program", "audit",
        ]);
        own.and(
            other
                .join()
                .unwrap_or_else(|panic| std::panic::resume_unwind(panic)),
        )
    })
}

fn summary(outcomes: &[Outcome]) -> Result<()> {
    say("Summary");
    for outcome in outcomes {
        let word = if outcome.result.is_ok() {
            "ok"
        } else {
            "FAILED"
        };
        println!(
            "{word:6} {:20} {:6.1} s",
            outcome.name,
            outcome.took.as_secs_f64()
        );
    }
    let failed = outcomes
        .iter()
        .filter(|outcome| outcome.result.is_err())
        .count();
    println!(
        "checks: {} passed, {failed} failed",
        outcomes.len() - failed
    );
    if failed > 0 {
        bail!("{failed} of {} checks failed", outcomes.len());
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_failed_check_fails_the_run_and_the_others_still_count() {
        let passed = check("passes", || Ok(()));
        let failed = check("fails", || bail!("broken"));
        let error = summary(&[passed, failed]).expect_err("one failed");
        assert_eq!(error.to_string(), "1 of 2 checks failed");
        assert!(summary(&[check("passes", || Ok(()))]).is_ok());
    }
}
