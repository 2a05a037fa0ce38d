//! The stages of `cargo xtask test`, and the checks that each consists of.

use std::{cell::OnceCell, env, path::PathBuf, process::Command, rc::Rc};

use anyhow::{Result, anyhow};
use clap::ValueEnum;

use super::{
    check::Check,
    peers::Peers,
    programs::{self, Kind, TestCase},
    sizes::Size,
};
use crate::{
    architecture::Architecture,
    build::{self, Profile, cargo},
    demo,
    project::Project,
    setup,
};

/// How the checks of a stage share the machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Pace {
    /// So many at a time for each core, because they spend much of their time waiting. While the
    /// processor is idle nonetheless, one more for each core may start.
    PerCore(usize),
    /// One more than there are cores, while the other stages run. For checks that only compute and
    /// cannot time out; their commands go through [`low_priority`].
    Background,
    /// One at a time, after the checks above have ended.
    InTurn,
    /// One at a time, beside those that run in turn and mostly wait. For long builds, whose commands
    /// go through [`low_priority`].
    Meanwhile,
    /// One at a time, after everything else has ended.
    Alone,
}

/// A group of checks that can be asked for by name.
pub(super) struct Stage {
    pub(super) name: &'static str,
    pub(super) about: &'static str,
    pub(super) size: Size,
    pub(super) pace: Pace,
    /// Whether `cargo xtask test NAME` looks for NAME among its checks.
    pub(super) is_searched: bool,
    pub(super) checks: for<'a> fn(&'a Context<'a>) -> Result<Vec<Check<'a>>>,
}

/// In the order in which they start. Long checks that mostly wait come first, so that short ones
/// fill the time beside them and the end of the run.
pub(super) const STAGES: &[Stage] = &[
    Stage {
        name: "journeys",
        about: "what people do, in a real browser",
        size: Size::Extended,
        pace: Pace::PerCore(1),
        is_searched: true,
        checks: journeys,
    },
    Stage {
        name: "system",
        about: "tests with real processes and other people's programs",
        size: Size::Extended,
        pace: Pace::PerCore(2),
        is_searched: true,
        checks: system_tests,
    },
    Stage {
        name: "format",
        about: "rustfmt",
        size: Size::Quick,
        pace: Pace::PerCore(3),
        is_searched: false,
        checks: |it| Ok(vec![Check::new("format", it.cargo("fmt --all --check"))]),
    },
    Stage {
        name: "tidy",
        about: "the project's rules for imports, files and words",
        size: Size::Quick,
        pace: Pace::PerCore(3),
        is_searched: false,
        checks: |it| Ok(vec![Check::new("tidy", it.xtask("tidy"))]),
    },
    Stage {
        name: "unit",
        about: "unit tests, the ledger's tests and the in-process federation",
        size: Size::Quick,
        pace: Pace::PerCore(3),
        is_searched: true,
        checks: unit_tests,
    },
    Stage {
        name: "scripts",
        about: "format, lints and types of Python and JavaScript",
        size: Size::Extended,
        pace: Pace::Background,
        is_searched: false,
        checks: scripts,
    },
    Stage {
        name: "lints",
        about: "clippy, and the examples in documentation comments",
        size: Size::Extended,
        pace: Pace::Background,
        is_searched: false,
        checks: lints,
    },
    Stage {
        name: "simulations",
        about: "long generated histories, in the simulator and in the ledger",
        size: Size::Extended,
        pace: Pace::Background,
        is_searched: true,
        checks: simulations,
    },
    Stage {
        name: "searches",
        about: "the simulator looks for faults in many more histories",
        size: Size::Release,
        pace: Pace::InTurn,
        is_searched: true,
        checks: searches,
    },
    Stage {
        name: "upgrade",
        about: "a running federation is upgraded from the last release",
        size: Size::Release,
        pace: Pace::InTurn,
        is_searched: false,
        checks: |it| {
            Ok(vec![Check::new(
                "upgrade",
                it.xtask("journey upgrade --json"),
            )])
        },
    },
    Stage {
        name: "tutorials",
        about: "the manual's tutorials are followed word for word on clean Debian 12 systems",
        size: Size::Release,
        pace: Pace::InTurn,
        is_searched: false,
        checks: |it| {
            let command = it.xtask("journey tutorials --json");
            Ok(vec![Check::new("tutorials", command)])
        },
    },
    Stage {
        name: "campaigns",
        about: "short campaigns of faults against real processes",
        size: Size::Release,
        pace: Pace::InTurn,
        is_searched: true,
        checks: campaigns,
    },
    Stage {
        name: "podman",
        about: "the tests of containers, with Podman in place of Docker",
        size: Size::Release,
        pace: Pace::InTurn,
        is_searched: false,
        checks: with_podman,
    },
    Stage {
        name: "builds",
        about: "the release builds compile for each processor",
        size: Size::Release,
        pace: Pace::Meanwhile,
        is_searched: false,
        checks: release_builds,
    },
    Stage {
        name: "dependencies",
        about: "advisories, licences, bans and sources, by cargo-deny",
        size: Size::Release,
        pace: Pace::Meanwhile,
        is_searched: false,
        checks: |it| {
            let command = low_priority(&it.xtask("deny"));
            Ok(vec![Check::new("dependencies", command)])
        },
    },
    Stage {
        name: "package",
        about: "the release builds, also for a Raspberry Pi, installed and tried on Debian 12 and 13 and in Docker",
        size: Size::Release,
        pace: Pace::Alone,
        is_searched: false,
        checks: |it| {
            let runs = [
                ("package", " --image"),
                ("package::arm64", " --arch arm64"),
                ("package::armhf", " --arch armhf"),
            ];
            let check =
                |(name, arch)| Check::new(name, it.xtask(&format!("package --try --json{arch}")));
            Ok(runs.map(check).into())
        },
    },
];

/// The journeys with pages.
pub(crate) const JOURNEYS: &[&str] = &[
    "admin",
    "audit",
    "bad-day",
    "card",
    "chores",
    "door",
    "dues",
    "fridge",
    "grow",
    "guest-member",
    "join",
    "kiosk",
    "lightning",
    "mdb",
    "member",
    "phone",
    "program",
    "restock",
    "second-year",
    "setup",
    "sign-in",
    "single-sign-on",
    "split",
    "tour",
    "treasurer",
    "workshop",
];

/// What the stages share.
pub(super) struct Context<'a> {
    project: &'a Project,
    /// This program.
    xtask: PathBuf,
    /// If there are any, only the test programs that can have such a name are built.
    filters: &'a [&'a str],
    /// Built when the first stage asks for them.
    tests: OnceCell<Result<Vec<TestCase>>>,
}

impl<'a> Context<'a> {
    /// # Errors
    /// If the system does not say where this program is.
    pub(super) fn new(project: &'a Project, filters: &'a [&'a str]) -> Result<Self> {
        Ok(Self {
            project,
            xtask: env::current_exe()?,
            filters,
            tests: OnceCell::new(),
        })
    }

    /// Builds the programs and tests, once.
    fn built(&self) -> Result<&[TestCase]> {
        let tests = self
            .tests
            .get_or_init(|| programs::build(self.project, self.filters));
        tests.as_deref().map_err(|error| anyhow!("{error:#}"))
    }

    fn tests(&self, kind: Kind) -> Result<impl Iterator<Item = &TestCase>> {
        Ok(self.built()?.iter().filter(move |test| test.kind == kind))
    }

    fn cargo(&self, arguments: &str) -> Command {
        let mut command = cargo(self.project);
        command.args(arguments.split(' '));
        command
    }

    fn xtask(&self, arguments: &str) -> Command {
        let mut command = Command::new(&self.xtask);
        command.envs(
            self.project
                .long_run
                .iter()
                .map(|_| (build::long_run::VARIABLE, "1")),
        );
        command.args(arguments.split(' '));
        command
    }
}

/// The same command, but it gets the processor only when nothing else wants it.
fn low_priority(command: &Command) -> Command {
    let mut nice = Command::new("nice");
    nice.args(["-n", "19"]).arg(command.get_program());
    nice.args(command.get_args());
    for (name, value) in command.get_envs() {
        match value {
            Some(value) => nice.env(name, value),
            None => nice.env_remove(name),
        };
    }
    if let Some(folder) = command.get_current_dir() {
        nice.current_dir(folder);
    }
    nice
}

fn unit_tests<'a>(context: &'a Context<'a>) -> Result<Vec<Check<'a>>> {
    let check = |test: &TestCase| Check::new(&test.name, test.command(context.project));
    Ok(context.tests(Kind::Unit)?.map(check).collect())
}

fn system_tests<'a>(context: &'a Context<'a>) -> Result<Vec<Check<'a>>> {
    let peers = Rc::new(Peers::new(context.project));
    let check = |test: &'a TestCase| {
        let peers = Rc::clone(&peers);
        Check::needing(&test.name, move || {
            let mut command = test.command(context.project);
            peers.provide(&test.name, &mut command)?;
            Ok(command)
        })
    };
    Ok(context.tests(Kind::System)?.map(check).collect())
}

fn with_podman<'a>(context: &'a Context<'a>) -> Result<Vec<Check<'a>>> {
    let check = |test: &'a TestCase| {
        Check::needing(format!("podman::{}", test.name), move || {
            let mut command = test.command(context.project);
            command.env("DCTRL_DOCKER", setup::podman::install(context.project)?);
            command.env("DCTRL_PODMAN", "1");

            Ok(command)
        })
    };
    let tests = context.tests(Kind::System)?;
    Ok(tests
        .filter(|test| test.name.contains("sandboxes::docker::"))
        .map(check)
        .collect())
}

fn journeys<'a>(context: &'a Context<'a>) -> Result<Vec<Check<'a>>> {
    let project = context.project;
    let with_pages = JOURNEYS.iter().map(|name| {
        Check::needing(format!("journey::{name}"), move || {
            demo::journeying(project, &setup::browser::install(project)?, &[name])
        })
    });
    let founding = Check::needing("journey::found", move || {
        setup::clock();
        Ok(demo::founding(project))
    });
    Ok(with_pages.chain([founding]).collect())
}

fn scripts<'a>(context: &'a Context<'a>) -> Result<Vec<Check<'a>>> {
    Ok(vec![Check::needing("scripts", || {
        setup::python::READERS.install(context.project)?;
        Ok(low_priority(&context.xtask("scripts")))
    })])
}

fn lints<'a>(context: &'a Context<'a>) -> Result<Vec<Check<'a>>> {
    let mut examples = context.cargo("test --workspace --doc --no-fail-fast --quiet");
    if let Some(long_run) = &context.project.long_run {
        long_run.apply(&mut examples);
    }
    examples.env(
        "RUSTDOC",
        context.project.root.join("tools/xtask/rustdoc-examples.sh"),
    );
    Ok(vec![
        Check::new("lints", low_priority(&context.xtask("lints"))),
        Check::new("examples", low_priority(&examples)),
    ])
}

fn simulations<'a>(context: &'a Context<'a>) -> Result<Vec<Check<'a>>> {
    let test =
        |test: &TestCase| Check::new(&test.name, low_priority(&test.command(context.project)));
    Ok(context.tests(Kind::Simulation)?.map(test).collect())
}

fn searches<'a>(context: &'a Context<'a>) -> Result<Vec<Check<'a>>> {
    let test = |test: &TestCase| Check::new(&test.name, test.command(context.project));
    let mut checks: Vec<_> = context.tests(Kind::Search)?.map(test).collect();
    // A release build would run them faster, but take longer to compile than that saves.
    let simulator = build::programs(context.project, Profile::Development).join("dctrl-sim");
    for (name, arguments) in [
        ("sim::campaign::core", "--seeds 1000 --nodes 4,7"),
        ("sim::campaign::full", "--world full --seeds 8 --nodes 4"),
        ("sim::campaign::insiders", "--world insiders --seeds 150"),
        ("sim::campaign::payouts", "--world payouts --payouts 500"),
        (
            "sim::campaign::sweep",
            "--world full --sweep --seeds 1 --nodes 4",
        ),
    ] {
        let mut command = Command::new(&simulator);
        command.args(arguments.split(' ')).arg("--json");
        checks.push(Check::new(name, command));
    }
    Ok(checks)
}

fn campaigns<'a>(context: &'a Context<'a>) -> Result<Vec<Check<'a>>> {
    let runs = [
        ("chaos", "chaos --minutes 2 --json"),
        ("corruption", "campaign corruption --cases 300 --json"),
        ("crash-points", "campaign crash-points --json"),
        ("lightning", "campaign lightning --payments 100 --json"),
        ("lines", "campaign lines --json"),
        ("reorgs", "campaign reorgs --depths 1,6 --json"),
    ];
    let check =
        |(name, arguments)| Check::new(format!("campaign::{name}"), context.xtask(arguments));
    // It needs the release build.
    let vends = check(("vends", "campaign vends --vends 100 --json")).alone();
    Ok(runs.map(check).into_iter().chain([vends]).collect())
}

fn release_builds<'a>(context: &'a Context<'a>) -> Result<Vec<Check<'a>>> {
    let check = |&architecture: &Architecture| {
        let name = architecture.name();
        Check::needing(format!("builds::{name}"), move || {
            // Later, another check might be using apt-get.
            setup::package_tools()?;
            if architecture.is_foreign() {
                setup::cross::tools(architecture)?;
            }
            let command = context.xtask(&format!("package --only-compile --arch {name}"));
            Ok(low_priority(&command))
        })
    };
    Ok(Architecture::value_variants().iter().map(check).collect())
}
