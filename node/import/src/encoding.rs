//! Decodes text, and identifies files that are not text.

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use unicode_normalization::UnicodeNormalization;

use crate::{BYTES_MAX, SheetError, archive, workbook};

/// How much of a file is inspected to detect its kind.
const START_BYTES: usize = 4096;

/// Decodes UTF-8, UTF-16 or Windows-1252 into composed text (NFC) with `\n` line ends.
/// A workbook (xlsx, ods or xls) becomes CSV.
///
/// Fails for a file that is too large, is not text, or mixes encodings.
pub fn text(bytes: &[u8]) -> Result<String, SheetError> {
    if bytes.len() > BYTES_MAX {
        return Err(SheetError::TooLarge);
    }
    if let Some(format) = workbook::format(bytes) {
        return Ok(composed(&workbook::text(bytes, format)?));
    }
    let start = &bytes[..bytes.len().min(START_BYTES)];
    if let Some(message) = binary_format(start) {
        return Err(SheetError::Format(message));
    }
    // A byte order mark goes before the guess.
    let (decoded, _, is_damaged) = utf_16(start).unwrap_or_else(|| narrow(bytes)).decode(bytes);
    let decoded = decoded.trim_end_matches(['\0', '\x1a']);
    if decoded.contains('\0') {
        return Err(SheetError::Format(t!("encoding-file-is-not-text")));
    }
    let lines = match decoded.contains('\r') {
        true => decoded.replace("\r\n", "\n").replace('\r', "\n"),
        false => decoded.to_owned(),
    };
    if is_damaged {
        let before = lines.lines().take_while(|line| !line.contains('\u{fffd}'));
        return Err(SheetError::Encoding {
            line: before.count() + 1,
        });
    }
    Ok(composed(&lines))
}

fn composed(text: &str) -> String {
    // Below U+0300, whose first byte is 0xCC, nothing combines. That covers most Latin letters.
    if text.is_ascii() || text.bytes().all(|byte| byte < 0xcc) {
        return text.to_owned();
    }
    text.replace(['\u{feff}', '\u{200b}'], "").nfc().collect()
}

fn binary_format(start: &[u8]) -> Option<String> {
    if archive::is_zip(start) || start.starts_with(b"\x1f\x8b") {
        Some(t!("encoding-file-is-archive-unpack"))
    } else if start.starts_with(b"%PDF") {
        Some(t!("encoding-file-is-pdf-export"))
    } else {
        None
    }
}

/// Latin letters in UTF-16 have a zero in every other byte.
fn utf_16(start: &[u8]) -> Option<&'static Encoding> {
    let zeros = |at: usize| start.chunks_exact(2).filter(|pair| pair[at] == 0).count();
    let at = (0..2).find(|&at| zeros(at) > zeros(1 - at) + start.len() / 8)?;
    Some([UTF_16BE, UTF_16LE][at])
}

/// One line of real UTF-8 rules out Windows-1252, which would garble it.
fn narrow(bytes: &[u8]) -> &'static Encoding {
    let mut lines = bytes.split(|byte| matches!(byte, b'\r' | b'\n'));
    if bytes.is_ascii() || lines.any(|line| !line.is_ascii() && str::from_utf8(line).is_ok()) {
        UTF_8
    } else {
        WINDOWS_1252
    }
}
