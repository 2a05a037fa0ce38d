//! The process that puts the outputs to rest when the agent dies.
//!
//! Many chips go on driving a line whose process is gone. So the agent starts its own
//! executable once more, sends it the lines through a pipe, and keeps the pipe open.
//! However the agent ends, the kernel closes the pipe. The guard then requests each line
//! at rest, lets it go and ends: the lines are as an orderly stop leaves them, and free
//! for the next agent.
//!
//! The guard uses no settings, key or journal. It cannot take a line from an agent that hangs but
//! lives: that is left to the one-shot behind the line.

use std::io::{self, BufRead, Read, Write};
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use nix::sys::signal::{SigSet, Signal};
use serde::{Deserialize, Serialize};

use super::line::{Chip, Purpose};
use crate::actuator::{Level, POLL_INTERVAL};

/// The kernel may close the pipe before it frees the lines. A line that is still held
/// after this time is the next agent's, which has put it to rest.
const FREED_MAX: Duration = Duration::from_secs(2);

/// What the agent sends to a guard.
#[derive(Serialize, Deserialize)]
pub(super) struct Duty {
    pub(super) chip: Chip,
    /// Each line with its level at rest.
    pub(super) rests: Vec<(u32, Level)>,
}

/// The agent's end of a guard.
pub(super) struct Guard {
    duty: Duty,
    process: Child,
}

impl Guard {
    /// Returns once the guard is on duty.
    pub(super) fn start(duty: Duty) -> io::Result<Self> {
        let process = spawn(&duty)?;
        Ok(Self { duty, process })
    }

    /// Replaces a guard that has died.
    pub(super) fn keep(&mut self) -> io::Result<()> {
        if let Some(status) = self.process.try_wait()? {
            tracing::warn!(%status, "the guard of the lines has ended: another one starts");
            self.process = spawn(&self.duty)?;
        }
        Ok(())
    }
}

impl Drop for Guard {
    fn drop(&mut self) {
        // Waiting closes the pipe first.
        let _ = self.process.wait();
    }
}

fn spawn(duty: &Duty) -> io::Result<Child> {
    // This name leads to the running program even after an upgrade has replaced its file.
    let mut process = Command::new("/proc/self/exe")
        .arg0("dctrl-guard")
        .arg("--guard")
        // What kills the agent's process group spares the guard.
        .process_group(0)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()?;
    if let Err(error) = brief(&mut process, duty) {
        let _ = process.kill();
        let _ = process.wait();
        return Err(error);
    }
    Ok(process)
}

fn brief(process: &mut Child, duty: &Duty) -> io::Result<()> {
    let pipes = process.stdin.as_mut().zip(process.stdout.as_mut());
    let (to, from) = pipes.ok_or(io::ErrorKind::BrokenPipe)?;
    writeln!(to, "{}", serde_json::to_string(duty)?)?;
    from.read_exact(&mut [0])
}

/// The guard's entry point, for `dctrl-agent --guard`.
///
/// # Errors
/// It was not started by an agent, or a line cannot be put to rest.
pub fn stand_guard() -> io::Result<()> {
    // A service manager tells all processes of a service to end, also after a crash.
    let endings = [
        Signal::SIGTERM,
        Signal::SIGINT,
        Signal::SIGHUP,
        Signal::SIGQUIT,
    ];
    SigSet::from_iter(endings).thread_block()?;
    let _ = nix::sys::prctl::set_name(c"dctrl-guard");
    let (mut pipe, mut duty_json) = (io::stdin().lock(), String::new());
    pipe.read_line(&mut duty_json)?;
    let Duty { chip, mut rests } = serde_json::from_str(&duty_json)?;
    // Either fails only if the agent is gone.
    let _ = writeln!(io::stdout());
    let _ = io::copy(&mut pipe, &mut io::sink());

    let end = Instant::now() + FREED_MAX;
    loop {
        rests.retain(|(line, rest)| chip.request(*line, Purpose::Output(*rest)).is_err());
        if rests.is_empty() || Instant::now() >= end {
            break;
        }
        std::thread::sleep(POLL_INTERVAL);
    }
    for (line, rest) in rests {
        if !chip.is_ours(line).map_err(io::Error::other)? {
            chip.request(line, Purpose::Output(rest))
                .map_err(io::Error::other)?;
        }
    }
    Ok(())
}
