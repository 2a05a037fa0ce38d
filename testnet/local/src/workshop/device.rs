//! Connects a simulated plug or reader to an MQTT broker.
//!
//! A plug behaves as [`SimulatedPlug`] says. It notes if its power is cut while its tool works.

use std::{
    io::{BufRead, BufReader, Write},
    net::TcpListener,
    sync::{Arc, Mutex, MutexGuard, PoisonError, Weak},
    thread,
    time::{Duration, Instant},
};

use anyhow::Result;
use dctrl_agent::mqtt::{
    Message,
    simulated::{Mishap, SimulatedPlug},
};
use rumqttc::{Client, Event, LastWill, MqttOptions, Packet, QoS};
use serde_json::json;

use crate::{operator::LIMIT, wait::until};

/// The agent takes a fob that is read again within a shorter time for the same touch.
const TAP_PAUSE: Duration = Duration::from_millis(2_700);

#[derive(Default)]
struct State {
    kind: String,
    name: String,
    client: Option<Client>,
    /// The topic and the word by which it says that it has connected.
    birth: (String, &'static str),
    plug: Option<SimulatedPlug>,
    switched_on: Vec<Instant>,
    cuts: usize,
    /// The topics and payloads that have come.
    heard: Vec<(String, String)>,
}

impl State {
    fn publish(&self, topic: &str, payload: impl ToString) {
        let (topic, payload) = (topic.replace('@', &self.name), payload.to_string());
        self.client
            .iter()
            .for_each(|it| drop(it.try_publish(&topic, QoS::AtMostOnce, false, payload.clone())));
    }

    fn is_on(&self) -> bool {
        self.plug.as_ref().is_some_and(|it| it.is_on)
    }

    fn hear(&mut self, topic: String, text: String) {
        let mut answers = Vec::new();
        if let Some(plug) = &mut self.plug {
            let was_on = plug.is_on;
            answers = plug.hear(&Message::new(&topic, &text));
            if !plug.is_on {
                self.cuts += usize::from(std::mem::take(&mut plug.watts) > 0);
            } else if !was_on {
                self.switched_on.push(Instant::now());
            }
        }
        for answer in answers {
            self.publish(&answer.topic, answer.payload);
        }
        self.heard.push((topic, text));
    }
}

/// A simulated plug, reader or Home Assistant. Dropping it disconnects it.
pub struct Device(Arc<Mutex<State>>);

fn lock(state: &Mutex<State>) -> MutexGuard<'_, State> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Answers the requests that set a Shelly of the first generation.
fn serve_settings(listener: &TcpListener, state: &Weak<Mutex<State>>) {
    for mut stream in listener.incoming().flatten() {
        let Some(state) = state.upgrade() else { return };
        let head = String::from_iter(
            BufReader::new(&stream)
                .lines()
                .map_while(Result::ok)
                .take_while(|it| !it.is_empty()),
        );
        let query = head.split(['?', ' ']).nth(2).unwrap_or_default();
        let body = lock(&state).plug.as_mut().map(|it| it.set_by_http(query));
        let body = body.unwrap_or_default();
        drop(write!(
            stream,
            "HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n{body}"
        ));
    }
}

/// Where a kind of device says that it has come and gone, its words for that, and what it listens to.
fn topics_of(kind: &str) -> (&'static str, [&'static str; 2], &'static [&'static str]) {
    match kind {
        "tasmota" => ("tele/@/LWT", ["Online", "Offline"], &["cmnd/@/#"]),
        "shelly1" => (
            "shellies/@/online",
            ["true", "false"],
            &["shellies/@/command", "shellies/@/relay/0/command"],
        ),
        "shelly2" => ("@/online", ["true", "false"], &["@/rpc"]),
        "esphome" => ("@/reader", ["online", "offline"], &["@/result"]),
        _ => (
            "homeassistant/status",
            ["online", "offline"],
            &["homeassistant/#", "dctrl/#"],
        ),
    }
}

impl Device {
    pub(super) fn start(full_name: &str, port: u16, password: &str) -> Result<Self> {
        let (kind, name) = full_name.split_once(':').unwrap_or((full_name, ""));
        let (presence, words, topics) = topics_of(kind);
        let (presence, topics) = (
            presence.replace('@', name),
            Vec::from_iter(topics.iter().map(|it| it.replace('@', name))),
        );
        let user = full_name.replace(':', "-");
        let mut options = MqttOptions::new(&user, "127.0.0.1", port);
        options
            .set_credentials(user, password)
            .set_keep_alive(Duration::from_secs(5));
        options.set_last_will(LastWill::new(&presence, words[1], QoS::AtMostOnce, true));
        let (client, mut connection) = Client::new(options, 100);
        connection.eventloop.network_options.set_tcp_nodelay(true);
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let device = dctrl_proto::workshop::Device::parse(full_name);
        let mut plug = device.filter(|it| it.is_plug()).map(SimulatedPlug::new);
        if let Some(plug) = &mut plug {
            plug.address = listener.local_addr()?.to_string();
        }
        let state = Arc::new(Mutex::new(State {
            kind: kind.to_owned(),
            name: name.to_owned(),
            client: Some(client.clone()),
            birth: (presence.clone(), words[0]),
            plug,
            ..State::default()
        }));
        let weak = Arc::downgrade(&state);
        if kind == "shelly1" {
            let weak = weak.clone();
            thread::spawn(move || serve_settings(&listener, &weak));
        }
        thread::spawn(move || {
            for event in connection.iter() {
                let Some(state) = weak.upgrade() else { return };
                match event {
                    Ok(Event::Incoming(Packet::ConnAck(_))) => {
                        topics
                            .iter()
                            .for_each(|it| drop(client.try_subscribe(it, QoS::AtMostOnce)));
                        drop(client.try_publish(&presence, QoS::AtMostOnce, true, words[0]));
                    }
                    Ok(Event::Incoming(Packet::Publish(it))) => {
                        lock(&state)
                            .hear(it.topic, String::from_utf8_lossy(&it.payload).into_owned());
                    }
                    Ok(_) => {}
                    Err(_) => thread::sleep(Duration::from_millis(200)),
                }
            }
        });
        Ok(Self(state))
    }

    /// Publishes a message with this device's password.
    pub fn publish(&self, topic: &str, payload: &str) {
        lock(&self.0).publish(topic, payload);
    }

    /// Somebody holds a fob to this reader now.
    pub fn read(&self, fob: u32) {
        let state = lock(&self.0);
        match state.kind.as_str() {
            "tasmota" => state.publish(
                "tele/@/SENSOR",
                json!({"PN532": {"UID": format!("{fob:08X}")}}),
            ),
            _ => state.publish(
                "@/fob",
                fob.to_be_bytes()
                    .map(|byte| format!("{byte:02X}"))
                    .join("-"),
            ),
        }
    }

    /// The same after a pause, so that the fob counts again.
    pub async fn tap(&self, fob: u32) {
        tokio::time::sleep(TAP_PAUSE).await;
        self.read(fob);
    }

    /// Holds a fob to this ESPHome reader, and returns whether the agent has accepted it.
    ///
    /// # Errors
    /// If the agent does not answer.
    pub async fn accepts(&self, fob: u32) -> Result<bool> {
        let before = lock(&self.0).heard.len();
        self.read(fob);
        let answer = async || Ok(lock(&self.0).heard.get(before).map(|it| it.1 == "accepted"));
        until(LIMIT, "the reader's answer", answer).await
    }

    /// The tool draws so much, and has used so much more energy. The agent believes a sudden rise of
    /// only a few watt-hours.
    pub fn draw(&self, watts: u32, more_watt_hours: u32) {
        if let Some(plug) = &mut lock(&self.0).plug {
            plug.watts = watts * u32::from(plug.is_on);
            plug.count(u64::from(more_watt_hours) * 1_000, 0);
        }
    }

    /// The plug loses its settings, and says that it has connected again.
    pub fn erase(&self) {
        let mut state = lock(&self.0);
        state.plug.iter_mut().for_each(SimulatedPlug::erase);
        state.publish(&state.birth.0, state.birth.1);
    }

    /// Whether its relay is closed.
    #[must_use]
    pub fn is_on(&self) -> bool {
        lock(&self.0).is_on()
    }

    /// Waits until its relay is closed, or open.
    ///
    /// # Errors
    /// If that does not happen in time.
    pub async fn becomes(&self, is_on: bool) -> Result<()> {
        let what = format!(
            "{} to be {}",
            lock(&self.0).name,
            if is_on { "on" } else { "off" }
        );
        until(LIMIT, what, async || {
            Ok((self.is_on() == is_on).then_some(()))
        })
        .await
    }

    /// Waits until it has got two more rounds of questions, so that the agent has had its answers.
    ///
    /// # Errors
    /// If the agent does not ask.
    pub async fn is_polled(&self) -> Result<()> {
        let polls = || {
            let is_poll = |it: &&(String, String)| {
                it.0.ends_with("Status") || it.1 == "update" || it.1.contains("GetStatus")
            };
            lock(&self.0).heard.iter().filter(is_poll).count()
        };
        let before = polls();
        until(LIMIT, "the agent to ask a plug", async || {
            Ok((polls() >= before + 2).then_some(()))
        })
        .await
    }

    /// When it was switched on.
    #[must_use]
    pub fn switched_on(&self) -> Vec<Instant> {
        lock(&self.0).switched_on.clone()
    }

    /// How often it was switched off while its tool worked.
    #[must_use]
    pub fn cuts(&self) -> usize {
        lock(&self.0).cuts
    }

    /// Whether it stays off whatever happens to it, and the seconds of its timer.
    #[must_use]
    pub fn settings(&self) -> (bool, u64) {
        let state = lock(&self.0);
        let plug = state.plug.as_ref();
        plug.map_or((false, 0), |it| (it.withstands(&Mishap::ALL), it.timer_s()))
    }

    /// The last payload of the topic that ends like this.
    #[must_use]
    pub fn last(&self, topic_end: &str) -> Option<String> {
        let state = lock(&self.0);
        state
            .heard
            .iter()
            .rev()
            .find(|it| it.0.ends_with(topic_end))
            .map(|it| it.1.clone())
    }
}
