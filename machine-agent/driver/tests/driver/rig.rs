//! The C programs, and a driver whose events a test can wait for.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{LazyLock, mpsc};
use std::time::{Duration, Instant};
use std::{fs, thread};

use dctrl_driver::{ChoiceId, Driver, Event, Program, Vended, testing};

/// Only a test that fails waits so long.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(60);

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

pub(crate) static EXAMPLE: LazyLock<PathBuf> = LazyLock::new(|| {
    compiled("dctrl-mdb", |dir| {
        testing::build_example_with(dir, &CHECKS).unwrap()
    })
});

pub(crate) static PUPPET: LazyLock<PathBuf> = LazyLock::new(|| {
    compiled("dctrl-puppet", |dir| {
        let (source, puppet) = (dir.join("puppet.c"), dir.join("puppet"));
        fs::write(&source, include_str!("puppet.c")).unwrap();
        let status = Command::new("cc")
            .args(["-std=c11", "-Wall", "-Wextra", "-Iinclude"])
            .args(&*CHECKS)
            .arg("include/dctrl_driver.c")
            .arg(source)
            .arg("-o")
            .arg(&puppet)
            .status();
        assert!(status.unwrap().success());
        puppet
    })
});

pub(crate) fn scratch() -> tempfile::TempDir {
    fs::create_dir_all(env!("CARGO_TARGET_TMPDIR")).unwrap();
    tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap()
}

/// Compiles a program once for all the processes that run these tests. Its sources are included in
/// the test program, so it is up to date if it is newer than that.
fn compiled(name: &str, compile: impl FnOnce(&Path) -> PathBuf) -> PathBuf {
    let dir = scratch();
    let kept = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let lock = fs::File::create(kept.with_extension("lock")).unwrap();
    lock.lock().unwrap();
    let modified = |path: &Path| fs::metadata(path).and_then(|it| it.modified()).ok();
    if modified(&kept) <= modified(&std::env::current_exe().unwrap()) {
        fs::rename(compile(dir.path()), &kept).unwrap();
    }
    kept
}

/// The MDB driver with these arguments, and further ones that are separated by spaces.
pub(crate) fn mdb(mut arguments: Vec<String>, options: &str) -> Rig {
    arguments.extend(options.split_whitespace().map(str::to_owned));
    Rig::start(program(&EXAMPLE, arguments))
}

pub(crate) fn sold(slot: &str) -> Event {
    let slot = slot.to_owned();
    Event::SoldForCash { slot }
}

pub(crate) fn awaits(slot: &str) -> Event {
    Event::AwaitsChoice(Some(slot.to_owned()))
}

pub(crate) fn program(path: &Path, arguments: Vec<String>) -> Program {
    Program {
        name: "test".to_owned(),
        path: path.to_owned(),
        arguments,
        silence_max: TIMEOUT,
    }
}

#[track_caller]
pub(crate) fn until(holds: impl Fn() -> bool) {
    let began = Instant::now();
    while !holds() {
        assert!(began.elapsed() < TIMEOUT, "it never came true");
        thread::sleep(Duration::from_millis(10));
    }
}

/// Its `emit` blocks until the test takes the event.
pub(crate) struct Rig {
    events: mpsc::Receiver<Event>,
    pub(crate) driver: Driver,
}

impl Rig {
    pub(crate) fn start(program: Program) -> Self {
        let (emit, events) = mpsc::sync_channel(0);
        let driver = Driver::start(program, Box::new(move |event| drop(emit.send(event))));
        Self {
            events,
            driver: driver.unwrap(),
        }
    }

    #[track_caller]
    pub(crate) fn next(&self) -> Event {
        self.events.recv_timeout(TIMEOUT).unwrap()
    }

    #[track_caller]
    pub(crate) fn hears_choice(&self, expected: &str) -> ChoiceId {
        match self.next() {
            Event::Chosen { slot, id } if slot == expected => id,
            event => panic!("{event:?} instead of a choice of {expected}"),
        }
    }

    /// Runs a vend, during which the test plays the buyer and the machine.
    pub(crate) fn vend(&self, slot: &str, timeout: Duration, play: impl FnOnce()) -> Vended {
        let driver = &self.driver;
        thread::scope(|scope| {
            let vend = scope.spawn(|| driver.vend(slot, timeout));
            play();
            vend.join().unwrap()
        })
    }

    /// On a busy computer a start may take so long that it is degraded first.
    #[track_caller]
    pub(crate) fn becomes_healthy(&self) {
        let began = Instant::now();
        loop {
            match self.next() {
                Event::Health(Ok(())) => return,
                Event::Health(Err(_)) if began.elapsed() < TIMEOUT => {}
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
