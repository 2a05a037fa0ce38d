//! The C programs, and a driver whose events a test can wait for.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{LazyLock, mpsc};
use std::time::{Duration, Instant};
use std::{fs, thread};

use dctrl_driver::{Driver, Event, Program, testing};

/// Only a test that fails waits so long.
pub(crate) const PATIENCE: Duration = Duration::from_secs(60);

/// The checks that this `cc` has, and whose programs run here.
static CHECKS: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let dir = scratch();
    let probe = dir.path().join("probe");
    fs::write(probe.with_extension("c"), "int main(void) { return 0; }\n").unwrap();
    let runs = |command: &mut Command| command.output().is_ok_and(|out| out.status.success());
    let mut checks = vec![
        "-fanalyzer",
        "-fsanitize=address,undefined",
        "-fno-sanitize-recover=all",
    ];
    checks.retain(|check| {
        runs(
            Command::new("cc")
                .current_dir(&dir)
                .args([check, "probe.c", "-oprobe"]),
        ) && runs(&mut Command::new(&probe))
    });
    checks
});

pub(crate) static EXAMPLE: LazyLock<PathBuf> =
    LazyLock::new(|| keep(&testing::build_example_with(scratch().path(), &CHECKS).unwrap()));

pub(crate) static PUPPET: LazyLock<PathBuf> = LazyLock::new(|| {
    let dir = scratch();
    let puppet = dir.path().join("dctrl-puppet");
    let status = Command::new("cc")
        .args(["-std=c11", "-Wall", "-Wextra", "-Iinclude"])
        .args(&*CHECKS)
        .args(["include/dctrl_driver.c", "tests/driver/puppet.c", "-o"])
        .arg(&puppet)
        .status();
    assert!(status.unwrap().success());
    keep(&puppet)
});

pub(crate) fn scratch() -> tempfile::TempDir {
    fs::create_dir_all(env!("CARGO_TARGET_TMPDIR")).unwrap();
    tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap()
}

fn keep(built: &Path) -> PathBuf {
    let kept = Path::new(env!("CARGO_TARGET_TMPDIR")).join(built.file_name().unwrap());
    fs::rename(built, &kept).unwrap();
    kept
}

pub(crate) fn program(path: &Path, arguments: Vec<String>) -> Program {
    Program {
        name: "test".to_owned(),
        path: path.to_owned(),
        arguments,
        silence_max: PATIENCE,
    }
}

#[track_caller]
pub(crate) fn until(holds: impl Fn() -> bool) {
    let began = Instant::now();
    while !holds() {
        assert!(began.elapsed() < PATIENCE, "it never came true");
        thread::sleep(Duration::from_millis(10));
    }
}

/// Its `tell` blocks until the test takes the event.
pub(crate) struct Rig {
    events: mpsc::Receiver<Event>,
    pub(crate) driver: Driver,
}

impl Rig {
    pub(crate) fn start(program: Program) -> Self {
        let (tell, events) = mpsc::sync_channel(0);
        let driver = Driver::start(program, Box::new(move |event| drop(tell.send(event))));
        Self {
            events,
            driver: driver.unwrap(),
        }
    }

    #[track_caller]
    pub(crate) fn next(&self) -> Event {
        self.events.recv_timeout(PATIENCE).unwrap()
    }

    /// On a busy computer a start may take so long that it is degraded first.
    #[track_caller]
    pub(crate) fn becomes_healthy(&self) {
        let began = Instant::now();
        loop {
            match self.next() {
                Event::Health(Ok(())) => return,
                Event::Health(Err(_)) if began.elapsed() < PATIENCE => {}
                event => panic!("{event:?} instead of health"),
            }
        }
    }

    #[track_caller]
    pub(crate) fn is_degraded(&self, words: &str) {
        let event = self.next();
        let fits = matches!(&event, Event::Health(Err(why)) if why.contains(words));
        assert!(fits, "{event:?} instead of {words:?}");
    }
}
