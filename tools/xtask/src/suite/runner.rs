//! Runs checks, several at a time, and keeps what each one printed in a file.

use std::{
    cmp::Reverse,
    collections::BTreeMap,
    fs::{self, File},
    io::ErrorKind,
    mem,
    num::NonZero,
    path::{Path, PathBuf},
    process::{Command, ExitStatus, Stdio},
    sync::{Mutex, MutexGuard, PoisonError, mpsc},
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, bail};

use super::{
    check::{Outcome, Prepared, Verdict},
    idle::{self, IdleWatch},
    stages::Pace,
};
use crate::{
    command::{say, shown},
    project::Project,
};

/// A check prints this, and the reason, if it has to leave something out on this machine.
const SKIPPED: &str = "SKIPPED: ";

/// After this time a test counts as hanging. The slowest take several minutes on a busy machine.
const TEST_TIMEOUT: Duration = Duration::from_secs(20 * 60);

/// How much of a failed check's output is shown. The rest is in its log.
const SHOWN_LINES_MAX: usize = 200;

/// File names may have 255 bytes.
const LOG_NAME_BYTES_MAX: usize = 240;

/// Runs checks, and remembers how long each took.
pub(super) struct Runner {
    logs: PathBuf,
    durations_file: PathBuf,
    /// By name. The slowest checks start first, so that none of them is left running alone.
    durations_ms: Mutex<BTreeMap<String, u128>>,
}

impl Runner {
    /// Removes the logs of the previous run.
    ///
    /// # Errors
    /// If the folder for the logs cannot be made.
    pub(super) fn new(project: &Project) -> Result<Self> {
        Self::in_folder(&project.target)
    }

    fn in_folder(folder: &Path) -> Result<Self> {
        let logs = folder.join("test-logs");
        match fs::remove_dir_all(&logs) {
            Err(error) if error.kind() != ErrorKind::NotFound => Err(error),
            _ => fs::create_dir_all(&logs),
        }
        .with_context(|| format!("cannot empty {}", logs.display()))?;
        let durations_file = folder.join("test-durations.json");
        let saved = fs::read(&durations_file).ok();
        let saved = saved.and_then(|json| serde_json::from_slice(&json).ok());
        Ok(Self {
            logs,
            durations_file,
            durations_ms: Mutex::new(saved.unwrap_or_default()),
        })
    }

    /// Saves the durations for the next run. They only affect the order, so errors are ignored.
    pub(super) fn save_durations(&self) {
        if let Ok(json) = serde_json::to_vec_pretty(&*lock(&self.durations_ms)) {
            let _ = fs::write(&self.durations_file, json);
        }
    }

    /// Runs all the checks at their [`Pace`], whatever becomes of any of them.
    pub(super) fn run_all(&self, mut checks: Vec<Prepared>) -> Vec<Outcome> {
        let mut take = |pace| Vec::from_iter(checks.extract_if(.., |it| it.pace == pace));
        let [background, in_turn, meanwhile, alone] =
            [Pace::Background, Pace::InTurn, Pace::Meanwhile, Pace::Alone].map(&mut take);
        let mut outcomes = self.run_side_by_side(checks, background);
        outcomes.extend(self.run_side_by_side(in_turn, meanwhile));
        outcomes.extend(self.run(alone));
        outcomes
    }

    fn run_side_by_side(&self, some: Vec<Prepared>, others: Vec<Prepared>) -> Vec<Outcome> {
        thread::scope(|scope| {
            let others = scope.spawn(|| self.run(others));
            let mut outcomes = self.run(some);
            let others = others.join();
            outcomes.extend(others.unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
            outcomes
        })
    }

    /// A stage begins as soon as the one before it leaves room.
    fn run(&self, mut checks: Vec<Prepared>) -> Vec<Outcome> {
        let cores = thread::available_parallelism().map_or(1, NonZero::get);
        let (sender, ended) = mpsc::channel();
        let (mut outcomes, mut stage) = (Vec::new(), "");
        for stage in checks.chunk_by_mut(|one, other| one.stage == other.stage) {
            stage.sort_by_key(|it| Reverse(lock(&self.durations_ms).get(&it.name).copied()));
        }
        let mut watch = IdleWatch::new();
        thread::scope(|scope| {
            for (started, check) in checks.into_iter().enumerate() {
                let (at_once, when_idle) = match check.pace {
                    Pace::PerCore(checks) => (checks * cores, (checks + 1) * cores),
                    // One of them may be waiting for cargo's lock.
                    Pace::Background => (cores + 1, 0),
                    Pace::InTurn | Pace::Meanwhile | Pace::Alone => (1, 0),
                };
                while started - outcomes.len() >= at_once {
                    if watch.has_room() && started - outcomes.len() < when_idle {
                        break;
                    }
                    outcomes.extend(ended.recv_timeout(idle::WINDOW));
                }
                if mem::replace(&mut stage, check.stage) != stage {
                    say(&format!("Checking {stage}"));
                }
                scope.spawn(|| sender.send(self.run_one(check)));
            }
        });
        outcomes.extend(ended.try_iter());
        outcomes
    }

    fn run_one(
        &self,
        Prepared {
            stage,
            pace,
            name,
            command,
        }: Prepared,
    ) -> Outcome {
        let start = Instant::now();
        let mut worked = Duration::ZERO;
        let verdict = match command {
            Ok(command) => self.execute(&name, command, pace, &mut worked),
            Err(verdict) => verdict,
        };
        let took = start.elapsed();
        lock(&self.durations_ms).insert(name.clone(), took.as_millis());
        Outcome {
            stage,
            start,
            took,
            worked,
            name,
            verdict,
        }
    }

    fn execute(
        &self,
        name: &str,
        mut command: Command,
        pace: Pace,
        worked: &mut Duration,
    ) -> Verdict {
        let file_name = name.replace("::", ".");
        let log = (self.logs).join(format!("{file_name:.LOG_NAME_BYTES_MAX$}.log"));
        let ended = run_logged(&mut command, &log, pace, worked);
        let printed = fs::read(&log).unwrap_or_default();
        let printed = String::from_utf8_lossy(&printed);
        let problem = match ended {
            Ok(status) if status.success() => {
                let reason = printed.lines().find_map(|line| line.split_once(SKIPPED));
                return reason.map_or(Verdict::Passed, |(_, why)| Verdict::Skipped(why.into()));
            }
            Ok(status) => status.to_string(),
            Err(error) => format!("{error:#}"),
        };
        let lines: Vec<&str> = printed.lines().collect();
        let end = lines[lines.len().saturating_sub(SHOWN_LINES_MAX)..].join("\n");
        eprintln!("--- FAILED: {name} ({problem})\n{end}\n---");
        Verdict::Failed(format!("{problem}; see {}", log.display()))
    }
}

fn run_logged(
    command: &mut Command,
    log: &Path,
    pace: Pace,
    worked: &mut Duration,
) -> Result<ExitStatus> {
    let file = File::create(log).with_context(|| format!("cannot write {}", log.display()))?;
    command.stdin(Stdio::null());
    command.stdout(file.try_clone()?).stderr(file);
    let spawned = command.spawn();
    let mut child = spawned.with_context(|| format!("cannot start `{}`", shown(command)))?;
    // The other stages may have to compile first, for as long as the machine needs.
    let may_take_long = !matches!(pace, Pace::PerCore(_));
    let start = Instant::now();
    while may_take_long || start.elapsed() < TEST_TIMEOUT {
        // The system keeps this figure until `try_wait` has seen the process end.
        *worked = processor_time(child.id()).unwrap_or(*worked);
        if let Some(status) = child.try_wait()? {
            return Ok(status);
        }
        // Most tests end within milliseconds.
        let pause = start.elapsed() / 10;
        thread::sleep(pause.clamp(Duration::from_millis(1), Duration::from_millis(100)));
    }
    child.kill()?;
    child.wait()?;
    bail!("stopped after {} seconds", TEST_TIMEOUT.as_secs())
}

/// The processor time of a process and of the children that it has waited for. Only Linux tells.
fn processor_time(process: u32) -> Option<Duration> {
    let status = fs::read_to_string(format!("/proc/{process}/stat")).ok()?;
    // After the program's name come eleven other fields, then four times in hundredths of a second.
    let times = status.rsplit_once(") ")?.1.split(' ').skip(11).take(4);
    let hundredths: Option<u64> = times.map(|it| it.parse::<u64>().ok()).sum();
    Some(Duration::from_millis(hundredths? * 10))
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::{super::check::Check, *};

    fn shell(name: &str, script: &str) -> Prepared {
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        Check::new(name, command).prepare("unit", Pace::Alone)
    }

    #[test]
    fn the_checks_after_a_failure_still_run_and_each_gets_its_own_verdict() {
        let folder = tempfile::tempdir().unwrap();
        let checks = vec![
            shell("fails", "echo broken; exit 3"),
            Check::new("missing", Command::new("no-such-program")).prepare("unit", Pace::Alone),
            shell("skips", &format!("echo '  {SKIPPED}no loop devices' >&2")),
            shell("passes", "true"),
        ];
        let runner = Runner::in_folder(folder.path()).unwrap();
        let outcomes = runner.run(checks);
        let verdicts: Vec<_> = outcomes.iter().map(|it| &it.verdict).collect();
        assert!(matches!(verdicts[0], Verdict::Failed(why) if why.contains("status: 3")));
        assert!(matches!(verdicts[1], Verdict::Failed(why) if why.contains("cannot start")));
        assert_eq!(verdicts[2], &Verdict::Skipped("no loop devices".into()));
        assert_eq!(verdicts[3], &Verdict::Passed);
        let log = fs::read_to_string(folder.path().join("test-logs/fails.log"));
        assert_eq!(log.unwrap(), "broken\n");
    }

    #[test]
    fn the_check_that_was_slowest_last_time_starts_first() {
        let folder = tempfile::tempdir().unwrap();
        let earlier = Runner::in_folder(folder.path()).unwrap();
        lock(&earlier.durations_ms).extend([("fast".into(), 1), ("slow".into(), 900)]);
        earlier.save_durations();
        let runner = Runner::in_folder(folder.path()).unwrap();
        let outcomes = runner.run(vec![shell("fast", "true"), shell("slow", "true")]);
        assert_eq!(outcomes[0].name, "slow");
    }

    #[test]
    fn checks_run_at_the_same_time_also_across_stages() {
        let folder = tempfile::tempdir().unwrap();
        let pipe = folder.path().join("pipe").display().to_string();
        crate::command::execute(Command::new("mkfifo").arg(&pipe)).unwrap();
        // Neither end of a pipe can be opened until the other one is.
        let checks = vec![
            shell("reads", &format!("timeout 60 cat {pipe}")),
            shell("writes", &format!("timeout 60 tee {pipe}")),
        ];
        let runner = Runner::in_folder(folder.path()).unwrap();
        let pace = Pace::PerCore(2);
        let checks = checks.into_iter().zip(["unit", "system"]);
        let outcomes = runner.run(
            checks
                .map(|(it, stage)| Prepared { stage, pace, ..it })
                .collect(),
        );
        assert!(outcomes.iter().all(|it| it.verdict == Verdict::Passed));
    }

    #[test]
    fn builds_run_beside_the_checks_in_turn_and_end_before_what_needs_them() {
        let folder = tempfile::tempdir().unwrap();
        let [pipe, built] = ["pipe", "built"].map(|it| folder.path().join(it));
        crate::command::execute(Command::new("mkfifo").arg(&pipe)).unwrap();
        let (pipe, built) = (pipe.display(), built.display());
        let at = |pace, check| Prepared { pace, ..check };
        let mut needs_build = Command::new("ls");
        needs_build.arg(built.to_string());
        let build = format!("timeout 60 tee {pipe} && touch {built}");
        let checks = vec![
            (Check::new("sells", needs_build).alone()).prepare("unit", Pace::InTurn),
            at(
                Pace::InTurn,
                shell("waits", &format!("timeout 60 cat {pipe}")),
            ),
            at(Pace::Meanwhile, shell("builds", &build)),
        ];
        let outcomes = Runner::in_folder(folder.path()).unwrap().run_all(checks);
        let verdicts = Vec::from_iter(outcomes.iter().map(|it| &it.verdict));
        assert_eq!(verdicts, [&Verdict::Passed; 3]);
    }
}
