//! Values behind a secret name, as logs, links, headers, settings, commands and `Debug` write them.

use std::ops::Range;

use super::{
    Cut, MARK, QUOTED_MARK, behind, end_of, follows, is_prose, is_word,
    names::{self, Name},
};

/// This much of a value decides whether it is secret.
const SCAN_BYTES_MAX: usize = 160;

/// What stands between a name and its value.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Joint {
    /// `name=value`, `--name value`
    Equals,
    /// `?name=value&`
    Query,
    /// `"name": value`
    Json,
    /// `name: value`, which may as well be a sentence.
    Colon,
    /// `name value`, which mostly is one.
    Space,
}

/// The secret value of the name `word`. It is never empty.
pub(super) fn secret(text: &[u8], word: Range<usize>) -> Option<Cut> {
    let (joint, start) = joint(text, &word)?;
    if joint == Joint::Space {
        let start = start
            + if text[start..].starts_with(b"is ") {
                3
            } else {
                0
            };
        let end = end_of(text, start, is_word);
        let is_secret = names::is_code(&text[start..end]) && names::of(&text[word]).is_some();
        return is_secret.then_some((start..end, MARK));
    }
    let name = names::of(&text[word])?;
    let near = &text[..text.len().min(start + SCAN_BYTES_MAX)];
    let (seen, is_quoted) = value(near, start, joint, name);
    let is_sentence = joint == Joint::Colon && !is_quoted && is_prose(&near[seen.clone()]);
    let is_secret = match name {
        Name::Token | Name::Cookie if is_sentence => false,
        Name::Key | Name::Code if joint == Joint::Query => !seen.is_empty(),
        _ => name.hides(&near[seen]),
    };
    if !is_secret {
        return None;
    }
    let (range, is_quoted) = value(text, start, joint, name);
    let needs_quotes = joint == Joint::Json && !is_quoted;
    (!range.is_empty()).then_some((range, if needs_quotes { QUOTED_MARK } else { MARK }))
}

/// What follows a word, and where the value begins.
fn joint(text: &[u8], word: &Range<usize>) -> Option<(Joint, usize)> {
    let spaces = |at| end_of(text, at, |byte| byte == b' ' || byte == b'\t');
    let slashes = end_of(text, word.end, |byte| byte == b'\\');
    let is_quoted = matches!(text.get(slashes), Some(b'"' | b'\''));
    let at = spaces(if is_quoted { slashes + 1 } else { word.end });
    if let Some(start) = behind(text, at, b'=') {
        let is_query = b"?&#".iter().any(|sign| follows(text, word.start, *sign));
        // In `token= next=1` the value is empty, but not in `token = value`.
        let start = if at > word.end { spaces(start) } else { start };
        return Some((
            if is_query {
                Joint::Query
            } else {
                Joint::Equals
            },
            start,
        ));
    }
    match text[at..] {
        // The path of a module.
        [b':', b':', ..] => None,
        [b':', ..] if text[..word.start].ends_with(b"::") => None,
        [b':', ..] => Some((
            if is_quoted { Joint::Json } else { Joint::Colon },
            spaces(at + 1),
        )),
        [] | [b'-', b'-', ..] => None,
        _ if is_quoted || at == word.end => None,
        _ if text[word.start..].starts_with(b"--") => Some((Joint::Equals, at)),
        _ => Some((Joint::Space, at)),
    }
}

/// The value that begins at `start`, and whether quotes are around it.
fn value(text: &[u8], mut start: usize, joint: Joint, name: Name) -> (Range<usize>, bool) {
    // As in `Some(Secret("…"))`.
    while text.get(start).is_some_and(u8::is_ascii_uppercase) {
        let end = end_of(text, start, |byte| byte.is_ascii_alphabetic());
        if text.get(end) != Some(&b'(') {
            break;
        }
        start = end + 1;
    }
    let quote = end_of(text, start, |byte| byte == b'\\');
    match (text.get(quote), text.get(start)) {
        (Some(b'"' | b'\''), _) => (quote + 1..closing_quote(text, quote, quote - start), true),
        (_, Some(b'[' | b'{')) => (start..closing_bracket(text, start), false),
        _ => (start..bare_end(text, start, joint, name), false),
    }
}

/// A string within a string has `slashes` before its quotes, and more before those inside it.
fn closing_quote(text: &[u8], opening: usize, slashes: usize) -> usize {
    let mut run = 0;
    for at in opening + 1..text.len() {
        if text[at] == text[opening] && run % (2 * slashes + 2) == slashes {
            return at - slashes;
        }
        run = if text[at] == b'\\' { run + 1 } else { 0 };
    }
    text.len()
}

fn closing_bracket(text: &[u8], mut at: usize) -> usize {
    let mut depth = 0_usize;
    while at < text.len() {
        match text[at] {
            b'"' => at = closing_quote(text, at, 0),
            b'[' | b'{' => depth += 1,
            b']' | b'}' if depth == 1 => return at + 1,
            b']' | b'}' => depth -= 1,
            _ => {}
        }
        at += 1;
    }
    text.len()
}

fn bare_end(text: &[u8], start: usize, joint: Joint, name: Name) -> usize {
    let ends: &[u8] = match (joint, name) {
        (Joint::Query, _) => b"\"&#<>",
        (Joint::Json, _) => b"\",}]",
        // People choose these, with any sign in them.
        (_, Name::Password | Name::Phrase) => b"",
        _ => b"\"&,<>",
    };
    let word_end = |at| end_of(text, at, |byte| byte > b' ' && !ends.contains(&byte));
    let mut end = word_end(start);
    while end > start && text.get(end) == Some(&b' ') {
        let next = word_end(end + 1);
        let goes_on = match name {
            Name::Phrase => !text[end..next].contains(&b'='),
            Name::Cookie => text[end - 1] == b';',
            Name::Authorization => is_prose(&text[start..end]),
            _ => false,
        };
        if !goes_on || next == end + 1 {
            break;
        }
        end = next;
    }
    // What closes the surroundings is theirs, unless the value is nothing else.
    let last = text[start..end]
        .iter()
        .rposition(|it| !b",;.:)}]\\\"'".contains(it));
    last.map_or(end, |last| start + last + 1)
}
