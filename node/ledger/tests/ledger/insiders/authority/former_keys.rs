//! Bob has used a key and revoked it.

use super::*;
use crate::common::nodes::{self, ECHO};
use crate::member_keys::add;

fn revoked() -> Federation {
    let mut all = clubs();
    add(&mut all, BOB, "bob", PHONE, None).unwrap();
    all.does(PHONE, "token.revoke", json!({"id": "private"}));
    all.does(BOB, "key.revoke", json!({"key": public(PHONE)}));
    all
}

#[test]
fn nobody_else_registers_it_in_any_way() {
    for mut all in [revoked(), Federation::switched("revoked key")] {
        let (key, expiry) = (public(PHONE), all.now_ms + DAY_MS);
        let for_pupa = json!({"member_id": "pupa", "key": key});
        let decision =
            |kind: &str| json!({"decision": {"kind": {kind: for_pupa}, "expires_at_ms": expiry}});
        for (by, name, payload) in [
            (MALLORY, "member.set", member("eve", PHONE, "member")),
            (CASHIER, "key.issue", for_pupa.clone()),
            (PUPA, "recovery.request", json!({"key": key})),
            (MALLORY, "decision.propose", decision("member")),
            (MALLORY, "decision.propose", decision("recovery")),
            (
                MALLORY,
                "machine.reset",
                json!({"machine_id": "m1", "key": key}),
            ),
            (
                MALLORY,
                "machine.set",
                json!({"machine": {"id": "m9", "site": "south", "key": key, "curve_key": key}}),
            ),
            (
                MALLORY,
                "invitation.make",
                json!({"invitation": {"key": key, "uses": 1, "expires_at_ms": expiry}}),
            ),
            (
                DELTA,
                "membership.request",
                json!({"member_id": "eve", "name": "Eve", "site_id": "south", "plan_id": "full", "key": key}),
            ),
        ] {
            assert_eq!(all.says(by, name, &payload), "key.former", "{name}");
        }
        assert_eq!(
            add(&mut all, PUPA, "pupa", PHONE, None).unwrap_err().rule,
            "key.former"
        );
        roles::invite(&mut all, MALLORY, "south", "");
        assert_eq!(
            crate::invitations::accept(&mut all, "eve", PHONE),
            "key.former"
        );
    }
}

#[test]
fn its_owner_can_add_it_again() {
    add(&mut revoked(), BOB, "bob", PHONE, None).unwrap();
}

#[test]
fn whoever_took_it_on_version_2_gets_no_receipts_by_making_it_their_main_key() {
    let sees = |all: &Federation| {
        let data = dctrl_ledger::personal::signed_by(&all.state, &"pupa".into(), "", 100).unwrap();
        data.receipts.iter().any(|one| one.subject == "private")
    };
    let mut all = Federation::switched("revoked key taken over");
    assert!(!sees(&all));
    all.does(PUPA, "key.revoke", json!({"key": public(PUPA)}));
    assert!(!sees(&all));
}

#[test]
fn nobody_makes_a_proposal_void_by_registering_its_key_first() {
    let mut all = clubs();
    let proposal = all.propose(OPERATOR, nodes::add(ECHO)).unwrap();
    let kind = json!({"member": {"member_id": "mallory", "key": public(TABLET)}});
    let decision = json!({"decision": {"kind": kind, "expires_at_ms": all.now_ms + DAY_MS}});
    let id = all.makes(OPERATOR, "decision.propose", decision);
    for key in [ECHO, TABLET] {
        assert_eq!(
            all.says(PUPA, "recovery.request", &json!({"key": public(key)})),
            "key.former"
        );
        assert_eq!(
            all.says(MALLORY, "member.set", &member("eve", key, "member")),
            "key.former"
        );
    }
    let curve_key = hex::encode(nodes::row(ECHO).curve_key);
    let machine =
        json!({"id": "m9", "site": "south", "key": public(PHONE), "curve_key": curve_key});
    assert_eq!(
        all.says(MALLORY, "machine.set", &json!({"machine": machine})),
        "machine.key"
    );

    all.does(OTTO, "decision.approve", json!({"decision_id": id}));
    assert!(works(&mut all, TABLET));
    for seed in &NODES[..3] {
        all.approve(*seed, &proposal).unwrap();
    }
    assert_eq!(all.standbys(), [nodes::row(ECHO).name]);
}
