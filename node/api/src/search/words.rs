//! Text as words that compare without case and accents.

use std::ops::Range;

use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

const QUERY_BYTES_MAX: usize = 1_000;
const ASKED_MAX: usize = 8;
/// Of a word; the longest address has 62.
const CHARS_MAX: usize = 64;
/// Of a snippet, in words: before the first that was looked for, and in all.
const BEFORE: usize = 6;
const SHOWN: usize = 28;

/// Scripts without spaces, and pictures: each sign is a word.
fn stands_alone(sign: char) -> bool {
    matches!(sign, '\u{2600}'..='\u{27bf}' | '\u{3040}'..='\u{30ff}' | '\u{3400}'..='\u{9fff}' | '\u{1f300}'..='\u{1faff}')
}

fn folded(word: &str) -> String {
    let letters = word
        .nfkd()
        .filter(|sign| !is_combining_mark(*sign))
        .flat_map(char::to_lowercase);
    let letters: String = letters
        .filter(|sign| sign.is_alphanumeric() || stands_alone(*sign))
        .take(CHARS_MAX)
        .collect();
    letters.replace('ß', "ss").replace('ς', "σ")
}

/// Each word, and where it stands.
pub(super) fn of(text: &str) -> impl Iterator<Item = (Range<usize>, String)> {
    let mut signs = text.char_indices().peekable();
    let spans = std::iter::from_fn(move || {
        let (start, first) =
            signs.find(|(_, sign)| sign.is_alphanumeric() || stands_alone(*sign))?;
        let goes_on = |sign: char| {
            is_combining_mark(sign)
                || (!stands_alone(first) && sign.is_alphanumeric() && !stands_alone(sign))
        };
        while signs.next_if(|(_, sign)| goes_on(*sign)).is_some() {}
        Some(start..signs.peek().map_or(text.len(), |(end, _)| *end))
    });
    spans
        .map(|span| (span.clone(), folded(&text[span])))
        .filter(|(_, word)| !word.is_empty())
}

/// Those that a query asks for, each once.
pub(super) fn asked(query: &str) -> Vec<String> {
    let mut words = Vec::new();
    for (_, word) in of(&query[..query.floor_char_boundary(QUERY_BYTES_MAX)]) {
        if words.len() < ASKED_MAX && !words.contains(&word) {
            words.push(word);
        }
    }
    words
}

/// How many of those begin a word of a text.
pub(super) fn found_in(text: &str, asked: &[String]) -> usize {
    asked
        .iter()
        .filter(|begin| of(text).any(|(_, word)| word.starts_with(*begin)))
        .count()
}

/// The text around the first word that was asked for, as parts of which every second is such a word.
pub(super) fn snippet(text: &str, asked: &[String]) -> Vec<String> {
    let words: Vec<(Range<usize>, bool)> = of(text)
        .map(|(span, word)| (span, asked.iter().any(|begin| word.starts_with(begin))))
        .collect();
    let first = words
        .iter()
        .position(|(_, is_asked)| *is_asked)
        .unwrap_or(0)
        .saturating_sub(BEFORE);
    let last = words.len().min(first + SHOWN);
    let end = words
        .get(last)
        .map_or(text.len(), |_| words[last - 1].0.end);
    let (mut at, mut parts) = (
        if first == 0 { 0 } else { words[first].0.start },
        Vec::new(),
    );
    let plain = |span: Range<usize>| text[span].replace(char::is_whitespace, " ");
    for (span, _) in words[first..last].iter().filter(|(_, is_asked)| *is_asked) {
        parts.extend([plain(at..span.start), text[span.clone()].to_owned()]);
        at = span.end;
    }
    parts.push(plain(at..end) + if end < text.len() { " …" } else { "" });
    if first > 0 {
        parts[0].insert_str(0, "… ");
    }
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn case_accents_and_signs_do_not_count() {
        assert_eq!(
            asked("\"MÜLLER\" Mu\u{308}ller* (Straße) OR-½ ＡＢ"),
            ["muller", "strasse", "or", "12", "ab"]
        );
        assert_eq!(asked("冷蔵庫❤️ok"), ["冷", "蔵", "庫", "❤", "ok"]);
        assert!(asked("* \" ' ^ \0").is_empty());
        assert_eq!(asked(&"ü ".repeat(5_000)), ["u"]);
    }

    #[test]
    fn a_snippet_shows_the_words_as_they_were_written() {
        assert_eq!(
            snippet("Der Kühlschrank\nist leer.", &asked("kuhl")),
            ["Der ", "Kühlschrank", " ist leer."]
        );
        let long = snippet(
            &format!("{}laser{}", "a ".repeat(50), " b".repeat(50)),
            &asked("laser"),
        );
        assert_eq!(
            (long[0].as_str(), long[2].ends_with("b …")),
            ("… a a a a a a ", true)
        );
        assert_eq!(snippet("", &asked("x")), [""]);
    }
}
