//! The agent's settings: `agent.toml`, overridden by `DCTRL_AGENT__…`.

mod outputs;
mod parts;
mod readers;
mod schema;
mod workshop;

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use dctrl_client::follow::{Federation, FederationError};
use dctrl_host::settings::{Detours, GenesisError, SettingsError, read_genesis};
use dctrl_proto::v1::{Genesis, MachineId};
use dctrl_ui::text::Language;
use serde::Deserialize;

use crate::actuator::{ActuatorError, Interface, LINES_MAX, find_chip};
use crate::sensor::Source;

pub use parts::{DoorConfig, DriverConfig, SensorConfig};
pub use readers::{FobBits, ReaderConfig, ReaderFormat, ReaderKind};
pub use schema::SCHEMA;
pub use workshop::{CircuitConfig, MqttConfig};

/// Prefix of the environment variables.
pub const ENV_PREFIX: &str = "DCTRL_AGENT";

/// `agent.toml`, as checked against [`SCHEMA`].
#[derive(Debug, Clone, Deserialize)]
pub struct Config {
    /// URL of the node's pages at which the machine is paired.
    pub pair_with: Option<String>,
    /// Genesis of the federation.
    #[serde(default)]
    pub genesis: PathBuf,
    /// Key file of the agent.
    #[serde(default)]
    pub key: PathBuf,
    /// The machine's id. It is empty until the machine is paired.
    #[serde(default)]
    pub machine: MachineId,
    /// Folder of the journal.
    pub journal: PathBuf,
    /// The size in bytes at which a journal file is rotated.
    pub journal_bytes_max: u64,
    /// Names of the nodes to talk to.
    #[serde(default)]
    pub nodes: Vec<String>,
    /// Endpoints of the federation that are dialled elsewhere.
    #[serde(default)]
    pub dial: Detours,
    /// Pause between heartbeats, seconds.
    pub heartbeat_s: u64,
    /// Heartbeats that change nothing need no block.
    pub heartbeat_lease: bool,
    /// Least pause between two pulses, milliseconds.
    pub spacing_ms: u64,
    /// How long a sensor is ignored after a change, milliseconds.
    pub debounce_ms: u64,
    /// FIFO or file of sensor lines.
    pub sensor_lines: Option<PathBuf>,
    /// What moves the goods.
    pub actuator: ActuatorConfig,
    /// The slots that may be pulsed.
    pub slot: Vec<SlotConfig>,
    /// What is reported.
    pub sensor: Vec<SensorConfig>,
    /// Readers of fobs, and keypads.
    pub reader: Vec<ReaderConfig>,
    /// The site's key for fobs.
    pub fob_key: Option<PathBuf>,
    /// The key that protects PINs, if it is not the machine's own.
    pub pin_key: Option<PathBuf>,
    /// The side chain that takes its readings.
    pub chain: Option<String>,
    /// Programs that speak with vendors' boards.
    pub driver: Vec<DriverConfig>,
    /// The lock, if the machine is a door.
    pub door: DoorConfig,
    /// Whether the agent switches tools.
    pub workshop: bool,
    /// Latching circuits that switch tools.
    pub circuit: Vec<CircuitConfig>,
    /// The broker through which plugs and readers are reached.
    pub mqtt: MqttConfig,
    /// The settings files of doors that this process also serves.
    #[serde(default)]
    pub also: Vec<PathBuf>,
    /// The kind of screen.
    pub screen: ScreenKind,
    /// The code of the screen's language.
    pub language: String,
    /// The address at which the screen's page is served to a browser on the machine.
    pub screen_listen: SocketAddr,
    /// The site's colour.
    pub screen_accent: Option<String>,
    /// Folder with pictures of products.
    pub screen_pictures: Option<PathBuf>,
    /// URL of a node's pages.
    pub screen_pages: Option<String>,
    /// GPIO lines of buttons.
    pub button: Vec<ButtonConfig>,
    /// FIFO or file of presses.
    pub button_lines: Option<PathBuf>,
}

/// The kind of screen that the machine has.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ScreenKind {
    /// Nothing.
    None,
    /// A page for a browser on the machine.
    Page,
    /// Text on the terminal that the agent runs in.
    Terminal,
}

/// One row of `[[button]]`.
#[derive(Debug, Clone, Deserialize)]
#[allow(missing_docs, reason = "the schema documents each one")]
pub struct ButtonConfig {
    pub does: String,
    pub line: u32,
    pub active_low: bool,
}

/// Section `actuator`.
#[derive(Debug, Clone, Deserialize)]
#[allow(missing_docs, reason = "the schema documents each one")]
pub struct ActuatorConfig {
    pub kind: String,
    pub trace: Option<PathBuf>,
    pub physics: String,
    pub late_drop_ms: u32,
    pub fake_sensor: bool,
    pub script: Option<PathBuf>,
    pub script_timeout_ms: u64,
    pub reports_jams: bool,
    pub driver: Option<String>,
    pub driver_timeout_ms: u64,
    pub chip: PathBuf,
    pub interface: Interface,
    pub line: Option<u32>,
    pub active_low: bool,
    pub pulse_ms: u32,
    pub sensor_line: Option<u32>,
    pub sensor_active_low: bool,
    pub sensor_wait_ms: u64,
}

/// One row of `[[slot]]`.
#[derive(Debug, Clone, Deserialize)]
#[allow(missing_docs, reason = "the schema documents each one")]
pub struct SlotConfig {
    pub name: String,
    pub line: Option<u32>,
    pub pulse_ms: u32,
    pub active_low: Option<bool>,
}

/// Why a configuration is invalid.
#[derive(Debug, thiserror::Error)]
pub enum ConfigError {
    /// The file cannot be read, or has invalid names or values.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The genesis file cannot be used.
    #[error(transparent)]
    Genesis(#[from] GenesisError),
    /// The genesis names no usable federation.
    #[error(transparent)]
    Federation(#[from] FederationError),
    /// A node that the federation does not have.
    #[error("`nodes`: the federation has no node {0:?}")]
    Node(String),
    /// The genesis does not name the machine, and no `[[slot]]` does either.
    #[error("the genesis has no slot of machine {0:?}; name them as [[slot]]")]
    NoSlot(MachineId),
    /// Two rows for one slot, or more than [`LINES_MAX`].
    #[error("[[slot]] {0:?} stands there twice, or there are more than {LINES_MAX}")]
    Slots(String),
    /// A GPIO line is pulsed only if somebody has named it.
    #[error(
        "a slot has no line: name each one's in its [[slot]], or one for all as `actuator.line`"
    )]
    NoLine,
    /// Two slots give different active levels for the same line.
    #[error("line {0} is of two slots, of which one says `active_low` and the other does not")]
    Levels(u32),
    /// A line is used as both an output and an input.
    #[error("line {0} is a slot's or door's, and a sensor's, button's or reader's, too")]
    LineOfBoth(u32),
    /// A language without a translation file.
    #[error("`language`: {0:?} is not one of the known languages: {known}", known = language_codes())]
    Language(String),
    /// Settings that do not fit together.
    #[error("{0}")]
    Misfits(String),
    /// A setting that this kind of actuator needs is missing.
    #[error("`actuator.{0}` is required for this kind of actuator")]
    Needed(&'static str),
    /// The actuator cannot be opened.
    #[error(transparent)]
    Actuator(#[from] ActuatorError),
}

fn language_codes() -> String {
    Vec::from_iter(Language::all().map(Language::code)).join(", ")
}

impl Config {
    /// Reads the file and the environment.
    ///
    /// # Errors
    /// Every problem at once.
    pub fn load(
        file: &Path,
        env: impl Iterator<Item = (String, String)>,
    ) -> Result<Self, ConfigError> {
        let mut config: Self = dctrl_host::settings::load(SCHEMA, file, ENV_PREFIX, env)?;
        if let Some(url) = &config.pair_with {
            if !crate::pairing::is_protected(url) {
                let message = "`pair_with` has to begin with https://, unless the node is on this computer. Otherwise somebody on the network could take over the machine";
                return Err(ConfigError::Misfits(message.to_owned()));
            }
            crate::pairing::complete(&mut config);
            if config.slot.is_empty()
                && config.machine.is_empty()
                && !config.is_door()
                && !config.is_fridge()
                && !config.workshop
            {
                let message = "name the machine's slots as [[slot]], or its lock as `door.lock_line`, or set `workshop = true`";
                return Err(ConfigError::Misfits(message.to_owned()));
            }
        } else if config.machine.is_empty()
            || [&config.genesis, &config.key]
                .iter()
                .any(|it| it.as_os_str().is_empty())
        {
            let message = "set `pair_with` to the address of a node's pages, or else all of `genesis`, `key` and `machine`";
            return Err(ConfigError::Misfits(message.to_owned()));
        }
        if config.is_fridge()
            && (config.screen == ScreenKind::None || config.is_door() || !config.slot.is_empty())
        {
            let message = "with `actuator.kind = \"none\"` the machine is a fridge: set `screen = \"page\"`, and name no [[slot]] and no lock";
            return Err(ConfigError::Misfits(message.to_owned()));
        }
        config.actuator.chip = find_chip(&config.actuator.chip).map_err(ConfigError::Misfits)?;
        if Language::find(&config.language).is_none() {
            return Err(ConfigError::Language(config.language));
        }
        Self::fitting(config)
    }

    /// The language of the screen, unless a buyer has chosen another.
    #[must_use]
    pub fn language(&self) -> Language {
        Language::find(&self.language).unwrap_or_default()
    }

    /// Reads the genesis.
    ///
    /// # Errors
    /// If the file is missing, too long or not a valid genesis.
    pub fn read_genesis(&self) -> Result<Genesis, ConfigError> {
        Ok(read_genesis(&self.genesis)?)
    }

    /// Positions of the nodes to talk to.
    ///
    /// # Errors
    /// A name that the federation does not know.
    pub fn node_positions(&self, federation: &Federation) -> Result<Vec<usize>, ConfigError> {
        if self.nodes.is_empty() {
            return Ok((0..federation.nodes.len()).collect());
        }
        let position = |name: &String| {
            let mut nodes = federation.nodes.iter();
            nodes
                .position(|node| node.name == *name)
                .ok_or_else(|| ConfigError::Node(name.clone()))
        };
        self.nodes.iter().map(position).collect()
    }

    /// Where sensor reports come from.
    #[must_use]
    pub fn sources(&self) -> Vec<Source> {
        let rows = self
            .sensor
            .iter()
            .filter_map(|row| Some((row.name.clone(), row.line?)));
        let gpio = self
            .sensor
            .iter()
            .any(|row| row.line.is_some())
            .then(|| Source::Gpio {
                chip: self.chip(),
                lines: rows.collect(),
            });
        let file = self.sensor_lines.clone().map(Source::Lines);
        gpio.into_iter().chain(file).collect()
    }
}
