//! Keeps the built-in node's process running, as long as the node runs.

use std::{
    io::{self, BufRead, BufReader, Write},
    os::unix::process::CommandExt,
    process::{Command, Stdio},
    sync::{Arc, Mutex, PoisonError},
    time::{Duration, Instant},
};

use dctrl_client::worker::{Health, Stop};

use super::{COMMAND, Settings};

/// First and longest pause before it is started again.
const PAUSE: Duration = Duration::from_millis(200);
const PAUSE_MAX: Duration = Duration::from_secs(15);
/// One that has run for so long has not failed at its start.
const STARTED: Duration = Duration::from_secs(3);

/// The alert about a process that has ended.
pub fn ended(why: &dyn std::fmt::Display) -> String {
    format!("Lightning has ended, and is started again: {why}")
}

/// Returns when it has ended after a stop. `news` is called when a payment has changed.
pub(crate) fn supervise(settings: &Settings, stop: &Stop, health: &Health, news: &dyn Fn()) {
    let input = Arc::new(Mutex::new(None));
    let set = move |to| *input.lock().unwrap_or_else(PoisonError::into_inner) = to;
    let close = set.clone();
    stop.wakes(move || close(None));
    let once = || -> io::Result<String> {
        let mut child = command().spawn()?;
        if let Some(mut stdin) = child.stdin.take() {
            // If it is gone already, its end says more.
            let _ = writeln!(
                stdin,
                "{}",
                serde_json::to_string(settings).unwrap_or_default()
            );
            set(Some(stdin));
        }
        if stop.is_set() {
            set(None);
        }
        let mut why = None;
        let lines = child
            .stdout
            .take()
            .into_iter()
            .flat_map(|out| BufReader::new(out).lines());
        for line in lines.map_while(Result::ok) {
            if line.is_empty() {
                health.clear("process");
                why = None;
                news();
            } else {
                health.raise("process", line.clone());
                why = Some(line);
            }
        }
        let status = child.wait()?;
        Ok(why.unwrap_or_else(|| ended(&status)))
    };
    let mut pause = PAUSE;
    while !stop.is_set() {
        let since = Instant::now();
        let why = once().unwrap_or_else(|error| ended(&error));
        if !stop.is_set() {
            health.raise("process", why);
        }
        pause = if since.elapsed() > STARTED {
            PAUSE
        } else {
            (pause * 2).min(PAUSE_MAX)
        };
        stop.wait(pause);
    }
}

/// This very program, even if an upgrade has replaced its file.
fn command() -> Command {
    let mut command = Command::new("/proc/self/exe");
    command.arg0("dctrl-node").arg(COMMAND);
    command.args(std::env::args_os().filter(|word| word == "--log-json"));
    command.stdin(Stdio::piped()).stdout(Stdio::piped());
    command
}
