//! A doubtful credential cannot be passed through another one, to keep it off the club's list.

use super::*;
use crate::fobs::tap;
use crate::member_keys::add;
use crate::sign_in::passkeys::Passkey;
use devices::{THIEF, is_known, revoke};

#[test]
fn changing_an_address_again_by_email_hides_none_of_the_devices_behind_it() {
    for lost in [PHONE, THIEF] {
        let mut all = club();
        add(&mut all, BOB, "bob", PHONE, None).unwrap();
        all.save_details(PHONE, "bob", details(2, 1));
        for (number, seed) in [(3, THIEF), (4, TABLET)] {
            assert_eq!(all.issue(NODES[0], "bob", seed), "");
            all.save_details(seed, "bob", details(number, 1));
        }
        revoke(&mut all, BOB, lost);
        assert_eq!(all.to_review(), [of("address", true)]);
        assert!(!all.can_sign(TABLET));
    }
}

#[test]
fn an_address_stays_on_the_list_when_its_own_link_changes_it() {
    let mut all = club();
    all.appoint_alice("operator");
    let nina = json!({"member_id": "nina", "site_id": "hall", "terms": {"plan_id": "year"}, "details": details(1, 1)});
    all.does(ALICE, "membership.set", nina);
    all.dismiss_alice();
    assert_eq!(all.issue(NODES[0], "nina", PHONE), "");
    all.save_details(PHONE, "nina", details(2, 1));
    (0..31).for_each(|_| all.wait(DAY));
    assert_eq!(all.to_review(), [of("address", true)]);
}

#[test]
fn nobody_confirms_an_address_that_they_have_entered_with_a_staff_key() {
    let mut all = club();
    all.appoint_alice("operator");
    all.save_details(
        ALICE,
        "bob",
        merged(details(0, 1), json!({"has_mail": false})),
    );
    assert_eq!(all.issue(ALICE, "bob", PHONE), "");
    all.save_details(PHONE, "bob", details(2, 1));
    assert_eq!(all.review(ALICE, "address", false), "credential.own");
}

#[test]
fn whom_a_thief_has_appointed_reviews_nothing_and_a_further_role_hides_nothing() {
    let mut all = hall();
    add(&mut all, OPERATOR, "olga", PHONE, None).unwrap();
    assert_eq!(grant(&mut all, PHONE, "hall", "alice", &["operator"]), "");
    assert_eq!(
        grant(&mut all, OPERATOR, "hall", "alice", &["operator", "staff"]),
        ""
    );
    assert_eq!(give(&mut all, PHONE, "hall", "bob", 2), "");
    revoke(&mut all, OPERATOR, PHONE);
    assert_eq!(all.to_review(), [of("fob", true), of("role", false)]);
    assert_eq!(
        ["fob", "role"].map(|kind| all.review(ALICE, kind, false)),
        ["credential.own"; 2]
    );
}

#[test]
fn successors_confirm_each_others_roles_but_not_their_own() {
    let mut all = club();
    all.appoint_alice("operator");
    assert_eq!(
        grant(&mut all, ALICE, "hall", "bob", &["operator", "member"]),
        ""
    );
    assert_eq!(
        grant(&mut all, ALICE, "hall", "olga", &["operator", "treasurer"]),
        ""
    );
    all.dismiss_alice();
    assert_eq!(all.review(BOB, "role", false), "");
    assert_eq!(all.waiting()[0].member_id, "bob");
    assert_eq!(all.review(BOB, "role", false), "credential.own");
}

#[test]
fn a_frozen_phone_cannot_remove_the_device_that_has_frozen_it() {
    let mut all = club();
    let passkey = Passkey::new(1);
    add(&mut all, BOB, "bob", TABLET, None).unwrap();
    all.does(TABLET, "passkey.add", passkey.add());
    revoke(&mut all, TABLET, TABLET);
    all.does(NODES[0], "passkey.sign_in", passkey.sign_in(&all, PHONE));
    all.does(PHONE, "member.freeze", json!({}));
    all.does(BOB, "member.freeze", json!({}));
    all.wait(10);
    assert!(is_known(&all, PHONE));
}

#[test]
fn an_offer_and_what_it_has_given_go_with_the_lost_device() {
    for is_accepted in [false, true] {
        let mut all = club();
        add(&mut all, OPERATOR, "olga", PHONE, None).unwrap();
        let roles = json!({"site_id": "hall", "member_id": "otto", "roles": ["operator"]});
        let offer = all.makes(PHONE, "site.grant", roles);
        if is_accepted {
            assert_eq!(custody::accept(&mut all, OTTO, &offer), "");
        }
        revoke(&mut all, OPERATOR, PHONE);
        assert_eq!(custody::accept(&mut all, OTTO, &offer), "offer");
        assert_eq!(all.to_review().len(), usize::from(is_accepted));
    }
}

#[test]
fn a_fob_keeps_its_record_under_a_new_fob_key() {
    let mut all = hall();
    all.appoint_alice("staff");
    assert_eq!(give(&mut all, ALICE, "hall", "bob", 2), "");
    let rekey = |from, to| json!({"site_id": "hall", "changes": [{"before": hex::encode(tap(from).id()), "after": hex::encode(tap(to).id())}]});
    all.does(OPERATOR, "fob.rekey", rekey(2, 3));
    all.dismiss_alice();
    all.does(OPERATOR, "fob.rekey", rekey(3, 4));
    assert_eq!(all.to_review(), [of("fob", true)]);
    assert_eq!(all.review(OPERATOR, "fob", false), "");
    expect(&mut all, 4, Verdict::Open);

    add(&mut all, OPERATOR, "olga", PHONE, None).unwrap();
    all.does(PHONE, "fob.rekey", rekey(4, 5));
    revoke(&mut all, OPERATOR, PHONE);
    assert_eq!(all.waiting()[0].doubt(), Doubt::Device);
}

#[test]
fn an_api_key_ends_with_its_site() {
    let mut all = club();
    all.does(
        OPERATOR,
        "site.set",
        json!({"site": {"id": "attic", "name": "Attic"}}),
    );
    let key = json!({"site_id": "attic", "id": "all", "topics": ["vend."], "node": "node-0",
        "token_digest": "01".repeat(32), "curve_key": "02".repeat(32)});
    all.does(OPERATOR, "api_key.create", key);
    all.does(OPERATOR, "site.remove", json!({"site_id": "attic"}));
    assert_eq!(all.to_review(), []);
    assert_eq!(query::api_key_subscriptions(&all.state), []);
}
