//! Rows of `[[reader]]`.

use std::path::PathBuf;

use dctrl_host::settings::{Key, Kind};
use dctrl_ui::parse::{Conversion, Part};
use serde::Deserialize;

use super::schema::LINE;

pub(super) const READER: &[Key] = &[
    Key::required(
        "kind",
        Kind::Choice(&["wiegand", "keyboard", "serial", "pcsc"]),
        "How the reader is connected.",
    ),
    Key::optional(
        "d0",
        LINE,
        "For `wiegand`: the GPIO line of the D0 wire, on `actuator.chip`.",
    ),
    Key::optional("d1", LINE, "For `wiegand`: the GPIO line of the D1 wire."),
    Key::optional(
        "device",
        Kind::Path,
        "For `keyboard`: an event device, preferably in /dev/input/by-id. For `serial`: a port or \
         FIFO.",
    ),
    Key::optional(
        "name",
        Kind::Text,
        "For `pcsc`: part of the reader's name, such as ACR122U, if there are several readers.",
    ),
    Key::with_default(
        "baud",
        Kind::Integer {
            min: 50,
            max: 4_000_000,
        },
        "9600",
        "For `serial`: the speed. The port uses 8 data bits, no parity and one stop bit.",
    ),
    Key::with_default(
        "format",
        Kind::Choice(&["decimal", "hex", "keys", "barcode"]),
        "decimal",
        "For `keyboard` and `serial`: how the reader sends a fob's number. Use `keys` for a keypad \
         and `barcode` for a scanner.",
    ),
    BITS,
    REVERSED,
];

pub(super) const BITS: Key = Key::with_default(
    "bits",
    Kind::Text,
    "all",
    "Which part of a fob's number to use: `all`, or 16 to 64 bits, such as `last-24` or \
     `first-32`.",
);
pub(super) const REVERSED: Key = Key::with_default(
    "reversed",
    Kind::Bool,
    "false",
    "Whether to reverse the byte order of that part.",
);

/// The setting `bits`.
#[derive(Debug, Clone, Copy, Default, Deserialize)]
#[serde(try_from = "String")]
pub struct FobBits(Part);

impl TryFrom<String> for FobBits {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        text.parse()
            .map(Self)
            .map_err(|why| format!("`bits`: {why}"))
    }
}

impl FobBits {
    /// Combines this with the setting `reversed`.
    #[must_use]
    pub fn conversion(self, is_reversed: bool) -> Conversion {
        Conversion {
            part: self.0,
            is_reversed,
        }
    }
}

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
    pub name: Option<String>,
    pub bits: FobBits,
    pub reversed: bool,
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
    /// Through the service pcscd.
    Pcsc,
}

/// What the characters of a reader mean.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ReaderFormat {
    /// Each line is a fob's number.
    Decimal,
    /// Each line is a fob's number in hexadecimal.
    Hex,
    /// Each character is a key that somebody has pressed.
    Keys,
    /// Each line is a product's barcode.
    Barcode,
}
