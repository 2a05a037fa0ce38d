//! Detects the type of a file from its first bytes.
//!
//! Only [`HEAD_BYTES`] are looked at, so that an upload and a download agree cheaply. Text
//! is detected before signatures are, because a list of cars may well begin with `BM`.

use infer::MatcherType;

use crate::blobs::picture::Format;

/// How much of a file decides what it is.
pub(crate) const HEAD_BYTES: usize = 8 << 10;

/// Elements with which a page begins if it does not say `<html>`.
const HTML_ELEMENTS: [&str; 22] = [
    "a", "b", "body", "br", "div", "embed", "font", "form", "h1", "h2", "head", "iframe", "img",
    "link", "meta", "object", "p", "script", "span", "style", "table", "title",
];

/// What a file is, as far as it is treated differently.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// A picture that can be cleaned.
    Picture(Format),
    /// A picture that cannot, by the name of its format.
    Located(&'static str),
    /// SVG or HTML.
    Markup,
    /// With its `Content-Type`, which names the encoding where that is known.
    Text(&'static str),
    /// With its media type.
    Other(&'static str),
}

impl Kind {
    pub(crate) const PDF: Self = Self::Other("application/pdf");
    const UNKNOWN: Self = Self::Other("application/octet-stream");

    pub(crate) fn of(bytes: &[u8]) -> Self {
        let head = &bytes[..bytes.len().min(HEAD_BYTES)];
        let (text, content_type) = as_text(head);
        let start = text.trim_start_matches('\u{feff}').trim_start();
        if start.starts_with("%PDF-") {
            Self::PDF
        } else if is_markup(&start.to_ascii_lowercase()) {
            Self::Markup
        } else if !text.bytes().any(is_binary) {
            Self::Text(content_type)
        } else if let Some(format) = Format::of(head) {
            Self::Picture(format)
        } else if let Some(format) = located(head) {
            Self::Located(format)
        } else {
            infer::get(head).map_or(Self::UNKNOWN, Self::inferred)
        }
    }

    fn inferred(found: infer::Type) -> Self {
        match (found.matcher_type(), found.extension()) {
            (MatcherType::Image, "bmp" | "ico" | "djvu" | "dwg") | (MatcherType::App, "wasm") => {
                Self::Other(found.mime_type())
            }
            // Too few bytes of a signature matched, or a kernel looks like a Windows program.
            (MatcherType::Image | MatcherType::Text | MatcherType::App, _) => Self::UNKNOWN,
            _ => Self::Other(found.mime_type()),
        }
    }

    /// What is refused as an upload has no type by which a browser would run or show it.
    pub(crate) fn media_type(self) -> &'static str {
        match self {
            Self::Picture(format) => format.media_type(),
            Self::Located(_) | Self::Markup => Self::UNKNOWN.media_type(),
            Self::Text(_) => "text/plain",
            Self::Other(media_type) => media_type,
        }
    }
}

/// `head` read as text, and its `Content-Type` if it is text. Of the encodings of one byte,
/// and of the Asian ones, ASCII is read right, and a browser guesses the rest.
fn as_text(head: &[u8]) -> (String, &'static str) {
    let wide = |unit: fn([u8; 2]) -> u16| {
        let units: Vec<u16> = head.as_chunks().0.iter().copied().map(unit).collect();
        String::from_utf16_lossy(&units)
    };
    match head {
        [0xff, 0xfe, ..] => (wide(u16::from_le_bytes), "text/plain; charset=utf-16le"),
        [0xfe, 0xff, ..] => (wide(u16::from_be_bytes), "text/plain; charset=utf-16be"),
        _ => {
            let is_cut = |error: std::str::Utf8Error| {
                error.error_len().is_none() && head.len() == HEAD_BYTES
            };
            let content_type = match str::from_utf8(head) {
                Err(error) if !is_cut(error) => "text/plain",
                _ => "text/plain; charset=utf-8",
            };
            (String::from_utf8_lossy(head).into_owned(), content_type)
        }
    }
}

/// Control characters, but for bell to carriage return, DOS's end of file, and escape:
/// logs of terminals have those.
fn is_binary(byte: u8) -> bool {
    matches!(byte, 0x00..=0x06 | 0x0e..=0x19 | 0x1c..=0x1f)
}

/// Whether the first element of `text`, which is in lower case, is of HTML or SVG.
fn is_markup(mut text: &str) -> bool {
    let is_xml = text.starts_with("<?xml");
    while let Some(tag) = text.trim_start().strip_prefix('<') {
        let named = tag.strip_prefix("!doctype").map_or(tag, str::trim_start);
        let ends = |letter: char| letter.is_whitespace() || "/>[".contains(letter);
        let name = named.split(ends).next().unwrap_or_default();
        let local = name.rsplit(':').next().unwrap_or_default();
        if matches!(local, "html" | "svg") {
            return true;
        }
        let end = match tag.as_bytes() {
            [b'!', b'-', b'-', ..] => "-->",
            [b'!' | b'?', ..] => ">",
            _ => return !is_xml && HTML_ELEMENTS.contains(&name),
        };
        text = tag.split_once(end).map_or("", |(_, rest)| rest);
    }
    false
}

/// The formats that cameras and editors write a location into, other than the four.
fn located(head: &[u8]) -> Option<&'static str> {
    const SIGNATURES: [(usize, &[u8], &str); 21] = [
        (0, b"II*\0", "TIFF"),
        (0, b"MM\0*", "TIFF"),
        (0, b"II+\0", "TIFF"),
        (0, b"MM\0+", "TIFF"),
        (0, b"IIRO", "raw"),
        (0, b"IIU\0", "raw"),
        (0, b"FUJIFILMCCD-RAW", "raw"),
        (4, b"ftypcrx ", "raw"),
        (4, b"ftypheic", "HEIC"),
        (4, b"ftypheix", "HEIC"),
        (4, b"ftypheim", "HEIC"),
        (4, b"ftypheis", "HEIC"),
        (4, b"ftyphevc", "HEIC"),
        (4, b"ftypmif1", "HEIF"),
        (4, b"ftypmsf1", "HEIF"),
        (4, b"ftypavif", "AVIF"),
        (4, b"ftypavis", "AVIF"),
        (0, b"\0\0\0\x0cJXL ", "JPEG XL"),
        (0, b"\0\0\0\x0cjP  ", "JPEG 2000"),
        (0, b"II\xbc\x01", "JPEG XR"),
        (0, b"8BPS\0", "Photoshop"),
    ];
    SIGNATURES.iter().find_map(|&(offset, signature, format)| {
        head.get(offset..)?.starts_with(signature).then_some(format)
    })
}
