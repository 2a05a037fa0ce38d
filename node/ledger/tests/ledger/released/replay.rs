//! Replays the records of the released protocol versions that are still executed.

use dctrl_proto::refusal::catalogue::{self, ENGLISH};

use super::coverage::Coverage;
use super::format::{Record, Step, path};
use super::player::{Played, Player};

#[test]
fn blocks_of_protocol_version_3_give_what_they_gave_at_its_release() {
    replay(3, &Record::oldest());
}

/// Released text that only versions 0 to 2 could put into a block.
const RETIRED: [&str; 9] = [
    "A federation has {DOORS_MAX} doors at most.",
    "A federation has {FOBS_MAX} fobs at most.",
    "A federation has {ROUTES_MAX} routes at most.",
    "A site and all below it have {AT_A_SITE_MAX} add-ons at most, and a federation {ALL_MAX}.",
    "A site has {AT_A_SITE_MAX} webhooks at most, and a federation {ALL_MAX}.",
    "Rows can be proven some blocks after rules 1 were taken up.",
    "Sites need rules 1 or higher.",
    "The list has {ROWS_MAX} addresses.",
    "{RUNNING_MAX} further chains run at most, and {ALL_MAX} are ever founded.",
];

/// Its text describes the changes of each version to people, and gets into no block.
const DESCRIPTIONS: &str = "proto/src/protocol_version.rs";

/// A text without its escapes and the names of its placeholders.
fn outline(text: &str) -> String {
    let text = text.replace("\\\"", "\"");
    let parts = text.trim().split(['{', '}']).step_by(2);
    Vec::from_iter(parts).join("{}")
}

#[test]
fn text_of_protocol_version_3_that_no_history_reaches_is_unchanged() {
    let listed = std::fs::read_to_string(path("rules-3.literals")).unwrap();
    let files = listed.split("\n# ").skip(1);
    let files = files.filter(|file| !file.starts_with(DESCRIPTIONS));
    let lines = files.flat_map(|file| file.lines().skip(1));
    let mut gone = Vec::from_iter(lines.map(|line| &line[1..line.len() - 1]));
    assert!(!gone.is_empty(), "the list is empty");
    // A literal that is listed twice must occur twice, unless the catalogue of refusals has it.
    for literal in super::sources::literals() {
        if let Some(at) = gone.iter().position(|it| *it == literal.text) {
            gone.remove(at);
        }
    }
    let words = ENGLISH.keys().flat_map(|key| catalogue::of_version_3(key));
    let words = Vec::from_iter(words.map(outline));
    gone.retain(|text| {
        let is_code = ENGLISH
            .keys()
            .any(|key| key.split('/').next() == Some(text));
        let outline = outline(text);
        !(is_code || RETIRED.contains(text) || words.iter().any(|it| it.contains(&outline)))
    });
    assert!(
        gone.is_empty(),
        "Released text is gone from the sources. See docs/contributors/releases.md.\n{}",
        gone.join("\n")
    );
}

/// Compares each step with the record, and checks that the record covers its version.
fn replay(version: u32, record: &Record) {
    let (mut player, mut coverage) = (Player::default(), Coverage::default());
    let (mut test, mut differences) = ("", Vec::new());
    // Blocks that build on one that differs would differ too, so they are skipped.
    let mut skip_above = u64::MAX;
    let mut underdeclared = Vec::new();
    for step in &record.steps {
        if !step.test.is_empty() {
            test = &step.test;
        }
        if step.height > skip_above {
            continue;
        }
        skip_above = u64::MAX;
        let played = coverage.play(&mut player, step, version);
        underdeclared.extend(
            played
                .applied
                .iter()
                .flat_map(|it| it.underdeclared.clone()),
        );
        if played.hash != step.hash {
            let what = difference(step, &played);
            differences.push(format!("{test}, height {}: {what}", step.height));
            skip_above = step.height;
        }
    }
    assert!(
        differences.is_empty(),
        "{} steps differ from the release. A change of behaviour needs a new protocol version.\n{}",
        differences.len(),
        differences[..differences.len().min(40)].join("\n")
    );
    assert_eq!(coverage.gaps(version), [""; 0], "the record is incomplete");
    crate::costs::assert_declared(&underdeclared);
}

fn difference(step: &Step, played: &Played) -> String {
    let (then, now) = (&step.refusals, played.refusals());
    match (0..then.len().max(now.len())).find(|at| then.get(*at) != now.get(*at)) {
        Some(at) => {
            let [then, now] = [then.get(at), now.get(at)].map(|one| one.map_or("-", |text| text));
            format!("a refusal differs\n  released: {then:.400}\n  now:      {now:.400}")
        }
        None => {
            let names: Vec<_> = played.receipts.iter().take(5).map(|it| &it.name).collect();
            format!("the state, outputs, roster or next deadline differ after {names:?}")
        }
    }
}
