//! Lines of a GPIO chip that switch motors on.
//!
//! Each output line has a level at rest, the other one than the level that
//! switches it on. It is requested at rest when the agent starts, put back to rest
//! after every pulse, and kept, so that no other process can have it.

mod guard;
mod input;
mod line;
#[cfg(test)]
mod recording;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use super::{ActuatorError, Level, POLL_INTERVAL, cut_short, failed, pulsed, unknown};
use crate::machine::{Pulse, PulseEnd};
use crate::stopping::Cut;

use guard::{Duty, Guard};
use line::{Line, Purpose};

pub use guard::stand_guard;
pub(crate) use input::Input;
pub use line::{Chip, Interface};

/// How long an output is asked for: the guard of the agent before has it for a moment.
const HANDOVER_MAX: Duration = Duration::from_millis(500);
/// So late it is noticed that the process must end, while all lines rest and the drop
/// is awaited.
const CUT_POLL: Duration = Duration::from_millis(50);

/// How long goods may take to pass the drop sensor.
const PASSING_MAX: Duration = Duration::from_millis(500);

/// The line that sees the goods fall.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DropSensor {
    /// Its offset on the chip.
    pub line: u32,
    /// Its level while something falls.
    pub falls: Level,
    /// How long it is watched after a pulse.
    pub wait: Duration,
}

/// A line that switches something on.
struct Output {
    line: Line,
    on: Level,
}

impl Output {
    fn open(chip: &Chip, offset: u32, on: Level) -> Result<Self, ActuatorError> {
        let end = Instant::now() + HANDOVER_MAX;
        loop {
            match chip.request(offset, Purpose::Output(on.other())) {
                Err(_) if chip.is_ours(offset).is_ok() && Instant::now() < end => {
                    std::thread::sleep(POLL_INTERVAL)
                }
                line => return Ok(Self { line: line?, on }),
            }
        }
    }

    fn switch(&self, on: bool) -> Result<(), String> {
        self.line.set(if on { self.on } else { self.on.other() })
    }
}

struct Sensor {
    line: Input,
    is: DropSensor,
}

impl Sensor {
    fn open(chip: &Chip, is: DropSensor) -> Result<Self, ActuatorError> {
        let line = Input::open(chip, is.line, Some(is.falls))?;
        Ok(Self { line, is })
    }

    /// Whether something falls, or has fallen since the last time.
    fn saw(&mut self) -> Result<bool, String> {
        Ok(!self.line.edges()?.is_empty() || self.sees()?)
    }

    /// Lets the whole pulse pass, whatever the sensor does; whether something fell.
    fn during(&mut self, length: Duration, cut: &Cut) -> Result<bool, String> {
        let end = Instant::now() + length;
        let mut dropped = Ok(false);
        while let Some(left) = end.checked_duration_since(Instant::now()) {
            if dropped == Ok(false) {
                dropped = self.saw();
            }
            if !cut.holds(self.line.unwatched(left)) {
                break;
            }
        }
        dropped
    }

    /// Waits for the drop after a pulse, unless the process must end.
    fn after(&mut self, cut: &Cut) -> Result<bool, String> {
        let end = Instant::now() + self.is.wait;
        while !self.saw()? {
            let left = end.saturating_duration_since(Instant::now());
            if left.is_zero() || cut.is_cut() {
                return Ok(false);
            }
            Input::wait(std::slice::from_ref(&self.line), left.min(CUT_POLL))?;
        }
        Ok(true)
    }

    /// Goods that are still in front of the sensor would fail the next self-test, and
    /// count for the next order.
    fn let_pass(&self, cut: &Cut) {
        let end = Instant::now() + PASSING_MAX;
        while self.sees() == Ok(true) && Instant::now() < end && cut.holds(POLL_INTERVAL) {}
    }

    fn sees(&self) -> Result<bool, String> {
        Ok(self.line.level()? == self.is.falls)
    }

    fn test(&self) -> Result<(), String> {
        if self.sees()? {
            return Err("the drop sensor is active at rest".to_owned());
        }
        Ok(())
    }
}

/// Lines of one chip, and a drop sensor if there is one.
pub struct GpioActuator {
    outputs: BTreeMap<u32, Output>,
    sensor: Option<Sensor>,
    /// Dropped after the outputs, which it waits for.
    guard: Option<Guard>,
}

impl GpioActuator {
    /// Requests the lines that may be pulsed, each at rest: `lines` names the level
    /// that switches it on. Starts their guard, so the running program must answer
    /// `--guard` with [`stand_guard`].
    ///
    /// # Errors
    /// A chip or line that is missing or in use.
    pub fn open(
        chip: &Chip,
        lines: &BTreeMap<u32, Level>,
        sensor: Option<DropSensor>,
    ) -> Result<Self, ActuatorError> {
        let mut gpio = Self::on(chip, lines, sensor)?;
        let duty = Duty {
            chip: chip.clone(),
            rests: lines.iter().map(|(line, on)| (*line, on.other())).collect(),
        };
        gpio.guard = Some(Guard::start(duty).map_err(ActuatorError::Guard)?);
        Ok(gpio)
    }

    fn on(
        chip: &Chip,
        lines: &BTreeMap<u32, Level>,
        sensor: Option<DropSensor>,
    ) -> Result<Self, ActuatorError> {
        let mut outputs = BTreeMap::new();
        for (offset, on) in lines {
            outputs.insert(*offset, Output::open(chip, *offset, *on)?);
        }
        let sensor = sensor.map(|is| Sensor::open(chip, is)).transpose()?;
        Ok(Self {
            outputs,
            sensor,
            guard: None,
        })
    }

    /// The GPIO chips of this computer.
    #[must_use]
    pub fn chips() -> Vec<PathBuf> {
        gpiocdev::chip::chips().unwrap_or_default()
    }

    /// The name that the driver gives a chip; nothing if it is not here.
    #[must_use]
    pub fn name_of(chip: &Path) -> Option<String> {
        let chip = gpiocdev::chip::Chip::from_path(chip);
        chip.and_then(|chip| chip.info())
            .ok()
            .map(|info| info.label)
    }

    /// Checks whether all lines are available, and the drop sensor is idle. The outputs are not
    /// requested: a level that is set wrongly must not move the goods.
    ///
    /// # Errors
    /// A chip or line that is missing, or that somebody else holds.
    pub fn check_lines(
        chip: &Chip,
        lines: &BTreeMap<u32, Level>,
        sensor: Option<DropSensor>,
    ) -> Result<(), ActuatorError> {
        for line in lines.keys() {
            chip.is_ours(*line)?;
        }
        if let Some(is) = sensor
            && !chip.is_ours(is.line)?
        {
            Sensor::open(chip, is)?
                .test()
                .map_err(|message| line::wrong(&chip.path, is.line, message))?;
        }
        Ok(())
    }

    pub(super) fn make_safe(&mut self) -> Result<(), ActuatorError> {
        let mut safe = Ok(());
        for (offset, output) in &self.outputs {
            // Each line is put to rest, whatever becomes of the one before.
            if let Err(message) = output.switch(false) {
                safe = Err(ActuatorError::Gpio {
                    what: format!("line {offset}"),
                    message,
                });
            }
        }
        safe
    }

    pub(super) fn self_test(&mut self) -> Result<(), String> {
        self.keep_guard()?;
        self.sensor.as_ref().map_or(Ok(()), Sensor::test)?;
        let mut outputs = self.outputs.values();
        outputs.try_for_each(|output| output.line.level().map(|_| ()))
    }

    fn keep_guard(&mut self) -> Result<(), String> {
        let kept = self.guard.as_mut().map_or(Ok(()), Guard::keep);
        kept.map_err(|error| ActuatorError::Guard(error).to_string())
    }

    pub(super) fn hold(&mut self, line: u32, on: bool) -> Result<(), String> {
        if on {
            self.keep_guard()?;
        }
        let output = self.outputs.get(&line).ok_or_else(|| not_allowed(line))?;
        output.switch(on).inspect_err(|_| {
            // The kernel may have moved the line before it failed.
            let _ = output.switch(false);
        })
    }

    pub(super) fn pulse(&mut self, pulse: &Pulse, cut: &Cut) -> PulseEnd {
        if let Err(error) = self.keep_guard() {
            return failed(error);
        }
        let Some(output) = self.outputs.get(&pulse.line) else {
            return failed(not_allowed(pulse.line));
        };
        // What passed the sensor before is not the goods of this order.
        if let Some(Err(error)) = self.sensor.as_mut().map(Sensor::saw) {
            return failed(format!("the drop sensor does not answer: {error}"));
        }
        if let Err(error) = output.switch(true) {
            // The kernel may have moved the line before it failed.
            let _ = output.switch(false);
            return unknown(error);
        }
        dctrl_host::crash::point("agent.pulse_high");
        let length = Duration::from_millis(u64::from(pulse.pulse_ms));
        let during = match &mut self.sensor {
            Some(sensor) => sensor.during(length, cut),
            None => {
                cut.holds(length);
                Ok(false)
            }
        };
        let rests = output.switch(false).or_else(|_| output.switch(false));
        let is_short = cut.is_cut();
        cut.rests();
        dctrl_host::crash::point("agent.pulse_low");
        if let Err(error) = rests {
            return unknown(format!("the line could not be put to rest: {error}"));
        }
        let dropped = self.sensor.as_mut().map(|sensor| {
            if during != Ok(true) && !sensor.after(cut)? {
                return during;
            }
            sensor.let_pass(cut);
            Ok(true)
        });
        match dropped.transpose() {
            Ok(Some(true)) => pulsed(Some(true)),
            _ if is_short || (self.sensor.is_some() && cut.is_cut()) => cut_short(),
            Ok(dropped) => pulsed(dropped),
            Err(error) => unknown(format!("the drop sensor does not answer: {error}")),
        }
    }
}

fn not_allowed(line: u32) -> String {
    format!("line {line} is not among the allowed ones")
}
