//! Bob has lost the device with his main key, and has signed in on his phone by email.

use super::passkeys::Passkey;
use super::*;

const DAY: u64 = 24 * HOUR;
const FROZEN: &str = "member.frozen";

fn signed_in() -> Federation {
    let mut all = club();
    crate::tabs::cash(&mut all, "bob", 5_000).unwrap();
    assert_eq!(all.issue(NODES[0], "bob", PHONE), "");
    all.post();
    all
}

fn frozen() -> Federation {
    let mut all = signed_in();
    all.does(PHONE, "member.freeze", json!({}));
    all
}

/// He has asked for full rights on the tablet, and the lost device has objected.
fn disputed() -> (Federation, Value) {
    let mut all = signed_in();
    let id = all.makes(PHONE, "recovery.request", json!({"key": public(TABLET)}));
    let decision = json!({"decision_id": id});
    all.does(OPERATOR, "decision.approve", decision.clone());
    all.does(BOB, "decision.withdraw", decision.clone());
    assert_eq!(all.pay_dues(BOB, 1), FROZEN);
    (all, decision)
}

inventory::submit!(crate::released::growth::Samples(|| {
    let mut all = frozen();
    let signed =
        ["member.freeze", "member.unfreeze"].map(|name| all.written(PHONE, name, &json!({})));
    (all, signed.into())
}));

#[test]
fn a_frozen_device_neither_spends_nor_changes_the_account() {
    let mut all = frozen();
    assert_eq!(all.post(), [MailKind::Freeze]);
    all.set_terms(json!({}));
    for (name, payload) in [
        ("tab.transfer", json!({})),
        ("refund.request", json!({})),
        ("dues.pay", json!({"sats": 1})),
        ("passkey.add", Passkey::new(1).add()),
        ("key.add", json!({})),
        ("fob.set", json!({})),
        ("person.set", json!({})),
        ("membership.end", json!({})),
        ("member.leave", json!({})),
    ] {
        let example =
            serde_json::from_str(dctrl_proto::action::find(name).unwrap().example).unwrap();
        assert_eq!(
            all.says(BOB, name, &crate::clubs::merged(example, payload)),
            FROZEN,
            "{name}"
        );
    }
    // The thief can read Bob's email, too.
    assert_eq!(all.issue(NODES[0], "bob", TABLET), "");
    assert_eq!(
        [TABLET, PHONE].map(|key| all.pay_dues(key, 1)),
        [FROZEN, ""]
    );
    all.does(PHONE, "member.unfreeze", json!({}));
    assert_eq!(all.pay_dues(BOB, 1), "");
}

#[test]
fn a_thief_gains_nothing_by_freezing_too_or_by_revoking_the_key() {
    let mut all = frozen();
    all.does(BOB, "member.freeze", json!({}));
    assert_eq!([BOB, PHONE].map(|key| all.pay_dues(key, 1)), [FROZEN; 2]);
    all.does(BOB, "key.revoke", json!({"key": public(PHONE)}));
    for name in ["member.freeze", "member.unfreeze", "member.unfreeze"] {
        all.does(BOB, name, json!({}));
        assert_eq!(all.pay_dues(BOB, 1), FROZEN);
    }
}

#[test]
fn a_frozen_device_cannot_revoke_one_with_full_rights() {
    let mut all = signed_in();
    add(&mut all, BOB, "bob", TABLET, None).unwrap();
    all.does(TABLET, "member.freeze", json!({}));
    assert_eq!(
        all.says(BOB, "key.revoke", &json!({"key": public(TABLET)})),
        FROZEN
    );
    all.does(TABLET, "key.revoke", json!({"key": public(BOB)}));
}

#[test]
fn a_club_cannot_keep_a_member_frozen() {
    let mut all = frozen();
    all.does(BOB, "member.unfreeze", json!({}));
    assert_eq!(all.post(), [MailKind::Freeze; 2]);
    all.wait(13 * DAY);
    all.does(PHONE, "member.freeze", json!({}));
    all.does(BOB, "everyday.set", json!({"disabled": true}));
    all.does(BOB, "member.unfreeze", json!({}));
    all.wait(13 * DAY);
    assert_eq!(all.pay_dues(BOB, 1), FROZEN);
    all.wait(DAY);
    assert_eq!(all.pay_dues(BOB, 1), "");
}

#[test]
fn a_passkey_gets_a_new_or_a_frozen_device_out_at_once() {
    for device in [TABLET, BOB] {
        let (mut all, passkey) = (signed_in(), Passkey::new(1));
        all.does(BOB, "passkey.add", passkey.add());
        all.does(PHONE, "member.freeze", json!({}));
        all.does(NODES[0], "passkey.sign_in", passkey.sign_in(&all, device));
        all.does(device, "member.unfreeze", json!({}));
        assert_eq!(all.pay_dues(BOB, 1), "");
    }
}

#[test]
fn the_lost_device_can_restart_a_recovery_once_but_not_cancel_it() {
    let (mut all, decision) = disputed();
    all.does(OTTO, "decision.approve", decision.clone());
    all.wait(2 * DAY);
    assert!(!all.can_sign(TABLET));
    all.does(OPERATOR, "decision.approve", decision.clone());
    assert_eq!(
        all.says(BOB, "decision.withdraw", &decision),
        "recovery.disputed"
    );
    all.wait(DAY);
    assert_eq!(all.pay_dues(TABLET, 1), "");
}

#[test]
fn declining_an_impostors_request_ends_the_freeze() {
    let (mut all, decision) = disputed();
    all.does(OPERATOR, "decision.withdraw", decision);
    assert_eq!(all.pay_dues(BOB, 1), "");
}
