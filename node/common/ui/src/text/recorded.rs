//! Translates sentences that the ledger or a node has written.
//!
//! The ledger's English is part of its digests, so it cannot come from a translation file. Instead,
//! `en.ftl` repeats each such sentence as a message `recorded-…`, by which it is recognised.

use std::sync::LazyLock;

use dctrl_proto::v1::Refusal;

use super::{Language, find, find_in, language::FILES, message, translated};

/// A longer text is somebody's own, and stays as it is.
const BYTES_MAX: usize = 1_000;

/// A message `recorded-…`: the text before its first variable, then each variable with the text after it.
struct Pattern {
    id: &'static str,
    start: &'static str,
    parts: Vec<(&'static str, &'static str)>,
}

static PATTERNS: LazyLock<Vec<Pattern>> = LazyLock::new(|| {
    let lines = FILES[0]
        .1
        .lines()
        .filter(|line| line.starts_with("recorded-"));
    let mut all: Vec<Pattern> = lines.filter_map(Pattern::parse).collect();
    // The one that says the most wins.
    all.sort_by_key(|one| {
        std::cmp::Reverse(
            one.start.len() + one.parts.iter().map(|(_, text)| text.len()).sum::<usize>(),
        )
    });
    all
});

impl Pattern {
    fn parse(line: &'static str) -> Option<Self> {
        let (id, text) = line.split_once(" = ")?;
        let mut pieces = text.split("{ $");
        let start = pieces.next()?;
        let parts = pieces
            .map(|piece| piece.split_once(" }"))
            .collect::<Option<_>>()?;
        Some(Self { id, start, parts })
    }

    /// The translation of `text`, if it has this form.
    fn translate(&self, text: &str) -> Option<String> {
        let (mut rest, mut variables) = (text.strip_prefix(self.start)?, Vec::new());
        for (at, (name, after)) in self.parts.iter().enumerate() {
            let is_last = at + 1 == self.parts.len();
            let (value, next) = if is_last {
                (rest.strip_suffix(after)?, "")
            } else {
                rest.split_once(after)?
            };
            variables.push((*name, value));
            rest = next;
        }
        // A variable can be such a sentence too, as the reason in "It failed: { $why }" is.
        let inner = |(name, value): (&'static str, &str)| match name {
            "why" if value.len() < text.len() => (name, recorded(value)),
            _ => (name, value.to_owned()),
        };
        rest.is_empty()
            .then(|| message(self.id, &Vec::from_iter(variables.into_iter().map(inner))))
    }
}

fn known(text: &str) -> Option<String> {
    let is_foreign = Language::current() != Language::ENGLISH && text.len() <= BYTES_MAX;
    is_foreign.then(|| PATTERNS.iter().find_map(|one| one.translate(text)))?
}

/// One or several recorded sentences in the reader's language. What is not recognised stays as it is.
#[must_use]
pub fn recorded(text: &str) -> String {
    let sentence = |one: &str| {
        let words = one.trim_end();
        known(words).map_or_else(
            || one.to_owned(),
            |translated| translated + &one[words.len()..],
        )
    };
    known(text).unwrap_or_else(|| text.split_inclusive(". ").map(sentence).collect())
}

/// Why something was refused, in the reader's language. A message `refusal-CODE` stands for all
/// refusals with that error code. English has one only where people need plainer words.
#[must_use]
pub fn refusal(refusal: &Refusal) -> String {
    let id = format!("refusal-{}", refusal.rule.replace(['.', '_'], "-"));
    let language = Language::current();
    if find_in(Language::ENGLISH, &id, &[]).is_some() || language == Language::PSEUDO {
        return translated(&id, &refusal.message);
    }
    known(&refusal.message)
        .or_else(|| find(&id, &[]))
        .unwrap_or_else(|| refusal.message.clone())
}
