//! Checks that each translation is complete.
//!
//! A failure lists what is missing with its English text, so it is also a translator's work list.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

use super::sources;
use crate::text::language::LOCALES;

/// Text by the id of its message, or by `message.attribute`.
type Texts = BTreeMap<String, String>;

/// Besides form labels, these messages have their English elsewhere than in `locales/en/`.
const WRITTEN_ELSEWHERE: [&str; 5] = [
    "data-field-",
    "data-section-",
    "data-value-",
    "refusal-",
    "summary-",
];

/// The code whose refusals can reach a page, and are not in the catalogue.
const REFUSING_FOLDERS: [&str; 7] = [
    "node/api/src",
    "node/common/auth/src",
    "node/common/http/src",
    "node/engine/src",
    "node/hosting/src",
    "node/vault/src",
    "proto/src",
];

/// Calls whose first string is an error code.
const REFUSING_CALLS: [&str; 18] = [
    "Refusal::field(",
    "Refusal::rule(",
    "aborted(",
    "denied(",
    "ended(",
    "exhausted(",
    "exists(",
    "invalid(",
    "not_found(",
    "out_of_range(",
    "precond(",
    "problem::of(",
    "problems.add(",
    "refusal(",
    "refused(",
    "unauth(",
    "unavailable(",
    "wrong_field(",
];

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

fn is_in_name(sign: char) -> bool {
    sign.is_ascii_alphanumeric() || sign == '_'
}

/// The messages and attributes of a translation file, each on one line.
fn texts(file: &str) -> Texts {
    let (mut all, mut message, mut id) = (Texts::new(), "", String::new());
    for line in file.lines().filter(|line| !line.starts_with('#')) {
        let text = match line.split_once('=') {
            Some((name, text)) if line.starts_with(char::is_alphabetic) => {
                message = name.trim();
                id = message.to_owned();
                text
            }
            Some((name, text)) if name.trim_start().starts_with('.') => {
                id = format!("{message}{}", name.trim());
                text
            }
            _ => line,
        };
        if !text.trim().is_empty() {
            let whole = all.entry(id.clone()).or_default();
            *whole = format!("{whole} {}", text.trim()).trim().to_owned();
        }
    }
    all
}

fn variables(text: &str) -> BTreeSet<&str> {
    let rests = text.split('$').skip(1);
    rests
        .filter_map(|rest| rest.split(|sign: char| !is_in_name(sign)).next())
        .filter(|name| !name.is_empty())
        .collect()
}

/// The labels and help texts in the `.proto` files.
fn labels() -> Texts {
    let mut all = Texts::new();
    for entry in fs::read_dir(root().join("proto/proto/dctrl/v1")).unwrap() {
        let file = fs::read_to_string(entry.unwrap().path()).unwrap();
        let messages = file
            .lines()
            .filter_map(|line| line.trim().strip_prefix("message ")?.split(' ').next());
        for field in messages.flat_map(dctrl_proto::field::of) {
            all.insert(format!("field-{}", field.id), field.label.to_owned());
            if !field.help.is_empty() {
                all.insert(format!("field-{}.help", field.id), field.help.to_owned());
            }
        }
    }
    all
}

/// The error code at the start of a call's arguments, and the source after it. Only names, such as
/// `RefusalCode::Invalid`, may come before it.
fn error_code(arguments: &str) -> Option<(&str, &str)> {
    let rest = arguments.trim_start_matches(|sign: char| is_in_name(sign) || ":, ".contains(sign));
    let (code, rest) = rest.strip_prefix('"')?.split_once('"')?;
    let is_in_code = |sign: char| is_in_name(sign) || sign == '.';
    // Unit tests make up codes of one letter.
    let is_code = code.len() > 1 && code.chars().all(is_in_code);
    (is_code && rest.starts_with(',')).then_some((code, rest))
}

/// The first string of several words in the statement with which `source` starts.
fn sentence(source: &str) -> Option<String> {
    let mut pieces = source.split('"');
    loop {
        let (outside, inside) = (pieces.next()?, pieces.next()?);
        if outside.contains([';', '}']) {
            return None;
        }
        if inside.contains(' ') {
            let words = inside.split_whitespace().filter(|word| *word != "\\");
            return Some(Vec::from_iter(words).join(" "));
        }
    }
}

/// The English of a refusal is in its call, or in a variable `message` shortly before.
fn english(before: &str, after: &str) -> Option<String> {
    let (_, declared) = before.rsplit_once("let message =").unwrap_or_default();
    let is_passed = after
        .split(')')
        .next()
        .is_some_and(|rest| rest.trim_end_matches([',', ' ']).ends_with(" message"));
    match is_passed {
        true if declared.len() < 1_000 => sentence(declared),
        true => None,
        false => sentence(after),
    }
}

/// The message for each error code in the sources, with all English sentences that have this code.
/// The scan misses codes that are not written in the call itself.
fn refusals() -> Texts {
    let mut source = String::new();
    for folder in REFUSING_FOLDERS {
        sources(&root().join(folder), &mut source);
    }
    let mut all: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    for call in REFUSING_CALLS {
        for (at, _) in source.match_indices(call) {
            let before = &source[..at];
            if !before.ends_with(is_in_name)
                && let Some((code, after)) = error_code(&source[at + call.len()..])
            {
                all.entry(code).or_default().extend(english(before, after));
            }
        }
    }
    for (key, text) in dctrl_proto::refusal::catalogue::ENGLISH.iter() {
        let code = key.split('/').next().filter(|code| *code != "part");
        if let Some(code) = code {
            all.entry(code).or_default().insert((*text).to_owned());
        }
    }
    let message = |(code, sentences): (&str, BTreeSet<String>)| {
        let text = match sentences.is_empty() {
            true => format!("(search the sources for \"{code}\")"),
            false => Vec::from_iter(sentences).join(" | "),
        };
        (format!("refusal-{}", code.replace(['.', '_'], "-")), text)
    };
    // The pages word these themselves.
    all.retain(|code, _| !["http.length", "http.path"].contains(code));
    all.into_iter().map(message).collect()
}

/// Fails with the lines that `problems` returns for any language but English.
#[track_caller]
fn assert_none(what: &str, problems: impl Fn(&Texts) -> Vec<String>) {
    let mut report = Vec::new();
    for (code, file) in LOCALES.iter().skip(1) {
        let lines = problems(&texts(file));
        if !lines.is_empty() {
            report.push(format!("locales/{code} {what}:\n{}", lines.join("\n")));
        }
    }
    assert!(report.is_empty(), "{}", report.join("\n\n"));
}

#[track_caller]
fn assert_translated(what: &str, english: &Texts) {
    assert_none(what, |translated| {
        english
            .iter()
            .filter(|(id, _)| !translated.contains_key(*id))
            .map(|(id, text)| format!("{id} = {text}"))
            .collect()
    });
}

#[test]
fn each_message_is_defined_once_and_in_the_same_file_in_every_language() {
    let (mut first_files, mut problems) = (BTreeMap::new(), Vec::new());
    for (code, _) in LOCALES {
        let mut defined = BTreeSet::new();
        for entry in fs::read_dir(root().join("node/common/ui/locales").join(code)).unwrap() {
            let path = entry.unwrap().path();
            if path.extension().is_none_or(|it| it != "ftl") {
                continue;
            }
            let file = Path::new(code).join(path.file_name().unwrap());
            let text = fs::read_to_string(path).unwrap();
            let messages = text
                .lines()
                .filter(|it| it.starts_with(char::is_alphabetic));
            for id in messages.filter_map(|line| line.split([' ', '=']).next()) {
                let first = first_files.entry(id.to_owned()).or_insert(file.clone());
                if !defined.insert(id.to_owned()) {
                    problems.push(format!("{id} is defined a second time in {file:?}"));
                } else if first.file_name() != file.file_name() {
                    problems.push(format!("{id} is in {first:?}, but in {file:?}"));
                }
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn each_language_has_all_messages_and_attributes() {
    let mut english = texts(LOCALES[0].1);
    // A translation of a recorded sentence is free to choose its words anyway.
    english.retain(|id, _| id.split('.').nth(1) != Some("shown"));
    assert_translated("lacks these messages of locales/en", &english);
}

#[test]
fn no_language_uses_a_variable_that_english_does_not_have() {
    let english = texts(LOCALES[0].1);
    assert_none("has unknown variables", |translated| {
        let mut lines = Vec::new();
        // Dates get more variables than English needs.
        for (id, text) in translated.iter().filter(|(id, _)| !id.starts_with("date-")) {
            let original = english.get(id).map_or("", String::as_str);
            for name in variables(text).difference(&variables(original)) {
                lines.push(format!("${name} is not in {id} = {original}"));
            }
        }
        lines
    });
}

#[test]
fn no_language_has_a_message_that_nothing_looks_up() {
    let (english, labels) = (texts(LOCALES[0].1), labels());
    assert_none("has messages that nothing uses", |translated| {
        translated
            .keys()
            .filter(|id| !english.contains_key(*id) && !labels.contains_key(*id))
            .filter(|id| !WRITTEN_ELSEWHERE.iter().any(|kind| id.starts_with(kind)))
            .cloned()
            .collect()
    });
}

#[test]
fn each_language_has_all_form_labels_and_help_texts() {
    let labels = labels();
    assert!(labels.contains_key("field-SlotSet-slot.help"));
    assert_translated("lacks these form labels", &labels);
}

#[test]
fn each_language_has_a_message_for_each_error_code() {
    let refusals = refusals();
    assert!(refusals["refusal-tab-balance"].contains("sats can be spent"));
    assert_translated(
        "lacks these error messages (write one text without variables for all sentences of a code)",
        &refusals,
    );
}
