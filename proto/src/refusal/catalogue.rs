//! Looks up the words of a refusal in the files under `proto/refusals`.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::{ALSO, DETAIL};
use crate::v1::RefusalArgument;

/// Texts by their keys.
pub type Texts = BTreeMap<&'static str, &'static str>;

/// Today's words for every reason.
pub static ENGLISH: LazyLock<Texts> =
    LazyLock::new(|| parse(include_str!("../../refusals/english.txt")));

/// The words that protocol version 3 was released with, for the reasons that were reworded since.
pub static VERSION_3: LazyLock<Texts> =
    LazyLock::new(|| parse(include_str!("../../refusals/version-3.txt")));

thread_local! {
    static REPLACEMENT: Cell<Option<&'static Texts>> = const { Cell::new(None) };
}

fn parse(file: &'static str) -> Texts {
    let lines = file.lines().filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| line.split_once(" = ")).collect()
}

/// Runs `work` with `texts` in place of [`ENGLISH`], so that a test can show what depends on words.
pub fn with_texts<T>(texts: &'static Texts, work: impl FnOnce() -> T) -> T {
    let before = REPLACEMENT.replace(Some(texts));
    let result = work();
    REPLACEMENT.set(before);
    result
}

pub(super) fn current(key: &str) -> Option<&'static str> {
    REPLACEMENT.get().unwrap_or(&ENGLISH).get(key).copied()
}

/// The text that protocol version 3 stores for this key.
#[must_use]
pub fn of_version_3(key: &str) -> Option<&'static str> {
    VERSION_3.get(key).copied().or_else(|| current(key))
}

/// The text of `key` with its placeholders filled in. `None` if a key or an argument is unknown,
/// as it can be in a refusal from a newer release.
pub(super) fn words(
    texts: fn(&str) -> Option<&'static str>,
    key: &str,
    arguments: &[RefusalArgument],
) -> Option<String> {
    let values = |name: &str| -> Option<Vec<String>> {
        let named = arguments.iter().filter(|one| one.name == name);
        let value = |one: &RefusalArgument| match one.reason.is_empty() {
            true => Some(one.value.clone()),
            false => words(texts, &one.reason, &one.arguments),
        };
        named.map(value).collect()
    };
    let (mut rest, mut words) = (texts(key)?, String::new());
    while let Some(at) = rest.find(['{', '}']) {
        let (before, brace) = rest.split_at(at);
        words += before;
        if brace.starts_with("{{") || brace.starts_with("}}") {
            words += &brace[..1];
            rest = &brace[2..];
            continue;
        }
        let (name, after) = brace[1..].split_once('}')?;
        match &values(name)?[..] {
            [] if name == DETAIL => words.truncate(words.trim_end_matches([':', ' ']).len()),
            [] => return None,
            values => words += &values.join(", "),
        }
        rest = after;
    }
    words += rest;
    for sentence in values(ALSO)? {
        words.extend([" ", &sentence]);
    }
    Some(words)
}
