//! Passes messages between the MQTT broker and the agent's tools, its door and Home Assistant.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::mpsc::SyncSender;

use dctrl_proto::v1::MachineId;
use dctrl_proto::workshop::Device;
use dctrl_ui::features::names;
use dctrl_ui::parse::Conversion;

use super::{Agent, AgentError, Event};
use crate::clock;
use crate::config::Config;
use crate::mqtt::home_assistant::{self, Announcer, Sensor};
use crate::mqtt::{self, Heard, Publisher, devices};
use crate::workshop::Input;
use crate::workshop::plug::{Command, Plug, Signal};

/// A door's plug is switched on again this often while the door is open, which restarts its timer.
const RENEW_MS: u64 = 1_000;
/// A door's reader may repeat a fob while it is held to it.
const REPEAT_MS: u64 = 2_000;
/// A door claims its devices this often. A retained claim would outlive the door.
const CLAIM_MS: u64 = 2_000;

/// A plug that is sent its settings again within this time has not confirmed them.
const RESENT_MS: u64 = 15_000;

/// A lock on a plug. The plug's own timer closes the door if the agent or the broker fails.
struct Lock {
    device: Device,
    plug: Plug,
    /// When it was last switched on, while the door is open.
    opened_ms: Option<u64>,
}

pub(super) struct Broker {
    publisher: Publisher,
    events: SyncSender<Event>,
    machine_id: MachineId,
    conversion: Conversion,
    /// The plugs that were asked for their address, each with the timer that it is to get.
    asked: BTreeMap<Device, u64>,
    /// When each plug was last sent its settings, and how often in a row.
    attempts: BTreeMap<Device, (u64, u32)>,
    lock: Option<Lock>,
    door_reader: Option<Device>,
    last_fob: Option<(u128, u64)>,
    next_claim_ms: u64,
    announcer: Option<Announcer>,
}

impl Broker {
    pub(super) fn start(
        config: &Config,
        events: &SyncSender<Event>,
        stop: &Arc<AtomicBool>,
    ) -> Option<Self> {
        config.mqtt.host.as_ref()?;
        let device = |text: &Option<String>| Device::parse(text.as_ref()?);
        let has_devices =
            config.workshop || config.door.plug.is_some() || config.door.reader.is_some();
        let topics = devices::TOPICS.into_iter().filter(|_| has_devices);
        let login = mqtt::Login {
            config: config.mqtt.clone(),
            client_id: format!("dctrl-{}", config.machine),
            topics: topics
                .chain([home_assistant::BIRTH_TOPIC])
                .map(str::to_owned)
                .collect(),
            status_topic: home_assistant::status_topic(&config.machine),
        };
        let to = events.clone();
        Some(Self {
            publisher: mqtt::start(login, Arc::clone(stop), move |heard| {
                to.send(Event::Broker(heard)).is_ok()
            }),
            events: events.clone(),
            machine_id: config.machine.clone(),
            conversion: config.mqtt.bits.conversion(config.mqtt.reversed),
            asked: BTreeMap::new(),
            attempts: BTreeMap::new(),
            lock: device(&config.door.plug).map(|device| Lock {
                device,
                plug: Plug::with_timer(config.door.open_ms.div_ceil(1_000).max(3)),
                opened_ms: None,
            }),
            door_reader: device(&config.door.reader),
            last_fob: None,
            next_claim_ms: 0,
            announcer: config.mqtt.home_assistant.then(Announcer::default),
        })
    }

    fn tell(&mut self, device: &Device, command: Command) {
        if let Command::Configure(timer_s) = command {
            self.asked.insert(device.clone(), timer_s);
            self.count_attempt(device);
        }
        devices::say(device, command)
            .into_iter()
            .for_each(|it| self.publisher.publish(it));
    }

    /// Says once why a plug stays unused. A plug that connects is sent its settings up to three times.
    fn count_attempt(&mut self, device: &Device) {
        let now_ms = clock::now().boot_ms;
        let (at_ms, count) = self.attempts.entry(device.clone()).or_default();
        *count = if now_ms < *at_ms + RESENT_MS {
            *count + 1
        } else {
            1
        };
        *at_ms = now_ms;
        if *count == 5 {
            tracing::warn!(
                "{device} is not switched on, because it does not answer or has not confirmed its \
                 safe settings. Check its connection, and update its firmware: Tasmota needs version 10"
            );
        }
    }

    fn claim_devices(&mut self, now_ms: u64) {
        if now_ms >= self.next_claim_ms {
            self.next_claim_ms = now_ms + CLAIM_MS;
            let lock = self.lock.iter().map(|it| &it.device);
            for device in lock.chain(&self.door_reader) {
                self.publisher
                    .publish(devices::claim(&self.machine_id, device));
            }
        }
    }

    /// Has the lock's plug follow the door.
    pub(super) fn move_lock(&mut self, is_open: bool) {
        let now_ms = clock::now().boot_ms;
        self.claim_devices(now_ms);
        let Some(lock) = &mut self.lock else {
            return;
        };
        let mut commands = Vec::from_iter(lock.plug.due(now_ms, false));
        let is_due = lock
            .opened_ms
            .is_none_or(|at_ms| now_ms >= at_ms + RENEW_MS);
        if is_open && is_due && lock.plug.is_ready(now_ms) {
            lock.opened_ms = Some(now_ms);
            commands.push(Command::Switch(true));
        } else if !is_open && lock.opened_ms.take().is_some() {
            commands.push(Command::Switch(false));
        }
        let device = lock.device.clone();
        commands.into_iter().for_each(|it| self.tell(&device, it));
    }

    /// Whether the door's plug works, if it has one.
    pub(super) fn lock_health(&self) -> Result<(), String> {
        match &self.lock {
            Some(it) if !it.plug.is_ready(clock::now().boot_ms) => Err(format!(
                "{} does not answer, or has not confirmed its timer",
                it.device
            )),
            _ => Ok(()),
        }
    }

    pub(super) fn answer_door(&self, is_open: bool) {
        let answer = self
            .door_reader
            .as_ref()
            .and_then(|it| devices::answer(it, is_open));
        answer.into_iter().for_each(|it| self.publisher.publish(it));
    }
}

impl Agent {
    pub(super) fn tell_device(&mut self, device: &Device, command: Command) {
        self.broker
            .iter_mut()
            .for_each(|it| it.tell(device, command));
    }

    pub(super) fn answer_reader(&self, reader: &str, is_accepted: bool) {
        let answer = Device::parse(reader).and_then(|it| devices::answer(&it, is_accepted));
        if let Some((broker, answer)) = self.broker.as_ref().zip(answer) {
            broker.publisher.publish(answer);
        }
    }

    pub(super) fn on_broker(&mut self, heard: Heard) -> Result<(), AgentError> {
        let Some(broker) = &mut self.broker else {
            return Ok(());
        };
        if !matches!(&heard, Heard::Message(it) if it.topic != home_assistant::BIRTH_TOPIC) {
            broker
                .announcer
                .iter_mut()
                .for_each(|it| *it = Announcer::default());
        }
        match heard {
            Heard::Health(health) => {
                broker.lock.iter_mut().for_each(|it| it.plug.reset());
                self.at_tools(Input::Reconnected)?;
                self.on_health("mqtt", health)
            }
            Heard::Message(message) => match devices::hear(&message) {
                Some((device, signals)) => self.on_device(&device, signals),
                None => Ok(()),
            },
        }
    }

    pub(super) fn on_device(
        &mut self,
        device: &Device,
        signals: Vec<Signal>,
    ) -> Result<(), AgentError> {
        for signal in signals {
            let (Some(broker), now_ms) = (&mut self.broker, clock::now().boot_ms) else {
                break;
            };
            if let Some(lock) = broker.lock.as_mut().filter(|it| it.device == *device) {
                let was_ready = lock.plug.is_ready(now_ms);
                lock.plug.hear(now_ms, &signal);
                self.tested
                    .take_if(|_| lock.plug.is_ready(now_ms) != was_ready);
            }
            match signal {
                Signal::Address(address) => {
                    if let Some(timer_s) = broker.asked.remove(device) {
                        let (events, device) = (broker.events.clone(), device.clone());
                        let configure = move || {
                            Event::Device(device, devices::configure_shelly1(address, timer_s))
                        };
                        std::thread::spawn(move || drop(events.send(configure())));
                    }
                }
                Signal::Fob(number) if self.tools.is_some() => {
                    let number = broker.conversion.apply(number);
                    self.fob_at_tool(device.to_string(), number)?;
                }
                Signal::Fob(number) if broker.door_reader.as_ref() == Some(device) => {
                    let last = broker.last_fob.replace((number, now_ms));
                    if last
                        .is_none_or(|(last, at_ms)| last != number || now_ms >= at_ms + REPEAT_MS)
                    {
                        let number = broker.conversion.apply(number);
                        self.on_fob(number)?;
                    }
                }
                signal => self.at_tools(Input::Device(device.to_string(), signal))?,
            }
        }
        Ok(())
    }

    /// Tells Home Assistant what has changed.
    pub(super) fn announce(&mut self) {
        let Some(Broker {
            announcer: Some(announcer),
            publisher,
            machine_id,
            ..
        }) = &mut self.broker
        else {
            return;
        };
        let sensor = |id: &str, device: &str, class, is_on| Sensor {
            device_id: id.to_owned(),
            device: device.to_owned(),
            class,
            is_on,
        };
        let own = |class, is_on| sensor(machine_id, &names::from_id(machine_id), class, is_on);
        let mut sensors = vec![own(
            "problem",
            !self.is_ready || self.alarms.all().iter().any(|it| it.alarm),
        )];
        if let Some(entrance) = &self.entrance {
            sensors.push(own(
                "lock",
                entrance.doorkeeper.lines(clock::now().boot_ms)[0],
            ));
        }
        for workshop in self.tools.iter().map(|it| &it.workshop) {
            for tool in &workshop.list().tools {
                sensors.push(sensor(
                    &tool.id,
                    &tool.name,
                    "running",
                    workshop.is_in_use(&tool.id),
                ));
                sensors.push(sensor(&tool.id, &tool.name, "problem", tool.is_locked));
            }
        }
        announcer
            .update(machine_id, sensors)
            .into_iter()
            .for_each(|it| publisher.publish(it));
    }
}
