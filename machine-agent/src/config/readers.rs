//! Rows of `[[reader]]`.

use std::path::PathBuf;

use dctrl_host::settings::{Key, Kind};
use serde::Deserialize;

use super::schema::LINE;

pub(super) const READER: &[Key] = &[
    Key::required(
        "kind",
        Kind::Choice(&["wiegand", "keyboard", "serial"]),
        "How the reader is connected.",
    ),
    Key::optional(
        "d0",
        LINE,
        "For wiegand: the line of zeros on `actuator.chip`.",
    ),
    Key::optional("d1", LINE, "For wiegand: the line of ones."),
    Key::optional(
        "device",
        Kind::Path,
        "For keyboard: an event device, best one of /dev/input/by-id. For serial: a port or FIFO.",
    ),
    Key::with_default(
        "baud",
        Kind::Integer {
            min: 50,
            max: 4_000_000,
        },
        "9600",
        "For serial: its speed, with 8 bits, no parity and one stop bit.",
    ),
    Key::with_default(
        "format",
        Kind::Choice(&["decimal", "hex", "keys", "barcode"]),
        "decimal",
        "For keyboard and serial: how it writes a fob's number; keys for a keypad on which people type; barcode for a barcode scanner.",
    ),
];

/// One row of `[[reader]]`.
#[derive(Debug, Clone, Deserialize)]
#[allow(missing_docs, reason = "the schema documents each one")]
pub struct ReaderConfig {
    pub kind: ReaderKind,
    pub d0: Option<u32>,
    pub d1: Option<u32>,
    pub device: Option<PathBuf>,
    pub baud: u32,
    pub format: ReaderFormat,
}

/// How a reader is connected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ReaderKind {
    /// By two GPIO lines.
    Wiegand,
    /// As a keyboard.
    Keyboard,
    /// By a serial port.
    Serial,
}

/// What the characters of a reader mean.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ReaderFormat {
    /// Each line is a fob's number.
    Decimal,
    /// The same to the base of 16.
    Hex,
    /// Each character is a key that somebody has pressed.
    Keys,
    /// Each line is a product's barcode.
    Barcode,
}
