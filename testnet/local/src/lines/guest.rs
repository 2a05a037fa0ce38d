//! The handle on a running guest: its files, its agent, its 32 lines and its keyboard.
//!
//! Times are microseconds since the guest's start. A line is pulled low until somebody
//! says otherwise.

use std::{
    fs::{self, File},
    io::{BufRead, BufReader, Write},
    os::unix::net::{UnixListener, UnixStream},
    path::{Path, PathBuf},
    time::Duration,
};

use anyhow::{Context, Result, anyhow, bail};
use evdev::KeyCode;
use nix::sys::signal::Signal;
use serde::de::DeserializeOwned;

use super::{
    boot::Image,
    inside::{End, LINES, LOG, Pull, Request, Whom},
    trace::Change,
};
use crate::{
    process::{Process, tail},
    wait::until,
};

/// How long anything may take, also on an emulated processor.
pub(super) const LIMIT: Duration = Duration::from_secs(60);

/// How often a signal is played until the host has let the guest play it in time.
pub(super) const TRIES_MAX: usize = 20;

/// Longest pause within a Wiegand frame.
const BIT_US_MAX: u64 = 20_000;

/// Dropping it ends the guest.
pub(super) struct Guest {
    qemu: Process,
    port: BufReader<UnixStream>,
    folder: PathBuf,
    traced: File,
}

impl Guest {
    /// Boots; `guest.log`, `agent.log` and `lines.log` are kept in `folder`.
    pub(super) async fn boot(image: &Image, ports: &[u16], folder: &Path) -> Result<Self> {
        let socket = folder.join("guest.socket");
        let listener = UnixListener::bind(&socket)?;
        listener.set_nonblocking(true)?;
        let mut qemu = Process::start(
            "QEMU",
            &image.command(&socket, ports),
            &folder.join("guest.log"),
        )?;
        let (port, _) = until(LIMIT, "QEMU", async || {
            qemu.must_live()?;
            Ok(listener.accept().ok())
        })
        .await?;
        port.set_read_timeout(Some(LIMIT))?;
        let traced = File::create(folder.join("lines.log"))?;
        let mut guest = Self {
            qemu,
            port: BufReader::new(port),
            folder: folder.to_owned(),
            traced,
        };
        guest.answer::<()>()?;
        Ok(guest)
    }

    pub(super) fn write(&mut self, path: &str, bytes: &(impl AsRef<[u8]> + ?Sized)) -> Result<()> {
        self.ask(&Request::Write(path.to_owned(), bytes.as_ref().to_vec()))
    }

    pub(super) fn read(&mut self, path: &str) -> Result<String> {
        Ok(String::from_utf8(self.bytes(path)?)?)
    }

    pub(super) fn bytes(&mut self, path: &str) -> Result<Vec<u8>> {
        self.ask(&Request::Read(path.to_owned()))
    }

    /// Starts the agent with `/agent.toml`. One that runs is killed, and its guard is not
    /// waited for.
    pub(super) fn start(&mut self, flags: &[&str], environment: &[(&str, &str)]) -> Result<()> {
        let arguments = ["--config", "/agent.toml"]
            .iter()
            .chain(flags)
            .map(ToString::to_string);
        let environment = environment
            .iter()
            .map(|&(name, value)| (name.into(), value.into()));
        self.ask(&Request::Start(arguments.collect(), environment.collect()))
    }

    /// Returns when it was sent.
    pub(super) fn signal(&mut self, whom: Whom, signal: Signal) -> Result<u64> {
        self.ask(&Request::Signal(whom, signal as i32))
    }

    /// Sends SIGKILL to the agent and waits as [`Guest::ended`]; returns when it was sent.
    pub(super) async fn kill(&mut self) -> Result<u64> {
        let at_us = self.signal(Whom::Agent, Signal::SIGKILL)?;
        self.ended().await?;
        Ok(at_us)
    }

    /// Waits until agent and guard are gone.
    pub(super) async fn ended(&mut self) -> Result<End> {
        until(LIMIT, "the agent's end", async || self.ask(&Request::Ended)).await
    }

    /// What the kernel calls each of the agent's requests for lines: `line` by version 2,
    /// `linehandle` and `event` by version 1.
    pub(super) fn handles(&mut self) -> Result<Vec<String>> {
        self.ask(&Request::Handles)
    }

    /// How often the threads of agent and guard have gone to sleep.
    pub(super) fn wake_ups(&mut self) -> Result<u64> {
        self.ask(&Request::WakeUps)
    }

    /// A line follows its pull unless it is driven.
    pub(super) fn pull(&mut self, line: u32, high: bool) -> Result<()> {
        self.toggle(line, high, 1, 0).map(drop)
    }

    /// Gives a line so many edges, the first towards `high`; returns how long that took.
    pub(super) fn toggle(
        &mut self,
        line: u32,
        high: bool,
        edges: usize,
        then_us: u64,
    ) -> Result<u64> {
        let levels = [high, !high].into_iter().cycle().take(edges);
        let times_us = self.play(
            levels
                .map(|high| Pull {
                    line,
                    high,
                    then_us,
                })
                .collect(),
        )?;
        Ok(times_us[edges] - times_us[0])
    }

    /// Sends the zeros and ones of `bits` on two lines that rest high. A frame that the
    /// host has torn apart is sent again, so a piece of it may be read before.
    pub(super) fn wiegand(&mut self, [d0, d1]: [u32; 2], bits: &str) -> Result<()> {
        let pull = |line, high, then_us| Pull {
            line,
            high,
            then_us,
        };
        let lines = bits
            .chars()
            .filter(char::is_ascii_digit)
            .map(|bit| if bit == '0' { d0 } else { d1 });
        let frame: Vec<Pull> = lines
            .flat_map(|line| [pull(line, false, 50), pull(line, true, 1_000)])
            .collect();
        for _ in 0..TRIES_MAX {
            let times_us = self.play(frame.clone())?;
            self.play(vec![pull(d0, true, 4 * BIT_US_MAX)])?;
            if times_us.windows(4).all(|bit| bit[3] - bit[0] < BIT_US_MAX) {
                return Ok(());
            }
        }
        bail!("the host is too busy for a Wiegand frame")
    }

    /// A line's level now, by the chip.
    pub(super) fn is_high(&mut self, line: u32) -> Result<bool> {
        Ok(self.read(&format!("{LINES}{line}/value"))?.trim() == "1")
    }

    /// All that was driven since the last time, by the kernel.
    pub(super) fn trace(&mut self) -> Result<Vec<Change>> {
        let trace: Vec<Change> = self.ask(&Request::Trace)?;
        for change in &trace {
            writeln!(self.traced, "{change:?}")?;
        }
        Ok(trace)
    }

    /// Plugs the keyboard in or out.
    pub(super) fn plug(&mut self, is_in: bool) -> Result<()> {
        self.ask(&Request::Plug(is_in))
    }

    /// Presses keys, named as `7`, `KP7` or `ENTER` with spaces between them; returns
    /// whether somebody had grabbed the keyboard.
    pub(super) fn press(&mut self, keys: &str) -> Result<bool> {
        let code = |key| {
            format!("KEY_{key}")
                .parse()
                .map(KeyCode::code)
                .map_err(|_| anyhow!("no key {key}"))
        };
        self.ask(&Request::Type(
            keys.split(' ').map(code).collect::<Result<_>>()?,
        ))
    }

    /// Returns the time before the first pull, and that after each.
    fn play(&mut self, pulls: Vec<Pull>) -> Result<Vec<u64>> {
        self.ask(&Request::Play(pulls))
    }

    fn ask<T: DeserializeOwned>(&mut self, request: &Request) -> Result<T> {
        self.qemu.must_live()?;
        let line = serde_json::to_string(request)? + "\n";
        self.port.get_mut().write_all(line.as_bytes())?;
        self.answer()
    }

    fn answer<T: DeserializeOwned>(&mut self) -> Result<T> {
        let line = (&mut self.port).lines().next().and_then(Result::ok);
        let line =
            line.with_context(|| format!("the guest is silent: {}", tail(self.qemu.log())))?;
        serde_json::from_str::<Result<T, String>>(&line)?
            .map_err(|error| anyhow!("in the guest: {error}"))
    }
}

impl Drop for Guest {
    fn drop(&mut self) {
        if let Ok(log) = self.read(LOG) {
            let _ = fs::write(self.folder.join("agent.log"), log);
            let _ = self.trace();
        }
    }
}
