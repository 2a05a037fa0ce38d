//! Holds the catalogue of refusals against the code, and against the protocol versions.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use dctrl_ledger::{ChangeSet, query};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::refusal::catalogue::{self, ENGLISH, Texts, VERSION_3};
use prost::Message;
use ring::digest::{SHA256, digest};

use super::coverage::list;
use super::format::{Record, Step, path};
use super::player::{Played, Player};
use super::sources;

fn placeholders(text: &str) -> BTreeSet<String> {
    let text = text.replace("{{", "");
    let names = text.split('{').skip(1);
    names
        .map(|it| it.split('}').next().unwrap().to_owned())
        .collect()
}

/// The names of the arguments in the code that follows the key in a call of `reason!`.
fn arguments(code: &str) -> BTreeSet<String> {
    let (mut names, mut depth) = (BTreeSet::new(), 0);
    for (at, sign) in code.char_indices() {
        match sign {
            '(' | '[' | '{' => depth += 1,
            ')' if depth == 0 => break,
            ')' | ']' | '}' => depth -= 1,
            ',' if depth == 0 => {
                let name = code[at + 1..].split(['=', ',', ')']).next().unwrap().trim();
                names.extend((!name.is_empty()).then(|| name.to_owned()));
            }
            _ => {}
        }
    }
    names
}

#[test]
fn each_reason_has_a_text_and_its_arguments_and_each_text_is_used() {
    let (mut used, mut problems) = (BTreeMap::new(), Vec::new());
    for (file, code) in sources::files() {
        let lines = code.lines().filter(|it| !it.trim().starts_with("//"));
        let code = String::from_iter(lines);
        for call in code.split("reason!(").skip(1) {
            let Some(call) = call.trim_start().strip_prefix('"') else {
                continue;
            };
            let (key, rest) = call.split_once('"').unwrap();
            let given = arguments(rest);
            let texts = [ENGLISH.get(key), VERSION_3.get(key)].into_iter().flatten();
            let needed = BTreeSet::from_iter(texts.flat_map(|text| placeholders(text)));
            if !ENGLISH.contains_key(key) {
                problems.push(format!("{file}: {key} is not in english.txt"));
            } else if !needed.is_subset(&given) {
                problems.push(format!(
                    "{file}: {key} needs {needed:?}, but gets {given:?}"
                ));
            } else if *used.entry(key.to_owned()).or_insert(given.clone()) != given {
                problems.push(format!("{file}: {key} gets other arguments elsewhere"));
            }
        }
        let has_words = code.contains("Refusal::rule(") || code.contains("Refusal::field(");
        if has_words && file.starts_with("node/ledger/") {
            problems.push(format!("{file}: a refusal of the ledger needs a `reason!`"));
        }
    }
    let unused = ENGLISH.keys().chain(VERSION_3.keys());
    let unused = unused.filter(|key| !used.contains_key(**key));
    problems.extend(unused.map(|key| format!("nothing refuses with {key}")));
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn protocol_version_3_keeps_the_words_of_its_release() {
    let mut changed = list(3, "refusals");
    assert!(!changed.is_empty(), "the list is missing");
    changed.retain(|line| {
        let (hash, key) = line.split_once(' ').unwrap();
        let text = catalogue::of_version_3(key).unwrap_or_default();
        !hex::encode(digest(&SHA256, text.as_bytes())).starts_with(hash)
    });
    assert!(
        changed.is_empty(),
        "Copy the released lines of these keys to proto/refusals/version-3.txt.\n{}",
        changed.join("\n")
    );
}

/// Longer texts for all keys, with none of the words.
static REWORDED: LazyLock<Texts> = LazyLock::new(|| {
    let other = |text: &str| &*"?".repeat(text.len() + 500).leak();
    ENGLISH
        .iter()
        .map(|(key, text)| (*key, other(text)))
        .collect()
});

/// Plays a step under version 4, whichever version it was recorded with.
fn play_coded(player: &mut Player, step: &Step) -> Played {
    if step.height > 0 && step.start.is_empty() {
        player.rewind(step.height);
        let mut meta = query::meta(&player.state);
        meta.rules = meta.rules.max(Change::CodedRefusals.version());
        let row = (b"meta".to_vec(), Some(meta.encode_to_vec()));
        player.state.apply(&ChangeSet::from_iter([row]));
    }
    player.play(step)
}

#[test]
#[ignore = "simulation"]
fn rewording_every_refusal_changes_no_digest_event_or_work() {
    let record = Record::read(&path("rules-3"));
    let (mut player, mut other) = (Player::default(), Player::default());
    let (mut reasons, mut recorded) = (BTreeSet::new(), 0);
    for step in record.steps.iter().filter(|step| !step.is_admission) {
        let played = play_coded(&mut player, step);
        let reworded = catalogue::with_texts(&REWORDED, || play_coded(&mut other, step));
        let (Some(ours), Some(theirs)) = (&played.applied, &reworded.applied) else {
            continue;
        };
        assert!(
            played.hash == reworded.hash && ours.work == theirs.work,
            "{:?} at height {}",
            played.refusals(),
            step.height
        );
        for refusal in reworded.receipts.iter().flat_map(|it| &it.refusal) {
            assert!(refusal.message.starts_with("???"), "{refusal}");
            reasons.insert(refusal.reason.clone());
        }
        let records = |event: &&Vec<u8>| String::from_utf8_lossy(event).contains("refusal:");
        recorded += ours.outputs.iter().filter(records).count();
    }
    assert!(reasons.len() > ENGLISH.len() / 2, "{}", reasons.len());
    assert!(recorded > 0, "no record holds a refusal");
}
