//! The settings for tools and for MQTT: the section `mqtt`, and the rows of `[[circuit]]`.

use std::path::PathBuf;

use dctrl_host::settings::{Key, Kind};
use dctrl_proto::workshop::{Device, DeviceKind};
use serde::Deserialize;

use super::schema::LINE;
use super::{Config, FobBits};

pub(super) const CIRCUIT: &[Key] = &[
    Key::required(
        "name",
        Kind::Text,
        "Its name on the admin pages, in letters, digits and hyphens.",
    ),
    Key::required(
        "on_line",
        LINE,
        "The GPIO line that is pulsed to switch the tool on.",
    ),
    Key::required(
        "off_line",
        LINE,
        "The GPIO line that is pulsed to switch it off.",
    ),
    Key::required(
        "powered",
        Kind::Text,
        "The name of the [[sensor]] that is 1 while the tool has power.",
    ),
    Key::optional(
        "busy",
        Kind::Text,
        "The name of the [[sensor]] that is 1 while the tool is working.",
    ),
];

/// One row of `[[circuit]]`.
#[derive(Debug, Clone, Deserialize)]
#[allow(missing_docs, reason = "the schema documents each one")]
pub struct CircuitConfig {
    pub name: String,
    pub on_line: u32,
    pub off_line: u32,
    pub powered: String,
    pub busy: Option<String>,
}

/// Section `mqtt`.
#[derive(Clone, Deserialize)]
#[allow(missing_docs, reason = "the schema documents each one")]
pub struct MqttConfig {
    pub host: Option<String>,
    pub port: u16,
    pub certificate: Option<PathBuf>,
    pub user: String,
    pub password: Option<String>,
    pub home_assistant: bool,
    pub bits: FobBits,
    pub reversed: bool,
}

impl std::fmt::Debug for MqttConfig {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}@{:?}:{}", self.user, self.host, self.port)
    }
}

impl Config {
    /// Whether any fobs can be read.
    #[must_use]
    pub fn reads_fobs(&self) -> bool {
        !self.reader.is_empty() || self.door.reader.is_some() || self.workshop
    }

    pub(super) fn workshop_misfits(&self) -> [(bool, &'static str); 8] {
        let kind = self.actuator.kind.as_str();
        let is_remote = |it: &Device| !matches!(it.kind, DeviceKind::Gpio | DeviceKind::Reader);
        let fits = |text: &Option<String>, fits: fn(&Device) -> bool| {
            text.iter().all(|it| {
                Device::parse(it)
                    .filter(is_remote)
                    .is_some_and(|it| fits(&it))
            })
        };
        let is_sensor = |name: &String| self.sensor.iter().any(|it| it.name == *name);
        let mut lines =
            Vec::from_iter(self.circuit.iter().flat_map(|it| [it.on_line, it.off_line]));
        lines.sort_unstable();
        let needs_broker = kind == "mqtt"
            || self.mqtt.home_assistant
            || self.door.plug.is_some()
            || self.door.reader.is_some();
        [
            (
                self.workshop
                    && (self.is_door()
                        || !self.slot.is_empty()
                        || !matches!(kind, "mqtt" | "gpio" | "fake")),
                "a workshop's `actuator.kind` is mqtt, gpio or fake, and it has no [[slot]] and no lock: name its doors in `also`",
            ),
            (
                kind == "mqtt"
                    && !self.workshop
                    && (self.door.plug.is_none() || self.door.lock_line.is_some()),
                "`actuator.kind = \"mqtt\"` needs `workshop = true`, or a `door.plug` without a `door.lock_line`",
            ),
            (
                needs_broker && self.mqtt.host.is_none(),
                "plugs, their readers and Home Assistant need `mqtt.host`",
            ),
            (
                !fits(&self.door.plug, Device::is_plug)
                    || !fits(&self.door.reader, Device::is_reader),
                "`door.plug` is written like tasmota:NAME, shelly1:NAME or shelly2:NAME, and `door.reader` like esphome:NAME or tasmota:NAME",
            ),
            (
                !self.circuit.is_empty() && (!self.workshop || kind == "mqtt"),
                "a [[circuit]] needs `workshop = true`, and `actuator.kind = \"gpio\"`",
            ),
            (
                self.circuit
                    .iter()
                    .any(|it| Device::new(DeviceKind::Gpio, &it.name).is_none()),
                "the name of a [[circuit]] has up to 48 letters, digits and hyphens",
            ),
            (
                self.circuit
                    .iter()
                    .any(|it| !is_sensor(&it.powered) || !it.busy.iter().all(is_sensor)),
                "`powered` and `busy` of a [[circuit]] each name a [[sensor]]",
            ),
            (
                lines.windows(2).any(|it| it[0] == it[1]),
                "each `on_line` and `off_line` needs a line of its own",
            ),
        ]
    }
}
