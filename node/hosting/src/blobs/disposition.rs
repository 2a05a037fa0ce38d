//! Put a file's name into `Content-Disposition` (RFC 6266), whatever it is made of.

use axum::http::HeaderValue;

/// What file systems take. It also keeps the header within what proxies pass.
const NAME_BYTES_MAX: usize = 255;

/// The name twice: in ASCII for old clients, and percent-encoded in UTF-8.
pub(crate) fn disposition(is_inline: bool, name: &str) -> HeaderValue {
    // The end is kept, because it has the ending.
    let start = name.ceil_char_boundary(name.len().saturating_sub(NAME_BYTES_MAX));
    let name = name[start..].replace(misleads, "_");
    let name = Some(name.trim_matches(['.', ' '])).filter(|name| !name.is_empty());
    let name = name.unwrap_or("file");
    let plain = name.replace(|sign: char| !sign.is_ascii() || "\"%;".contains(sign), "_");
    let encode = |byte: u8| match byte {
        b'0'..=b'9' | b'A'..=b'Z' | b'a'..=b'z' | b'-' | b'.' | b'_' => char::from(byte).into(),
        _ => format!("%{byte:02X}"),
    };
    let encoded: String = name.bytes().map(encode).collect();
    let how = if is_inline { "inline" } else { "attachment" };
    let value = format!("{how}; filename=\"{plain}\"; filename*=UTF-8''{encoded}");
    HeaderValue::try_from(value).expect("only printable ASCII is left")
}

/// What ends a line, leads to another folder, or reverses the text to disguise its ending.
fn misleads(sign: char) -> bool {
    sign.is_control()
        || matches!(sign, '/' | '\\' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}
