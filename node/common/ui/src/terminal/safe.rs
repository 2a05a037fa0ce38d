//! Makes people's text safe to print in a terminal.

/// Whether a character is a control code, changes the direction of the text, or cannot be seen.
/// The joiners U+200C and U+200D do not count, since Persian and Indian scripts need them.
#[must_use]
pub fn is_invisible(sign: char) -> bool {
    sign.is_control()
        || matches!(
            sign,
            '\u{ad}'
                | '\u{61c}'
                | '\u{200b}'
                | '\u{200e}'..='\u{200f}'
                | '\u{2028}'..='\u{202e}'
                | '\u{2060}'..='\u{206f}'
                | '\u{feff}'
                | '\u{fff9}'..='\u{fffb}'
                | '\u{e0000}'..='\u{e007f}'
        )
}

/// The text with a replacement character for each one that [`is_invisible`].
#[must_use]
pub fn printable(text: &str) -> String {
    text.chars()
        .map(|c| if is_invisible(c) { '\u{fffd}' } else { c })
        .collect()
}

/// The text, or its first `chars_max` characters and an ellipsis.
#[must_use]
pub fn shortened(text: &str, chars_max: usize) -> String {
    match text.char_indices().nth(chars_max) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// Lines that somebody has written, each behind a bar, so that none passes for one of ours.
#[must_use]
pub fn prose(text: &str) -> String {
    text.lines()
        .map(|line| format!("| {}\n", printable(&line.replace('\t', "    "))))
        .collect()
}
