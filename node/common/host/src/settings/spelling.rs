//! Decodes text files as common editors save them: UTF-8 with or without a byte-order mark, and
//! UTF-16 of either byte order, such as PowerShell's `>` and the older Notepad write; with the line
//! ends of any system.
//!
//! Legacy single-byte encodings are not supported, because the same byte means different letters in
//! different countries.

use thiserror::Error;

/// The byte-order mark, as a character.
const MARK: char = '\u{feff}';

/// The bytes are not text in any supported encoding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("this is no text: it is neither UTF-8 nor UTF-16")]
pub struct NoText;

/// Decodes the bytes, removes any byte-order mark, and converts all line ends to `\n`.
///
/// # Errors
/// If the bytes are not text in a supported encoding.
pub fn text(bytes: &[u8]) -> Result<String, NoText> {
    let text = match encoding(bytes) {
        Encoding::Utf8 => String::from_utf8(bytes.to_vec()).map_err(|_| NoText)?,
        Encoding::Utf16(unit) => {
            let (pairs, rest) = bytes.as_chunks::<2>();
            if !rest.is_empty() {
                return Err(NoText);
            }
            let units = pairs.iter().map(|pair| unit(*pair));
            let characters: Result<String, _> = char::decode_utf16(units).collect();
            characters.map_err(|_| NoText)?
        }
    };
    let unmarked = text.strip_prefix(MARK).unwrap_or(&text);
    Ok(unmarked.replace("\r\n", "\n").replace('\r', "\n"))
}

enum Encoding {
    Utf8,
    /// With what makes a unit of two bytes.
    Utf16(fn([u8; 2]) -> u16),
}

/// By the mark, or without one by the first character, which no file that
/// people write has beyond ASCII: its other byte is zero in UTF-16 alone.
fn encoding(bytes: &[u8]) -> Encoding {
    match bytes {
        [0xff, 0xfe, ..] | [1..=255, 0, ..] => Encoding::Utf16(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 1..=255, ..] => Encoding::Utf16(u16::from_be_bytes),
        _ => Encoding::Utf8,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const WORDS: &str = "Kühlschrank 1\nprix : 2 €, 🍫\n";

    fn utf_16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn every_encoding_and_line_end_that_programs_write_spells_the_same_text() {
        for end in ["\n", "\r\n", "\r"] {
            let words = WORDS.replace('\n', end);
            let marked = format!("{MARK}{words}");
            for bytes in [
                words.as_bytes().to_vec(),
                marked.as_bytes().to_vec(),
                utf_16(&marked, u16::to_le_bytes),
                utf_16(&marked, u16::to_be_bytes),
                utf_16(&words, u16::to_le_bytes),
                utf_16(&words, u16::to_be_bytes),
            ] {
                assert_eq!(text(&bytes).as_deref(), Ok(WORDS), "{end:?} {bytes:?}");
            }
        }
        assert_eq!(text(b"").as_deref(), Ok(""));
        assert_eq!(text(b"7").as_deref(), Ok("7"));
        assert_eq!(text(b"1\r\n\r\r\n2").as_deref(), Ok("1\n\n\n2"));
    }

    #[test]
    fn other_bytes_are_no_text() {
        let cut = &utf_16(WORDS, u16::to_le_bytes)[1..6];
        for bytes in [b"psbt\xff\x01", b"caf\xe9 ".as_slice(), cut] {
            assert_eq!(text(bytes), Err(NoText), "{bytes:?}");
        }
    }
}
