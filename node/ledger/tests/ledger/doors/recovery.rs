//! What a door knows better than a restored server, and what a leap of the clock leaves alone.

use dctrl_ledger::query;
use dctrl_proto::v1::{MachineReport, Passage, Verdict};
use serde_json::json;

use super::{DOOR, expect, hall, list};
use crate::clubs::HOUR;
use crate::common::nodes::ALPHA;
use crate::common::{Federation, OPERATOR};
use crate::fobs::{give, id};
use crate::recovery::recover;

/// There are 20 fobs, and the first ones were revoked in lost blocks. Returns what the door reports.
fn restored(revoked: u128) -> (Federation, Vec<Passage>) {
    let [mut lost, mut restored] = [(); 2].map(|()| {
        let mut all = hall();
        for number in 2..=20 {
            let member = format!("m{number}");
            all.enrol(
                &member,
                json!({"terms": {"plan_id": "year"}, "joined_on": "2020-02-29"}),
            );
            assert_eq!(give(&mut all, OPERATOR, "hall", &member, number), "");
        }
        all
    });
    (1..=revoked).for_each(|number| lost.does(OPERATOR, "fob.revoke", id(number)));
    lost.wait(2_000);
    restored.wait(2_000);
    recover(&mut restored, ALPHA);
    let missing = list(&restored).missing_from(&list(&lost));
    (restored, missing)
}

/// Returns how many fobs are named afterwards, and how many of them are blocked.
fn report(all: &mut Federation, missing: Vec<Passage>) -> (usize, usize) {
    let door = query::machine(&all.state, &"front".into()).unwrap();
    for (number, passage) in (1..).zip(missing) {
        let report = MachineReport {
            machine_id: door.id.clone(),
            incarnation: door.incarnation,
            number,
            sensor: "fob".into(),
            passage: Some(passage),
            ..MachineReport::default()
        };
        all.submit(DOOR, &report).unwrap();
    }
    let named = query::fobs_missing_at_doors(&all.state);
    (named.len(), named.iter().filter(|fob| fob.revoked).count())
}

#[test]
fn a_fob_that_was_blocked_after_the_backup_is_blocked_again() {
    let (mut all, missing) = restored(1);
    assert_eq!(report(&mut all, missing), (1, 1));
    expect(&mut all, 1, Verdict::Revoked);
    expect(&mut all, 2, Verdict::Open);
}

#[test]
fn a_door_blocks_at_most_ten_fobs_and_only_in_the_first_week() {
    let (mut all, missing) = restored(20);
    assert_eq!(report(&mut all, missing), (20, 0));

    let (mut all, mut missing) = restored(20);
    missing.iter_mut().for_each(|it| it.number = 1);
    assert_eq!(report(&mut all, missing), (20, 10));

    // Those that are only named leave room for another door's report.
    let (mut all, mut missing) = restored(20);
    missing[19].number = 1;
    assert_eq!(report(&mut all, missing), (20, 1));

    let (mut all, missing) = restored(1);
    all.wait(8 * 24 * HOUR);
    assert_eq!(report(&mut all, missing), (0, 0));
}

#[test]
fn after_a_leap_the_door_opens_and_keeps_its_log() {
    let (mut all, _) = restored(0);
    all.does(ALPHA, "clock.confirm", json!({"time_ms": all.now_ms}));
    let entry = Passage {
        fob_id: crate::fobs::tap(1).id(),
        verdict: Verdict::Open.into(),
        ..Passage::default()
    };
    report(&mut all, vec![entry]);
    all.wait(800 * 24 * HOUR);
    expect(&mut all, 1, Verdict::Open);
    assert_eq!(
        dctrl_ledger::StateRead::scan(&all.state, b"passage/", None, 9).len(),
        1
    );
}
