//! Compare, join and show what people typed.

use std::collections::BTreeSet;

use dctrl_ui::terminal::safe::{is_invisible, shortened};
use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

/// How much of a cell a message repeats.
const SHOWN_CHARS_MAX: usize = 48;

/// The form in which names are compared: `Müller-Lefèvre,  J.` is `mueller lefevre j`.
pub fn folded(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for letter in text.nfkd().flat_map(char::to_lowercase) {
        match letter {
            '\u{308}' if plain.ends_with(['a', 'o', 'u']) => plain.push('e'),
            'ß' => plain.push_str("ss"),
            'æ' => plain.push_str("ae"),
            'œ' | 'ø' => plain.push_str("oe"),
            'ł' => plain.push('l'),
            'đ' => plain.push('d'),
            'ı' => plain.push('i'),
            'ς' => plain.push('σ'),
            _ if is_combining_mark(letter) => {}
            _ if letter.is_alphanumeric() => plain.push(letter),
            _ => plain.push(' '),
        }
    }
    joined(plain.split_whitespace(), " ")
}

/// Folded and without spaces, so that `E-Mail` and `email` are alike.
pub(crate) fn key(text: &str) -> String {
    folded(text).replace(' ', "")
}

/// Whether `word` is in a list that is separated by spaces.
pub(crate) fn is_among(word: &str, list: &str) -> bool {
    !word.is_empty() && list.split(' ').any(|known| known == word)
}

/// Whether any word of `text` is in the list.
pub(crate) fn mentions(text: &str, list: &str) -> bool {
    folded(text).split(' ').any(|word| is_among(word, list))
}

/// Without control codes, marks of direction and the like. Line ends and tabs stay.
pub(crate) fn visible(text: &str) -> String {
    let kept = |sign: char| match sign {
        '\n' | '\t' => Some(sign),
        _ if is_invisible(sign) => sign.is_whitespace().then_some(' '),
        _ => Some(sign),
    };
    text.chars().filter_map(kept).collect()
}

/// What is [`visible`], with one space between its words.
pub(crate) fn one_line(text: &str) -> String {
    joined(visible(text).split_whitespace(), " ")
}

/// Joins the parts that are not empty.
pub(crate) fn joined<'a>(parts: impl IntoIterator<Item = &'a str>, between: &str) -> String {
    let mut whole = String::new();
    for part in parts.into_iter().filter(|part| !part.is_empty()) {
        if !whole.is_empty() {
            whole.push_str(between);
        }
        whole.push_str(part);
    }
    whole
}

/// The parts that are not empty, each once, in their order.
pub(crate) fn distinct<'a>(parts: impl Iterator<Item = &'a str>) -> impl Iterator<Item = &'a str> {
    let mut seen = BTreeSet::new();
    parts
        .map(str::trim)
        .filter(move |part| !part.is_empty() && seen.insert(*part))
}

/// An IBAN or a currency code: no spaces, upper case.
pub(crate) fn code(text: &str) -> String {
    joined(visible(text).split_whitespace(), "").to_uppercase()
}

pub(crate) fn has_digit(text: &str) -> bool {
    text.bytes().any(|byte| byte.is_ascii_digit())
}

/// A cell in a message: quoted, short, and harmless to a terminal.
pub(crate) fn shown(text: &str) -> String {
    format!(
        "{:?}",
        shortened(text, SHOWN_CHARS_MAX).replace(['\u{a0}', '\u{202f}'], " ")
    )
}
