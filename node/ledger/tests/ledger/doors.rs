//! Doors. After each block the audit compares every list with who may enter.

mod hours;
mod phones;
mod recovery;
pub(crate) mod sealed_log;

pub(crate) use hours::hours_actions;

use dctrl_ledger::audience::Reader;
use dctrl_ledger::{StateRead, query};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{
    DoorEntries, DoorList, Fob, KeyLimits, ListPassagesRequest, MachineReport, Passage, Verdict,
};
use prost::Message;
use serde_json::{Value, json};

use crate::clubs::{HOUR, club, merged};
use crate::common::{Federation, OPERATOR};
use crate::fobs::{give, id, tap};
use crate::sites::machine;
use crate::sites::{BOB, OTTO, decide, grant, owner};

const DOOR: u8 = 90;

fn rules(more: Value) -> Value {
    merged(
        json!({"machine_id": "front", "name": "Front", "roles": ["member"], "offline_hours": 24}),
        more,
    )
}

/// The hall's workshop has a door, and Bob has fob 1.
pub(crate) fn hall() -> Federation {
    let mut all = club();
    all.does(
        OPERATOR,
        "site.set",
        json!({"site": {"id": "shop", "name": "Shop", "parent": "hall"}}),
    );
    all.does(OPERATOR, "machine.set", machine("front", DOOR, "shop"));
    all.does(OPERATOR, "door.set", rules(json!({})));
    assert_eq!(give(&mut all, OPERATOR, "hall", "bob", 1), "");
    all
}

fn beat(all: &mut Federation) {
    all.does(
        DOOR,
        "machine.heartbeat",
        json!({"machine_id": "front", "incarnation": 1, "ready": true, "nonce": "00".repeat(8)}),
    );
}

fn list(all: &Federation) -> DoorList {
    all.emitted
        .iter()
        .rev()
        .find_map(|body| match &body.event {
            Some(Event::DoorList(list)) => Some(list.clone()),
            _ => None,
        })
        .unwrap()
}

/// What the log of a door, which has this key, says if that door refuses a fob.
pub(crate) fn reason(all: &Federation, door: &str, fob_id: Vec<u8>) -> Verdict {
    let machine = query::machine(&all.state, &door.into()).unwrap();
    let said = DoorEntries {
        machine_id: machine.id,
        passages: vec![Passage {
            time_ms: all.now_ms,
            fob_id,
            verdict: Verdict::NotListed.into(),
            ..Passage::default()
        }],
        ..DoorEntries::default()
    };
    let key = machine.curve_key.try_into().unwrap();
    let answer = query::note_door_entries(&all.state, all.now_ms, &key, said).unwrap();
    match answer.passages[0].verdict() {
        Verdict::NotListed => Verdict::Open,
        verdict => verdict,
    }
}

/// At once for the access log, and two seconds later at the latest on the list.
#[track_caller]
pub(crate) fn expect(all: &mut Federation, number: u128, verdict: Verdict) {
    assert_eq!(reason(all, "front", tap(number).id()), verdict);
    all.wait(2_000);
    let listed = match verdict {
        Verdict::Open | Verdict::OutsideHours => verdict,
        _ => Verdict::NotListed,
    };
    assert_eq!(list(all).verdict(&tap(number).id(), all.now_ms), listed);
}

#[test]
fn whatever_takes_a_right_away_closes_the_door() {
    type Operation = fn(&mut Federation);
    let operations: [(Verdict, Operation); 9] = [
        (Verdict::Revoked, |all| all.does(BOB, "fob.revoke", id(1))),
        (Verdict::Locked, Federation::lock_bob),
        (Verdict::Suspended, |all| {
            all.does(OPERATOR, "member.set", crate::sites::bob("Suspended"))
        }),
        (Verdict::NoRole, |all| {
            all.does(
                OPERATOR,
                "membership.end",
                json!({"member_id": "bob", "ban": true}),
            )
        }),
        (Verdict::NoRole, |all| {
            drop(grant(all, OPERATOR, "hall", "bob", &["guest"]))
        }),
        (Verdict::NoRole, |all| {
            all.does(OPERATOR, "door.set", rules(json!({"roles": ["staff"]})))
        }),
        (Verdict::NoRole, |all| {
            decide(all, Kind::Site(owner("shop", "otto")))
        }),
        (Verdict::NoRole, |all| {
            all.does(OPERATOR, "machine.set", machine("front", DOOR, "street"))
        }),
        (Verdict::SwitchedOff, |all| {
            let mut off = machine("front", DOOR, "shop");
            off["machine"]["enabled"] = false.into();
            all.does(OPERATOR, "machine.set", off);
        }),
    ];
    for (verdict, operation) in operations {
        let mut all = hall();
        expect(&mut all, 1, Verdict::Open);
        operation(&mut all);
        expect(&mut all, 1, verdict);
    }
}

#[test]
fn dues_that_are_paid_open_it_again_and_never_lock_out_an_officer() {
    let mut all = hall();
    all.lock_bob();
    grant(&mut all, OPERATOR, "shop", "bob", &["restocker"]);
    expect(&mut all, 1, Verdict::Open);
    grant(&mut all, OPERATOR, "shop", "bob", &[]);
    expect(&mut all, 1, Verdict::Locked);
    all.transfer(12_000, false);
    expect(&mut all, 1, Verdict::Open);
}

#[test]
fn another_operator_cannot_make_a_key_to_it() {
    let mut all = hall();
    assert_eq!(
        all.says(OTTO, "door.set", &rules(json!({}))),
        "site.permission"
    );
    assert_eq!(give(&mut all, OTTO, "hall", "bob", 2), "site.permission");
    expect(&mut all, 2, Verdict::Unknown);
    assert_eq!(grant(&mut all, OTTO, "yard", "bob", &["guest"]), "");
    assert_eq!(give(&mut all, OTTO, "yard", "bob", 2), "");
    expect(&mut all, 2, Verdict::Unconfirmed);
    all.does(BOB, "fob.set", id(2));
    expect(&mut all, 2, Verdict::Open);
}

#[test]
fn a_list_is_renewed_while_the_door_is_heard() {
    let mut all = hall();
    all.wait(2_000);
    let ends_ms = all.now_ms + 24 * HOUR;
    beat(&mut all);
    all.wait(HOUR);
    assert_eq!(list(&all).ends_ms, ends_ms);
    beat(&mut all);
    assert_eq!(list(&all).ends_ms, all.now_ms + 24 * HOUR);
    all.does(OPERATOR, "door.set", rules(json!({"offline_hours": 0})));
    assert_eq!(list(&all).ends_ms, all.now_ms + HOUR);
    expect(&mut all, 1, Verdict::Open);
}

#[test]
fn a_blocked_fob_leaves_the_list_in_the_same_block_and_no_door_can_ask() {
    let mut all = hall();
    all.wait(2_000);
    all.wait(2_000);
    assert!(!list(&all).fobs.is_empty());
    all.does(BOB, "fob.revoke", id(1));
    assert!(list(&all).fobs.is_empty());
    let question = merged(id(1), json!({"machine_id": "front", "nonce": 5}));
    assert_eq!(all.says(DOOR, "door.knock", &question), "door.decides");
}

#[test]
fn a_door_that_is_removed_lists_nobody_until_it_is_made_again() {
    let mut all = hall();
    let [gone, again] = [true, false].map(|remove| {
        serde_json::from_value::<dctrl_proto::v1::DoorSet>(rules(json!({"remove": remove})))
            .unwrap()
    });
    let both = [all.action(OPERATOR, &gone), all.action(OPERATOR, &again)];
    all.block(&both);
    expect(&mut all, 1, Verdict::Open);
    give(&mut all, OPERATOR, "hall", "bob", 2);
    all.submit(OPERATOR, &gone).unwrap();
    all.wait(2_000);
    assert!(list(&all).fobs.is_empty());
}

#[test]
fn a_phone_opens_if_that_is_allowed_for_who_may_enter() {
    let (mut all, open) = (hall(), json!({"machine_id": "front"}));
    assert_eq!(all.says(BOB, "door.open", &open), "door.by_phone");
    all.does(OPERATOR, "door.set", rules(json!({"by_phone": true})));
    assert_eq!(all.says(BOB, "door.open", &open), "machine.heartbeat");
    beat(&mut all);
    assert_eq!(
        [BOB, OTTO].map(|by| all.says(by, "door.open", &open)),
        ["", "door.role"]
    );
    all.does(
        OPERATOR,
        "door.set",
        rules(json!({"by_phone": true, "roles": ["operator"]})),
    );
    crate::member_keys::add(&mut all, OPERATOR, "olga", 77, Some(KeyLimits::default())).unwrap();
    assert_eq!(
        [OPERATOR, 77].map(|by| all.says(by, "door.open", &open)),
        ["", "key.limited"]
    );
}

#[test]
fn the_log_keeps_the_last_thousand_with_their_own_time_and_names_no_stranger() {
    let mut all = hall();
    give(&mut all, OTTO, "yard", "otto", 2);
    all.does(BOB, "fob.revoke", id(1));
    let reports: Vec<_> = (1..=1_002)
        .map(|number| {
            let passage = Passage {
                fob_id: tap(u128::from(number) % 3).id(),
                verdict: Verdict::NotListed.into(),
                member_id: "olga".into(),
                ..Passage::default()
            };
            all.action(
                DOOR,
                &MachineReport {
                    machine_id: "front".into(),
                    incarnation: 1,
                    number,
                    sensor: "fob".into(),
                    observed_at_ms: number,
                    passage: Some(passage),
                    ..MachineReport::default()
                },
            )
        })
        .collect();
    // One signer gets only so much of a block.
    for part in reports.chunks(501) {
        all.block(part);
    }
    let log = |reader| {
        query::access_log(
            &all.state,
            &reader,
            &ListPassagesRequest {
                machine_id: "front".into(),
                limit: 0,
            },
        )
    };
    let kept = log(Reader::Staff("olga".into())).unwrap().passages;
    let last: Vec<_> = kept[..3]
        .iter()
        .map(|one| (one.time_ms, one.member_id.as_str(), one.verdict()))
        .collect();
    assert_eq!(
        last,
        [
            (1_002, "", Verdict::Unknown),
            (1_001, "", Verdict::NoRole),
            (1_000, "bob", Verdict::Revoked)
        ]
    );
    assert_eq!(kept.len(), 1_000);
    assert!(
        log(Reader::Member("bob".into())).is_err() && log(Reader::Staff("otto".into())).is_err()
    );
}

#[test]
fn another_operators_door_does_not_say_where_a_strangers_fob_was_last_used() {
    let mut all = hall();
    assert_eq!(give(&mut all, OTTO, "yard", "otto", 2), "");
    let has_trace = [1, 2].map(|number| {
        let fob_id = tap(number.into()).id();
        let key = [b"fob/", &fob_id[..]].concat();
        let report = MachineReport {
            machine_id: "front".into(),
            incarnation: 1,
            number,
            sensor: "fob".into(),
            passage: Some(Passage {
                fob_id,
                ..Passage::default()
            }),
            ..MachineReport::default()
        };
        all.submit(DOOR, &report).unwrap();
        Fob::decode(&*all.state.get(&key).unwrap())
            .unwrap()
            .last
            .is_some()
    });
    assert_eq!(has_trace, [true, false]);
}

#[test]
fn returned_dues_close_it_again_when_the_new_time_to_pay_is_over() {
    let mut all = hall();
    all.lock_bob();
    all.transfer(12_000, false);
    all.transfer(12_000, true);
    expect(&mut all, 1, Verdict::Open);
    all.sleep_to("2027-02-19", 9);
    all.live_to("2027-02-22");
    beat(&mut all);
    expect(&mut all, 1, Verdict::Locked);
}

#[test]
fn the_log_says_so_if_an_opening_by_phone_has_reached_the_door_too_late() {
    let mut all = hall();
    all.does(OPERATOR, "door.set", rules(json!({"by_phone": true})));
    beat(&mut all);
    let mut open = || {
        all.does(BOB, "door.open", json!({"machine_id": "front"}));
        let order = all.outputs().into_iter().find_map(|body| match body.event {
            Some(Event::Door(order)) => Some((order.entry_number, body.time_ms)),
            _ => None,
        });
        order.unwrap()
    };
    let (late, prompt) = (open(), open());
    // The first report is about an entry that a restore has lost.
    for (report, (number, at_ms)) in [(1, (prompt.0, late.1 - 1)), (2, late)] {
        let body = json!({
            "machine_id": "front", "incarnation": 1, "number": report, "sensor": "fob",
            "observed_at_ms": at_ms, "passage": {"number": number, "verdict": "TooLate"},
        });
        all.does(DOOR, "machine.report", body);
    }
    let request = ListPassagesRequest {
        machine_id: "front".into(),
        limit: 0,
    };
    let log = query::access_log(&all.state, &Reader::Officer, &request).unwrap();
    let log = Vec::from_iter(log.passages.iter().map(|it| (&*it.member_id, it.verdict())));
    assert_eq!(log, [("bob", Verdict::Open), ("bob", Verdict::TooLate)]);
}
