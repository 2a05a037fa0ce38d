//! One line of a GPIO character device.
//!
//! Kernels speak version 2 of the interface (crate gpiocdev), older ones only
//! version 1 (crate gpio-cdev); the chip is asked which one it answers. An output
//! gets its first level in the very call that makes it an output: the kernel puts
//! it on the line before it drives it, so that there is no edge in between. The chip
//! is asked to pull the line to that level, too: many kernels make a line that is let
//! go an input again, and then the pull is all that holds it.

use std::path::{Path, PathBuf};

use gpio_cdev::{EventRequestFlags, LineEventHandle, LineHandle, LineRequestFlags};
use gpiocdev::Request;
use gpiocdev::line::{Bias, EdgeDetection, Value};
use gpiocdev::request::Builder;
use serde::{Deserialize, Serialize};

use super::input::EDGES_MAX;
use crate::actuator::{ActuatorError, GpioActuator, Level};

/// What the kernel shows as the holder of the lines.
const CONSUMER: &str = "dctrl-agent";

/// `GPIOHANDLE_REQUEST_BIAS_PULL_UP` of Linux 5.5, which gpio-cdev has no name for.
const PULL_UP: LineRequestFlags = LineRequestFlags::from_bits_retain(1 << 5);
/// `GPIOHANDLE_REQUEST_BIAS_PULL_DOWN`.
const PULL_DOWN: LineRequestFlags = LineRequestFlags::from_bits_retain(1 << 6);

/// What a line is requested for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// To be polled.
    Input,
    /// To report its edges towards this level, or all.
    Edges(Option<Level>),
    /// To be driven, from the first moment at this level.
    Output(Level),
}

/// Which version of the kernel's GPIO interface to use.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Interface {
    /// The newest that the chip answers.
    Auto,
    /// Version 1, which new kernels may lack.
    V1,
    /// Version 2, since Linux 5.10.
    V2,
}

/// Where lines are requested.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Chip {
    pub(super) path: PathBuf,
    interface: Interface,
    /// Stands in for the device.
    #[cfg(test)]
    #[serde(skip)]
    recording: Option<super::recording::Recording>,
}

/// A requested line.
pub(crate) enum Line {
    V1(LineHandle),
    V1Edges(LineEventHandle),
    V2(Request),
    #[cfg(test)]
    Recorded(super::recording::RecordedLine),
}

/// The version of the character device that a chip answers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Version {
    V1,
    V2,
}

/// What a chip says of a line without giving it away.
struct Info {
    version: Version,
    /// Who holds it.
    holder: Option<String>,
}

impl Chip {
    /// Names a character device; nothing is opened yet.
    #[must_use]
    pub fn new(path: &Path, interface: Interface) -> Self {
        Self {
            path: path.to_owned(),
            interface,
            #[cfg(test)]
            recording: None,
        }
    }

    #[cfg(test)]
    pub(super) fn recorded(recording: &super::recording::Recording) -> Self {
        Self {
            recording: Some(recording.clone()),
            ..Self::new(Path::new("recorded"), Interface::Auto)
        }
    }

    /// Requests a line.
    ///
    /// # Errors
    /// A chip or line that is missing or in use.
    pub(crate) fn request(&self, line: u32, purpose: Purpose) -> Result<Line, ActuatorError> {
        let chip = &self.path;
        #[cfg(test)]
        if let Some(recording) = &self.recording {
            return match purpose {
                Purpose::Edges(_) => Err(wrong(chip, line, "has no interrupt")),
                _ => Ok(Line::Recorded(recording.request(line, purpose))),
            };
        }
        match info(chip, self.interface, line)?.version {
            Version::V1 => first(chip, line, purpose).map_err(|error| wrong(chip, line, error)),
            Version::V2 => {
                let mut builder = second(chip, line, purpose);
                let request = match builder.request() {
                    // Not every chip pulls its outputs.
                    Err(error) if !is_busy(&error) => builder.with_bias(None).request(),
                    request => request,
                };
                request
                    .map(Line::V2)
                    .map_err(|error| wrong(chip, line, error))
            }
        }
    }

    /// Whether a line can be requested: it is there, and nobody else holds it. It is
    /// only asked after, so that its level stays what it is. True if a running agent
    /// holds it already.
    pub(super) fn is_ours(&self, line: u32) -> Result<bool, ActuatorError> {
        let holder = info(&self.path, self.interface, line)?.holder;
        is_agent(holder.as_deref()).map_err(|message| wrong(&self.path, line, message))
    }
}

/// Whether a request failed because the line is held. It may be free a moment later, and
/// must not be had without its pull then. Both crates keep the code only in a type of their own.
fn is_busy(error: &impl ToString) -> bool {
    error.to_string().contains("busy")
}

/// Whether who holds a line is an agent, and not nobody.
fn is_agent(holder: Option<&str>) -> Result<bool, String> {
    match holder {
        None => Ok(false),
        Some(CONSUMER) => Ok(true),
        // If the pin does something else, nobody is named.
        Some("") => Err("is in use, perhaps as I2C, SPI or a serial port".to_owned()),
        Some(other) => Err(format!("is held by {other:?}")),
    }
}

pub(super) fn wrong(chip: &Path, line: u32, message: impl ToString) -> ActuatorError {
    ActuatorError::Gpio {
        what: format!("{} line {line}", chip.display()),
        message: message.to_string(),
    }
}

/// Asks the chip after a line, and thereby which version it answers.
fn info(chip: &Path, interface: Interface, line: u32) -> Result<Info, ActuatorError> {
    if !chip.exists() {
        let others = GpioActuator::chips();
        let others: Vec<String> = others.iter().map(|one| one.display().to_string()).collect();
        let message = match others.join(", ") {
            none if none.is_empty() => "this computer has no GPIO chip".to_owned(),
            others => format!("there is no such chip, but {others}"),
        };
        return Err(wrong(chip, line, message));
    }
    if interface != Interface::V1 {
        match gpiocdev::chip::Chip::from_path(chip).and_then(|chip| chip.line_info(line)) {
            Ok(info) => {
                return Ok(Info {
                    version: Version::V2,
                    holder: info.used.then_some(info.consumer),
                });
            }
            Err(error) if interface == Interface::V2 => return Err(wrong(chip, line, error)),
            Err(_) => {}
        }
    }
    let first = gpio_cdev::Chip::new(chip).and_then(|mut chip| chip.get_line(line)?.info());
    let info = first.map_err(|error| wrong(chip, line, error))?;
    let holder = info.consumer().unwrap_or_default().to_owned();
    Ok(Info {
        version: Version::V1,
        // What the crate calls used is also a free line that was left as an output.
        holder: info.is_kernel().then_some(holder),
    })
}

fn first(chip: &Path, line: u32, purpose: Purpose) -> Result<Line, gpio_cdev::Error> {
    let line = gpio_cdev::Chip::new(chip)?.get_line(line)?;
    let (input, output) = (LineRequestFlags::INPUT, LineRequestFlags::OUTPUT);
    match purpose {
        Purpose::Input => line.request(input, 0, CONSUMER).map(Line::V1),
        Purpose::Edges(towards) => {
            let edges = match towards {
                Some(Level::Low) => EventRequestFlags::FALLING_EDGE,
                Some(Level::High) => EventRequestFlags::RISING_EDGE,
                None => EventRequestFlags::BOTH_EDGES,
            };
            line.events(input, edges, CONSUMER).map(Line::V1Edges)
        }
        Purpose::Output(level) => {
            let pull = if level == Level::High {
                PULL_UP
            } else {
                PULL_DOWN
            };
            let request = |flags| line.request(flags, bit(level), CONSUMER).map(Line::V1);
            match request(LineRequestFlags::OUTPUT | pull) {
                Err(error) if !is_busy(&error) => request(output),
                request => request,
            }
        }
    }
}

fn second(chip: &Path, line: u32, purpose: Purpose) -> Builder {
    let mut builder = Request::builder();
    builder
        .on_chip(chip)
        .with_consumer(CONSUMER)
        .with_line(line);
    match purpose {
        Purpose::Input => builder.as_input(),
        Purpose::Edges(towards) => builder
            .as_input()
            .with_kernel_event_buffer_size(EDGES_MAX)
            .with_edge_detection(match towards {
                Some(Level::Low) => EdgeDetection::FallingEdge,
                Some(Level::High) => EdgeDetection::RisingEdge,
                None => EdgeDetection::BothEdges,
            }),
        Purpose::Output(level) => builder.as_output(value(level)).with_bias(pull(level)),
    };
    builder
}

fn bit(level: Level) -> u8 {
    u8::from(level == Level::High)
}

fn pull(level: Level) -> Bias {
    match level {
        Level::Low => Bias::PullDown,
        Level::High => Bias::PullUp,
    }
}

/// The kernel is not told that a line is inverted: active is high.
fn value(level: Level) -> Value {
    match level {
        Level::Low => Value::Inactive,
        Level::High => Value::Active,
    }
}

impl Line {
    /// Drives an output.
    pub(super) fn set(&self, level: Level) -> Result<(), String> {
        match self {
            Self::V1(handle) => handle
                .set_value(bit(level))
                .map_err(|error| error.to_string()),
            Self::V1Edges(_) => Err("the line is an input".to_owned()),
            Self::V2(request) => request
                .set_lone_value(value(level))
                .map_err(|error| error.to_string()),
            #[cfg(test)]
            Self::Recorded(line) => line.set(level),
        }
    }

    /// The line's level.
    pub(crate) fn level(&self) -> Result<Level, String> {
        let is_high = match self {
            Self::V1(handle) => handle
                .get_value()
                .map(|value| value != 0)
                .map_err(|error| error.to_string()),
            Self::V1Edges(handle) => handle
                .get_value()
                .map(|value| value != 0)
                .map_err(|error| error.to_string()),
            Self::V2(request) => request
                .lone_value()
                .map(|value| value == Value::Active)
                .map_err(|error| error.to_string()),
            #[cfg(test)]
            Self::Recorded(line) => Ok(line.level() == Level::High),
        };
        is_high.map(|high| if high { Level::High } else { Level::Low })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_free_or_an_agents_or_it_is_said_who_has_it() {
        assert_eq!(is_agent(None), Ok(false));
        assert_eq!(is_agent(Some(CONSUMER)), Ok(true));
        assert!(is_agent(Some("w1")).unwrap_err().contains("\"w1\""));
        assert!(is_agent(Some("")).unwrap_err().contains("I2C"));
    }

    #[test]
    fn an_output_is_requested_with_its_first_level_in_the_same_call() {
        for level in [Level::Low, Level::High] {
            let builder = second(Path::new("/dev/gpiochip0"), 17, Purpose::Output(level));
            let config = builder.config();
            let line = config.line_config(17).unwrap();
            assert_eq!(line.direction, Some(gpiocdev::line::Direction::Output));
            assert_eq!(line.value, Some(value(level)));
            assert_eq!(line.bias, Some(pull(level)));
            assert!(!line.active_low);
        }
    }
}
