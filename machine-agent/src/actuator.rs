//! The machine's actuators. The set is closed, because each one moves a motor.
//!
//! Whatever the kind, a pulse is bounded ([`PULSE_MS_MAX`]), the line is at rest from the start,
//! after every pulse and when the agent stops or panics, and a pulse that fails before the line was
//! switched on is FAILED, after that UNKNOWN unless a drop sensor decides. High and low are
//! electrical levels, and the settings say which one is the rest level.
//!
//! When the process is killed in the middle of a pulse, a second one puts the GPIO
//! lines to rest: see [`stand_guard`].

mod chips;
mod driver;
mod fake;
mod gpio;
mod level;
mod script;

use std::time::Duration;

use dctrl_proto::v1::Outcome;

use crate::machine::{Pulse, PulseEnd};
use crate::stopping::Cut;

pub use chips::find_chip;
pub use driver::DriverActuator;
pub use fake::{FakeActuator, Physics, TraceLine};
pub(crate) use gpio::Input;
pub use gpio::{Chip, DropSensor, GpioActuator, Interface, stand_guard};
pub use level::{Level, other_use};
pub use script::ScriptActuator;

/// Longest pulse, milliseconds, whatever the configuration says.
pub const PULSE_MS_MAX: u32 = 5_000;

/// Most lines of one machine.
pub const LINES_MAX: usize = 64;

/// Pause between two polls of a line while something is awaited.
const POLL_INTERVAL: Duration = Duration::from_millis(1);

/// Why an actuator cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum ActuatorError {
    /// A GPIO chip or line does not answer.
    #[error("GPIO {what}: {message}")]
    Gpio {
        /// Chip and line.
        what: String,
        /// The kernel's error.
        message: String,
    },
    /// The guard process, which puts the lines to rest if the agent dies, could not be started.
    #[error("the guard of the GPIO lines does not start: {0}")]
    Guard(std::io::Error),
    /// The local program cannot be run.
    #[error("program {path}: {source}")]
    Program {
        /// Its path.
        path: std::path::PathBuf,
        /// The operating system's error.
        source: std::io::Error,
    },
    /// The trace file of the fake cannot be written.
    #[error("trace {path}: {source}")]
    Trace {
        /// Its path.
        path: std::path::PathBuf,
        /// The operating system's error.
        source: std::io::Error,
    },
}

/// What moves the goods.
pub enum Actuator {
    /// A line of a GPIO chip.
    Gpio(GpioActuator),
    /// A local program.
    Script(ScriptActuator),
    /// A vendor's board.
    Driver(DriverActuator),
    /// A file that records what a line would have seen.
    Fake(FakeActuator),
    /// Nothing: people take the goods from a fridge themselves.
    None,
}

impl Actuator {
    /// Puts every line to rest.
    ///
    /// # Errors
    /// If a line cannot be reached.
    pub fn make_safe(&mut self) -> Result<(), ActuatorError> {
        match self {
            Self::Gpio(gpio) => gpio.make_safe(),
            Self::Script(_) | Self::Driver(_) | Self::None => Ok(()),
            Self::Fake(fake) => fake.make_safe(),
        }
    }

    /// Whether a vend could be carried out now.
    ///
    /// # Errors
    /// A readable reason if it could not.
    pub fn self_test(&mut self) -> Result<(), String> {
        match self {
            Self::Gpio(gpio) => gpio.self_test(),
            Self::Script(script) => script.self_test(),
            Self::Driver(it) => it.driver.health(),
            Self::Fake(fake) => fake.self_test(),
            Self::None => Ok(()),
        }
    }

    /// Pulses a line once and watches for the drop. Blocks until both are over, or
    /// `cut` ends it.
    pub fn pulse(&mut self, pulse: &Pulse, cut: &Cut) -> PulseEnd {
        if pulse.pulse_ms > PULSE_MS_MAX {
            let reason = format!("a pulse of {} ms is too long", pulse.pulse_ms);
            return failed(reason);
        }
        if !cut.begins() {
            return failed("the agent ends".to_owned());
        }
        let end = match self {
            Self::Gpio(gpio) => gpio.pulse(pulse, cut),
            Self::Script(script) => script.pulse(pulse, cut),
            Self::Driver(it) => it.pulse(pulse),
            Self::Fake(fake) => fake.pulse(pulse, cut),
            Self::None => pulsed(None),
        };
        cut.rests();
        end
    }

    /// Switches a line on or off and returns at once. The caller bounds how long it is
    /// on; [`Actuator::make_safe`] and the end of the agent switch it off.
    ///
    /// # Errors
    /// If the line was not opened or cannot be reached, or this kind of actuator cannot hold lines.
    pub fn hold(&mut self, line: u32, on: bool) -> Result<(), String> {
        match self {
            Self::Gpio(gpio) => gpio.hold(line, on),
            Self::Script(_) | Self::Driver(_) | Self::None => {
                Err("a program can pulse, but cannot hold a line".to_owned())
            }
            Self::Fake(fake) => fake.hold(line, on).map_err(|error| error.to_string()),
        }
    }

    /// Reads a latching drop sensor after a restart.
    ///
    /// An actuator with such a sensor must clear it before each pulse. Otherwise it still shows the
    /// previous order, and an agent that died during a pulse reports DISPENSED.
    pub fn latch(&mut self) -> Option<bool> {
        match self {
            // A light barrier shows the present, not the past.
            Self::Gpio(_) | Self::Script(_) | Self::Driver(_) | Self::None => None,
            Self::Fake(fake) => fake.latch(),
        }
    }
}

impl Drop for Actuator {
    /// Also runs while a panic unwinds.
    fn drop(&mut self) {
        if let Err(error) = self.make_safe() {
            tracing::error!(%error, "a line could not be put to rest");
        }
    }
}

/// The line was never switched on.
fn failed(reason: String) -> PulseEnd {
    PulseEnd {
        outcome: Outcome::Failed,
        reason,
        pulses: 0,
    }
}

/// The line was switched on, and then this happened.
fn unknown(reason: String) -> PulseEnd {
    PulseEnd {
        outcome: Outcome::Unknown,
        reason,
        pulses: 1,
    }
}

/// The process was to end in the middle of the pulse.
fn cut_short() -> PulseEnd {
    unknown("the pulse was cut short: the agent was told to end at once".to_owned())
}

/// The line was pulsed as it should be; a drop sensor, if there is one,
/// decides.
fn pulsed(dropped: Option<bool>) -> PulseEnd {
    let (outcome, reason) = match dropped {
        None | Some(true) => (Outcome::Dispensed, ""),
        Some(false) => (Outcome::Failed, "the drop sensor saw nothing fall"),
    };
    PulseEnd {
        outcome,
        reason: reason.to_owned(),
        pulses: 1,
    }
}

#[cfg(test)]
mod tests;
