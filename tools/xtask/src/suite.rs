//! `cargo xtask test`: everything that CI checks, a quick part of it, or a release check.
//!
//! The work is divided into [`stages`], and each stage into checks: one test, one journey or one
//! run of a tool. Every check is a process of its own, so a failure keeps no other check from
//! running, and checks that mostly wait can run at the same time.

mod check;
mod peers;
mod programs;
mod runner;
mod stages;
mod summary;

use std::{thread, time::Instant};

use anyhow::{Result, ensure};
use clap::Args;

use self::{
    check::Check,
    runner::Runner,
    stages::{Context, Level, Pace, STAGES, Stage},
    summary::StageResult,
};
pub(crate) use stages::JOURNEYS;

use crate::{command::say, project::Project, setup};

/// Arguments of `cargo xtask test`.
#[derive(Debug, Args)]
pub(crate) struct Test {
    /// Run only these: the name of a stage, or a part of the name of a test or journey.
    #[arg(value_name = "NAME", conflicts_with_all = ["quick", "release_check"])]
    names: Vec<String>,
    /// Only formatting, the project's rules and the tests that need no federation of processes.
    #[arg(long, conflicts_with = "release_check")]
    quick: bool,
    /// Also what is too slow for every commit: searches, upgrade, package, dependencies and campaigns.
    #[arg(long)]
    release_check: bool,
    /// List the stages, and run nothing.
    #[arg(long)]
    list: bool,
}

impl Test {
    /// Sets up, builds and runs what was asked for.
    ///
    /// # Errors
    /// If the machine cannot be prepared, a name matches nothing, or a check fails. In CI, also if
    /// a check had to be skipped.
    pub(crate) fn run(&self, project: &Project) -> Result<()> {
        if self.list {
            for stage in STAGES {
                println!("{:13} {:16} {}", stage.name, stage.level, stage.about);
            }
            return Ok(());
        }
        let start = Instant::now();
        setup::prepare(project)?;
        let context = Context::new(project)?;
        let plan = self.plan(&context)?;
        let runner = Runner::new(project)?;
        let results = run_plan(&runner, plan);
        runner.save_durations();
        summary::print(&results, start.elapsed(), project.in_ci)
    }

    /// The checks to run, by stage.
    fn plan<'a>(&self, context: &'a Context<'a>) -> Result<Vec<(&'static Stage, Vec<Check<'a>>)>> {
        let level = match (self.quick, self.release_check) {
            (true, _) => Level::Quick,
            (_, true) => Level::Release,
            _ => Level::Full,
        };
        let is_stage = |name: &&String| STAGES.iter().any(|stage| stage.name == **name);
        let (named, filters): (Vec<_>, Vec<_>) = self.names.iter().partition(is_stage);
        let mut plan = Vec::new();
        for stage in STAGES {
            let is_whole = if self.names.is_empty() {
                stage.level <= level
            } else {
                named.iter().any(|name| *name == stage.name)
            };
            if !is_whole && (filters.is_empty() || !stage.is_searched) {
                continue;
            }
            let mut checks = match (stage.checks)(context) {
                Ok(checks) => checks,
                Err(error) if is_whole => vec![Check::failed(stage.name, error)],
                Err(error) => return Err(error),
            };
            checks.retain(|check| is_whole || filters.iter().any(|it| check.matches(it)));
            if !checks.is_empty() {
                plan.push((stage, checks));
            }
        }
        for filter in filters {
            let mut checks = plan.iter().flat_map(|(_, checks)| checks);
            ensure!(
                checks.any(|check| check.matches(filter)),
                "no stage, test or journey is called `{filter}`; `--list` shows the stages"
            );
        }
        Ok(plan)
    }
}

/// Runs the stages in order. Those in the background run meanwhile, and end before the first
/// stage that needs the machine to itself.
fn run_plan(runner: &Runner, plan: Vec<(&'static Stage, Vec<Check<'_>>)>) -> Vec<StageResult> {
    // Preparing may install packages, which only one process can do at a time.
    let prepared: Vec<_> = (plan.into_iter())
        .map(|(stage, checks)| (stage, checks.into_iter().map(Check::prepare).collect()))
        .collect();
    let (alone, shared): (Vec<_>, Vec<_>) =
        (prepared.into_iter()).partition(|(stage, _)| stage.pace == Pace::Alone);
    let (background, foreground): (Vec<_>, Vec<_>) =
        (shared.into_iter()).partition(|(stage, _)| stage.pace == Pace::Background);
    let run_all = |stages: Vec<(&'static Stage, _)>| -> Vec<StageResult> {
        let run = |(stage, checks): (&'static Stage, _)| {
            say(&format!("Checking {}: {}", stage.name, stage.about));
            let start = Instant::now();
            let outcomes = runner.run(checks, stage.pace);
            StageResult {
                name: stage.name,
                took: start.elapsed(),
                outcomes,
            }
        };
        stages.into_iter().map(run).collect()
    };
    let mut results = thread::scope(|scope| {
        let background = scope.spawn(|| run_all(background));
        let mut results = run_all(foreground);
        let background = background.join();
        results.extend(background.unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        results
    });
    results.extend(run_all(alone));
    results
}
