//! From the devices to the decoders.

use std::fs::File;
use std::io::{self, IsTerminal, Read as _};
use std::os::fd::AsFd;
use std::os::unix::fs::FileTypeExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use evdev::raw_stream::RawDevice;
use evdev::{EventSummary, InputEvent, KeyCode, SynchronizationCode};
use rustix::termios::{ControlModes, OptionalActions, tcgetattr, tcsetattr};

use super::text::Text;
use super::wiegand::{Frame, Framer, GAP};
use super::{Read, ReaderError, pcsc};
use crate::actuator::{Chip, Input, Level};
use crate::clock;
use crate::config::{Config, ReaderConfig, ReaderFormat, ReaderKind};
use crate::waiting::{self, STOP_POLL};

/// A row of the settings with all that its kind needs.
pub(super) enum Wiring {
    Wiegand(Chip, [u32; 2]),
    Keyboard(PathBuf, ReaderFormat),
    Serial(PathBuf, u32, ReaderFormat),
    /// With a part of the reader's name, which may be empty.
    Pcsc(String),
}

/// An open device with its decoder.
pub(super) enum Device {
    Wiegand(Box<Wires>),
    Keyboard(Box<RawDevice>, Text),
    Serial(File, Text),
    Pcsc(pcsc::Reader),
}

impl Wiring {
    pub(super) fn of(config: &Config, row: &ReaderConfig) -> Result<Self, ReaderError> {
        let path = row.device.clone().ok_or(ReaderError::Needed("device"));
        match (row.kind, row.d0, row.d1) {
            (ReaderKind::Keyboard, ..) => Ok(Self::Keyboard(path?, row.format)),
            (ReaderKind::Serial, ..) => Ok(Self::Serial(path?, row.baud, row.format)),
            (ReaderKind::Pcsc, ..) => Ok(Self::Pcsc(row.name.clone().unwrap_or_default())),
            (_, None, _) => Err(ReaderError::Needed("d0")),
            (_, _, None) => Err(ReaderError::Needed("d1")),
            (_, Some(d0), Some(d1)) if d0 == d1 => Err(ReaderError::OneLine(d0)),
            (_, Some(d0), Some(d1)) => Ok(Self::Wiegand(config.chip(), [d0, d1])),
        }
    }

    pub(super) fn is_there(&self) -> Result<(), String> {
        match self {
            Self::Wiegand(..) => Ok(()),
            Self::Keyboard(path, _) | Self::Serial(path, ..) => path
                .metadata()
                .map(drop)
                .map_err(|error| format!("{self}: {error}")),
            Self::Pcsc(_) => self.open().map(drop),
        }
    }

    pub(super) fn open(&self) -> Result<Device, String> {
        let opened = match self {
            Self::Wiegand(chip, lines) => {
                Wires::open(chip, *lines).map(Box::new).map(Device::Wiegand)
            }
            Self::Keyboard(path, format) => RawDevice::open(path).and_then(|mut keyboard| {
                // Else the number is typed into a console or the screen's browser, too.
                keyboard.grab()?;
                Ok(Device::Keyboard(Box::new(keyboard), Text::new(*format)))
            }),
            Self::Serial(path, baud, format) => {
                open_port(path, *baud).map(|port| Device::Serial(port, Text::new(*format)))
            }
            Self::Pcsc(name) => pcsc::Reader::open(name).map(Device::Pcsc),
        };
        opened.map_err(|error| format!("{self}: {error}"))
    }
}

impl std::fmt::Display for Wiring {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Wiegand(_, [d0, d1]) => write!(f, "edges of lines {d0} and {d1}"),
            Self::Keyboard(path, _) | Self::Serial(path, ..) => path.display().fmt(f),
            Self::Pcsc(name) if name.is_empty() => f.write_str("PC/SC"),
            Self::Pcsc(name) => write!(f, "PC/SC {name}"),
        }
    }
}

fn open_port(path: &Path, baud: u32) -> io::Result<File> {
    let port = waiting::open(path)?;
    if port.is_terminal() {
        let mut modes = tcgetattr(&port)?;
        modes.make_raw();
        modes.set_speed(baud)?;
        modes.control_modes |= ControlModes::CLOCAL | ControlModes::CREAD;
        modes.control_modes -= ControlModes::CSTOPB | ControlModes::CRTSCTS;
        // Who has shown a fob while nobody listened may be gone.
        tcsetattr(&port, OptionalActions::Flush, &modes)?;
    } else if !port.metadata()?.file_type().is_fifo() {
        return Err(io::Error::other("is neither a serial port nor a FIFO"));
    }
    Ok(port)
}

impl Device {
    /// What comes within [`STOP_POLL`]. After an error the device is to be opened again.
    pub(super) fn read(&mut self) -> io::Result<Vec<Read>> {
        match self {
            Self::Pcsc(reader) => reader.read(),
            Self::Wiegand(wires) => wires.read().map_err(io::Error::other),
            Self::Keyboard(keyboard, text) => {
                if !waiting::readable([keyboard.as_fd()], STOP_POLL)? {
                    return Ok(Vec::new());
                }
                Ok(decode(text, keyboard.fetch_events()?.filter_map(typed)))
            }
            Self::Serial(port, text) => {
                waiting::readable([port.as_fd()], STOP_POLL)?;
                let mut chunk = [0; 256];
                match port.read(&mut chunk) {
                    Ok(0) => Err(io::Error::other("has hung up")),
                    Ok(length) => Ok(decode(text, chunk.into_iter().take(length))),
                    Err(error) if error.kind() == io::ErrorKind::WouldBlock => Ok(Vec::new()),
                    Err(error) => Err(error),
                }
            }
        }
    }
}

fn decode(text: &mut Text, bytes: impl Iterator<Item = u8>) -> Vec<Read> {
    let now = clock::monotonic();
    let reads: Vec<_> = bytes.filter_map(|byte| text.feed(byte, now)).collect();
    if reads.iter().any(Result::is_err) {
        tracing::warn!("a reader has sent what is no number: are `format` and `baud` right?");
    }
    reads.into_iter().flatten().collect()
}

/// The character of a key that goes down, on an American keyboard. An unknown key and
/// lost events are `?`, so that what is left of a number is not taken for another one.
fn typed(event: InputEvent) -> Option<u8> {
    let key = match event.destructure() {
        EventSummary::Key(_, key, 1) => key,
        EventSummary::Synchronization(_, SynchronizationCode::SYN_DROPPED, _) => return Some(b'?'),
        _ => return None,
    };
    Some(match key {
        KeyCode::KEY_LEFTSHIFT | KeyCode::KEY_RIGHTSHIFT => return None,
        KeyCode::KEY_NUMLOCK | KeyCode::KEY_CAPSLOCK => return None,
        KeyCode::KEY_0 | KeyCode::KEY_KP0 => b'0',
        KeyCode::KEY_1 | KeyCode::KEY_KP1 => b'1',
        KeyCode::KEY_2 | KeyCode::KEY_KP2 => b'2',
        KeyCode::KEY_3 | KeyCode::KEY_KP3 => b'3',
        KeyCode::KEY_4 | KeyCode::KEY_KP4 => b'4',
        KeyCode::KEY_5 | KeyCode::KEY_KP5 => b'5',
        KeyCode::KEY_6 | KeyCode::KEY_KP6 => b'6',
        KeyCode::KEY_7 | KeyCode::KEY_KP7 => b'7',
        KeyCode::KEY_8 | KeyCode::KEY_KP8 => b'8',
        KeyCode::KEY_9 | KeyCode::KEY_KP9 => b'9',
        KeyCode::KEY_A => b'A',
        KeyCode::KEY_B => b'B',
        KeyCode::KEY_C => b'C',
        KeyCode::KEY_D => b'D',
        KeyCode::KEY_E => b'E',
        KeyCode::KEY_F => b'F',
        KeyCode::KEY_SPACE => b' ',
        KeyCode::KEY_SEMICOLON => b':',
        KeyCode::KEY_ENTER | KeyCode::KEY_KPENTER => b'\n',
        KeyCode::KEY_ESC | KeyCode::KEY_BACKSPACE | KeyCode::KEY_KPASTERISK => b'*',
        _ => b'?',
    })
}

/// The two lines of a Wiegand reader.
pub(super) struct Wires {
    inputs: [Input; 2],
    /// Bits with their times. The lines are read one after the other, so a bit waits
    /// here until all that are older are known.
    bits: Vec<(Duration, bool)>,
    framer: Framer,
}

impl Wires {
    fn open(chip: &Chip, [d0, d1]: [u32; 2]) -> io::Result<Self> {
        let open = |line| Input::with_edges(chip, line, Some(Level::Low)).map_err(io::Error::other);
        Ok(Self {
            inputs: [open(d0)?, open(d1)?],
            bits: Vec::new(),
            framer: Framer::default(),
        })
    }

    fn read(&mut self) -> Result<Vec<Read>, String> {
        let is_busy = self.framer.is_busy() || !self.bits.is_empty();
        Input::wait(&self.inputs, if is_busy { GAP } else { STOP_POLL })?;
        // The kernel stamps an edge at once, but hands it over a little later.
        let known = clock::monotonic().saturating_sub(GAP);
        for (input, is_one) in self.inputs.iter_mut().zip([false, true]) {
            self.bits
                .extend(input.edges()?.iter().map(|edge| (edge.at, is_one)));
        }
        self.bits.sort_unstable();
        let ripe = self.bits.extract_if(.., |(at, _)| *at <= known);
        let mut frames: Vec<Frame> = ripe
            .filter_map(|(at, is_one)| self.framer.bit(is_one, at))
            .collect();
        frames.extend(self.framer.silent_until(known));
        let decode = |frame: Frame| {
            let read = frame.decode();
            if read.is_none() {
                tracing::warn!(
                    bits = frame.length,
                    "a Wiegand frame has an unknown length or a wrong parity"
                );
            }
            read
        };
        Ok(frames.into_iter().filter_map(decode).collect())
    }
}
