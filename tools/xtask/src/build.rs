//! Building with cargo, and handing over to what was built.

pub(crate) mod long_run;
mod progress;

use std::{
    env,
    ffi::OsString,
    fs,
    io::BufReader,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    thread,
};

use anyhow::{Context, Result, ensure};
use cargo_metadata::{Artifact, Message};

use crate::{
    command::{become_program, execute, say},
    project::Project,
    setup,
};

/// How a build is optimised. Everything but benchmarks and packages uses the development profile.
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
    let meminfo = fs::read_to_string("/proc/meminfo").unwrap_or_default();
    let cores = thread::available_parallelism().map_or(1, usize::from);
    if has_room_for_huge_pages(&meminfo, cores) {
        command.env("MALLOC_CONF", "thp:always,metadata_thp:always");
    }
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

/// With huge pages the compiler is quicker, but it then needs up to 5 GB for one crate.
fn has_room_for_huge_pages(meminfo: &str, cores: usize) -> bool {
    let total = meminfo.lines().find_map(|it| it.strip_prefix("MemTotal:"));
    let kilobytes = total.and_then(|it| it.split_whitespace().next()?.parse::<usize>().ok());
    kilobytes.is_some_and(|it| it / cores >= 6_000_000)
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
    let mut targets = [&["build"], &PRODUCT[..], &["--bin", driver.name()]].concat();
    if driver == Driver::Bench {
        targets.extend(["--bin", "dctrl-bench-node"]);
    }
    build(project, profile, &targets).map(drop)
}

/// The same for the demo, which needs no Lightning node, journeys or campaigns.
///
/// # Errors
/// If the build fails.
pub(crate) fn demo(project: &Project) -> Result<()> {
    let options = [
        "build",
        "--no-default-features",
        // Preparing for later builds would slow this one down. `CARGO_INCREMENTAL=1` overrides it.
        "--config=build.incremental=false",
        "--bin",
        Driver::Testnet.name(),
    ];
    build(
        project,
        Profile::Development,
        &[&options, &PRODUCT[..]].concat(),
    )
    .map(drop)
}

/// The driver, told where its sister programs are.
pub(crate) fn driver(project: &Project, profile: Profile, driver: Driver) -> Command {
    let programs = programs(project, profile);
    let mut command = Command::new(programs.join(driver.name()));
    command.arg("--programs").arg(programs);
    command
}

/// Runs cargo, says how far it is, and returns what was built. It always has the features of
/// the whole workspace: with those of a part, cargo would compile the dependencies a second time.
///
/// # Errors
/// If the build fails.
pub(crate) fn build(
    project: &Project,
    profile: Profile,
    arguments: &[&str],
) -> Result<Vec<Artifact>> {
    let mut command = cargo(project);
    command.args(arguments).arg("--workspace");
    if profile == Profile::Release {
        for_release(project, command.arg("--release"))?;
    } else if let Some(long_run) = &project.long_run {
        long_run.apply(&mut command);
    }
    say(if has_rocksdb(&programs(project, profile)) {
        "Building"
    } else {
        "Building for the first time; docs/contributors/testing.md says how long that takes"
    });
    command.arg("--message-format=json-render-diagnostics");
    progress::request(command.stdout(Stdio::piped()));
    let mut child = command.spawn().context("cannot start cargo")?;
    let messages = BufReader::new(child.stdout.take().context("cargo has no output")?);
    let status_lines = child.stderr.take();
    let messages: Result<Vec<_>, _> = thread::scope(|scope| {
        scope.spawn(|| status_lines.map(progress::show));
        Message::parse_stream(messages).collect()
    });
    ensure!(child.wait()?.success(), "the build failed");
    let artifacts = messages?.into_iter().filter_map(|message| match message {
        Message::CompilerArtifact(artifact) => Some(artifact),
        _ => None,
    });
    Ok(artifacts.collect())
}

/// Gives cargo the environment of every release build for this computer, so that they all share
/// what they compile.
///
/// # Errors
/// If the optimised RocksDB cannot be compiled.
pub(crate) fn for_release(project: &Project, cargo: &mut Command) -> Result<()> {
    cargo.env("CARGO_ENCODED_RUSTFLAGS", without_paths(project));
    cargo.env("ROCKSDB_LIB_DIR", setup::rocksdb::optimised(project)?);
    Ok(())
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
    fs::read_dir(folder.join("deps")).is_ok_and(|entries| {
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
    setup::packages()?;
    let mut cargo = cargo(project);
    for_release(project, &mut cargo)?;
    // Only `benches` has any.
    execute(
        cargo
            .args(["bench", "--workspace", "--bench", "*", "--"])
            .args(arguments),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_computer_with_much_memory_for_each_core_gets_huge_pages() {
        let meminfo = "MemTotal:       16373452 kB\nMemFree:         1204916 kB\n";
        assert!(has_room_for_huge_pages(meminfo, 2));
        assert!(!has_room_for_huge_pages(meminfo, 4));
        assert!(!has_room_for_huge_pages("", 1));
    }
}
