//! Translates sentences that the ledger or a node has written.
//!
//! Such a sentence arrives in English, from a record or from the catalogue of refusals. So
//! `locales/en/` repeats each such sentence as a message `recorded-…`, by which it is recognised.
//! If it has a word that the pages do not use, they show its attribute `.shown` instead.
//!
//! The name of a variable in such a message says what it holds:
//!
//! - `id` or `…_id`: one word, so that the message does not match people's own sentences.
//! - `member_id`, or `member_ids` with commas between them: members, for whom names can be shown.
//! - `day` or `…_day`: a day, which is written as the reader's language does.
//! - `why`: another recorded text, as the reason in "It failed: { $why }" is.
//! - `any_of`: names with "or" between them.

use std::sync::LazyLock;

use dctrl_proto::{
    calendar::Day,
    text::{ERASED, is_withheld},
    v1::Refusal,
};

use super::{
    Language, Surroundings, find, find_in, language::LOCALES, message, surroundings::reworded,
    translated,
};
use crate::{features::names::Names, format::date};

/// A longer text is somebody's own, and stays as it is.
const BYTES_MAX: usize = 1_000;

/// A message `recorded-…`: the text before its first variable, then each variable with the text after it.
struct Pattern {
    id: &'static str,
    start: &'static str,
    parts: Vec<(&'static str, &'static str)>,
}

static PATTERNS: LazyLock<Vec<Pattern>> = LazyLock::new(|| {
    let lines = LOCALES[0]
        .1
        .lines()
        .filter(|line| line.starts_with("recorded-"));
    let mut all: Vec<Pattern> = lines.filter_map(Pattern::parse).collect();
    // The pattern with the most fixed text wins. Ids break ties, so the order of files does not matter.
    all.sort_by_key(|one| {
        let rest: usize = one.parts.iter().map(|(_, text)| text.len()).sum();
        (std::cmp::Reverse(one.start.len() + rest), one.id)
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
    fn translate(&self, text: &str, names: &Names) -> Option<String> {
        let (mut rest, mut variables) = (text.strip_prefix(self.start)?, Vec::new());
        for (at, (name, after)) in self.parts.iter().enumerate() {
            let is_last = at + 1 == self.parts.len();
            let (value, next) = if is_last {
                (rest.strip_suffix(after)?, "")
            } else {
                rest.split_once(after)?
            };
            if is_of_kind(name, "id") && value.contains(' ') {
                return None;
            }
            variables.push((*name, value));
            rest = next;
        }
        let shown = |(name, value): (&'static str, &str)| match name {
            "why" if value.len() < text.len() => (name, recorded(value)),
            "member_id" | "member_ids" => {
                let all = value.split(", ").map(|id| names.of(&id.into()).to_owned());
                (name, Vec::from_iter(all).join(", "))
            }
            _ => (name, variable(name, value)),
        };
        rest.is_empty().then(|| {
            let count = variables.iter().find(|it| it.0 == "count").map(|it| it.1);
            let variables = Vec::from_iter(variables.into_iter().map(shown));
            let text = find_in(
                Language::current(),
                &format!("{}.shown", self.id),
                &variables,
            )
            .unwrap_or_else(|| message(self.id, &variables));
            // The ledger's own sentences leave the plural open.
            match count {
                Some("1") => text.replace("(s)", ""),
                Some(_) => text.replace("(s)", "s"),
                None => text,
            }
        })
    }
}

/// Whether a variable is called `kind` or `…_kind`.
fn is_of_kind(name: &str, kind: &str) -> bool {
    name.rsplit('_').next() == Some(kind)
}

/// A variable's value as the reader's language writes it.
fn variable(name: &str, value: &str) -> String {
    if is_of_kind(name, "day") && Day::parse(value).is_some() {
        date::day(value)
    } else if name == "any_of" {
        let or =
            |first: String, next: String| t!("text-one-or-another", first = first, next = next);
        let all = value.split(" or ").map(str::to_owned);
        all.reduce(or).unwrap_or_default()
    } else {
        personal(value)
    }
}

/// An English page also needs its own way of writing days, and its own words.
fn is_translatable(text: &str) -> bool {
    (Language::current() != Language::ENGLISH || Surroundings::current().is_some())
        && text.len() <= BYTES_MAX
}

/// The translation of a text that is recognised from beginning to end.
fn known(text: &str) -> Option<String> {
    if !is_translatable(text) {
        return None;
    }
    let matched = |text: &str| {
        PATTERNS
            .iter()
            .find_map(|one| one.translate(text, &Names::default()))
    };
    // Single sentences come first, or a variable of the last one could swallow those before it.
    if text.contains(". ") {
        let each = text
            .split_inclusive(". ")
            .map(|one| matched(one.trim_end()));
        if let Some(all) = each.collect::<Option<Vec<_>>>() {
            return Some(all.join(" "));
        }
    }
    matched(text)
}

/// Like [`known`], but the text may follow the name of what it is about, as in `m1: door is open`.
fn labelled(text: &str) -> Option<String> {
    known(text).or_else(|| {
        let (label, rest) = text.split_once(": ")?;
        if label.contains(". ") {
            return None;
        }
        Some(format!("{label}: {}", labelled(rest)?))
    })
}

/// One or several recorded sentences in the reader's language. What is not recognised stays as it is.
#[must_use]
pub fn recorded(text: &str) -> String {
    if !is_translatable(text) {
        return text.to_owned();
    }
    let sentence = |one: &str| {
        let words = one.trim_end();
        labelled(words).map_or_else(
            || one.to_owned(),
            |translated| translated + &one[words.len()..],
        )
    };
    labelled(text).unwrap_or_else(|| text.split_inclusive(". ").map(sentence).collect())
}

/// Like [`recorded`], with names where a sentence is known to name members. Any other word stays, even
/// if somebody has chosen it as their id.
#[must_use]
pub fn recorded_with(names: &Names, text: &str) -> String {
    let names_members =
        |it: &&Pattern| (it.parts.iter()).any(|part| part.0.starts_with("member_id"));
    let mut patterns = PATTERNS.iter().filter(names_members);
    let named = patterns.find_map(|it| it.translate(text, names));
    named.unwrap_or_else(|| recorded(text))
}

/// Somebody's own text as it is, or the note that stands in its place in the reader's language.
/// It is not for the fields of forms, because a node knows only the English notes.
#[must_use]
pub fn personal(text: &str) -> String {
    if text == ERASED || is_withheld(text) {
        recorded(text)
    } else {
        text.to_owned()
    }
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
        .unwrap_or_else(|| reworded(&refusal.message).into_owned())
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeSet, fs, path::Path};

    use dctrl_proto::v1::RefusalCode;

    use super::*;

    /// Where recorded sentences are written.
    const SOURCES: [&str; 26] = [
        "machine-agent/driver/src",
        "machine-agent/src",
        "node/api/src",
        "node/bitcoin/src",
        "node/certificates/src",
        "node/common/auth/src",
        "node/common/client/src",
        "node/common/email-templates/src",
        "node/common/wallet/src",
        "node/control/src",
        "node/engine/src",
        "node/hosting/src",
        "node/import/src",
        "node/ledger/src",
        "node/ledger/wasm/src",
        "node/lightning/ldk/src",
        "node/lightning/src",
        "node/net/src",
        "node/recovery/src",
        "node/settings/src",
        "node/setup/src",
        "node/src",
        "node/vault/src",
        "node/web/src",
        "node/workers/src",
        "proto/src",
    ];

    fn german() -> Language {
        Language::find("de").expect("there is a German translation")
    }

    fn in_german(text: &str) -> String {
        german().apply(|| recorded(text))
    }

    fn refused(language: Language, rule: &str, message: &str) -> String {
        language.apply(|| refusal(&Refusal::rule(RefusalCode::Invalid, rule, message)))
    }

    #[test]
    fn variables_keep_their_values_and_days_are_written_the_local_way() {
        assert_eq!(
            in_german("Time until 2027-02-07 was given by alice."),
            "alice hat die Frist bis zum 07.02.2027 verlängert."
        );
        assert_eq!(in_german("1 more approval(s)"), "eine weitere Zustimmung");
        assert_eq!(in_german("2 more approval(s)"), "2 weitere Zustimmungen");
    }

    #[test]
    fn an_english_page_has_a_real_plural_and_one_full_stop_after_a_name() {
        Surroundings::apply(Some(Surroundings::default()), || {
            assert_eq!(recorded("1 more approval(s)"), "1 more approval");
            assert_eq!(recorded("2 more approval(s)"), "2 more approvals");
        });
        assert_eq!(t!("common-added-name", name = "Süd e.V."), "Added Süd e.V.");
    }

    #[test]
    fn two_sentences_are_translated_one_by_one() {
        assert_eq!(
            in_german("The machine reported FAILED. It had been decided before."),
            "Der Automat meldet: nicht ausgegeben. Darüber war schon entschieden."
        );
        assert_eq!(
            in_german("Paid in cash. Thanks a lot."),
            "Bar bezahlt. Thanks a lot."
        );
    }

    #[test]
    fn a_reason_inside_a_sentence_is_translated_too() {
        assert_eq!(
            in_german("Machine m1 is not ready: door is open."),
            "Automat m1 ist nicht bereit: die Tür ist offen."
        );
        assert_eq!(in_german("m1: door is open"), "m1: die Tür ist offen");
    }

    #[test]
    fn an_unknown_text_stays_as_it_is() {
        for text in ["", "Note: buy milk. Soon. ", "The whole board approves."] {
            assert_eq!(in_german(text), text);
        }
    }

    #[test]
    fn english_stays_as_it_is() {
        let text = "It is due on 2027-02-07.";
        assert_eq!(Language::ENGLISH.apply(|| recorded(text)), text);
    }

    #[test]
    fn a_page_shows_its_own_word_for_one_of_the_ledger() {
        let on_a_page = |language: Language| {
            let shown = || language.apply(|| recorded("vend v1 on m1 is uncertain: x"));
            Surroundings::apply(Some(Surroundings::default()), shown)
        };
        assert_eq!(
            on_a_page(Language::ENGLISH),
            "sale v1 at m1 is uncertain: x"
        );
        assert_eq!(on_a_page(german()), "Verkauf v1 an m1 ist unklar: x");
    }

    #[test]
    fn of_a_personal_text_only_the_note_in_its_place_is_translated() {
        let shown = |text: &str| german().apply(|| personal(text));
        assert_eq!(shown("Paid in cash."), "Paid in cash.");
        assert_eq!(
            shown(&dctrl_proto::text::elsewhere(&["alpha", "beta"])),
            "[verschlüsselt: lesbar bei alpha oder beta]"
        );
        assert_eq!(
            in_german("cash paid in: [erased]"),
            "Bar eingezahlt: [gelöscht]"
        );
    }

    #[test]
    fn a_refusal_is_recognised_by_its_sentences() {
        let message = "\"bob\" is no mail address, such as bob@example.org. \
                       \"May\" is no day, such as 1990-02-28.";
        assert_eq!(
            refused(german(), "person.details", message),
            "„bob“ ist keine E-Mail-Adresse wie bob@example.org. „May“ ist kein Datum wie 1990-02-28."
        );
        assert_eq!(
            refused(Language::ENGLISH, "person.details", message),
            message
        );
    }

    #[test]
    fn any_other_refusal_is_translated_by_its_code() {
        let (id, expected) = LOCALES
            .iter()
            .filter(|(code, _)| *code == "de")
            .flat_map(|(_, file)| file.lines())
            .filter_map(|line| line.split_once(" = "))
            .filter(|(id, text)| id.starts_with("refusal-") && !text.contains('{'))
            .find(|(id, _)| find_in(Language::ENGLISH, id, &[]).is_none())
            .expect("German has a message for a code that English has none for");
        let rule = id["refusal-".len()..].replacen('-', ".", 1);
        let message = "No pattern has these words.";
        assert!(refused(german(), &rule, message).starts_with(expected));
        assert_eq!(refused(Language::ENGLISH, &rule, message), message);
    }

    #[test]
    fn a_pages_own_refusal_stays_as_it_is() {
        let message = "Wähle zuerst eine Datei.";
        assert_eq!(refused(german(), "form.field", message), message);
    }

    /// Appends the code in a folder, without its tests, and with each string on one line.
    fn read_code(folder: &Path, all: &mut String) {
        for entry in fs::read_dir(folder).expect("the folder is there") {
            let path = entry.expect("the folder can be read").path();
            if path.file_stem().is_some_and(|it| it == "tests") {
                continue;
            }
            if path.is_dir() {
                read_code(&path, all);
            } else if path.extension().is_some_and(|it| it == "rs") {
                let file = fs::read_to_string(path).expect("the file can be read");
                let code = file.split("#[cfg(test)]\nmod tests {").next();
                let lines = code.unwrap_or_default().lines().map(str::trim_start);
                for line in lines.filter(|line| !line.starts_with("//")) {
                    match line.strip_suffix('\\') {
                        Some(continued) => all.push_str(continued),
                        None => all.extend([line, "\n"]),
                    }
                }
            }
        }
    }

    /// Whether `words` are put together from whole fragments, as `format!` does it.
    fn is_composed(words: &str, fragments: &BTreeSet<&str>) -> bool {
        let mut splits = words
            .char_indices()
            .skip(1)
            .map(|(at, _)| words.split_at(at));
        fragments.contains(words)
            || splits.any(|(head, tail)| {
                let is_in_a_word = head.ends_with(char::is_alphanumeric)
                    && tail.starts_with(char::is_alphanumeric);
                !is_in_a_word && fragments.contains(head) && is_composed(tail, fragments)
            })
    }

    #[test]
    fn the_sources_still_have_the_words_of_each_recorded_message() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
        // A few records are made of ordinary messages in English.
        let mut code = format!(
            "{}\n{}\n{}\n",
            t!("pairing-password-at", node = ""),
            t!("door-forced-open").to_lowercase(),
            t!("door-held-open").to_lowercase()
        );
        for folder in SOURCES {
            read_code(&root.join(folder), &mut code);
        }
        for text in dctrl_proto::refusal::catalogue::ENGLISH.values() {
            code.extend(["\"", text, "\"\n"]);
        }
        let code = code.replace("\\\"", "\"");
        let fragments: BTreeSet<&str> = code.split(['"', '{', '}']).collect();
        let mut lost = Vec::new();
        // A node writes some of them from the message itself.
        for pattern in PATTERNS.iter().filter(|it| !fragments.contains(it.id)) {
            let fixed = pattern.parts.iter().map(|(_, text)| *text);
            let fixed = fixed.chain([pattern.start]);
            for words in fixed.flat_map(|text| text.split('"')) {
                if !is_composed(words, &fragments) && !code.contains(words) {
                    lost.push((pattern.id, words));
                }
            }
        }
        assert!(lost.is_empty(), "no source says {lost:?} any more");
        let messages = LOCALES[0].1.lines();
        let messages = messages.filter(|line| line.starts_with("recorded-"));
        assert_eq!(messages.count(), PATTERNS.len(), "a message is no pattern");
    }
}
