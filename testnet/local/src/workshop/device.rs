//! Simulates a plug or reader on an MQTT broker, after its maker's description of its topics.
//!
//! A plug starts with the worst settings: it would restore its relay, and has a timer. It notes if its
//! power is cut while its tool works.

use std::{
    io::{BufRead, BufReader, Write},
    net::TcpListener,
    sync::{Arc, Mutex, MutexGuard, PoisonError, Weak},
    thread,
    time::{Duration, Instant},
};

use anyhow::Result;
use rumqttc::{Client, Event, LastWill, MqttOptions, Packet, QoS};
use serde_json::{Value, json};

use crate::{operator::LIMIT, wait::until};

/// The agent takes a fob that is read again within a shorter time for the same touch.
const TAP_PAUSE: Duration = Duration::from_millis(2_700);

#[derive(Default)]
struct State {
    kind: String,
    name: String,
    /// Where a Shelly of the first generation takes its settings.
    address: String,
    client: Option<Client>,
    is_on: bool,
    watts: u32,
    watt_hours: u32,
    stays_off: bool,
    timer_s: u64,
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

    fn switch(&mut self, is_on: bool) {
        if is_on && !self.is_on {
            self.switched_on.push(Instant::now());
        }
        if !is_on {
            self.cuts += usize::from(self.watts > 0);
            self.watts = 0;
        }
        self.is_on = is_on;
    }

    fn tasmota(&mut self, command: &str, value: &str) {
        let answer = match command {
            "POWER" => {
                if !value.is_empty() {
                    self.switch(value == "ON");
                }
                json!({"POWER": if self.is_on { "ON" } else { "OFF" }})
            }
            "Status" => {
                let energy =
                    json!({"Total": f64::from(self.watt_hours) / 1e3, "Power": self.watts});
                return self.publish("stat/@/STATUS8", json!({"StatusSNS": {"ENERGY": energy}}));
            }
            "PowerOnState" => {
                self.stays_off = value == "0";
                json!({"PowerOnState": if self.stays_off { 0 } else { 3 }})
            }
            "PulseTime1" => {
                let set: u64 = value.parse().unwrap_or_default();
                self.timer_s = if set > 111 { set - 100 } else { set / 10 };
                json!({"PulseTime1": {"Set": set, "Remaining": 0}})
            }
            "WifiConfig" => json!({"WifiConfig": {value: "Retry"}}),
            _ => json!({command: value}),
        };
        self.publish("stat/@/RESULT", answer);
    }

    fn shelly1(&mut self, value: &str) {
        match value {
            "announce" => {
                return self.publish(
                    "shellies/@/announce",
                    json!({"id": self.name, "ip": self.address}),
                );
            }
            "on" | "off" => self.switch(value == "on"),
            _ => {}
        }
        self.publish("shellies/@/relay/0", if self.is_on { "on" } else { "off" });
        self.publish("shellies/@/relay/0/power", format!("{}.00", self.watts));
        self.publish("shellies/@/relay/0/energy", self.watt_hours * 60);
    }

    fn shelly2(&mut self, call: &Value) {
        let (params, config) = (&call["params"], &call["params"]["config"]);
        let result = match call["method"].as_str().unwrap_or_default() {
            "Switch.Set" => {
                let was_on = self.is_on;
                self.switch(params["on"] == true);
                json!({"was_on": was_on})
            }
            "Switch.SetConfig" => {
                self.stays_off = config["initial_state"] == "off";
                self.timer_s = config["auto_off_delay"]
                    .as_u64()
                    .filter(|_| config["auto_off"] == true)
                    .unwrap_or(0);
                json!({"restart_required": false})
            }
            "Switch.GetConfig" => json!({
                "id": 0, "initial_state": if self.stays_off { "off" } else { "restore_last" },
                "auto_on": false, "auto_off": self.timer_s > 0, "auto_off_delay": self.timer_s,
            }),
            _ => {
                json!({"id": 0, "output": self.is_on, "apower": self.watts, "aenergy": {"total": self.watt_hours}})
            }
        };
        let topic = format!("{}/rpc", call["src"].as_str().unwrap_or_default());
        self.publish(&topic, json!({"id": call["id"], "result": result}));
    }

    fn hear(&mut self, topic: String, text: String) {
        match self.kind.as_str() {
            "tasmota" => self.tasmota(topic.rsplit('/').next().unwrap_or_default(), &text),
            "shelly1" => self.shelly1(&text),
            "shelly2" => self.shelly2(&serde_json::from_str(&text).unwrap_or_default()),
            _ => {}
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
        let value = |name: &str| {
            head.split(['?', '&', ' '])
                .find_map(|it| it.strip_prefix(name))
        };
        let mut it = lock(&state);
        it.stays_off = value("default_state=") == Some("off");
        it.timer_s = value("auto_off=")
            .and_then(|it| it.parse().ok())
            .unwrap_or(it.timer_s);
        let body = json!({"default_state": if it.stays_off { "off" } else { "last" }, "auto_on": 0.0, "auto_off": it.timer_s});
        drop(write!(
            stream,
            "HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n{body}"
        ));
    }
}

impl Device {
    pub(super) fn start(full_name: &str, port: u16, password: &str) -> Result<Self> {
        let (kind, name) = full_name.split_once(':').unwrap_or((full_name, ""));
        let (presence, words, topics): (_, _, &[_]) = match kind {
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
        };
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
        let state = Arc::new(Mutex::new(State {
            kind: kind.to_owned(),
            name: name.to_owned(),
            address: listener.local_addr()?.to_string(),
            client: Some(client.clone()),
            timer_s: 9,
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

    /// The tool draws so much, and has used so much more energy.
    pub fn draw(&self, watts: u32, more_watt_hours: u32) {
        let mut state = lock(&self.0);
        state.watts = watts * u32::from(state.is_on);
        state.watt_hours += more_watt_hours;
    }

    /// Whether its relay is closed.
    #[must_use]
    pub fn is_on(&self) -> bool {
        lock(&self.0).is_on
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

    /// Whether it stays off after a power cut, and the seconds of its timer.
    #[must_use]
    pub fn settings(&self) -> (bool, u64) {
        let state = lock(&self.0);
        (state.stays_off, state.timer_s)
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
