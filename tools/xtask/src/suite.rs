//! `cargo xtask test`: runs the checks of one of the [`sizes`], or those that are named.
//!
//! The work is divided into [`stages`], and each stage into checks: one test, one journey or one
//! run of a tool. Every check is a process of its own, so a failure keeps no other check from
//! running, and checks that mostly wait can run at the same time.

mod check;
mod idle;
mod peers;
mod programs;
mod runner;
mod sizes;
mod stages;
mod summary;
mod targets;

use std::time::Instant;

use anyhow::{Result, ensure};
use clap::Args;

use self::{
    check::Check,
    runner::Runner,
    sizes::{STANDARD, Size},
    stages::{Context, STAGES, Stage},
    summary::Times,
};
pub(crate) use stages::JOURNEYS;

use crate::{
    build::{self, Profile, long_run::LongRun},
    project::Project,
    setup,
};

/// The stages that start programs which their tests do not make cargo build.
const RUN_PROGRAMS: [&str; 3] = ["system", "journeys", "searches"];

/// The stages that use the build of whole runs even when they are asked for by name.
const LONG_RUN: [&str; 3] = ["lints", "simulations", "searches"];

/// Arguments of `cargo xtask test`.
#[derive(Debug, Args)]
pub(crate) struct Test {
    /// Run only these: the name of a stage, or a part of the name of a test or journey.
    #[arg(value_name = "NAME", group = "selection")]
    names: Vec<String>,
    /// Only formatting, the project's rules and the tests that need no federation of processes.
    #[arg(long, group = "selection")]
    quick: bool,
    /// What CI runs after the standard tests: linters, and the other system tests, journeys and simulations.
    #[arg(long, group = "selection")]
    extended: bool,
    /// All tests, and also searches, upgrade, package, dependencies and campaigns.
    #[arg(long, group = "selection")]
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
                println!("{:13} {:16} {}", stage.name, stage.size.flag(), stage.about);
            }
            println!(
                "\nWithout options, it runs the quick stages and these:\n{}",
                STANDARD.join("\n")
            );
            return Ok(());
        }
        let start = Instant::now();
        let is_long = |name: &String| LONG_RUN.contains(&name.as_str());
        let project = &mut project.clone();
        if self.names.is_empty() || self.names.iter().any(is_long) {
            project.long_run = Some(LongRun::prepare(project)?);
        } else {
            setup::prepare(project)?;
        }
        let is_stage = |name: &&str| STAGES.iter().any(|stage| stage.name == *name);
        let (named, filters): (Vec<_>, Vec<_>) =
            self.names.iter().map(String::as_str).partition(is_stage);
        let needs_all = named.iter().any(|it| !["format", "tidy"].contains(it));
        let context = Context::new(project, if needs_all { &[] } else { &filters })?;
        let plan = plan(&context, self.size(), &named, &filters)?;
        if plan
            .iter()
            .any(|(stage, _)| RUN_PROGRAMS.contains(&stage.name))
            && self.size().is_none()
        {
            build::build(project, Profile::Development, &["build", "--bins"])?;
        }
        // Preparing may install packages, which only one process can do at a time.
        let prepare = |(stage, check): (&Stage, Check<'_>)| check.prepare(stage.name, stage.pace);
        let checks = plan.into_iter().map(prepare).collect();
        let (runner, preparation) = (Runner::new(project)?, start.elapsed());
        let outcomes = runner.run_all(checks);
        runner.save_durations();
        let times = Times {
            preparation,
            checks: start.elapsed() - preparation,
            budget_minutes: self.size().map(Size::budget_minutes),
        };
        summary::print(&outcomes, &times, project.in_ci)
    }

    /// Nothing if checks are named.
    fn size(&self) -> Option<Size> {
        let flags = [
            (self.quick, Size::Quick),
            (self.extended, Size::Extended),
            (self.release_check, Size::Release),
            (self.names.is_empty(), Size::Standard),
        ];
        flags
            .into_iter()
            .find_map(|(is_set, size)| is_set.then_some(size))
    }
}

/// The checks of a run of this size, of the `named` stages, and those that match a filter.
fn plan<'a>(
    context: &'a Context<'a>,
    size: Option<Size>,
    named: &[&str],
    filters: &[&str],
) -> Result<Vec<(&'static Stage, Check<'a>)>> {
    let includes = |check| size.is_some_and(|size| size.includes(check));
    let mut plan = Vec::new();
    for stage in STAGES {
        let is_named = named.contains(&stage.name);
        let is_searched = stage.is_searched && !filters.is_empty();
        let has_standard = stage.size == Size::Extended && includes(Size::Standard);
        if !(is_named || is_searched || has_standard || includes(stage.size)) {
            continue;
        }
        let is_wanted = |check: &Check<'_>| {
            is_named
                || includes(stage.size.of_check(&check.name))
                || filters.iter().any(|it| check.matches(it))
        };
        let checks = (stage.checks)(context)?.into_iter().filter(is_wanted);
        plan.extend(checks.map(|check| (stage, check)));
    }
    let expected = if includes(Size::Standard) {
        STANDARD
    } else {
        filters
    };
    for name in expected {
        ensure!(
            plan.iter().any(|(_, check)| check.matches(name)),
            "no stage, test or journey is called `{name}`; `--list` shows the stages"
        );
    }
    Ok(plan)
}
