//! Each site has its own fob key, and each machine its own secret for PINs.

use dctrl_ledger::StateRead;
use dctrl_proto::fob::{PinSecret, Tap, WRONG_PIN};
use dctrl_proto::v1::{SignedAction, Verdict};
use serde_json::{Value, json};

use crate::clubs::merged;
use crate::common::{Federation, Key, OPERATOR};
use crate::fobs::{buy_with, hall, id, sums, tap};
use crate::sites::{BOB, OTTO, grant, machine};

const GATE: u8 = 91;

/// A fob as the yard's readers know it.
fn at_the_yard(number: u128) -> Tap {
    Tap::new(&[8; 32], number)
}

/// Bob has fob 1 from the hall, and is a member of the yard too, which has a gate.
fn with_gate() -> Federation {
    add_gate(hall())
}

fn add_gate(mut all: Federation) -> Federation {
    all.does(BOB, "fob.set", sums(1, 0));
    all.does(OTTO, "machine.set", machine("gate", GATE, "yard"));
    all.does(
        OTTO,
        "door.set",
        json!({"machine_id": "gate", "name": "Gate", "roles": ["member"]}),
    );
    assert_eq!(grant(&mut all, OTTO, "yard", "bob", &["member"]), "");
    all
}

/// Holds a fob to the gate, which reports what it did.
fn hold(all: &mut Federation, fob: &Tap) -> Verdict {
    let verdict = crate::doors::reason(all, "gate", fob.id());
    let passage = json!({"fob_id": hex::encode(fob.id()), "verdict": format!("{verdict:?}")});
    all.report("gate", GATE, passage);
    verdict
}

fn allow() -> Value {
    merged(id(1), json!({"machine_id": "gate"}))
}

/// A state, and one of each action that it would accept about fob keys, site accounts and
/// signing in.
fn fob_key_actions() -> (Federation, Vec<SignedAction>) {
    let (all, on_accounts) = crate::accounts::fridge::account_actions();
    let mut all = add_gate(all);
    let for_signing_in = crate::sign_in::sign_in_actions(&mut all);
    hold(&mut all, &at_the_yard(1));
    let change = json!({"before": hex::encode(tap(1).id()), "after": hex::encode(tap(2).id())});
    let actions = [
        all.written(BOB, "fob.allow", &allow()),
        all.written(
            OPERATOR,
            "fob.rekey",
            &json!({"site_id": "hall", "changes": [change]}),
        ),
    ];
    let actions = [&actions[..], &on_accounts, &for_signing_in].concat();
    (all, actions)
}

inventory::submit!(crate::released::growth::Samples(fob_key_actions));

#[test]
fn a_fob_works_at_another_site_once_its_member_allows_it_and_until_it_is_blocked() {
    let mut all = with_gate();
    assert_eq!(all.says(BOB, "fob.allow", &allow()), "fob.unread");
    assert_eq!(hold(&mut all, &at_the_yard(1)), Verdict::Unknown);
    assert_eq!(all.says(OTTO, "fob.allow", &allow()), "fob");
    all.does(BOB, "fob.allow", allow());
    assert_eq!(hold(&mut all, &at_the_yard(1)), Verdict::Open);
    // What the yard knows of the fob is worth nothing at the hall.
    assert_ne!(buy_with(&mut all, &at_the_yard(1), None, None), "");
    all.does(BOB, "fob.revoke", id(1));
    assert_eq!(hold(&mut all, &at_the_yard(1)), Verdict::Revoked);
}

#[test]
fn a_fob_that_a_thief_may_have_allowed_ends_with_a_freeze_or_a_recovery() {
    const DAY_MS: u64 = 86_400_000;
    let freeze: fn(&mut Federation) = |all| all.does(BOB, "member.freeze", json!({}));
    let recover: fn(&mut Federation) = |all| {
        let kind =
            json!({"recovery": {"member_id": "bob", "key": hex::encode(Key::new(99).public())}});
        let decision = json!({"kind": kind, "expires_at_ms": all.now_ms + 2 * DAY_MS});
        let id = all.makes(OPERATOR, "decision.propose", json!({"decision": decision}));
        all.does(OTTO, "decision.approve", json!({"decision_id": id}));
        all.wait(DAY_MS + 1);
    };
    for (days, act, is_blocked) in [(2, freeze, true), (2, recover, true), (31, freeze, false)] {
        let mut all = with_gate();
        hold(&mut all, &at_the_yard(7));
        all.does(BOB, "fob.allow", allow());
        all.wait(days * DAY_MS);
        act(&mut all);
        assert_eq!(
            hold(&mut all, &at_the_yard(7)) == Verdict::Revoked,
            is_blocked
        );
        assert_ne!(hold(&mut all, &tap(1)), Verdict::Revoked);
    }
}

#[test]
fn a_member_cannot_allow_the_fob_of_somebody_who_was_there_at_the_same_time() {
    let mut all = with_gate();
    hold(&mut all, &at_the_yard(2));
    hold(&mut all, &at_the_yard(1));
    assert_eq!(all.says(BOB, "fob.allow", &allow()), "fob.ambiguous");
    all.wait(3 * 60_000);
    assert_eq!(all.says(BOB, "fob.allow", &allow()), "fob.unread");
}

#[test]
fn after_a_site_has_changed_its_key_the_old_one_knows_none_of_its_fobs() {
    let mut all = hall();
    all.does(BOB, "fob.set", sums(2, 0));
    assert_eq!(buy_with(&mut all, &tap(1), None, None), "");
    let (old, new) = (tap(1).id(), Tap::rekeyed(&[9; 32], &tap(1).id()));
    let rekey = |site| json!({"site_id": site, "changes": [{"before": hex::encode(&old), "after": hex::encode(new.id())}]});
    assert_eq!(
        all.says(OTTO, "fob.rekey", &rekey("hall")),
        "site.permission"
    );
    assert_eq!(all.says(OTTO, "fob.rekey", &rekey("yard")), "fob");
    all.does(OPERATOR, "fob.rekey", rekey("hall"));
    assert_eq!(buy_with(&mut all, &tap(1), None, None), "fob");
    // It keeps its limit, and what it has spent today.
    assert_eq!(
        [(); 2].map(|()| buy_with(&mut all, &new, None, None)),
        ["", "fob.day"]
    );
}

#[test]
fn the_fob_key_and_the_ledger_are_not_enough_to_test_a_pin() {
    let mut all = hall();
    let (own, other) = (PinSecret::new(&[1; 32]), PinSecret::new(&[2; 32]));
    all.does(BOB, "fob.set", sums(0, 5));
    assert_eq!(buy_with(&mut all, &tap(1), Some("1234"), Some(&own)), "");
    let is_stored = |all: &Federation, secret| {
        let key = tap(1).pay(&all.cluster, "", Some("1234"), secret).pin_key;
        all.state
            .scan(b"fob", None, usize::MAX)
            .iter()
            .any(|(_, value)| value.starts_with(&key))
    };
    assert_eq!(
        [Some(&own), Some(&other), None].map(|secret| is_stored(&all, secret)),
        [true, false, false]
    );
    for (pin, secret, end) in [
        ("1234", Some(&other), "fob.pin_machine"),
        ("1234", None, "fob.pin_machine"),
        ("1235", Some(&own), WRONG_PIN),
        ("1234", Some(&own), ""),
    ] {
        assert_eq!(buy_with(&mut all, &tap(1), Some(pin), secret), end);
    }
}

#[test]
fn nobody_can_take_a_members_fob_and_leave_them_another() {
    let mut all = with_gate();
    hold(&mut all, &at_the_yard(1));
    let taken =
        json!({"site_id": "yard", "member_id": "otto", "fob_id": hex::encode(at_the_yard(1).id())});
    all.does(OTTO, "fob.add", taken);
    assert_eq!(all.says(BOB, "fob.allow", &allow()), "fob.unread");
    hold(&mut all, &at_the_yard(2));
    assert_eq!(all.says(BOB, "fob.allow", &allow()), "fob.ambiguous");
}
