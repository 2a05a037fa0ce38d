//! From the settings to what moves the goods: slots, their lines, and which
//! level switches each one on.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use dctrl_proto::v1::Genesis;

use super::{Config, ConfigError};
use crate::actuator::{
    Actuator, Chip, DropSensor, FakeActuator, GpioActuator, LINES_MAX, Level, Physics,
    ScriptActuator,
};
use crate::machine::SlotLine;

impl Config {
    /// Whether lines of a GPIO chip move the goods.
    #[must_use]
    pub fn is_gpio(&self) -> bool {
        self.actuator.kind == "gpio"
    }

    /// Whether people take the goods themselves.
    #[must_use]
    pub fn is_fridge(&self) -> bool {
        self.actuator.kind == "none"
    }

    /// The chip of all GPIO lines.
    #[must_use]
    pub fn chip(&self) -> Chip {
        Chip::new(&self.actuator.chip, self.actuator.interface)
    }

    /// The slots that may be pulsed.
    ///
    /// # Errors
    /// A slot named twice, too many, none at all, or a GPIO line that nobody named.
    pub fn slots(&self, genesis: &Genesis) -> Result<BTreeMap<String, SlotLine>, ConfigError> {
        let mut slots = BTreeMap::new();
        if self.is_door() || self.is_fridge() || self.workshop {
            return Ok(slots);
        }
        for row in &self.slot {
            let slot = SlotLine {
                line: self.line(row.line)?,
                pulse_ms: row.pulse_ms,
            };
            if slots.len() >= LINES_MAX || slots.insert(row.name.clone(), slot).is_some() {
                return Err(ConfigError::Slots(row.name.clone()));
            }
        }
        if slots.is_empty() {
            let slot = SlotLine {
                line: self.line(None)?,
                pulse_ms: self.actuator.pulse_ms,
            };
            let ours = genesis.slots.iter();
            let ours = ours.filter(|slot| slot.machine_id == self.machine);
            slots.extend(ours.map(|row| (row.slot.clone(), slot)));
        }
        if slots.is_empty() {
            return Err(ConfigError::NoSlot(self.machine.clone()));
        }
        Ok(slots)
    }

    /// A slot's line. Programs and traces know a slot by its name, and need none.
    fn line(&self, own: Option<u32>) -> Result<u32, ConfigError> {
        match own.or(self.actuator.line) {
            None if self.is_gpio() => Err(ConfigError::NoLine),
            line => Ok(line.unwrap_or(0)),
        }
    }

    /// The GPIO lines of `slots` or of the door or the tools, each with the level that switches it on.
    ///
    /// # Errors
    /// If two slots disagree about a line, or a sensor uses it too.
    pub fn lines(
        &self,
        slots: &BTreeMap<String, SlotLine>,
    ) -> Result<BTreeMap<u32, Level>, ConfigError> {
        let of_door = self.door.lock_line.into_iter().chain(self.door.signal_line);
        let of_tools = self.circuit.iter().flat_map(|it| [it.on_line, it.off_line]);
        let mut lines: BTreeMap<_, _> = of_door
            .chain(of_tools)
            .map(|line| (line, Level::active(self.actuator.active_low)))
            .collect();
        for (name, slot) in slots {
            let row = self.slot.iter().find(|row| row.name == *name);
            let own = row.and_then(|row| row.active_low);
            let on = Level::active(own.unwrap_or(self.actuator.active_low));
            if lines.insert(slot.line, on).is_some_and(|other| other != on) {
                return Err(ConfigError::Levels(slot.line));
            }
        }
        let reported = self.sensor.iter().filter_map(|sensor| sensor.line);
        let reported = reported.chain(self.button.iter().map(|button| button.line));
        let wires = self.reader.iter().flat_map(|reader| [reader.d0, reader.d1]);
        let reported = reported.chain(wires.flatten());
        let mut sensors = self.actuator.sensor_line.into_iter().chain(reported);
        match sensors.find(|line| lines.contains_key(line)) {
            Some(line) => Err(ConfigError::LineOfBoth(line)),
            None => Ok(lines),
        }
    }

    /// The GPIO line that sees the goods fall, if there is one.
    #[must_use]
    pub fn drop_sensor(&self) -> Option<DropSensor> {
        let actuator = &self.actuator;
        actuator.sensor_line.map(|line| DropSensor {
            line,
            falls: Level::active(actuator.sensor_active_low),
            wait: self.sensor_wait(),
        })
    }

    /// Whether the machine notices that nothing has come out. Only then are buyers promised that.
    #[must_use]
    pub fn has_drop_sensor(&self) -> bool {
        match self.actuator.kind.as_str() {
            "gpio" => self.drop_sensor().is_some(),
            "fake" => self.actuator.fake_sensor,
            "none" => false,
            _ => self.actuator.reports_jams,
        }
    }

    fn sensor_wait(&self) -> Duration {
        Duration::from_millis(self.actuator.sensor_wait_ms)
    }

    /// Opens the actuator; its lines are at rest from then on.
    ///
    /// # Errors
    /// A missing setting, or hardware that does not answer.
    pub fn open_actuator(
        &self,
        slots: &BTreeMap<String, SlotLine>,
    ) -> Result<Actuator, ConfigError> {
        let actuator = &self.actuator;
        match actuator.kind.as_str() {
            "gpio" => {
                let lines = self.lines(slots)?;
                let gpio = GpioActuator::open(&self.chip(), &lines, self.drop_sensor())?;
                Ok(Actuator::Gpio(gpio))
            }
            "none" | "mqtt" => Ok(Actuator::None),
            "script" => {
                let path = needed("script", actuator.script.as_ref())?;
                let timeout = Duration::from_millis(actuator.script_timeout_ms);
                Ok(Actuator::Script(ScriptActuator::new(path, timeout)))
            }
            _ => {
                let path = needed("trace", actuator.trace.as_ref())?;
                let physics = match actuator.physics.as_str() {
                    "jam" => Physics::Jam,
                    "late-drop" => Physics::LateDrop(actuator.late_drop_ms),
                    "stuck-sensor" => Physics::StuckSensor,
                    _ => Physics::Normal,
                };
                let wait = actuator.fake_sensor.then(|| self.sensor_wait());
                Ok(Actuator::Fake(FakeActuator::open(path, physics, wait)?))
            }
        }
    }
}

fn needed<'a>(name: &'static str, path: Option<&'a PathBuf>) -> Result<&'a PathBuf, ConfigError> {
    path.ok_or(ConfigError::Needed(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn config(text: &str) -> Config {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("agent.toml");
        let first = "genesis = \"g\"\nkey = \"k\"\nmachine = \"m1\"\njournal = \"j\"\n";
        std::fs::write(&file, format!("{first}{text}")).unwrap();
        Config::load(&file, std::iter::empty()).unwrap()
    }

    fn lines(text: &str) -> Result<BTreeMap<u32, Level>, ConfigError> {
        let config = config(text);
        let slots = config.slots(&Genesis::default())?;
        config.lines(&slots)
    }

    #[test]
    fn a_board_may_be_inverted_and_single_lines_of_it_not() {
        let text = "[actuator]\nkind = \"gpio\"\nactive_low = true\n\
                    [[slot]]\nname = \"A1\"\nline = 5\n\
                    [[slot]]\nname = \"A2\"\nline = 22\nactive_low = false\n";
        let expected = [(5, Level::Low), (22, Level::High)];
        assert_eq!(lines(text).unwrap(), expected.into());
        let plain = text.replace("active_low = true\n", "");
        let expected = [(5, Level::High), (22, Level::High)];
        assert_eq!(lines(&plain).unwrap(), expected.into());
    }

    #[test]
    fn a_machine_has_a_drop_sensor_only_if_its_kind_of_actuator_uses_one() {
        for (actuator, has_one) in [
            ("kind = 'gpio'\nsensor_line = 23", true),
            ("kind = 'gpio'\nreports_jams = true", false),
            ("kind = 'script'\nreports_jams = true", true),
            ("kind = 'script'\nsensor_line = 23", false),
            ("kind = 'fake'", false),
        ] {
            assert_eq!(
                config(&format!("[actuator]\n{actuator}\n")).has_drop_sensor(),
                has_one,
                "{actuator}"
            );
        }
    }

    #[test]
    fn a_line_that_contradicts_itself_is_refused() {
        let twice = "[actuator]\nkind = \"gpio\"\n\
                     [[slot]]\nname = \"A1\"\nline = 5\n\
                     [[slot]]\nname = \"A2\"\nline = 5\nactive_low = true\n";
        assert!(matches!(lines(twice), Err(ConfigError::Levels(5))));
        let sensor = "[actuator]\nkind = \"gpio\"\nsensor_line = 5\n\
                      [[slot]]\nname = \"A1\"\nline = 5\n";
        assert!(matches!(lines(sensor), Err(ConfigError::LineOfBoth(5))));
    }

    #[test]
    fn no_gpio_line_is_pulsed_that_nobody_named() {
        let genesis = Genesis {
            slots: vec![dctrl_proto::v1::Slot {
                machine_id: "m1".into(),
                slot: "A1".to_owned(),
                ..Default::default()
            }],
            ..Genesis::default()
        };
        let slots = |text: &str| config(text).slots(&genesis);
        let nobody = slots("[actuator]\nkind = \"gpio\"\n");
        assert!(matches!(nobody, Err(ConfigError::NoLine)));
        let named = slots("[actuator]\nkind = \"gpio\"\nline = 6\n").unwrap();
        assert_eq!(named["A1"].line, 6);
        let row = "[actuator]\nkind = \"gpio\"\n[[slot]]\nname = \"A1\"\n";
        assert!(matches!(slots(row), Err(ConfigError::NoLine)));
        // A program knows the slot by its name.
        assert!(slots(&row.replace("gpio", "script")).is_ok());
    }
}
