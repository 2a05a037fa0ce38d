//! One more agent with a screen, whose network, power and battery clock can fail.

use std::{fs, net::Ipv4Addr, path::PathBuf, process::Command};

use anyhow::{Context, Result};
use dctrl_agent::door::time::Mark;
use dctrl_client::subscriber::sealed;
use serde_json::Value;

use super::fittings;
use crate::chaos::relay::Relays;
use crate::chaos::weather::{LinkState, Weather};
use crate::{federation::Federation, process::Process, trace::now_ms};

const LINK: (usize, usize) = (0, 0);

pub(super) struct Outpost {
    pub(super) dir: PathBuf,
    pub(super) screen_url: String,
    program: PathBuf,
    agent: Option<Process>,
    relays: Relays,
}

impl Outpost {
    /// Registers it and writes its settings. `more` has to end in the table `[door]`.
    pub(super) async fn fit(federation: &Federation, id: &str, more: &str) -> Result<Self> {
        fittings::register(federation, id).await?;
        let dir = federation.machine_dir(id);
        fs::create_dir(&dir)?;
        let (mut relays, mut dial) = (Relays::new(0, Ipv4Addr::LOCALHOST), Vec::new());
        for port in (0..)
            .take(federation.len())
            .flat_map(|node| federation.node_ports(node))
        {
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
            "genesis = '../genesis.json'\nkey = '../{id}.key'\nmachine = '{id}'\njournal = 'journal'\n\
             fob_key = '../fob.key'\ndial = {dial:?}\nheartbeat_s = 3\n\
             screen = 'page'\nscreen_listen = '{screen}'\n{more}clock = {clock:?}\n"
        );
        fs::write(dir.join("agent.toml"), settings)?;
        fs::write(clock, (now_ms() / 1000).to_string())?;
        Ok(Self {
            dir,
            screen_url: format!("http://{screen}/"),
            program: federation.programs().agent(),
            agent: None,
            relays,
        })
    }

    pub(super) fn start(&mut self) -> Result<()> {
        let mut command = Command::new(&self.program);
        command.arg("--config").arg(self.dir.join("agent.toml"));
        self.agent = Some(Process::start(
            "second agent",
            &command,
            &self.dir.join("agent.log"),
        )?);
        Ok(())
    }

    pub(super) fn stop(&mut self) {
        self.agent = None;
    }

    pub(super) fn network(&self, works: bool) {
        self.relays.set(
            LINK,
            Weather::closed(if works {
                LinkState::Open
            } else {
                LinkState::Refused
            }),
        );
    }

    /// This computer does not boot anew, so the agent's last mark is made one of another boot. The
    /// battery clock has gone on by some hours, or is dead.
    pub(super) fn power_cut(&mut self, hours: Option<u64>) -> Result<()> {
        self.agent = None;
        let file = self.dir.join("journal/door-time");
        let mut mark: Value =
            sealed::open(&fs::read(&file)?).context("the agent has kept no time")?;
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
        self.start()
    }

    /// Replaces a dead battery clock, and starts the agent again.
    pub(super) fn replace_battery(&mut self) -> Result<()> {
        self.agent = None;
        fs::write(self.dir.join("battery"), (now_ms() / 1000).to_string())?;
        self.start()
    }
}
