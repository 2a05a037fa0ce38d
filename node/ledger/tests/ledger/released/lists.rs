//! Writes the lists that go with a record: its error codes, and the text that it does not reach.

use std::collections::{BTreeMap, BTreeSet};

use super::coverage::{Coverage, codes};
use super::format::{Step, path};
use super::player::{Played, Player};
use super::sources::{Literal, literals};

/// Code that leads up to text for programmers.
#[rustfmt::skip]
const NOT_FOR_BLOCKS: [&str; 8] = [
    "expect(", "assert!(", "assert_eq!(", "assert_ne!(", "panic!(", "unreachable!(", "reason=",
    "findings.",
];

/// Parts of the paths of files whose text gets into no block.
#[rustfmt::skip]
const NOT_RUN_BY_BLOCKS: [&str; 18] = [
    "/audit", "/query.rs", "/replay.rs", "/verify.rs", "/side_chains/side.rs", "/core/audience.rs",
    "/src/records.rs", "/src/inbox.rs", "/core/page.rs", "/club/reports/", "wallet/src/version",
    "wallet/src/descriptor.rs", "wallet/src/signers.rs", "proto/src/bearer.rs",
    "proto/src/decimal.rs", "proto/src/payload.rs", "proto/src/person.rs", "proto/src/reference",
];

/// Of consensus, blocks only read certificates and rosters.
const CONSENSUS_RUN_BY_BLOCKS: [&str; 3] = ["/certificate", "/codec.rs", "/roster.rs"];

pub(super) fn write(version: u32, steps: &[Step]) {
    let (mut player, mut coverage) = (Player::default(), Coverage::default());
    let mut texts = BTreeSet::new();
    for step in steps {
        collect(&coverage.play(&mut player, step, version), &mut texts);
    }
    let literals = literals();
    save(version, "codes", &code_list(version, &literals, &coverage));
    save(
        version,
        "literals",
        &literal_list(&literals, &coverage, &texts),
    );
    println!("gaps: {:#?}", coverage.gaps(version));
}

#[allow(clippy::disallowed_methods, reason = "the lists are files")]
fn save(version: u32, ending: &str, lines: &[String]) {
    let file = path(&format!("rules-{version}.{ending}"));
    std::fs::write(file, lines.join("\n") + "\n").unwrap();
}

/// The codes in the sources and in the record, with the reasons that were given before.
fn code_list(version: u32, literals: &[Literal], coverage: &Coverage) -> Vec<String> {
    let mut reasons = codes(version - 1);
    reasons.extend(codes(version));
    let keys = literals.iter().filter(|it| is_reason(it));
    let found = keys
        .filter_map(|it| it.text.split('/').next())
        .filter(|code| *code != "part");
    let found = Vec::from_iter(found.map(str::to_owned));
    let all: BTreeSet<&String> = found
        .iter()
        .chain(&coverage.codes)
        .chain(reasons.keys())
        .collect();
    let mut lines =
        vec!["# Error codes. One that no history reaches is followed by the reason.".into()];
    for code in all {
        let reason = reasons.get(code).filter(|_| !coverage.codes.contains(code));
        let line = format!("{code:22}{}", reason.map_or("", |reason| reason));
        lines.push(line.trim_end().to_owned());
    }
    lines
}

/// The codes and sentences that no history reaches. A sentence that stands in several places
/// is listed too, because the record cannot tell which of them it has reached.
fn literal_list(
    literals: &[Literal],
    coverage: &Coverage,
    texts: &BTreeSet<String>,
) -> Vec<String> {
    let literals: Vec<&Literal> = literals.iter().filter(|it| is_for_blocks(it)).collect();
    let (mut reached, mut unreached) = (BTreeSet::new(), BTreeSet::new());
    let mut listed = BTreeMap::<&str, Vec<&str>>::new();
    for literal in &literals {
        let is_listed = if is_reason(literal) {
            !coverage.codes.contains(&literal.text)
        } else if let Some(parts) = sentence(&literal.text) {
            let is_reached = texts.iter().any(|text| matches(&parts, text));
            if is_reached {
                &mut reached
            } else {
                &mut unreached
            }
            .insert(&literal.text);
            !is_reached || literals.iter().filter(|it| it.text == literal.text).count() > 1
        } else {
            false
        };
        if is_listed {
            listed.entry(&literal.file).or_default().push(&literal.text);
        }
    }
    println!(
        "sentences: {} reached, {} not",
        reached.len(),
        unreached.len()
    );
    let mut lines = vec![
        "# String literals that must stay in the sources, by the file that they were in.".into(),
    ];
    for (file, literals) in listed {
        lines.push(format!("# {file}"));
        lines.extend(literals.iter().map(|literal| format!("\"{literal}\"")));
    }
    lines
}

/// Adds the runs of text in what a step returned.
fn collect(played: &Played, texts: &mut BTreeSet<String>) {
    texts.extend(played.refusals().into_iter().filter(|it| it.len() < 2000));
    let Some(applied) = &played.applied else {
        return;
    };
    for bytes in applied
        .outputs
        .iter()
        .chain(applied.changes.values().flatten())
    {
        let runs = bytes.utf8_chunks().map(|chunk| chunk.valid());
        let runs = runs.flat_map(|run| run.split(|c: char| c.is_control() && c != '\n'));
        let is_text = |run: &&str| (6..4000).contains(&run.len()) && has_words(run);
        texts.extend(runs.filter(is_text).map(str::to_owned));
    }
}

fn has_words(text: &str) -> bool {
    let is_word = |it: &[u8]| {
        it.iter().filter(|byte| byte.is_ascii_alphabetic()).count() == 2
            && (it[0] == b' ' || it[2] == b' ')
    };
    text.as_bytes().windows(3).any(is_word)
}

/// Whether it is a key of the catalogue of refusals.
fn is_reason(literal: &Literal) -> bool {
    literal.before.ends_with("reason!(")
}

fn is_for_blocks(literal: &Literal) -> bool {
    let has = |text: &str, parts: &[&str]| parts.iter().any(|part| text.contains(part));
    let Literal { file, before, .. } = literal;
    (!file.starts_with("consensus/") || has(file, &CONSENSUS_RUN_BY_BLOCKS))
        && !has(file, &NOT_RUN_BY_BLOCKS)
        && !has(before, &NOT_FOR_BLOCKS)
}

/// The fixed parts of a format string, if it has words for people.
fn sentence(literal: &str) -> Option<Vec<String>> {
    let text = literal.replace("\\n", "\n").replace("\\\"", "\"");
    let parts: Vec<String> = text
        .split(['{', '}'])
        .step_by(2)
        .map(str::to_owned)
        .collect();
    parts.iter().any(|part| has_words(part)).then_some(parts)
}

/// Whether all parts occur in `text`, in order.
fn matches(parts: &[String], text: &str) -> bool {
    let behind = |at: usize, part: &String| {
        let rest = &text[at..];
        rest.contains(part.as_str())
            .then(|| at + rest.find(part.as_str()).unwrap() + part.len())
    };
    parts.iter().try_fold(0, behind).is_some()
}
