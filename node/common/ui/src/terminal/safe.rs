//! Makes people's text safe to print in a terminal.

/// The text without control characters.
#[must_use]
pub fn printable(text: &str) -> String {
    text.chars()
        .map(|c| if c.is_control() { '\u{fffd}' } else { c })
        .collect()
}

/// Lines that somebody has written, each behind a bar, so that none passes for one of ours.
#[must_use]
pub fn prose(text: &str) -> String {
    text.lines()
        .map(|line| format!("| {}\n", printable(&line.replace('\t', "    "))))
        .collect()
}
