//! Take secrets out of text.
//!
//! A secret is known by its [`shapes`], or by the name before it ([`pairs`]). The text is
//! passed once. A rule either looks a bounded way ahead, or what it has looked at is not
//! looked at again, so time is linear whatever the text.

mod json;
mod names;
mod pairs;
mod shapes;
mod writer;

use std::{borrow::Cow, ops::Range};

pub use writer::{Redacting, WholeLine};

/// What stands in the place of a secret.
const MARK: &str = "[redacted]";
const QUOTED_MARK: &str = "\"[redacted]\"";

/// Bytes of a text, and what takes their place.
type Cut = (Range<usize>, &'static str);

/// `text` with `[redacted]` for each secret. JSON stays JSON, and colours stay.
#[must_use]
pub fn redact(text: &str) -> Cow<'_, str> {
    if json::is_json(text) {
        json::redact(text)
    } else {
        redact_text(text)
    }
}

/// Likewise for the value of a field, whose name may say that it is secret.
pub(crate) fn redact_field<'a>(name: &str, value: &'a str) -> Cow<'a, str> {
    if names::of(name.as_bytes()).is_some_and(|name| name.hides(value.as_bytes())) {
        Cow::Borrowed(MARK)
    } else {
        redact(value)
    }
}

fn redact_text(text: &str) -> Cow<'_, str> {
    let cuts = if text.contains('\x1b') {
        cuts_between_colours(text.as_bytes())
    } else {
        cuts(text.as_bytes())
    };
    replaced(text, &cuts)
}

/// The ranges are in order, and begin and end at characters.
fn replaced<'a>(text: &'a str, cuts: &[(Range<usize>, impl AsRef<str>)]) -> Cow<'a, str> {
    if cuts.is_empty() {
        return Cow::Borrowed(text);
    }
    let (mut clean, mut done) = (String::with_capacity(text.len()), 0);
    for (range, with) in cuts {
        clean.push_str(text.get(done..range.start).unwrap_or_default());
        clean.push_str(with.as_ref());
        done = range.end;
    }
    clean.push_str(text.get(done..).unwrap_or_default());
    Cow::Owned(clean)
}

fn cuts(text: &[u8]) -> Vec<Cut> {
    let (mut cuts, mut at) = (Vec::new(), 0);
    while at < text.len() {
        // What an escape ends with is not the beginning of a word.
        at += match text[at..] {
            [b'\\', b'n' | b'r' | b't', ..] => 2,
            [b'%', b'2' | b'3', digit, ..] if digit.is_ascii_hexdigit() => 3,
            [byte, ..] if !is_word(byte) => 1,
            _ => {
                let word = at..end_of(text, at, is_word);
                let shaped = shapes::secret(text, word.clone()).map(|range| (range, MARK));
                let cut = shaped.or_else(|| pairs::secret(text, word.clone()));
                let end = cut.as_ref().map_or(word.end, |(range, _)| range.end);
                cuts.extend(cut);
                end - at
            }
        };
    }
    cuts
}

/// Colours stand between a name and its value, so the rules see the text without them.
fn cuts_between_colours(text: &[u8]) -> Vec<Cut> {
    let (mut plain, mut offsets, mut at) = (Vec::new(), Vec::new(), 0);
    while at < text.len() {
        if text[at..].starts_with(b"\x1b[") {
            let end = end_of(text, at + 2, |byte| byte.is_ascii_digit() || byte == b';');
            if text.get(end) == Some(&b'm') {
                at = end + 1;
                continue;
            }
        }
        plain.push(text[at]);
        offsets.push(at);
        at += 1;
    }
    let back = |(range, with): Cut| (offsets[range.start]..offsets[range.end - 1] + 1, with);
    cuts(&plain).into_iter().map(back).collect()
}

fn is_word(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_' || byte == b'-'
}

/// Of base 64 in either alphabet.
fn is_encoded(byte: u8) -> bool {
    is_word(byte) || matches!(byte, b'+' | b'/' | b'=')
}

/// Whether it reads like a word of a sentence rather than like something drawn by chance.
fn is_prose(word: &[u8]) -> bool {
    const CHARS_MAX: usize = 15;
    word.len() <= CHARS_MAX
        && word.first().is_none_or(u8::is_ascii_alphabetic)
        && word.iter().skip(1).all(u8::is_ascii_lowercase)
}

/// Where the bytes that `belong` end, from `at` on.
fn end_of(text: &[u8], mut at: usize, belong: impl Fn(u8) -> bool) -> usize {
    while at < text.len() && belong(text[at]) {
        at += 1;
    }
    at
}

/// Where `sign` ends, if it is at `at`: as it is, or as a link within a link has it.
fn behind(text: &[u8], at: usize, sign: u8) -> Option<usize> {
    let digit = |byte: u8| char::from(byte).to_digit(16);
    match *text.get(at..)? {
        [first, ..] if first == sign => Some(at + 1),
        [b'%', high, low, ..] if digit(high)? * 16 + digit(low)? == u32::from(sign) => Some(at + 3),
        _ => None,
    }
}

/// Whether `sign` ends at `at`, written in either way.
fn follows(text: &[u8], at: usize, sign: u8) -> bool {
    let ends_here = |bytes| at.checked_sub(bytes).and_then(|it| behind(text, it, sign)) == Some(at);
    ends_here(1) || ends_here(3)
}
