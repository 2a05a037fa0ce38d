//! A door whose network, power and battery clock can fail. Its lock is judged by the trace.

use dctrl_agent::door::time::Mark;
use dctrl_client::subscriber::sealed;
use std::fs;
use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::chaos::relay::Relays;
use crate::chaos::weather::{LinkState, Weather};
use crate::federation::Federation;
use crate::journey::browser::Browser;
use crate::journey::fittings;
use crate::journey::fittings::{LIMIT, Wire};
use crate::process::Process;
use crate::trace::Trace;
use crate::trace::now_ms;
use crate::wait::until;

pub(in crate::journey) const READER: &str =
    "[[reader]]\nkind = 'serial'\ndevice = 'reader'\nformat = 'decimal'\n";
const LINK: (usize, usize) = (0, 0);

pub(in crate::journey) struct Front {
    dir: PathBuf,
    program: PathBuf,
    agent: Option<Process>,
    relays: Relays,
    reader: Wire,
    pub(in crate::journey) sensors: Wire,
    pub(in crate::journey) screen_url: String,
    /// How often the lock should have given way.
    pub(in crate::journey) openings: usize,
}

impl Front {
    pub(in crate::journey) async fn fit(federation: &Federation) -> Result<Self> {
        fittings::register(federation, "front").await?;
        let dir = federation.machine_dir("front");
        fs::create_dir(&dir)?;
        let (mut relays, mut dial) = (Relays::new(0, Ipv4Addr::LOCALHOST), Vec::new());
        for port in (0..4).flat_map(|node| federation.node_ports(node)) {
            let relay = relays
                .open(LINK, (Ipv4Addr::LOCALHOST, port).into())
                .await?;
            dial.push(format!("tcp://127.0.0.1:{port}=tcp://127.0.0.1:{relay}"));
        }
        // Of the second node's ports, the last is free.
        let (screen, clock) = (
            format!("127.0.0.1:{}", federation.base_port() + 19),
            dir.join("battery"),
        );
        let settings = format!(
            "genesis = '../genesis.json'\nkey = '../front.key'\nmachine = 'front'\njournal = 'journal'\n\
             fob_key = '../fob.key'\nsensor_lines = 'sensors'\ndial = {dial:?}\nheartbeat_s = 3\n\
             screen = 'page'\nscreen_listen = '{screen}'\n\
             [actuator]\nkind = 'fake'\ntrace = 'actuator.trace'\n\
             [door]\nlock_line = 5\nopen_ms = 1000\nask_ms = 3000\nheld_s = 1\nclock = {clock:?}\n\
             [[sensor]]\nname = 'exit'\n{READER}"
        );
        fs::write(dir.join("agent.toml"), settings)?;
        fs::write(clock, (now_ms() / 1000).to_string())?;
        let mut front = Self {
            reader: Wire::lay(&dir.join("reader"))?,
            sensors: Wire::lay(&dir.join("sensors"))?,
            dir,
            program: federation.programs().agent(),
            agent: None,
            relays,
            screen_url: format!("http://{screen}/"),
            openings: 0,
        };
        front.start()?;
        Ok(front)
    }

    fn start(&mut self) -> Result<()> {
        let mut command = Command::new(&self.program);
        command.arg("--config").arg(self.dir.join("agent.toml"));
        self.agent = Some(Process::start(
            "door agent",
            &command,
            &self.dir.join("agent.log"),
        )?);
        Ok(())
    }

    pub(in crate::journey) fn network(&self, works: bool) {
        self.relays.set(
            LINK,
            Weather::closed(if works {
                LinkState::Open
            } else {
                LinkState::Refused
            }),
        );
    }

    /// This computer does not boot anew, so the door's last mark is made one of another boot. The
    /// battery clock has gone on by some hours, or is dead.
    pub(in crate::journey) async fn power_cut(
        &mut self,
        screen: &Browser<'_>,
        hours: Option<u64>,
    ) -> Result<()> {
        self.agent = None;
        let file = self.dir.join("journal/door-time");
        let mut mark: Value =
            sealed::open(&fs::read(&file)?).context("the door has kept no time")?;
        mark["clocks"]["boot"] = "before".into();
        // As if it had been made just before this boot.
        let boot_ms = dctrl_agent::clock::now().boot_ms;
        for pointer in ["/time_ms", "/clocks/battery_ms"] {
            *mark
                .pointer_mut(pointer)
                .filter(|it| it.is_u64())
                .context("the mark lacks a clock")? = (now_ms() - boot_ms).into();
        }
        fs::write(file, sealed::seal(&serde_json::from_value::<Mark>(mark)?)?)?;
        fs::write(
            self.dir.join("battery"),
            hours
                .map_or(0, |hours| now_ms() / 1000 + hours * 3600)
                .to_string(),
        )?;
        self.start()?;
        until(LIMIT, "the door's screen", async || {
            screen.open(&self.screen_url).await?;
            Ok(screen.text().await?.contains("Hold your fob").then_some(()))
        })
        .await
    }

    /// Waits until the lock has given way once more, and holds again.
    pub(in crate::journey) async fn gives_way(&mut self) -> Result<()> {
        self.openings += 1;
        until(LIMIT, "the lock to give way once", async || {
            self.holds().map(Some)
        })
        .await
    }

    pub(in crate::journey) fn holds(&self) -> Result<()> {
        let pulses = Trace::new(self.dir.join("actuator.trace")).pulses()?;
        ensure!(
            pulses.len() == self.openings && pulses.iter().all(|one| one.low_at_ms.is_some()),
            "{} openings were allowed: {pulses:?}",
            self.openings
        );
        Ok(())
    }

    pub(in crate::journey) async fn opens_for(&mut self, number: &str) -> Result<()> {
        self.reader.tap(number).await?;
        self.gives_way().await
    }

    /// Returns what the screen says.
    pub(in crate::journey) async fn refuses(
        &self,
        screen: &Browser<'_>,
        number: &str,
        why: &str,
    ) -> Result<String> {
        self.reader.tap(number).await?;
        screen.shows(why).await?;
        self.holds()?;
        screen.read("h1").await
    }
}
