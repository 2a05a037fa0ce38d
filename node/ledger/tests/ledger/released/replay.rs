//! Replays the records of the released protocol versions that are still executed.

use super::coverage::{Coverage, list};
use super::format::{Record, Step};
use super::player::{Played, Player};

#[test]
fn blocks_of_protocol_version_3_give_what_they_gave_at_its_release() {
    replay(3, &Record::oldest());
}

#[test]
fn text_of_protocol_version_3_that_no_history_reaches_is_unchanged() {
    assert_literals_remain(3);
}

fn assert_literals_remain(version: u32) {
    // A literal that is listed twice must occur twice.
    let mut gone = list(version, "literals");
    assert!(!gone.is_empty(), "the list is missing");
    for literal in super::sources::literals() {
        let quoted = format!("\"{}\"", literal.text);
        if let Some(at) = gone.iter().position(|it| *it == quoted) {
            gone.remove(at);
        }
    }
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
