//! Keys that staff or a custodian have issued, and what those keys have made.

use super::*;

#[test]
fn a_key_ends_with_its_issuers_say_over_the_member() {
    let cases: [(Step, [bool; 2]); 10] = [
        (|all| appoint(all, "operator"), [true, true]),
        (dismiss, [false, true]),
        (hand_over, [false, true]),
        (
            |all| all.does(MALLORY, "member.suspend", json!({"member_id": "cashier"})),
            [false, true],
        ),
        (
            |all| {
                all.does(
                    MALLORY,
                    "site.grant",
                    roles("south", "pupa", &["treasurer"]),
                )
            },
            [false, true],
        ),
        (
            |all| all.does(MALLORY, "club.set", kept_by("south", &["node-0"])),
            [true, false],
        ),
        (remove_node, [true, false]),
        (release, [false, false]),
        (ban, [false, false]),
        (leave, [false, false]),
    ];
    for (case, (step, expected)) in cases.into_iter().enumerate() {
        let mut all = clubs(NEWEST);
        assert_eq!(sign_in(&mut all, CASHIER, "pupa", TABLET), "");
        assert_eq!(sign_in(&mut all, DELTA, "pupa", PHONE), "");
        step(&mut all);
        assert_eq!(
            [TABLET, PHONE].map(|key| works(&mut all, key)),
            expected,
            "{case}"
        );
        let listed = query::member(&all.state, &"pupa".into()).unwrap().keys;
        assert_eq!(
            listed.len(),
            expected.iter().filter(|it| **it).count(),
            "{case}"
        );
    }
}

#[test]
fn a_key_ends_within_the_block_and_does_not_come_back() {
    let mut all = clubs(NEWEST);
    sign_in(&mut all, CASHIER, "pupa", TABLET);
    let actions = [
        all.written(MALLORY, "site.grant", &roles("south", "cashier", &[])),
        all.written(TABLET, "presence.set", &json!({})),
    ];
    assert_eq!(
        all.block(&actions).remove(1).refusal.unwrap().rule,
        "key.issuer"
    );
    all.does(MALLORY, "site.grant", roles("south", "cashier", &["staff"]));
    all.accept_offers();
    assert!(!works(&mut all, TABLET));
}

#[test]
fn a_request_for_recovery_ends_even_if_its_key_has_revoked_itself() {
    let mut all = clubs(NEWEST);
    sign_in(&mut all, CASHIER, "pupa", TABLET);
    let id = all.makes(TABLET, "recovery.request", json!({"key": public(PHONE)}));
    all.does(TABLET, "key.revoke", json!({"key": public(TABLET)}));
    assert!(query::open_decision(&all.state, &id).is_some());
    dismiss(&mut all);
    assert_eq!(query::open_decision(&all.state, &id), None);
}

#[test]
fn staff_do_not_stay_in_through_an_address_that_their_key_has_entered() {
    for is_confirmed in [false, true] {
        let mut all = clubs(NEWEST);
        all.does(MALLORY, "membership.set", enrol("south", "nora"));
        sign_in(&mut all, CASHIER, "nora", TABLET);
        let details = json!({"member_id": "nora", "details": sealed(&[0])});
        all.does(TABLET, "person.set", details.clone());
        assert_eq!(sign_in(&mut all, DELTA, "nora", PHONE), "");
        all.does(
            if is_confirmed { MALLORY } else { PHONE },
            "person.set",
            details,
        );
        dismiss(&mut all);
        assert!(!works(&mut all, PHONE));
        assert_eq!(
            sign_in(&mut all, DELTA, "nora", 92).is_empty(),
            is_confirmed
        );
    }
}

#[test]
fn a_former_club_neither_signs_a_member_in_nor_changes_their_address() {
    let mut all = clubs(NEWEST);
    leave(&mut all);
    all.does(PUPA, "site.leave", json!({"site_id": "south"}));
    assert_eq!(
        sign_in(&mut all, CASHIER, "pupa", TABLET),
        "site.permission"
    );
    roles::invite(&mut all, OPERATOR, "hall", "");
    assert_eq!(crate::invitations::accept(&mut all, "pupa", PUPA), "");
    let details = json!({"member_id": "pupa", "details": sealed(&[0])});
    assert_eq!(
        [MALLORY, PUPA].map(|by| all.says(by, "person.set", &details)),
        ["person.moved", ""]
    );
}

#[test]
fn the_upgrade_keeps_only_keys_from_email_links_that_are_not_in_doubt() {
    let cases: [(Step, bool); 3] = [(|_| {}, true), (release, false), (remove_node, false)];
    for (step, is_kept) in cases {
        let mut all = clubs(2);
        sign_in(&mut all, CASHIER, "pupa", TABLET);
        sign_in(&mut all, DELTA, "pupa", PHONE);
        step(&mut all);
        assert!(works(&mut all, TABLET) && works(&mut all, PHONE));
        upgrade(&mut all);
        assert_eq!(
            [TABLET, PHONE].map(|key| works(&mut all, key)),
            [false, is_kept]
        );
        all.does(MALLORY, "club.set", kept_by("south", &["node-0"]));
        assert!(!works(&mut all, PHONE));
    }
}
