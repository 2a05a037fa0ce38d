//! Performs what a workshop decides. A session is on disk before its tool is switched on.

use std::collections::{BTreeMap, VecDeque};
use std::path::PathBuf;
use std::{fs, io};

use dctrl_client::follow::{Rosters, Verified};
use dctrl_client::subscriber::sealed;
use dctrl_host::files::Replacement;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{MachineId, Passage, ToolList, Verdict};
use dctrl_proto::workshop::{Device, DeviceKind, Refused};

use super::{Agent, AgentError};
use crate::clock;
use crate::config::{CircuitConfig, Config};
use crate::door::memory::Memory;
use crate::machine::{REPORTS_MAX, Report};
use crate::workshop::controller::Reading;
use crate::workshop::plug::{Command, Signal};
use crate::workshop::{Answer, Effect, Fob, Input, Time, Workshop};

const SESSIONS_FILE: &str = "tool-sessions";
const KEPT: Replacement = Replacement {
    mode: 0o600,
    ..Replacement::new([
        "tools.half_written",
        "tools.written",
        "tools.synced",
        "tools.named",
    ])
};
/// Long enough for a contactor to pull in.
const PULSE_MS: u64 = 200;

pub(super) struct Tools {
    pub(super) workshop: Workshop,
    memory: Memory,
    file: PathBuf,
    cluster: [u8; 32],
    machine_id: MachineId,
    circuits: Vec<CircuitConfig>,
    /// The last value of each circuit's sensors.
    sensors: BTreeMap<String, bool>,
    /// The lines that are on, each with the end of its pulse.
    pub(super) pulses: BTreeMap<u32, u64>,
}

impl Tools {
    pub(super) fn open(
        config: &Config,
        rosters: &Rosters,
        cluster: [u8; 32],
    ) -> io::Result<Option<Self>> {
        if !config.workshop {
            return Ok(None);
        }
        let topic = format!("machine.{}.tools", config.machine);
        let (memory, kept) =
            Memory::of_topic(&config.journal, &config.door.clock, &topic, rosters.clone())?;
        let list = match kept.and_then(|body| body.event) {
            Some(Event::ToolList(list)) => list,
            _ => ToolList::default(),
        };
        // Without this file a running session goes unbilled, but its tool is still not cut off.
        let file = config.journal.join(SESSIONS_FILE);
        let saved = sealed::open(&fs::read(&file).unwrap_or_default()).unwrap_or_default();
        let circuits = config.circuit.iter().map(|it| format!("gpio:{}", it.name));
        let readers = (1..=config.reader.len()).map(|number| format!("reader:{number}"));
        Ok(Some(Self {
            workshop: Workshop::new(
                clock::now().boot_ms,
                saved,
                list,
                circuits.chain(readers).collect(),
            ),
            memory,
            file,
            cluster,
            machine_id: config.machine.clone(),
            circuits: config.circuit.clone(),
            sensors: BTreeMap::new(),
            pulses: BTreeMap::new(),
        }))
    }

    /// A circuit's state, as a plug would report it. A busy tool counts as drawing any power.
    fn reading(&self, circuit: &CircuitConfig) -> Option<Input> {
        let is_busy = circuit
            .busy
            .as_ref()
            .and_then(|name| self.sensors.get(name));
        let reading = Reading {
            is_on: Some(*self.sensors.get(&circuit.powered)?),
            watts: is_busy.map(|it| if *it { u32::MAX } else { 0 }),
            meter: None,
        };
        Some(Input::Device(
            format!("gpio:{}", circuit.name),
            Signal::Read(reading),
        ))
    }
}

impl Agent {
    pub(super) fn tools_hear(&mut self, frame: &Verified) -> Result<(), AgentError> {
        let Some(tools) = &mut self.tools else {
            return Ok(());
        };
        match &frame.body.event {
            Some(Event::ToolList(list))
                if tools.memory.keep(frame).map_err(AgentError::Memory)? =>
            {
                self.with_log(|log| log.follow(list.log_key.as_ref()))?;
                self.at_tools(Input::List(list.clone()))
            }
            Some(Event::ToolOrder(order)) if self.machine.is_fresh(clock::now(), frame) => {
                self.at_tools(Input::Order(order.clone()))
            }
            _ => Ok(()),
        }
    }

    /// Takes the value of a sensor that belongs to a circuit, and returns whether it does.
    pub(super) fn circuit_senses(&mut self, name: &str, value: i64) -> Result<bool, AgentError> {
        let Some(tools) = &mut self.tools else {
            return Ok(false);
        };
        let mut circuits = tools.circuits.iter();
        let Some(circuit) =
            circuits.find(|it| it.powered == name || it.busy.as_deref() == Some(name))
        else {
            return Ok(false);
        };
        tools.sensors.insert(name.to_owned(), value != 0);
        let input = tools.reading(circuit).unwrap_or(Input::Tick);
        self.at_tools(input).map(|()| true)
    }

    /// A sensor that cannot be read says nothing, so its tool counts as busy.
    pub(super) fn circuit_loses(&mut self, name: &str) {
        if let Some(tools) = &mut self.tools {
            tools.sensors.remove(name);
        }
    }

    pub(super) fn fob_at_tool(&mut self, reader: String, number: u128) -> Result<(), AgentError> {
        let (Some(tools), Some(key)) = (&self.tools, &self.fob_key) else {
            tracing::warn!("a fob was read, but the settings have no `fob_key`");
            return Ok(());
        };
        let session_id = match tools.workshop.session_at(&reader) {
            Some(id) => id.to_owned(),
            None => format!("{:016x}", getrandom::u64().map_err(AgentError::Randomness)?),
        };
        let signed =
            key.fob(number)
                .charge(&tools.cluster, &tools.machine_id, &session_id, Vec::new());
        let has_room = self.machine.durable().reports.len() < REPORTS_MAX / 2;
        let fob = Fob {
            id: signed.fob_id.clone(),
            session_id,
            proof: signed.proof,
            has_room,
            is_offline: self.online_ms().is_none(),
        };
        let answer = self.step_tools(Input::Fob(reader, fob))?;
        // A fob that nobody has can then be given out, or allowed by a visitor.
        let may_be_new = matches!(
            answer,
            Some(Answer::Refused(Refused::NotAllowed | Refused::Untested))
        );
        let now = clock::now();
        let entry = Passage {
            fob_id: signed.fob_id,
            time_ms: self.machine.time_ms(now).unwrap_or(now.wall_ms),
            verdict: Verdict::NotListed.into(),
            offline: true,
            ..Passage::default()
        };
        let entry = (may_be_new && has_room).then_some(entry);
        self.with_log(|log| Vec::from_iter(entry.and_then(|it| log.add(it))))
    }

    pub(super) fn at_tools(&mut self, input: Input) -> Result<(), AgentError> {
        self.step_tools(input).map(drop)
    }

    /// Returns what a fob did, if the input is one.
    fn step_tools(&mut self, input: Input) -> Result<Option<Answer>, AgentError> {
        let (mut inputs, mut answered) = (VecDeque::from([input]), None);
        while let (Some(input), Some(tools)) = (inputs.pop_front(), &mut self.tools) {
            let now = clock::now();
            let time = Time {
                now_ms: now.boot_ms,
                federation_ms: tools
                    .memory
                    .time_ms(now, self.machine.time_ms(now))
                    .map_err(AgentError::Memory)?,
            };
            for (line, _) in tools
                .pulses
                .extract_if(.., |_, end_ms| *end_ms <= now.boot_ms)
            {
                self.actuator
                    .hold(line, false)
                    .map_err(AgentError::NotReady)?;
            }
            for effect in tools.workshop.step(time, input) {
                match effect {
                    Effect::Save => self.save_sessions().map_err(AgentError::Memory)?,
                    Effect::Command(device, command) => {
                        inputs.extend(self.command(&device, command)?)
                    }
                    Effect::Report(at_ms, report) => self.report([Report {
                        sensor: "tool".to_owned(),
                        observed_at_ms: if at_ms > 0 {
                            at_ms
                        } else {
                            time.federation_ms.unwrap_or(0)
                        },
                        tool: Some(Box::new(report)),
                        ..Report::default()
                    }])?,
                    Effect::Tell(report) => self.report([Report {
                        sensor: "tool".to_owned(),
                        workshop: Some(Box::new(report)),
                        ..Report::default()
                    }])?,
                    Effect::Log(session) => self.with_log(|log| {
                        log.add_session(session);
                        Vec::new()
                    })?,
                    // It may be the reader of a door, or of another agent.
                    Effect::Answer(reader, Answer::NoTool) => {
                        tracing::debug!(reader, "no tool has this reader");
                    }
                    Effect::Answer(reader, answer) => {
                        tracing::info!(reader, ?answer, "a fob was read");
                        self.answer_reader(
                            &reader,
                            matches!(answer, Answer::Started | Answer::Ending | Answer::Trained),
                        );
                        answered = Some(answer);
                    }
                }
            }
        }
        if let Some(Tools { workshop, .. }) = &self.tools {
            let live = (workshop.running(), workshop.spent_ids());
            self.with_log(|log| {
                log.set_live(live);
                Vec::new()
            })?;
        }
        Ok(answered)
    }

    fn save_sessions(&self) -> io::Result<()> {
        self.tools
            .iter()
            .try_for_each(|it| KEPT.write(&it.file, &sealed::seal(it.workshop.saved())?))
    }

    /// Passes a command on, and returns what a circuit answers.
    fn command(&mut self, text: &str, command: Command) -> Result<Vec<Input>, AgentError> {
        let (Some(device), Some(tools)) = (Device::parse(text), &mut self.tools) else {
            return Ok(Vec::new());
        };
        if let Command::Switch(is_on) = command {
            tracing::info!(device = text, is_on, "switching");
        }
        if device.kind != DeviceKind::Gpio {
            self.tell_device(&device, command);
            return Ok(Vec::new());
        }
        let Some(circuit) = tools.circuits.iter().find(|it| it.name == device.name) else {
            return Ok(Vec::new());
        };
        Ok(match command {
            Command::Switch(is_on) => {
                let line = if is_on {
                    circuit.on_line
                } else {
                    circuit.off_line
                };
                self.actuator
                    .hold(line, true)
                    .map_err(AgentError::NotReady)?;
                tools
                    .pulses
                    .entry(line)
                    .or_insert(clock::now().boot_ms + PULSE_MS);
                Vec::new()
            }
            Command::Poll => Vec::from_iter(tools.reading(circuit)),
            // A latching circuit drops out with the mains, and has no timer.
            Command::Configure(_) => [
                Signal::StaysOff(true),
                Signal::KeepsRunning(true),
                Signal::Timer(0),
            ]
            .map(|signal| Input::Device(text.to_owned(), signal))
            .into(),
        })
    }
}
