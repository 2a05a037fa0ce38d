//! The keys and batches of a club's encrypted access log.

use dctrl_ledger::query;
use dctrl_proto::v1::{DoorEntries, Passage, Verdict};
use serde_json::{Value, json};

use super::{DOOR, hall, list};
use crate::clubs::{HOUR, sealed};
use crate::common::{Federation, NODES, OPERATOR};
use crate::fobs::tap;

const DAY: u64 = 24 * HOUR;

pub(crate) fn key(number: u8) -> Value {
    let bytes = hex::encode([number; 32]);
    json!({"owner": {"kind": "Log", "site_id": "hall"}, "check": bytes, "public_key": bytes, "wraps": sealed(&[0])["wraps"]})
}

pub(super) fn report(all: &mut Federation, key_id: &str, bytes: usize) {
    let machine = query::machine(&all.state, &"front".into()).unwrap();
    let log = json!({"key_id": key_id, "sealed": "00".repeat(bytes)});
    let number = machine.last_report_number + 1;
    let report = json!({"machine_id": "front", "incarnation": 1, "number": number, "sensor": "log", "log": log});
    all.does(DOOR, "machine.report", report);
}

fn batches(all: &Federation) -> usize {
    query::log_batches(&all.state, None).len()
}

#[test]
fn a_periods_key_is_destroyed_when_its_last_entry_has_been_kept_for_the_retention_time() {
    let mut all = hall();
    all.set_club(json!({"retention_days": 3, "lock_days": 0}));
    all.wait(2_000);
    assert_eq!(
        list(&all).log_key.unwrap().key_id,
        "",
        "the door holds its entries back"
    );
    assert_eq!(
        all.says(NODES[3], "text_key.add", &key(1)),
        "text_key.custodian"
    );
    let first = all.makes(NODES[0], "text_key.add", key(1));
    assert_eq!(list(&all).log_key.unwrap().key_id, first);
    assert_eq!(
        all.says(NODES[0], "text_key.add", &key(2)),
        "text_key.exists"
    );
    report(&mut all, &first, 2_096);
    report(&mut all, &first, 9_000);
    report(&mut all, "0123456789abcdef", 2_096);
    assert_eq!(batches(&all), 1);

    all.wait(DAY);
    let second = all.makes(NODES[0], "text_key.add", key(2));
    assert_eq!(list(&all).log_key.unwrap().key_id, second);
    let exists =
        |all: &Federation| [&first, &second].map(|id| query::text_key(&all.state, id).is_some());
    for _ in 0..71 {
        all.wait(HOUR);
    }
    assert_eq!((exists(&all), batches(&all)), ([true, true], 0));
    all.wait(2 * HOUR);
    assert_eq!(exists(&all), [false, true]);
}

#[test]
fn only_a_fob_that_is_nobodys_is_made_public_and_only_the_door_shows_entries() {
    let mut all = hall();
    all.does(
        OPERATOR,
        "membership.end",
        json!({"member_id": "bob", "ban": true}),
    );
    let entry = |number: u8, age_ms| Passage {
        time_ms: all.now_ms - age_ms,
        fob_id: tap(number.into()).id(),
        verdict: Verdict::NotListed.into(),
        offline: true,
        ..Passage::default()
    };
    let said = DoorEntries {
        machine_id: "front".into(),
        passages: vec![entry(1, 1), entry(7, 2), entry(8, 60_000)],
        ..DoorEntries::default()
    };
    let own = query::machine(&all.state, &said.machine_id)
        .unwrap()
        .curve_key;
    let note = |key| query::note_door_entries(&all.state, all.now_ms, &key, said.clone());
    assert_eq!(note([0; 32]).unwrap_err().rule, "door.entries");
    let answer = note(own.try_into().unwrap()).unwrap();
    assert_eq!(answer.public_ms, [all.now_ms - 2]);
    let explained = answer
        .passages
        .iter()
        .map(|it| (it.member_id.as_str(), it.offline));
    assert_eq!(
        Vec::from_iter(explained),
        [("bob", false), ("", false), ("", true)]
    );
}

#[test]
fn a_door_adds_to_another_clubs_log_only_what_is_left_from_its_time_there() {
    for (was_there, unbillable) in [(false, vec![]), (true, vec![true, false])] {
        let mut all = hall();
        let key_id = all.makes(NODES[0], "text_key.add", key(1));
        if was_there {
            report(&mut all, &key_id, 2_096);
        }
        all.does(
            OPERATOR,
            "machine.set",
            crate::sites::machine("front", DOOR, "street"),
        );
        report(&mut all, &key_id, 2_096);
        let batches = query::log_batches(&all.state, None);
        assert_eq!(
            Vec::from_iter(batches.iter().map(|it| it.is_unbillable)),
            unbillable
        );
    }
}

#[test]
fn the_last_entries_stay_with_a_club_that_a_site_has_left() {
    let mut all = hall();
    let key_id = all.makes(NODES[0], "text_key.add", key(1));
    report(&mut all, &key_id, 2_096);
    let kind = json!({"site": {"site_id": "shop", "operator_id": "otto"}});
    crate::sites::decide(&mut all, serde_json::from_value(kind).unwrap());
    assert_eq!(query::log_key(&all.state, &"shop".into()), None);
    report(&mut all, &key_id, 2_096);
    assert_eq!(batches(&all), 2);
}

#[test]
fn what_a_custodian_has_saved_outlasts_the_first_batches_of_a_new_agent() {
    let mut all = hall();
    let key_id = all.makes(NODES[0], "text_key.add", key(1));
    report(&mut all, &key_id, 2_096);
    let saved = query::log_batches(&all.state, None);
    for kept in [1, 0] {
        all.wait(4 * DAY);
        report(&mut all, &key_id, 2_096);
        assert_eq!(
            query::restore_batches(&all.state, saved.clone()).len(),
            kept
        );
    }
}
