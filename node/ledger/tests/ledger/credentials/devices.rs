//! What a stolen device takes with it when it is revoked.

use super::*;
use crate::common::Key;
use crate::member_keys::add;
use crate::sign_in::passkeys::Passkey;
use crate::sign_in::public;

pub(super) const THIEF: u8 = 72;

pub(super) fn revoke(all: &mut Federation, by: u8, key: u8) {
    all.does(by, "key.revoke", json!({"key": public(key)}));
    all.wait(10);
}

pub(super) fn is_known(all: &Federation, seed: u8) -> bool {
    query::caller(&all.state, &Key::new(seed).public()).is_ok()
}

#[test]
fn the_keys_and_passkeys_that_a_thief_has_added_go_with_the_stolen_phone() {
    for signs_out in [false, true] {
        let mut all = club();
        add(&mut all, BOB, "bob", PHONE, None).unwrap();
        add(&mut all, PHONE, "bob", TABLET, None).unwrap();
        let passkey = Passkey::new(1);
        all.does(TABLET, "passkey.add", passkey.add());
        all.does(NODES[0], "passkey.sign_in", passkey.sign_in(&all, THIEF));
        if signs_out {
            revoke(&mut all, TABLET, TABLET);
        }
        revoke(&mut all, BOB, PHONE);
        assert_eq!(query::member(&all.state, &"bob".into()).unwrap().keys, []);
    }
}

#[test]
fn a_member_keeps_old_devices_and_those_that_the_revoking_one_came_from() {
    let mut all = club();
    add(&mut all, BOB, "bob", TABLET, None).unwrap();
    (0..31).for_each(|_| all.wait(DAY));
    let passkey = Passkey::new(1);
    all.does(BOB, "passkey.add", passkey.add());
    all.does(NODES[0], "passkey.sign_in", passkey.sign_in(&all, PHONE));
    add(&mut all, BOB, "bob", THIEF, None).unwrap();
    revoke(&mut all, PHONE, BOB);
    assert_eq!(
        [TABLET, PHONE, THIEF].map(|it| is_known(&all, it)),
        [true, true, false]
    );
    all.does(NODES[0], "passkey.sign_in", passkey.sign_in(&all, 73));
}

#[test]
fn a_device_that_signs_out_takes_nothing_with_it() {
    let mut all = hall();
    add(&mut all, OPERATOR, "olga", PHONE, None).unwrap();
    add(&mut all, PHONE, "olga", TABLET, None).unwrap();
    assert_eq!(give(&mut all, PHONE, "hall", "bob", 2), "");
    revoke(&mut all, PHONE, PHONE);
    assert!(is_known(&all, TABLET));
    assert_eq!(all.to_review(), []);
}

#[test]
fn what_a_thief_makes_on_an_operators_phone_stops_when_that_is_revoked() {
    let mut all = hall();
    add(&mut all, OPERATOR, "olga", PHONE, None).unwrap();
    add(&mut all, PHONE, "olga", THIEF, None).unwrap();
    let key = json!({"site_id": "hall", "id": "all", "topics": ["membership"], "node": "node-0",
        "token_digest": "01".repeat(32), "curve_key": "02".repeat(32)});
    all.does(THIEF, "api_key.create", key);
    let app = json!({"name": "Wiki", "redirect_urls": ["https://wiki.example.org/login"]});
    all.does(
        PHONE,
        "sso.app",
        json!({"site_id": "hall", "settings": app, "secret_digest": "03".repeat(32)}),
    );
    assert_eq!(give(&mut all, PHONE, "hall", "bob", 2), "");
    assert_eq!(all.issue(PHONE, "bob", TABLET), "");
    revoke(&mut all, OPERATOR, PHONE);

    assert_eq!(
        all.to_review(),
        [
            of("api-key", true),
            of("application", true),
            of("fob", true)
        ]
    );
    assert!(all.waiting().iter().all(|it| it.doubt() == Doubt::Device));
    assert!(!all.can_sign(TABLET));
    expect(&mut all, 1, Verdict::Open);
    expect(&mut all, 2, Verdict::Revoked);
    assert_eq!(query::api_key_subscriptions(&all.state), []);
    assert_eq!(all.review(OPERATOR, "api-key", false), "");
    assert_eq!(query::api_key_subscriptions(&all.state).len(), 1);
    assert_eq!(
        ["application", "fob"].map(|kind| all.review(OPERATOR, kind, true)),
        ["", ""]
    );
    assert_eq!(all.to_review(), []);
}

#[test]
fn a_thiefs_address_and_calendar_end_with_the_phone() {
    let mut all = club();
    all.does(
        OPERATOR,
        "calendar.allow",
        json!({"site_id": "hall", "is_on": true}),
    );
    add(&mut all, BOB, "bob", PHONE, None).unwrap();
    all.does(
        PHONE,
        "calendar.set",
        json!({"site_id": "hall", "token_digest": "01".repeat(32)}),
    );
    all.save_details(PHONE, "bob", details(2, 1));
    all.save_details(PHONE, "bob", details(2, 1));
    assert_eq!(all.issue(NODES[0], "bob", THIEF), "");
    revoke(&mut all, BOB, PHONE);
    assert!(query::calendar(&all.state, &"bob".into(), &[1; 32]).is_none());
    assert!(!all.can_sign(THIEF));
    assert_eq!(all.issue(NODES[0], "bob", 73), "sign_in.unconfirmed");
    all.save_details(BOB, "bob", details(1, 1));
    assert_eq!(all.issue(NODES[0], "bob", 73), "");
}
