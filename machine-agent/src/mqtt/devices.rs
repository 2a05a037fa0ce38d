//! The topics and payloads of Tasmota, both generations of Shelly, and our ESPHome readers.

use std::net::{IpAddr, SocketAddr};

use dctrl_proto::workshop::{Device, DeviceKind};
use serde_json::{Value, json};

use super::Message;
use crate::workshop::controller::Reading;
use crate::workshop::plug::{Command, Signal};

/// The topic filters that cover all that [`hear`] understands.
pub const TOPICS: [&str; 9] = [
    "tele/+/+",
    "stat/+/+",
    "shellies/+/#",
    "+/online",
    "+/status/switch:0",
    "+/dctrl/rpc",
    "+/reader",
    "+/fob",
    "dctrl/+/door",
];

/// The settings that keep a Tasmota from switching by itself, each with its safe value.
const TASMOTA_SAFEGUARDS: [(&str, bool); 7] = [
    // It stays off when the mains return.
    ("PowerOnState", false),
    // It does not save its relay's state, which a brown-out or a crash would otherwise restore.
    ("SetOption0", false),
    // Neither a long hold of its button nor quick power cycles erase these settings.
    ("SetOption1", true),
    ("SetOption65", true),
    // Neither its button, a wired switch nor a schedule moves the relay.
    ("SetOption73", true),
    ("SetOption114", true),
    ("Timers", false),
];

/// The device that a message is from, and what it says. Of a retained message only its presence
/// counts, because an old reading or fob must not switch anything.
#[must_use]
pub fn hear(message: &Message) -> Option<(Device, Vec<Signal>)> {
    let text = message.payload.trim();
    let json = || serde_json::from_str::<Value>(text).unwrap_or_default();
    let online = |word: &str| vec![Signal::Online(text == word)];
    let (kind, name, mut signals) = match Vec::from_iter(message.topic.split('/'))[..] {
        ["tele", name, "LWT"] => (DeviceKind::Tasmota, name, online("Online")),
        ["tele" | "stat", name, _] => (DeviceKind::Tasmota, name, tasmota(&json())),
        ["shellies", name, "online"] => (DeviceKind::Shelly1, name, online("true")),
        ["shellies", name, "announce"] => (DeviceKind::Shelly1, name, announced(&json())),
        ["shellies", name, "relay", "0", ref rest @ ..] => {
            (DeviceKind::Shelly1, name, shelly1(rest, text))
        }
        [name, "online"] => (DeviceKind::Shelly2, name, online("true")),
        [name, "status", "switch:0"] => (DeviceKind::Shelly2, name, shelly2(&json())),
        [name, "dctrl", "rpc"] => (DeviceKind::Shelly2, name, shelly2(&json()["result"])),
        [name, "reader"] => (DeviceKind::Esphome, name, online("online")),
        [name, "fob"] => (DeviceKind::Esphome, name, Vec::from_iter(fob(text))),
        ["dctrl", _, "door"] => return Some((Device::parse(text)?, vec![Signal::AtDoor])),
        _ => return None,
    };
    signals.retain(|it| matches!(it, Signal::Online(_)) || !message.is_retained);
    Some((Device::new(kind, name)?, signals))
}

/// Reads a fob's number, such as `74-10-37-94` or `74103794`.
fn fob(text: &str) -> Option<Signal> {
    let bytes = hex::decode(text.replace(['-', ':', ' '], "")).ok()?;
    (3..=16)
        .contains(&bytes.len())
        .then(|| Signal::Fob(crate::reader::number_of(&bytes)))
}

/// `unit` is the meter's unit in milliwatt-hours. A negative or missing value is no reading.
#[allow(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "such casts saturate"
)]
fn read(is_on: Option<bool>, watts: Option<f64>, meter: Option<f64>, unit: f64) -> Option<Signal> {
    let is_sane = |it: &f64| it.is_finite() && *it >= 0.0;
    let reading = Reading {
        is_on,
        watts: watts.filter(is_sane).map(|it| it.ceil() as u32),
        meter: meter
            .filter(is_sane)
            .map(|it| (it * unit).round().min(1e15) as u64),
    };
    (reading != Reading::default()).then_some(Signal::Read(reading))
}

fn switch(text: &str) -> Option<bool> {
    ["off", "on", "0", "1"]
        .iter()
        .position(|it| text.eq_ignore_ascii_case(it))
        .map(|at| at % 2 == 1)
}

/// Tasmota counts short pulses in tenths of a second, and longer ones in seconds from 100 on.
fn pulse_time(seconds: u64) -> u64 {
    if seconds <= 11 {
        seconds * 10
    } else {
        seconds + 100
    }
}

/// A device with several channels lists their power. A single total is then the sum of all of them.
fn tasmota_energy(energy: &Value) -> (Option<f64>, Option<f64>) {
    let (power, total) = (&energy["Power"], &energy["Total"]);
    if power.is_array() {
        (power[0].as_f64(), total[0].as_f64())
    } else {
        (power.as_f64(), total.as_f64())
    }
}

fn tasmota(it: &Value) -> Vec<Signal> {
    let (watts, total) = tasmota_energy(&it.get("StatusSNS").unwrap_or(it)["ENERGY"]);
    let is_on = it["POWER"]
        .as_str()
        .or(it["POWER1"].as_str())
        .and_then(switch);
    let tenths = |set: u64| {
        if set <= 111 {
            set
        } else {
            (set - 100).saturating_mul(10)
        }
    };
    let uid = it["PN532"]["UID"].as_str().or(it["RC522"]["UID"].as_str());
    let signals = [
        read(is_on, watts, total, 1e6),
        it["PulseTime1"]["Set"]
            .as_u64()
            .map(|set| Signal::Timer(tenths(set))),
        it["WifiConfig"]
            .as_object()
            .map(|it| Signal::KeepsRunning(it.contains_key("4"))),
        uid.and_then(fob),
    ];
    let safeguards = TASMOTA_SAFEGUARDS.map(|(name, safe)| {
        let value = match it.get(name)? {
            Value::String(word) => switch(word),
            number => number.as_u64().map(|it| it != 0),
        };
        Some(Signal::Safeguard {
            name,
            is_set: value == Some(safe),
            of: TASMOTA_SAFEGUARDS.len(),
        })
    });
    signals.into_iter().chain(safeguards).flatten().collect()
}

/// The agent sends a request there, so the address has to be in the local network.
fn announced(it: &Value) -> Vec<Signal> {
    let text = it["ip"].as_str().unwrap_or_default();
    let address = text.parse::<IpAddr>().map(|ip| SocketAddr::new(ip, 80));
    let is_local =
        |it: &SocketAddr| matches!(it.ip(), IpAddr::V4(ip) if ip.is_private() || ip.is_loopback());
    Vec::from_iter(
        address
            .or(text.parse())
            .ok()
            .filter(is_local)
            .map(Signal::Address),
    )
}

fn shelly1(rest: &[&str], text: &str) -> Vec<Signal> {
    Vec::from_iter(match rest {
        [] => read(switch(text), None, None, 0.0),
        ["power"] => read(None, text.parse().ok(), None, 0.0),
        // In watt-minutes.
        ["energy"] => read(None, None, text.parse().ok(), 1e3 / 60.0),
        _ => None,
    })
}

#[allow(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "such casts saturate"
)]
fn shelly_settings(stays_off: bool, timer_s: f64) -> [Signal; 3] {
    [
        shelly_safeguard("relay", stays_off),
        Signal::KeepsRunning(true),
        Signal::Timer((timer_s * 10.0).ceil() as u64),
    ]
}

/// A Shelly has two: the settings of its relay, and that it has no schedules.
fn shelly_safeguard(name: &'static str, is_set: bool) -> Signal {
    Signal::Safeguard {
        name,
        is_set,
        of: 2,
    }
}

/// Whether a wired switch cannot start a tool. Plugs have no input, and so no mode for it. A door's
/// relay, which is known by its timer, keeps its input for an exit button.
fn is_detached(mode: &Value, timer_s: f64) -> bool {
    mode.is_null() || mode == "detached" || timer_s > 0.0
}

fn shelly2(it: &Value) -> Vec<Signal> {
    let reading = read(
        it["output"].as_bool(),
        it["apower"].as_f64(),
        it["aenergy"]["total"].as_f64(),
        1e3,
    );
    let settings = it["initial_state"].as_str().map(|state| {
        let timer_s = if it["auto_off"] == false {
            0.0
        } else {
            it["auto_off_delay"].as_f64().unwrap_or(0.1)
        };
        let stays_off = state == "off" && it["auto_on"] == false;
        shelly_settings(stays_off && is_detached(&it["in_mode"], timer_s), timer_s)
    });
    let jobs = it["jobs"].as_array();
    reading
        .into_iter()
        .chain(jobs.map(|it| shelly_safeguard("schedules", it.is_empty())))
        .chain(settings.into_iter().flatten())
        .collect()
}

pub(super) fn shelly1_query(timer_s: u64) -> String {
    let input = if timer_s == 0 {
        "&btn_type=detached"
    } else {
        ""
    };
    format!("default_state=off&auto_on=0&auto_off={timer_s}&schedule=false{input}")
}

pub(super) fn shelly1_settings(it: &Value) -> Vec<Signal> {
    let timer_s = it["auto_off"].as_f64().unwrap_or(0.1);
    let stays_off = it["default_state"] == "off"
        && it["auto_on"].as_f64() == Some(0.0)
        && is_detached(&it["btn_type"], timer_s);
    let mut signals = Vec::from(shelly_settings(stays_off, timer_s));
    signals.push(shelly_safeguard("schedules", it["schedule"] != true));
    signals
}

/// Configures a Shelly of the first generation, which cannot be done through MQTT. Returns what it
/// has confirmed, which is nothing if its web page asks for a password.
#[must_use]
pub fn configure_shelly1(address: SocketAddr, timer_s: u64) -> Vec<Signal> {
    let url = format!(
        "http://{address}/settings/relay/0?{}",
        shelly1_query(timer_s)
    );
    let settings = ureq::Agent::config_builder().max_redirects(0).proxy(None);
    let client: ureq::Agent = settings
        .timeout_global(Some(std::time::Duration::from_secs(5)))
        .build()
        .into();
    let Ok(it) = client
        .get(url)
        .call()
        .and_then(|mut it| it.body_mut().read_json::<Value>())
    else {
        return Vec::new();
    };
    shelly1_settings(&it)
}

/// The messages that carry a command to a device.
#[must_use]
pub fn say(device: &Device, command: Command) -> Vec<Message> {
    let name = &device.name;
    let tasmota = |word: &str, value: &str| Message::new(format!("cmnd/{name}/{word}"), value);
    let shelly1 = |topic: &str, word: &str| Message::new(format!("shellies/{name}/{topic}"), word);
    // The answer goes to the topic `src` + `/rpc`, which is among the device's own.
    let shelly2 = |method: &str, params: Value| {
        let call =
            json!({"id": 1, "src": format!("{name}/dctrl"), "method": method, "params": params});
        Message::new(format!("{name}/rpc"), call.to_string())
    };
    let status = || shelly2("Switch.GetStatus", json!({"id": 0}));
    let config = || shelly2("Switch.GetConfig", json!({"id": 0}));
    let schedules = || shelly2("Schedule.List", json!({}));
    match (device.kind, command) {
        (DeviceKind::Tasmota, Command::Switch(is_on)) => {
            vec![tasmota("POWER", if is_on { "ON" } else { "OFF" })]
        }
        (DeviceKind::Tasmota, Command::Poll) => vec![tasmota("POWER", ""), tasmota("Status", "8")],
        (DeviceKind::Tasmota, Command::Configure(timer_s)) => {
            let safeguards =
                TASMOTA_SAFEGUARDS.map(|(name, it)| tasmota(name, if it { "1" } else { "0" }));
            let others = [
                tasmota("PulseTime1", &pulse_time(timer_s).to_string()),
                // Keeps trying the network without restarting.
                tasmota("WifiConfig", "4"),
                // Reports a total for each channel.
                tasmota("SetOption129", "1"),
                // Writes all this to its flash memory now.
                tasmota("SaveData", "1"),
            ];
            safeguards.into_iter().chain(others).collect()
        }
        (DeviceKind::Shelly1, Command::Switch(is_on)) => {
            vec![shelly1("relay/0/command", if is_on { "on" } else { "off" })]
        }
        (DeviceKind::Shelly1, Command::Poll) => vec![shelly1("command", "update")],
        (DeviceKind::Shelly1, Command::Configure(_)) => vec![shelly1("command", "announce")],
        (DeviceKind::Shelly2, Command::Switch(is_on)) => vec![
            shelly2("Switch.Set", json!({"id": 0, "on": is_on})),
            status(),
        ],
        // Its app can change the settings at any time, and it would not say so.
        (DeviceKind::Shelly2, Command::Poll) => vec![status(), config(), schedules()],
        (DeviceKind::Shelly2, Command::Configure(timer_s)) => {
            let set = |it: Value| shelly2("Switch.SetConfig", json!({"id": 0, "config": it}));
            let relay = json!({"initial_state": "off", "auto_on": false, "auto_off": timer_s > 0, "auto_off_delay": timer_s.max(1)});
            let mut calls = vec![set(relay), shelly2("Schedule.DeleteAll", json!({}))];
            // In a call of its own, because a plug without an input may refuse it.
            calls.extend((timer_s == 0).then(|| set(json!({"in_mode": "detached"}))));
            calls.extend([config(), schedules()]);
            calls
        }
        (DeviceKind::Esphome | DeviceKind::Gpio | DeviceKind::Reader, _) => Vec::new(),
    }
}

/// Tells the workshops at the same broker that a device belongs to a door.
#[must_use]
pub fn claim(door_id: &str, device: &Device) -> Message {
    Message::new(format!("dctrl/{door_id}/door"), device.to_string())
}

/// Tells one of our ESPHome readers what a fob did, so that it can beep.
#[must_use]
pub fn answer(device: &Device, is_accepted: bool) -> Option<Message> {
    let word = if is_accepted { "accepted" } else { "refused" };
    (device.kind == DeviceKind::Esphome)
        .then(|| Message::new(format!("{}/result", device.name), word))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn heard(topic: &str, payload: &str) -> Vec<Signal> {
        hear(&Message::new(topic, payload)).unwrap().1
    }

    #[test]
    fn each_kind_of_plug_reports_in_its_own_units() {
        let reading = |is_on, watts, meter| {
            vec![Signal::Read(Reading {
                is_on,
                watts,
                meter,
            })]
        };
        for (topic, payload, expected) in [
            (
                "stat/a/RESULT",
                r#"{"POWER":"ON"}"#,
                reading(Some(true), None, None),
            ),
            (
                "tele/a/SENSOR",
                r#"{"ENERGY":{"Total":1.5,"Power":40}}"#,
                reading(None, Some(40), Some(1_500_000)),
            ),
            (
                "tele/a/SENSOR",
                r#"{"ENERGY":{"Total":[1.5,7],"Power":[40,900]}}"#,
                reading(None, Some(40), Some(1_500_000)),
            ),
            (
                "tele/a/SENSOR",
                r#"{"ENERGY":{"Total":8.5,"Power":[40,900]}}"#,
                reading(None, Some(40), None),
            ),
            (
                "stat/a/STATUS8",
                r#"{"StatusSNS":{"ENERGY":{"Power":0}}}"#,
                reading(None, Some(0), None),
            ),
            (
                "shellies/a/relay/0",
                "off",
                reading(Some(false), None, None),
            ),
            (
                "shellies/a/relay/0/power",
                "10.2",
                reading(None, Some(11), None),
            ),
            (
                "shellies/a/relay/0/energy",
                "120",
                reading(None, None, Some(2_000)),
            ),
            (
                "a/status/switch:0",
                r#"{"output":true,"apower":8.9,"aenergy":{"total":6.532}}"#,
                reading(Some(true), Some(9), Some(6_532)),
            ),
        ] {
            assert_eq!(heard(topic, payload), expected, "{topic}");
        }
    }

    #[test]
    fn nonsense_and_old_messages_are_no_reading() {
        for (topic, payload) in [
            ("shellies/a/relay/0/power", "NaN"),
            ("shellies/a/relay/0/power", "-800"),
            ("shellies/a/relay/0/command", "off"),
            ("shellies/a/relay/0", "overpower"),
            ("shellies/a/announce", r#"{"ip":"203.0.113.7"}"#),
            ("tele/a/SENSOR", r#"{"ENERGY":{"Power":[],"Total":7}}"#),
            ("a/dctrl/rpc", r#"{"error":{"code":-103}}"#),
            ("a/fob", ""),
        ] {
            assert_eq!(heard(topic, payload), [], "{topic} {payload}");
        }
        for (topic, payload) in [("shellies/a/relay/0/power", "0"), ("a/fob", "74-10-37-94")] {
            let old = Message {
                is_retained: true,
                ..Message::new(topic, payload)
            };
            assert_eq!(hear(&old).unwrap().1, []);
        }
    }

    #[test]
    fn a_fob_has_the_same_number_at_each_reader() {
        assert_eq!(heard("a/fob", "74-10-37-94"), [Signal::Fob(0x7410_3794)]);
        assert_eq!(
            heard("tele/a/SENSOR", r#"{"PN532":{"UID":"74103794"}}"#),
            [Signal::Fob(0x7410_3794)]
        );
    }
}
