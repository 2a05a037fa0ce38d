//! The agent's process in the guest.

use std::{
    fs::{self, File},
    path::PathBuf,
    process::Command,
};

use anyhow::{Context, Result};
use nix::{
    errno::Errno,
    sys::{
        signal::{Signal, kill},
        wait::{WaitPidFlag, WaitStatus, waitpid},
    },
    unistd::Pid,
};
use serde::{Deserialize, Serialize};

use super::{Whom, now_us};

/// Standard output of the last agent.
pub(crate) const OUTPUT: &str = "/agent.out";
/// Standard error of all of them.
pub(crate) const LOG: &str = "/agent.log";

/// How a process has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum End {
    Code(i32),
    Signal(i32),
}

#[derive(Default)]
pub(super) enum Agent {
    #[default]
    Unborn,
    Runs(Pid),
    Ended(End),
}

impl Agent {
    pub(super) fn start(
        &mut self,
        arguments: Vec<String>,
        environment: Vec<(String, String)>,
    ) -> Result<()> {
        if let Self::Runs(id) = std::mem::take(self) {
            kill(id, Signal::SIGKILL)?;
            waitpid(id, None)?;
        }
        // A contact does not wait for the agent, so this process, which plays it, comes first.
        let child = Command::new("/nice")
            .args(["-n", "19", "/dctrl-agent"])
            .args(arguments)
            .envs(environment)
            .stdout(File::create(OUTPUT)?)
            .stderr(File::options().append(true).create(true).open(LOG)?)
            .spawn()?;
        *self = Self::Runs(Pid::from_raw(child.id().try_into()?));
        Ok(())
    }

    pub(super) fn signal(&mut self, whom: Whom, signal: Signal) -> Result<u64> {
        self.ended()?;
        let id = match whom {
            Whom::Agent => self.id(),
            Whom::Guard => Some(self.guard()?),
        };
        let at_us = now_us()?;
        id.map_or(Ok(()), |id| kill(id, signal))?;
        Ok(at_us)
    }

    /// Nothing until the guard is gone, too: as an orphan it becomes our child.
    pub(super) fn ended(&mut self) -> Result<Option<End>> {
        loop {
            let (id, end) = match (waitpid(None, Some(WaitPidFlag::WNOHANG)), &*self) {
                (Ok(WaitStatus::Exited(id, code)), _) => (id, End::Code(code)),
                (Ok(WaitStatus::Signaled(id, signal, _)), _) => (id, End::Signal(signal as i32)),
                (Ok(_), _) => return Ok(None),
                (Err(Errno::ECHILD), Self::Ended(end)) => return Ok(Some(*end)),
                (Err(Errno::ECHILD), _) => return Ok(Some(End::Code(0))),
                (Err(error), _) => return Err(error.into()),
            };
            if self.id() == Some(id) {
                *self = Self::Ended(end);
            }
        }
    }

    pub(super) fn handles(&self) -> Result<Vec<String>> {
        let name = |path| {
            Some(
                fs::read_link(path)
                    .ok()?
                    .to_str()?
                    .strip_prefix("anon_inode:gpio-")?
                    .to_owned(),
            )
        };
        Ok(self.listed("fd")?.filter_map(name).collect())
    }

    pub(super) fn wake_ups(&self) -> Result<u64> {
        let guard = PathBuf::from(format!("/proc/{}", self.guard()?));
        let threads = self.listed("task")?.chain([guard]);
        threads
            .map(|thread| status(thread, "voluntary_ctxt_switches:").context("a thread has ended"))
            .sum()
    }

    fn id(&self) -> Option<Pid> {
        match self {
            Self::Runs(id) => Some(*id),
            Self::Unborn | Self::Ended(_) => None,
        }
    }

    /// The agent's only child.
    fn guard(&self) -> Result<Pid> {
        let agent = u64::try_from(self.id().context("no agent runs")?.as_raw())?;
        let guard = fs::read_dir("/proc")?
            .flatten()
            .find(|one| status(one.path(), "PPid:") == Some(agent));
        let id = guard.and_then(|guard| status(guard.path(), "Pid:"));
        Ok(Pid::from_raw(
            id.context("the agent has no guard")?.try_into()?,
        ))
    }

    fn listed(&self, folder: &str) -> Result<impl Iterator<Item = PathBuf>> {
        let id = self.id().context("no agent runs")?;
        Ok(fs::read_dir(format!("/proc/{id}/{folder}"))?
            .flatten()
            .map(|entry| entry.path()))
    }
}

fn status(process: PathBuf, field: &str) -> Option<u64> {
    let status = fs::read_to_string(process.join("status")).ok()?;
    status
        .lines()
        .find_map(|line| line.strip_prefix(field)?.trim().parse().ok())
}
