//! A fake motor that writes to a file, for tests, demonstrations and dry runs.
//!
//! Each change of the line is one synced line of JSON. It can also simulate faults: jams, late
//! drops, a sensor that never rests.

use std::collections::BTreeSet;
use std::fs::{File, OpenOptions};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{ActuatorError, cut_short, pulsed, unknown};
use crate::clock;
use crate::machine::{Pulse, PulseEnd};
use crate::stopping::Cut;

/// How the fake machine behaves.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Physics {
    /// Each pulse drops one unit.
    #[default]
    Normal,
    /// The motor turns and nothing falls.
    Jam,
    /// The unit falls this long after the pulse, milliseconds.
    LateDrop(u32),
    /// The drop sensor always says that something falls.
    StuckSensor,
}

/// One change of a line, as the trace records it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TraceLine {
    /// By the wall clock, milliseconds since the Unix epoch.
    pub at_ms: u64,
    /// The line.
    pub line: u32,
    /// 1 for high, 0 for low.
    pub level: u8,
    /// The order's sequence; 0 for a line that is held.
    pub sequence: u64,
    /// The machine's incarnation; 0 for a line that is held.
    pub incarnation: u32,
}

/// The fake.
pub struct FakeActuator {
    path: PathBuf,
    trace: File,
    physics: Physics,
    /// How long the drop sensor is watched; none if there is no sensor.
    sensor_wait: Option<Duration>,
    high: Option<Pulse>,
    held: BTreeSet<u32>,
}

impl FakeActuator {
    /// Opens the trace for appending.
    ///
    /// # Errors
    /// If the file cannot be opened.
    pub fn open(
        path: &Path,
        physics: Physics,
        sensor_wait: Option<Duration>,
    ) -> Result<Self, ActuatorError> {
        let trace = OpenOptions::new()
            .append(true)
            .create(true)
            .open(path)
            .map_err(|source| ActuatorError::Trace {
                path: path.to_owned(),
                source,
            })?;
        Ok(Self {
            path: path.to_owned(),
            trace,
            physics,
            sensor_wait,
            high: None,
            held: BTreeSet::new(),
        })
    }

    pub(super) fn make_safe(&mut self) -> Result<(), ActuatorError> {
        self.end_pulse()?;
        self.held
            .clone()
            .into_iter()
            .try_for_each(|line| self.hold(line, false))
    }

    pub(super) fn hold(&mut self, line: u32, on: bool) -> Result<(), ActuatorError> {
        if self.held.contains(&line) == on {
            return Ok(());
        }
        self.write(&TraceLine {
            at_ms: clock::now().wall_ms,
            line,
            level: on.into(),
            sequence: 0,
            incarnation: 0,
        })?;
        if on {
            self.held.insert(line);
        } else {
            self.held.remove(&line);
        }
        Ok(())
    }

    fn end_pulse(&mut self) -> Result<(), ActuatorError> {
        match self.high.take() {
            Some(pulse) => self.level(&pulse, 0),
            None => Ok(()),
        }
    }

    pub(super) fn self_test(&self) -> Result<(), String> {
        if self.sensor_wait.is_some() && self.physics == Physics::StuckSensor {
            return Err("the drop sensor is active at rest".to_owned());
        }
        Ok(())
    }

    pub(super) fn pulse(&mut self, pulse: &Pulse, cut: &Cut) -> PulseEnd {
        // From here on the line counts as high, whatever the disk says.
        self.high = Some(pulse.clone());
        if let Err(error) = self.level(pulse, 1) {
            return unknown(error.to_string());
        }
        dctrl_host::crash::point("agent.pulse_high");
        let whole = cut.holds(Duration::from_millis(u64::from(pulse.pulse_ms)));
        if let Err(error) = self.end_pulse() {
            return unknown(error.to_string());
        }
        cut.rests();
        dctrl_host::crash::point("agent.pulse_low");
        if !whole {
            return cut_short();
        }
        pulsed(self.sensor_wait.map(|wait| self.falls(wait)))
    }

    fn falls(&self, wait: Duration) -> bool {
        match self.physics {
            Physics::Normal | Physics::StuckSensor => true,
            Physics::Jam => {
                thread::sleep(wait);
                false
            }
            Physics::LateDrop(after_ms) => {
                let after = Duration::from_millis(u64::from(after_ms));
                thread::sleep(wait.min(after));
                after <= wait
            }
        }
    }

    /// Leaves the line high, as a pulse that is cut short does.
    #[cfg(test)]
    pub(super) fn raise_for_test(&mut self, pulse: &Pulse) {
        self.high = Some(pulse.clone());
        assert!(self.level(pulse, 1).is_ok());
    }

    /// The fake's sensor does not remember.
    #[allow(clippy::unused_self, reason = "the shape of the other actuators")]
    pub(super) fn latch(&self) -> Option<bool> {
        None
    }

    fn level(&mut self, pulse: &Pulse, level: u8) -> Result<(), ActuatorError> {
        self.write(&TraceLine {
            at_ms: clock::now().wall_ms,
            line: pulse.line,
            level,
            sequence: pulse.sequence,
            incarnation: pulse.incarnation,
        })
    }

    fn write(&mut self, line: &TraceLine) -> Result<(), ActuatorError> {
        let written = serde_json::to_vec(line)
            .map_err(std::io::Error::from)
            .and_then(|mut text| {
                text.push(b'\n');
                self.trace.write_all(&text)?;
                self.trace.sync_data()
            });
        written.map_err(|source| ActuatorError::Trace {
            path: self.path.clone(),
            source,
        })
    }
}
