//! Replays the records of protocol version 1 and later.

use super::format::{Record, Step, path};
use super::player::{Played, Player};

#[test]
fn blocks_of_protocol_version_1_give_what_they_gave_at_its_release() {
    replay(1);
}

fn replay(version: u32) {
    let record = Record::read(&path(&format!("rules-{version}")));
    let mut player = Player::default();
    let (mut test, mut differences) = ("", Vec::new());
    // Blocks that build on one that differs would differ too, so they are skipped.
    let mut skip_above = u64::MAX;
    for step in &record.steps {
        if !step.test.is_empty() {
            test = &step.test;
        }
        if step.height > skip_above {
            continue;
        }
        skip_above = u64::MAX;
        let played = player.play(step);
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
    assert!(record.steps.len() > 1000, "the record is nearly empty");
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
