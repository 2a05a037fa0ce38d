//! A federation, and its machine in a guest with two motors.

use std::{fs, path::Path};

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::{Genesis, Machine, Vend, VendState};

use super::{
    analysis::{self, Order, Output, Pulse},
    boot::{HOST, Image},
    guest::{Guest, LIMIT},
};
use crate::{
    federation::{Federation, MACHINE, Options},
    programs::Programs,
    trace::now_ms,
    wait::until,
};

/// Each slot with its line.
pub(super) const SLOTS: [(&str, Output); 2] = [
    (
        "A1",
        Output {
            line: 17,
            active_low: false,
        },
    ),
    (
        "A2",
        Output {
            line: 5,
            active_low: true,
        },
    ),
];

/// How long an order lives; a scene waits for that.
const ORDER_MS: u32 = 20_000;
const STOCK: u32 = 200;

/// What a scene says in `agent.toml`.
#[derive(Debug, Clone)]
pub(super) struct Settings {
    /// Of each slot.
    pub(super) pulse_ms: u64,
    pub(super) slots: &'static [(&'static str, Output)],
    /// Further TOML: keys such as `actuator.sensor_line`, then tables.
    pub(super) more: String,
}

impl Settings {
    pub(super) fn with(more: impl Into<String>) -> Self {
        Self {
            pulse_ms: 100,
            slots: &SLOTS,
            more: more.into(),
        }
    }
}

pub(super) struct Stage {
    pub(super) guest: Guest,
    pub(super) federation: Federation,
    /// All lines that may be driven.
    outputs: Vec<Output>,
    pub(super) interface: String,
    pub(super) ports: Vec<u16>,
    pulse_ms: u64,
}

impl Stage {
    /// Starts everything but the agent.
    pub(super) async fn open(
        image: &Image,
        programs: &Programs,
        interface: &str,
        folder: &Path,
    ) -> Result<Self> {
        let options = Options {
            zero_conf_sats_max: 1_000_000,
            zero_conf_wait_ms: Some(0),
            ..Options::default()
        };
        let nodes = 0..options.nodes;
        let mut federation = Federation::init(options, programs.clone(), folder).await?;
        let genesis = stock(&folder.join("genesis.json"))?;
        federation.start_chain().await?;
        let mut ports = Vec::new();
        for node in nodes {
            federation.start_node(node.into())?;
            let [_, bus, door, _] = federation.node_ports(node);
            ports.extend([bus, door]);
        }
        let mut guest = Guest::boot(image, &ports, folder).await?;
        guest.write("/genesis.json", &genesis)?;
        guest.write(
            "/agent.key",
            &fs::read_to_string(federation.agent_dir().join("agent.key"))?,
        )?;
        federation.nodes_ready().await?;
        let mut stage = Self {
            guest,
            federation,
            outputs: Vec::new(),
            interface: interface.to_owned(),
            ports,
            pulse_ms: 0,
        };
        for (_, output) in SLOTS {
            stage.wire(output)?;
        }
        Ok(stage)
    }

    /// Adds an output, pulled to rest.
    pub(super) fn wire(&mut self, output: Output) -> Result<()> {
        self.outputs.push(output);
        self.guest.pull(output.line, output.active_low)
    }

    /// How a guest reaches the nodes.
    pub(super) fn dial(&self) -> Vec<String> {
        let way = |port| format!("tcp://127.0.0.1:{port}=tcp://{HOST}:{port}");
        self.ports.iter().map(way).collect()
    }

    /// Writes `agent.toml`.
    pub(super) fn configure(&mut self, settings: &Settings) -> Result<()> {
        let Settings {
            pulse_ms,
            slots,
            more,
        } = settings;
        let dial = self.dial();
        let mut text = format!(
            "genesis = '/genesis.json'\nkey = '/agent.key'\njournal = '/journal'\n\
             machine = '{MACHINE}'\ndial = {dial:?}\n\
             actuator.kind = 'gpio'\nactuator.interface = '{}'\n{more}\n",
            self.interface
        );
        for (name, Output { line, active_low }) in *slots {
            text += &format!(
                "[[slot]]\nname = '{name}'\nline = {line}\n\
                 active_low = {active_low}\npulse_ms = {pulse_ms}\n"
            );
        }
        self.pulse_ms = *pulse_ms;
        self.guest.write("/agent.toml", &text)
    }

    /// Starts an agent in place of the one that runs, and waits until it sells.
    pub(super) async fn run(&mut self, settings: &Settings) -> Result<()> {
        self.configure(settings)?;
        self.guest.start(&[], &[])?;
        let begun_ms = now_ms();
        until(LIMIT, "the agent's heartbeat", async || {
            let has_beaten = self.machine().await?.heartbeat_at_ms > begun_ms;
            Ok((has_beaten && !self.guest.handles()?.is_empty()).then_some(()))
        })
        .await?;
        let handles = self.guest.handles()?;
        let is_meant = |handle: &String| (handle == "line") != (self.interface == "v1");
        ensure!(
            handles.iter().all(is_meant),
            "the agent speaks another interface: {handles:?}"
        );
        self.federation.sells().await
    }

    /// The machine, by the ledger.
    pub(super) async fn machine(&self) -> Result<Machine> {
        let view = self.federation.client()?.machine(MACHINE).await?;
        view.machine.context("no machine")
    }

    /// Pays. Until then nothing may have moved.
    pub(super) async fn pay(&mut self, vend: &Vend) -> Result<()> {
        self.nothing_moved()?;
        let chain = self.federation.chain()?;
        chain.pay(&vend.address, vend.price_sats.0).await?;
        chain.mine(1).await.map(drop)
    }

    /// Waits until an output is on, or off.
    pub(super) async fn switched(&mut self, output: Output, on: bool) -> Result<()> {
        until(
            LIMIT,
            format!("line {} to switch", output.line),
            async || {
                let is_on = self.guest.is_high(output.line)? != output.active_low;
                Ok((is_on == on).then_some(()))
            },
        )
        .await
    }

    /// Waits for a vend's receipt, and judges the trace since its payment.
    pub(super) async fn judged(
        &mut self,
        vend: &Vend,
        is_jammed: bool,
    ) -> Result<(Vend, Option<Pulse>)> {
        let client = self.federation.client()?;
        until(LIMIT, "the machine's receipt", async || {
            let is_ordered = client.vend(&vend.id).await?.sequence > 0;
            Ok((is_ordered && self.machine().await?.outstanding_vend.is_empty()).then_some(()))
        })
        .await?;
        let vend = client.vend(&vend.id).await?;
        let (_, output) = SLOTS
            .iter()
            .find(|(name, _)| *name == vend.slot)
            .context("no such slot")?;
        let state = vend.state();
        let is_repaid = vend.credited_sats == vend.price_sats;
        ensure!(
            state != VendState::Credited || is_repaid,
            "not credited in full: {vend:?}"
        );
        let order = Order {
            line: output.line,
            pulse_ms: self.pulse_ms,
            state,
            is_jammed,
        };
        Ok((vend, analysis::assess(&self.pulses()?, Some(order))?))
    }

    /// The pulses since the last time; all outputs must rest now.
    pub(super) fn pulses(&mut self) -> Result<Vec<Pulse>> {
        self.all_rest()?;
        analysis::pulses(&self.guest.trace()?, &self.outputs)
    }

    pub(super) fn nothing_moved(&mut self) -> Result<()> {
        analysis::assess(&self.pulses()?, None).map(drop)
    }

    /// By the chip, which also knows the level of a line that nobody holds.
    pub(super) fn all_rest(&mut self) -> Result<()> {
        for Output { line, active_low } in &self.outputs {
            ensure!(
                self.guest.is_high(*line)? == *active_low,
                "line {line} is not at rest"
            );
        }
        Ok(())
    }
}

/// Fills the slots of a genesis and shortens its orders; returns its new text.
fn stock(file: &Path) -> Result<String> {
    let mut genesis: Genesis = serde_json::from_slice(&fs::read(file)?)?;
    for slot in &mut genesis.slots {
        "club-mate".clone_into(&mut slot.product_id);
        (slot.capacity, slot.stock, slot.received) = (STOCK, STOCK, STOCK.into());
    }
    genesis.policy.as_mut().context("no policy")?.order_ms = ORDER_MS;
    let text = serde_json::to_string_pretty(&genesis)?;
    fs::write(file, &text)?;
    Ok(text)
}
