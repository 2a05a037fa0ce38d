//! Readers that write characters: a number on each line, EM4100 frames, or single keys.

use std::time::Duration;

use super::Read;
use crate::config::ReaderFormat;

const STX: u8 = 0x02;
const ETX: u8 = 0x03;
const BACKSPACE: u8 = 0x08;
const ESCAPE: u8 = 0x1b;

/// Longest line or frame, bytes: 128 bits with separators fit.
const TEXT_BYTES_MAX: usize = 64;
/// What is unfinished after so long a silence is not the beginning of the next number.
const STALE: Duration = Duration::from_secs(1);

/// A line that is no number, or a damaged frame.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Garbled;

/// Gathers characters.
pub(super) struct Text {
    format: ReaderFormat,
    /// A frame with its STX. One byte beyond the limit marks a text as too long.
    gathered: Vec<u8>,
    last: (u8, Duration),
}

impl Text {
    pub(super) fn new(format: ReaderFormat) -> Self {
        Self {
            format,
            gathered: Vec::new(),
            last: (0, Duration::ZERO),
        }
    }

    /// Takes a character; returns what it completes.
    pub(super) fn feed(&mut self, byte: u8, now: Duration) -> Option<Result<Read, Garbled>> {
        let (before, at) = std::mem::replace(&mut self.last, (byte, now));
        if byte == STX || now >= at + STALE {
            self.gathered.clear();
        }
        let is_framed = byte == STX || self.gathered.first() == Some(&STX);
        let number = match (byte, self.format) {
            (ETX, _) => em4100(&self.gathered),
            (b'\n', _) if before == b'\r' => return None,
            (_, ReaderFormat::Keys) if !is_framed => return key(byte).map(Ok),
            (b'\r' | b'\n', _) if is_framed || self.gathered.is_empty() => return None,
            (b'\r' | b'\n', ReaderFormat::Barcode) => {
                let code = dctrl_proto::account::barcode(&String::from_utf8_lossy(
                    &std::mem::take(&mut self.gathered),
                ));
                return Some(code.map(Read::Barcode).ok_or(Garbled));
            }
            (b'\r' | b'\n', format) => number(&self.gathered, format),
            _ => {
                self.gathered.truncate(TEXT_BYTES_MAX);
                self.gathered.push(byte);
                return None;
            }
        };
        self.gathered.clear();
        Some(number.map(Read::Fob).ok_or(Garbled))
    }
}

fn key(byte: u8) -> Option<Read> {
    match byte {
        b'0'..=b'9' => Some(Read::Digit(byte - b'0')),
        b'\r' | b'\n' | b'#' => Some(Read::Enter),
        BACKSPACE | ESCAPE | b'*' => Some(Read::Clear),
        _ => None,
    }
}

fn number(line: &[u8], format: ReaderFormat) -> Option<u128> {
    let text = std::str::from_utf8(line).ok()?.trim();
    let (digits, radix) = match format {
        ReaderFormat::Hex => (text.replace([' ', ':'], ""), 16),
        _ => (text.to_owned(), 10),
    };
    let is_plain = line.len() <= TEXT_BYTES_MAX && !digits.starts_with('+');
    u128::from_str_radix(&digits, radix)
        .ok()
        .filter(|_| is_plain)
}

/// RDM6300 and ID-12 send six bytes in hex: a version, the number, and the XOR of these.
fn em4100(frame: &[u8]) -> Option<u128> {
    let mut bytes = [0; 6];
    hex::decode_to_slice(frame.strip_prefix(&[STX])?, &mut bytes).ok()?;
    let [_, number @ .., _] = bytes;
    let is_whole = bytes.iter().fold(0, |sum, byte| sum ^ byte) == 0;
    is_whole.then(|| u32::from_be_bytes(number).into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use ReaderFormat::{Decimal, Hex, Keys};

    /// `|` is a silence.
    fn reads(format: ReaderFormat, written: &str) -> Vec<Result<Read, Garbled>> {
        let (mut text, mut reads) = (Text::new(format), Vec::new());
        for (part, turn) in written.split('|').zip(0..) {
            reads.extend(
                part.bytes()
                    .filter_map(|byte| text.feed(byte, STALE * turn)),
            );
        }
        reads
    }

    #[test]
    fn a_line_is_a_number_however_it_ends() {
        let fobs = [12, 34, 56].map(|number| Ok(Read::Fob(number)));
        assert_eq!(reads(Decimal, "0012\r\n\n34\r99|56\n"), fobs);
        assert_eq!(reads(Hex, "0C\n00:22\n00 38\n"), fobs);
    }

    #[test]
    fn no_part_of_a_bad_line_is_a_number() {
        for bad in [
            "1a2",
            "+1",
            "1 2",
            " ",
            "ä",
            &"9".repeat(40),
            &"0".repeat(999),
        ] {
            let expected = [Err(Garbled), Ok(Read::Fob(7))];
            assert_eq!(reads(Decimal, &format!("{bad}\n7\n")), expected, "{bad}");
        }
    }

    #[test]
    fn a_frame_is_the_printed_number_if_its_checksum_holds() {
        for format in [Decimal, Hex, Keys] {
            for good in ["\x020100A0B0C0D1\x03", "\x0201\x020100A0B0C0D1\r\n\x03"] {
                assert_eq!(reads(format, good), [Ok(Read::Fob(0xa0_b0c0))]);
            }
            for bad in ["\x020100A0B0C1D1\x03", "\x020101\x03", "\x03"] {
                assert_eq!(reads(format, bad), [Err(Garbled)]);
            }
        }
    }

    #[test]
    fn a_scanned_barcode_is_never_a_fob() {
        let read = reads(ReaderFormat::Barcode, "036000291452\r\n??\n");
        assert_eq!(
            read,
            [Ok(Read::Barcode("0036000291452".to_owned())), Err(Garbled)]
        );
    }

    #[test]
    fn what_people_type_on_a_keypad_is_never_a_fob() {
        let keys = [Read::Digit(4), Read::Clear, Read::Digit(0), Read::Enter];
        assert_eq!(reads(Keys, "4*x|0\r\n"), keys.map(Ok));
    }
}
