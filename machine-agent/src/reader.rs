//! Readers of fobs, and keypads: by Wiegand, as a keyboard, on a serial port, or by PC/SC.
//!
//! Each reader has a thread, which sleeps until its device has data, and reopens the device if it
//! goes missing. The decoders are pure; time is their argument.
//!
//! A fob's number and a PIN open doors, so neither is in any log, error or `Debug`.
//!
//! Deliberately absent: whose fob it is, and what it may do.

pub mod advice;
mod device;
mod pcsc;
#[cfg(test)]
mod tests;
mod text;
mod wiegand;

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use crate::clock;
use crate::config::{Config, ReaderConfig};
use crate::waiting::STOP_POLL;
use device::{Device, Wiring};

/// A fob counts again once it was not read for this long.
const AWAY: Duration = Duration::from_secs(1);

/// What a reader says.
#[derive(Clone, PartialEq, Eq)]
pub enum Read {
    /// The data bits or digits as a number; of an EM4100 frame the 32 bits that are
    /// printed on the fob.
    Fob(u128),
    /// What a barcode scanner has read.
    Barcode(String),
    /// A key from 0 to 9.
    Digit(u8),
    /// Enter, or `#`.
    Enter,
    /// Escape, Backspace, or `*`.
    Clear,
    /// Whether the device can be read, or why not: first of all, then on each change.
    Health(Result<(), String>),
}

impl fmt::Debug for Read {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Fob(_) => f.write_str("Fob(..)"),
            Self::Barcode(code) => write!(f, "Barcode({code})"),
            Self::Digit(_) => f.write_str("Digit(..)"),
            Self::Enter => f.write_str("Enter"),
            Self::Clear => f.write_str("Clear"),
            Self::Health(health) => write!(f, "Health({health:?})"),
        }
    }
}

/// The number of a fob with this UID.
pub(crate) fn number_of(uid: &[u8]) -> u128 {
    uid.iter()
        .fold(0, |number, byte| number << 8 | u128::from(*byte))
}

/// Why a row of `[[reader]]` is invalid.
#[derive(Debug, thiserror::Error)]
pub enum ReaderError {
    /// A setting that this kind of reader needs is missing.
    #[error("[[reader]]: `{0}` is required for this kind of reader")]
    Needed(&'static str),
    /// Both data lines are the same, so zeros and ones cannot be told apart.
    #[error("[[reader]]: `d0` and `d1` are both line {0}")]
    OneLine(u32),
}

/// Receives what was read. Returns false to stop the reader.
pub type Deliver = Box<dyn Fn(Read) -> bool + Send>;

/// Checks a row, and says if its device is missing. No device is taken from a running agent.
///
/// # Errors
/// As [`start`].
pub fn check(config: &Config, row: &ReaderConfig) -> Result<Result<(), String>, ReaderError> {
    Ok(Wiring::of(config, row)?.is_there())
}

/// Reads on a thread of its own until `stop` is set. A device that is there is open when
/// this returns.
///
/// # Errors
/// A row that is incomplete. What is wrong with a device is reported by [`Read::Health`].
pub fn start(
    config: &Config,
    row: &ReaderConfig,
    stop: Arc<AtomicBool>,
    deliver: Deliver,
) -> Result<JoinHandle<()>, ReaderError> {
    let wiring = Wiring::of(config, row)?;
    let mut device = wiring.open();
    let conversion = row.bits.conversion(row.reversed);
    Ok(thread::spawn(move || {
        let mut news = News::default();
        let mut emit = |mut read| {
            if let Read::Fob(number) = &mut read {
                *number = conversion.apply(*number);
            }
            !news.is_new(&read, clock::monotonic()) || deliver(read)
        };
        while !stop.load(Ordering::Relaxed) {
            let health = device.as_ref().map(|_| ()).map_err(String::clone);
            if !emit(Read::Health(health)) {
                return;
            }
            match device.as_mut().map(Device::read) {
                Ok(Ok(reads)) => {
                    if !reads.into_iter().all(&mut emit) {
                        return;
                    }
                }
                Ok(Err(error)) => device = Err(format!("{wiring}: {error}")),
                Err(_) => {
                    thread::sleep(STOP_POLL);
                    device = wiring.open();
                }
            }
        }
    }))
}

/// Tells news from repetitions: many readers repeat a fob while it is held to them.
#[derive(Default)]
struct News {
    fob: Option<(u128, Duration)>,
    health: Option<Result<(), String>>,
}

impl News {
    fn is_new(&mut self, read: &Read, now: Duration) -> bool {
        match read {
            Read::Fob(number) => {
                let before = self.fob.replace((*number, now));
                before.is_none_or(|(last, at)| last != *number || now >= at + AWAY)
            }
            Read::Health(health) => self.health.replace(health.clone()).as_ref() != Some(health),
            Read::Barcode(_) | Read::Digit(_) | Read::Enter | Read::Clear => true,
        }
    }
}
