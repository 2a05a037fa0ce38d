//! A simulated plug for tests, which resets, switches and counts as the real firmware does.
//!
//! It starts with the worst settings: it would restore its relay, obeys its inputs and a schedule, and
//! has a timer. It has no clock and no connection. Its caller passes messages and mishaps to it.

#[cfg(test)]
mod tests;

use dctrl_proto::workshop::{Device, DeviceKind};
use serde_json::{Value, json};

use super::Message;

/// What can happen to a plug without the agent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mishap {
    /// The mains go off and come back.
    PowerCut,
    /// The mains dip, or the firmware crashes. Tasmota then ignores `PowerOnState`.
    BrownOut,
    /// Somebody flips a switch that is wired to its input.
    Switch,
    /// Somebody presses a Tasmota's button.
    Button,
    /// Somebody holds that button for 40 seconds, which erases the settings.
    LongHold,
    /// The mains fail seven times in quick succession, which erases a Tasmota's settings.
    QuickCycles,
    /// A schedule that switches it on is due.
    Schedule,
}

impl Mishap {
    /// Each one.
    pub const ALL: [Self; 7] = [
        Self::PowerCut,
        Self::BrownOut,
        Self::Switch,
        Self::Button,
        Self::LongHold,
        Self::QuickCycles,
        Self::Schedule,
    ];
}

/// A plug with Tasmota, or a Shelly.
#[derive(Clone, Debug)]
pub struct SimulatedPlug {
    device: Device,
    /// Whether its first relay is closed.
    pub is_on: bool,
    /// What its tool draws while the relay is closed.
    pub watts: u32,
    /// What something else draws from a Tasmota's second channel, if it has one.
    pub second_watts: Option<u32>,
    /// Where a Shelly of the first generation takes its settings.
    pub address: String,
    /// By the firmware's own names.
    settings: Value,
    /// Each channel's counter, in milliwatt-hours.
    totals: [u64; 2],
    /// The part of the first counter that is from today.
    today: u64,
    /// The part that a Tasmota leaves out after a power cut, until it knows the date.
    missing: u64,
}

fn word(is_on: bool) -> &'static str {
    if is_on { "ON" } else { "OFF" }
}

fn worst_settings(kind: DeviceKind) -> Value {
    match kind {
        DeviceKind::Tasmota => json!({
            "PowerOnState": 3, "PulseTime1": 90, "WifiConfig": 2, "Timers": 1, "SaveData": 1,
            "SetOption0": 1, "SetOption1": 0, "SetOption65": 0, "SetOption73": 0,
            "SetOption114": 0, "SetOption129": 0,
        }),
        DeviceKind::Shelly1 => json!({
            "default_state": "last", "btn_type": "toggle", "auto_on": 0, "auto_off": 9,
            "schedule": true,
        }),
        _ => json!({
            "initial_state": "restore_last", "in_mode": "follow", "auto_on": false,
            "auto_off": true, "auto_off_delay": 9, "jobs": [{"id": 1, "enable": true}],
        }),
    }
}

impl SimulatedPlug {
    /// A plug that is off, and has counted 5 kWh today and 70 kWh in all.
    #[must_use]
    pub fn new(device: Device) -> Self {
        Self {
            settings: worst_settings(device.kind),
            device,
            is_on: false,
            watts: 0,
            second_watts: None,
            address: "127.0.0.1".to_owned(),
            totals: [70_000_000, 0],
            today: 5_000_000,
            missing: 0,
        }
    }

    /// Counts energy on each channel, in milliwatt-hours.
    pub fn count(&mut self, first: u64, second: u64) {
        self.totals = [self.totals[0] + first, self.totals[1] + second];
        self.today += first;
    }

    /// A Tasmota learns the date, so its total has today's energy again.
    pub fn learn_date(&mut self) {
        self.missing = 0;
    }

    /// Erases its settings and restarts it. Only its login at the broker is entered again.
    pub fn erase(&mut self) {
        (self.settings, self.is_on) = (worst_settings(self.device.kind), false);
        (self.totals, self.today, self.missing) = ([0, 0], 0, 0);
    }

    /// Returns whether the mishap has restarted it, so that it connects to the broker again.
    pub fn suffer(&mut self, mishap: Mishap) -> bool {
        let (it, is_tasmota) = (&self.settings, self.device.kind == DeviceKind::Tasmota);
        let switches_on = match mishap {
            Mishap::LongHold if it["SetOption1"] == 0 => None,
            Mishap::QuickCycles if it["SetOption65"] == 0 => None,
            Mishap::PowerCut | Mishap::BrownOut | Mishap::QuickCycles => {
                self.is_on &= if is_tasmota {
                    it["SetOption0"] == 1 && (mishap == Mishap::BrownOut || it["PowerOnState"] != 0)
                } else {
                    it["default_state"] != "off" && it["initial_state"] != "off"
                };
                if is_tasmota {
                    self.missing = self.today;
                } else {
                    self.totals = [0, 0];
                }
                return true;
            }
            Mishap::LongHold => Some(false),
            Mishap::Button => Some(it["SetOption73"] == 0),
            Mishap::Switch => Some(
                it["SetOption114"] == 0 || it["btn_type"] == "toggle" || it["in_mode"] == "follow",
            ),
            Mishap::Schedule => {
                Some(it["Timers"] == 1 || it["schedule"] == true || it["jobs"][0].is_object())
            }
        };
        match switches_on {
            Some(is_on) => self.is_on |= is_on,
            None => self.erase(),
        }
        switches_on.is_none()
    }

    /// Somebody adds a schedule to a Shelly of the second generation, with its app.
    pub fn add_schedule(&mut self) {
        if self.device.kind == DeviceKind::Shelly2 {
            self.settings["jobs"] = json!([{"id": 1, "enable": true}]);
        }
    }

    /// Whether it is off after these mishaps, and has kept its settings. A restart finds it on.
    #[must_use]
    pub fn withstands(&self, mishaps: &[Mishap]) -> bool {
        mishaps.iter().all(|mishap| {
            let mut copy = self.clone();
            copy.is_on = copy.clone().suffer(*mishap);
            copy.suffer(*mishap);
            !copy.is_on && copy.settings == self.settings
        })
    }

    /// After how many seconds it would switch itself off, or 0 for never.
    #[must_use]
    pub fn timer_s(&self) -> u64 {
        let number = |name: &str| self.settings[name].as_u64().unwrap_or_default();
        match (self.device.kind, number("PulseTime1")) {
            (DeviceKind::Tasmota, set @ 112..) => set - 100,
            (DeviceKind::Tasmota, tenths) => tenths / 10,
            _ if self.settings["auto_off"] == true => number("auto_off_delay"),
            _ => number("auto_off"),
        }
    }

    /// Obeys a message to one of its topics, and returns its answers.
    pub fn hear(&mut self, message: &Message) -> Vec<Message> {
        let (topic, text) = (&message.topic, &message.payload);
        match self.device.kind {
            DeviceKind::Tasmota => {
                vec![self.tasmota(topic.rsplit('/').next().unwrap_or_default(), text)]
            }
            DeviceKind::Shelly1 => self.shelly1(text),
            _ => vec![self.shelly2(&serde_json::from_str(text).unwrap_or_default())],
        }
    }

    /// Answers a request for `/settings/relay/0` of a Shelly of the first generation.
    pub fn set_by_http(&mut self, query: &str) -> Value {
        for (name, value) in query.split('&').filter_map(|it| it.split_once('=')) {
            self.settings[name] = serde_json::from_str(value).unwrap_or(json!(value));
        }
        self.settings.clone()
    }

    fn flowing_watts(&self) -> u32 {
        self.watts * u32::from(self.is_on)
    }

    fn tasmota_energy(&self) -> Value {
        let (first, second) = (self.totals[0] - self.missing, self.totals[1]);
        let kilowatt_hours = |it: u64| (it / 1_000) as f64 / 1e3;
        let Some(second_watts) = self.second_watts else {
            return json!({"Total": kilowatt_hours(first), "Power": self.flowing_watts()});
        };
        let total = if self.settings["SetOption129"] == 1 {
            json!([first, second].map(kilowatt_hours))
        } else {
            json!(kilowatt_hours(first + second))
        };
        json!({"Total": total, "Power": [self.flowing_watts(), second_watts]})
    }

    fn tasmota(&mut self, command: &str, text: &str) -> Message {
        if let (Some(setting), Ok(value)) = (self.settings.get_mut(command), text.parse::<u64>()) {
            *setting = json!(value);
        }
        let value = &self.settings[command];
        let answer = match command {
            "POWER" => {
                self.is_on = text == "ON" || text.is_empty() && self.is_on;
                let name = self.second_watts.map_or("POWER", |_| "POWER1");
                json!({name: word(self.is_on)})
            }
            "Status" => json!({"StatusSNS": {"ENERGY": self.tasmota_energy()}}),
            "PowerOnState" => json!({command: value}),
            "PulseTime1" => json!({command: {"Set": value, "Remaining": 0}}),
            "WifiConfig" => json!({command: {value.to_string(): "Retry"}}),
            _ if value.is_null() => json!({"Command": "Unknown"}),
            _ => json!({command: word(*value == 1)}),
        };
        let leaf = if command == "Status" {
            "STATUS8"
        } else {
            "RESULT"
        };
        Message::new(
            format!("stat/{}/{leaf}", self.device.name),
            answer.to_string(),
        )
    }

    fn shelly1(&mut self, text: &str) -> Vec<Message> {
        self.is_on = text == "on" || text != "off" && self.is_on;
        let name = &self.device.name;
        let say = |leaf: &str, text: String| Message::new(format!("shellies/{name}/{leaf}"), text);
        if text == "announce" {
            let about = json!({"id": name, "ip": self.address});
            return vec![say("announce", about.to_string())];
        }
        vec![
            say("relay/0", word(self.is_on).to_lowercase()),
            say("relay/0/power", format!("{}.00", self.flowing_watts())),
            say("relay/0/energy", (self.totals[0] * 60 / 1_000).to_string()),
        ]
    }

    fn shelly2(&mut self, call: &Value) -> Message {
        let params = &call["params"];
        let result = match call["method"].as_str().unwrap_or_default() {
            "Switch.Set" => {
                json!({"was_on": std::mem::replace(&mut self.is_on, params["on"] == true)})
            }
            "Switch.SetConfig" => {
                for (name, value) in params["config"].as_object().into_iter().flatten() {
                    self.settings[name] = value.clone();
                }
                json!({"restart_required": false})
            }
            "Switch.GetConfig" => {
                let mut config = self.settings.as_object().cloned().unwrap_or_default();
                config.remove("jobs");
                Value::Object(config)
            }
            "Schedule.DeleteAll" => {
                self.settings["jobs"] = json!([]);
                json!({"rev": 2})
            }
            "Schedule.List" => json!({"jobs": self.settings["jobs"], "rev": 2}),
            _ => json!({
                "id": 0, "output": self.is_on, "apower": self.flowing_watts(),
                "aenergy": {"total": self.totals[0] as f64 / 1e3},
            }),
        };
        let topic = format!("{}/rpc", call["src"].as_str().unwrap_or_default());
        Message::new(
            topic,
            json!({"id": call["id"], "result": result}).to_string(),
        )
    }
}
