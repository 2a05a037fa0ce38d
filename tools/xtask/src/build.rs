//! Building with cargo, and handing over to what was built.

use std::{
    env,
    ffi::OsString,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::Result;

use crate::{
    command::{become_program, execute, say},
    project::Project,
    setup,
};

/// How a build is optimised. The development profile already optimises the
/// dependencies, so everything but a benchmark uses it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Profile {
    /// For demonstrations, tests and checks.
    Development,
    /// For measurements.
    Release,
}

impl Profile {
    /// Its folder below the build folder.
    pub(crate) fn folder(self) -> &'static str {
        match self {
            Self::Development => "debug",
            Self::Release => "release",
        }
    }
}

/// Where a profile's programs are.
pub(crate) fn programs(project: &Project, profile: Profile) -> PathBuf {
    project.target.join(profile.folder())
}

/// `cargo`, the same that runs us, in the root and with our build folder.
///
/// Without what it has told us about this package: build scripts that look at
/// that (ring's does) would run again whenever somebody uses cargo without us, and
/// half of the dependencies would be compiled anew with them.
pub(crate) fn cargo(project: &Project) -> Command {
    let cargo = env::var_os("CARGO").unwrap_or_else(|| OsString::from("cargo"));
    let mut command = Command::new(cargo);
    command
        .current_dir(&project.root)
        .env("CARGO_TARGET_DIR", &project.target);
    for (name, _) in env::vars_os() {
        let prefixes = ["CARGO_PKG_", "CARGO_MANIFEST_"];
        if prefixes
            .iter()
            .any(|it| name.as_encoded_bytes().starts_with(it.as_bytes()))
        {
            command.env_remove(name);
        }
    }
    command
}

/// Between the flags in `CARGO_ENCODED_RUSTFLAGS`.
const SEPARATOR: &str = "\x1f";

/// The programs of the product.
pub(crate) const PRODUCT: [&str; 6] = [
    "--bin",
    "dctrl",
    "--bin",
    "dctrl-agent",
    "--bin",
    "dctrl-node",
];

/// What drives them on this machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Driver {
    /// Demonstrations, journeys and campaigns of faults.
    Testnet,
    /// Benchmarks.
    Bench,
}

impl Driver {
    /// Name of the program.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Testnet => "dctrl-testnet",
            Self::Bench => "dctrl-bench",
        }
    }
}

/// Builds the programs that a federation consists of, and what drives them.
///
/// # Errors
/// If the build fails.
pub(crate) fn federation(project: &Project, profile: Profile, driver: Driver) -> Result<()> {
    let targets = [&PRODUCT[..], &["--bin", driver.name()]].concat();
    build(project, profile, &targets)
}

/// The driver, told where its sister programs are.
pub(crate) fn driver(project: &Project, profile: Profile, driver: Driver) -> Command {
    let programs = programs(project, profile);
    let mut command = Command::new(programs.join(driver.name()));
    command.arg("--programs").arg(programs);
    command
}

fn build(project: &Project, profile: Profile, targets: &[&str]) -> Result<()> {
    execute(&mut command(project, profile, targets))
}

/// Announces a build and returns its command. It always has the features of the whole workspace:
/// with those of a part, cargo would compile the heavy dependencies a second time.
pub(crate) fn command(project: &Project, profile: Profile, targets: &[&str]) -> Command {
    if !has_rocksdb(&programs(project, profile)) {
        let minutes = match profile {
            Profile::Development => "25 to 45",
            Profile::Release => "35 to 65",
        };
        say(&format!(
            "Building; the first build takes {minutes} minutes on two cores"
        ));
    } else {
        say("Building");
    }
    let mut command = cargo(project);
    command.args(["build", "--workspace"]).args(targets);
    if profile == Profile::Release {
        command.arg("--release");
        command.env("CARGO_ENCODED_RUSTFLAGS", without_paths(project));
    }
    command
}

/// Flags of the compiler, those of the environment too, by which programs do not say in
/// which folders they were built.
pub(crate) fn without_paths(project: &Project) -> OsString {
    let mut flags = env::var("RUSTFLAGS").unwrap_or_default();
    flags = flags.split_whitespace().collect::<Vec<_>>().join(SEPARATOR);
    let cargo = env::var_os("CARGO_HOME").map(PathBuf::from);
    let cargo = cargo.or_else(|| Some(PathBuf::from(env::var_os("HOME")?).join(".cargo")));
    let folders = [(cargo, "cargo"), (Some(project.target.clone()), "target")];
    for (folder, name) in folders {
        let Some(folder) = folder else { continue };
        if !flags.is_empty() {
            flags += SEPARATOR;
        }
        flags += &format!("--remap-path-prefix={}={name}", folder.display());
    }
    flags.into()
}

fn has_rocksdb(folder: &Path) -> bool {
    std::fs::read_dir(folder.join("deps")).is_ok_and(|entries| {
        entries.filter_map(Result::ok).any(|entry| {
            entry
                .file_name()
                .to_string_lossy()
                .starts_with("librocksdb")
        })
    })
}

/// Builds the simulator alone, without RocksDB, and becomes it.
///
/// # Errors
/// If the build fails or the simulator cannot be started.
pub(crate) fn simulator(project: &Project, arguments: &[String]) -> Result<()> {
    // It needs no RocksDB.
    setup::packages()?;
    execute(cargo(project).args([
        "build",
        "--quiet",
        "--release",
        "--package",
        "dctrl-sim",
        "--bins",
    ]))?;
    let programs = programs(project, Profile::Release);
    become_program(Command::new(programs.join("dctrl-sim")).args(arguments))
}

/// Builds the model checker alone and becomes it.
///
/// # Errors
/// If the build fails or the checker cannot be started.
pub(crate) fn model(project: &Project, arguments: &[String]) -> Result<()> {
    execute(cargo(project).args([
        "build",
        "--quiet",
        "--release",
        "--package",
        "dctrl-model",
        "--bins",
    ]))?;
    become_program(
        Command::new(programs(project, Profile::Release).join("dctrl-model")).args(arguments),
    )
}

/// Runs the long searches of the election, which tests leave out.
///
/// # Errors
/// If the build fails, or the election does not do as it is defined.
pub(crate) fn election_campaign(project: &Project) -> Result<()> {
    execute(cargo(project).args([
        "test",
        "--release",
        "--package",
        "dctrl-consensus",
        "--lib",
        "--",
        "--ignored",
    ]))
}

/// Runs the criterion benches.
///
/// # Errors
/// If the build or a bench fails.
pub(crate) fn core_benches(project: &Project, arguments: &[String]) -> Result<()> {
    setup::prepare(project)?;
    execute(
        cargo(project)
            // Only `benches` has any.
            .args(["bench", "--workspace", "--bench", "*", "--"])
            // As every build for release, so that they share what they compile.
            .env("CARGO_ENCODED_RUSTFLAGS", without_paths(project))
            .args(arguments),
    )
}
