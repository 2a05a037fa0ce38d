//! Sensors, drivers and the lock of a door, and whether their settings fit together.

use dctrl_host::settings::Key;
use std::collections::BTreeSet;
use std::path::PathBuf;

use dctrl_host::settings::Kind;
use serde::Deserialize;

use super::ScreenKind;
use super::readers::{BITS, FobBits, REVERSED};
use super::schema::LINE;
use crate::config::{Config, ConfigError};

const BOUND: Kind = Kind::Integer {
    min: -1_000_000_000,
    max: 1_000_000_000,
};

pub(super) const SENSOR: &[Key] = &[
    Key::required(
        "name",
        Kind::Text,
        "The sensor's name in reports, such as `tilt`. A door uses `exit` and `contact`.",
    ),
    Key::optional("line", LINE, "Its GPIO line on `actuator.chip`."),
    Key::optional(
        "file",
        Kind::Path,
        "A file containing one whole number, instead of `line`. If neither is set, a driver or \
         `sensor_lines` must supply the readings.",
    ),
    Key::with_default(
        "active_low",
        Kind::Bool,
        "false",
        "Whether a low level reads as 1.",
    ),
    Key::with_default(
        "decimals",
        Kind::Integer { min: 0, max: 9 },
        "0",
        "Decimal places in the raw number, such as 3 for the kernel's temperatures.",
    ),
    Key::optional("unit", Kind::Text, "The unit to display, such as °C."),
    Key::optional(
        "above",
        BOUND,
        "A reading above this, in whole units, raises an alarm.",
    ),
    Key::optional(
        "below",
        BOUND,
        "A reading below this, in whole units, raises an alarm.",
    ),
    Key::with_default(
        "for_s",
        Kind::Integer {
            min: 0,
            max: 86_400,
        },
        "0",
        "How many seconds a reading must stay out of range before the alarm.",
    ),
    Key::with_default(
        "stops_sales",
        Kind::Bool,
        "false",
        "Whether the machine stops selling and dispensing during the alarm.",
    ),
];

pub(super) const DRIVER: &[Key] = &[
    Key::required(
        "name",
        Kind::Text,
        "A unique name, used in reports, such as `coins`.",
    ),
    Key::required("program", Kind::Path, "The program to run."),
    Key::optional("arguments", Kind::TextList, "The program's arguments."),
    Key::with_default(
        "silence_ms",
        Kind::Integer {
            min: 500,
            max: 600_000,
        },
        "5000",
        "The driver is restarted if it does not answer for this long.",
    ),
    Key::optional(
        "currency",
        Kind::Text,
        "The currency of the cash that it accepts, such as EUR. Only one driver may have one.",
    ),
    BITS,
    REVERSED,
];

/// One row of `[[sensor]]`.
#[derive(Debug, Clone, Default, Deserialize)]
#[allow(missing_docs, reason = "the schema documents each one")]
pub struct SensorConfig {
    pub name: String,
    pub line: Option<u32>,
    pub file: Option<PathBuf>,
    pub active_low: bool,
    pub decimals: u32,
    pub unit: Option<String>,
    pub above: Option<i64>,
    pub below: Option<i64>,
    pub for_s: u64,
    pub stops_sales: bool,
}

/// One row of `[[driver]]`.
#[derive(Debug, Clone, Deserialize)]
#[allow(missing_docs, reason = "the schema documents each one")]
pub struct DriverConfig {
    pub name: String,
    pub program: PathBuf,
    #[serde(default)]
    pub arguments: Vec<String>,
    pub silence_ms: u64,
    pub currency: Option<String>,
    pub bits: FobBits,
    pub reversed: bool,
}

/// Section `door`.
#[derive(Debug, Clone, Deserialize)]
#[allow(missing_docs, reason = "the schema documents each one")]
pub struct DoorConfig {
    pub lock_line: Option<u32>,
    pub plug: Option<String>,
    pub reader: Option<String>,
    pub signal_line: Option<u32>,
    pub open_ms: u64,
    pub can_stay_unlocked: bool,
    pub ask_ms: u64,
    pub held_s: u64,
    pub clock: PathBuf,
}

impl Config {
    /// Whether the agent controls a door lock.
    #[must_use]
    pub fn is_door(&self) -> bool {
        self.door.lock_line.is_some() || self.door.plug.is_some()
    }

    /// The currency of the cash that the machine accepts.
    #[must_use]
    pub fn currency(&self) -> Option<String> {
        self.driver
            .iter()
            .find_map(|row| Some(row.currency.as_ref()?.trim().to_uppercase()))
    }

    /// The index among the drivers of the one that moves the goods.
    #[must_use]
    pub fn vending_driver(&self) -> Option<usize> {
        let name = self
            .actuator
            .driver
            .as_ref()
            .filter(|_| self.actuator.kind == "driver")?;
        self.driver.iter().position(|row| row.name == *name)
    }

    /// What may not fit together, and whether it is so.
    fn misfits(&self) -> [(bool, &'static str); 10] {
        let (kind, currency) = (self.actuator.kind.as_str(), self.currency());
        let names: BTreeSet<_> = self.driver.iter().map(|row| &row.name).collect();
        let is_reported = self.sensor_lines.is_some() || !self.driver.is_empty();
        [
            (
                self.is_door() && !matches!(kind, "gpio" | "fake" | "mqtt"),
                "a door's `actuator.kind` is gpio or fake, or mqtt with a `door.plug`",
            ),
            (
                self.is_door() && (!self.slot.is_empty() || currency.is_some()),
                "a door has no [[slot]], and takes no cash",
            ),
            (
                self.door.signal_line.is_some()
                    && self
                        .door
                        .lock_line
                        .is_none_or(|line| Some(line) == self.door.signal_line),
                "`door.signal_line` needs a `door.lock_line`, which is another one",
            ),
            (
                kind == "driver" && self.vending_driver().is_none(),
                "`actuator.driver` names no [[driver]]",
            ),
            (
                names.len() < self.driver.len(),
                "two of [[driver]] have one name",
            ),
            (
                self.driver
                    .iter()
                    .filter(|row| row.currency.is_some())
                    .count()
                    > 1,
                "only one [[driver]] can have a `currency`",
            ),
            (
                currency
                    .iter()
                    .any(|it| it.len() != 3 || !it.bytes().all(|byte| byte.is_ascii_uppercase())),
                "a `currency` is three letters, such as EUR",
            ),
            (
                !self.is_door()
                    && !self.workshop
                    && self.screen == ScreenKind::None
                    && (self.fob_key.is_some()
                        || (self.pair_with.is_some() && !self.reader.is_empty())
                        || currency.is_some()),
                "fobs and cash pay for what is on the screen: set `screen`",
            ),
            (
                self.sensor.iter().any(|row| {
                    row.line.is_some() == row.file.is_some() && (row.line.is_some() || !is_reported)
                }),
                "a [[sensor]] has either a `line` or a `file`",
            ),
            (
                self.sensor
                    .iter()
                    .filter_map(|row| row.above.zip(row.below))
                    .any(|(above, below)| above < below),
                "a [[sensor]] whose `above` is less than its `below` is always an alarm",
            ),
        ]
    }

    /// Refuses all of them at once.
    pub(super) fn fitting(self) -> Result<Self, ConfigError> {
        let misfits: Vec<&str> = self
            .misfits()
            .into_iter()
            .chain(self.workshop_misfits())
            .filter_map(|(is, words)| is.then_some(words))
            .collect();
        if misfits.is_empty() {
            Ok(self)
        } else {
            Err(ConfigError::Misfits(misfits.join("; ")))
        }
    }
}
