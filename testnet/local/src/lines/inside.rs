//! The guest's first process: makes the simulated devices, and does what the host asks.
//!
//! Requests and answers are lines of JSON on a virtual serial port. Nothing is judged here.

mod agent;
mod devices;

use std::{
    fs::{self, File},
    io::{BufRead, BufReader, Write},
    time::Duration,
};

use anyhow::{Context, Result, ensure};
use nix::mount::{MsFlags, mount};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use self::{agent::Agent, devices::Devices};
pub(super) use self::{
    agent::{End, LOG, OUTPUT},
    devices::{KEYBOARD, LINES, LIVE},
};

/// What the host asks; the methods of `Guest` explain each one.
#[derive(Debug, Serialize, Deserialize)]
pub(super) enum Request {
    Write(String, Vec<u8>),
    Read(String),
    Start(Vec<String>, Vec<(String, String)>),
    Signal(Whom, i32),
    Ended,
    Handles,
    WakeUps,
    Play(Vec<Pull>),
    Trace,
    Plug(bool),
    Type(Vec<u16>),
}

/// Who gets a signal.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) enum Whom {
    Agent,
    Guard,
}

/// A line is pulled high or low, as by a contact or a resistor; then time passes.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) struct Pull {
    pub(super) line: u32,
    pub(super) high: bool,
    pub(super) then_us: u64,
}

/// Serves the host until it is gone.
///
/// # Errors
/// Outside of a guest, or if its kernel lacks something.
pub fn serve() -> Result<()> {
    ensure!(
        std::process::id() == 1,
        "only the guest of `lines` runs this"
    );
    for (kind, mount_point) in [
        ("proc", "/proc"),
        ("sysfs", "/sys"),
        ("devtmpfs", "/dev"),
        ("configfs", "/config"),
        ("tracefs", "/tracing"),
    ] {
        fs::create_dir_all(mount_point)?;
        mount(
            Some(kind),
            mount_point,
            Some(kind),
            MsFlags::empty(),
            None::<&str>,
        )
        .context(kind)?;
    }
    let (mut devices, mut agent) = (Devices::make()?, Agent::default());
    let port = port().context("no port leads to the host")?;
    (&port).write_all(b"{\"Ok\":null}\n")?;
    for line in BufReader::new(&port).lines() {
        let answer = answer(serde_json::from_str(&line?)?, &mut devices, &mut agent);
        let answer = json!(answer.map_err(|error| format!("{error:#}")));
        (&port).write_all(format!("{answer}\n").as_bytes())?;
    }
    Ok(())
}

/// The kernel may learn of the port after it has started this process.
fn port() -> Option<File> {
    (0..200).find_map(|_| {
        std::thread::sleep(Duration::from_millis(50));
        let name = fs::read_dir("/sys/class/virtio-ports")
            .ok()?
            .next()?
            .ok()?
            .file_name();
        File::options()
            .read(true)
            .write(true)
            .open(format!("/dev/{}", name.display()))
            .ok()
    })
}

fn answer(request: Request, devices: &mut Devices, agent: &mut Agent) -> Result<Value> {
    Ok(match request {
        Request::Write(path, bytes) => json!(write(&path, &bytes)?),
        Request::Read(path) => json!(fs::read(&path).context(path)?),
        Request::Start(arguments, environment) => json!(agent.start(arguments, environment)?),
        Request::Signal(whom, signal) => json!(agent.signal(whom, signal.try_into()?)?),
        Request::Ended => json!(agent.ended()?),
        Request::Handles => json!(agent.handles()?),
        Request::WakeUps => json!(agent.wake_ups()?),
        Request::Play(pulls) => json!(devices.play(&pulls)?),
        Request::Trace => json!(devices.trace()?),
        Request::Plug(is_in) => json!(devices.plug(is_in)?),
        Request::Type(keys) => json!(devices.press(&keys)?),
    })
}

/// Files are private, as a key file must be.
fn write(path: &str, bytes: impl AsRef<[u8]>) -> Result<()> {
    use std::os::unix::fs::OpenOptionsExt;
    fs::create_dir_all(path.rsplit_once('/').unwrap_or_default().0)?;
    let file = File::options()
        .write(true)
        .create(true)
        .truncate(true)
        .mode(0o600)
        .open(path);
    file.and_then(|mut file| file.write_all(bytes.as_ref()))
        .with_context(|| path.to_owned())
}

/// By the clock of the trace.
fn now_us() -> Result<u64> {
    let now = Duration::from(nix::time::ClockId::CLOCK_MONOTONIC.now()?);
    Ok(now.as_micros().try_into()?)
}
