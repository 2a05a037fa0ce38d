//! Opening a club's door by phone. After each block the audit compares the list with everybody's rights.

use dctrl_ledger::query;
use dctrl_proto::phone::{DIGEST_BYTES, pass_digest};
use dctrl_proto::v1::PhonePass;
use prost::Message;
use serde_json::{Value, json};

use super::sealed_log::{key, report};
use super::{beat, hall, list, rules};
use crate::common::{ALICE, Federation, NODES, OPERATOR};
use crate::sites::BOB;

fn front() -> Value {
    json!({"machine_id": "front"})
}

fn private() -> Federation {
    let mut all = hall();
    all.does(OPERATOR, "door.set", rules(json!({"by_phone": true})));
    beat(&mut all);
    all.does(BOB, "door.open", front());
    let key_id = all.makes(NODES[0], "text_key.add", key(1));
    report(&mut all, &key_id, 2_096);
    all
}

/// The pass with which a node would relay Bob's request.
fn bobs_pass(all: &mut Federation) -> Vec<u8> {
    let action = all.written(BOB, "door.open", &front());
    let relay = query::relay(&all.state, all.now_ms, &action).unwrap();
    relay.request.pass
}

fn is_listed(all: &mut Federation, pass: &[u8]) -> bool {
    all.wait(2_000);
    (list(all).phones.chunks(DIGEST_BYTES)).any(|it| it == pass_digest(pass))
}

#[test]
fn a_door_that_encrypts_takes_only_relayed_requests_of_those_on_its_list() {
    let mut all = private();
    assert_eq!(all.says(BOB, "door.open", &front()), query::NEEDS_RELAY);
    assert_ne!(all.says(ALICE, "door.open", &front()), query::NEEDS_RELAY);
    let pass = bobs_pass(&mut all);
    assert_eq!(PhonePass::decode(&*pass).unwrap().member_id, "bob");

    let changes: [fn(&mut Federation); 4] = [
        Federation::lock_bob,
        |all| all.does(OPERATOR, "door.set", rules(json!({}))),
        |all| {
            all.does(
                OPERATOR,
                "membership.end",
                json!({"member_id": "bob", "ban": true}),
            )
        },
        |all| all.does(OPERATOR, "door.set", rules(json!({"remove": true}))),
    ];
    for (number, change) in changes.into_iter().enumerate() {
        let mut all = private();
        assert!(is_listed(&mut all, &pass), "{number}");
        change(&mut all);
        assert!(!is_listed(&mut all, &pass), "{number}");
    }
}

#[test]
fn a_door_takes_requests_either_in_clear_or_relayed_so_that_none_counts_twice() {
    let mut all = private();
    let relay = json!({"machine_id": "front", "sealed": "00"});
    all.does(NODES[0], "machine.relay", relay.clone());
    // Its agent is replaced by one that reports no batches.
    all.wait(6 * crate::clubs::HOUR);
    beat(&mut all);
    all.does(BOB, "door.open", front());
    assert_eq!(all.says(NODES[0], "machine.relay", &relay), "machine.relay");
}

inventory::submit!(crate::released::growth::Samples(|| {
    let mut all = private();
    let relay = json!({"machine_id": "front", "sealed": "00"});
    let signed = vec![all.written(NODES[0], "machine.relay", &relay)];
    (all, signed)
}));
