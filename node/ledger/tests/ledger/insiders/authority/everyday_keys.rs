//! Keys that staff or a custodian have issued, and what those keys have made.

use super::*;

#[test]
fn a_key_ends_with_its_issuers_say_over_the_member() {
    let cases: [(Step, [bool; 2]); 10] = [
        (|all| appoint(all, "operator"), [true, true]),
        (dismiss, [false, true]),
        // The former operator has entered the address that the link went to.
        (hand_over, [false, false]),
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
        let mut all = clubs();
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
    let mut all = clubs();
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
    let mut all = clubs();
    sign_in(&mut all, CASHIER, "pupa", TABLET);
    let id = all.makes(TABLET, "recovery.request", json!({"key": public(PHONE)}));
    all.does(TABLET, "key.revoke", json!({"key": public(TABLET)}));
    assert!(query::open_decision(&all.state, &id).is_some());
    dismiss(&mut all);
    assert_eq!(query::open_decision(&all.state, &id), None);
}

fn confirm_address(all: &mut Federation, id: &str) {
    let review = json!({"site_id": "south", "ids": [format!("address/{id}")]});
    all.does(MALLORY, "credential.review", review);
}

#[test]
fn staff_do_not_stay_in_through_an_address_that_their_key_has_entered() {
    for is_confirmed in [false, true] {
        let mut all = clubs();
        all.does(MALLORY, "membership.set", enrol("south", "nora"));
        sign_in(&mut all, CASHIER, "nora", TABLET);
        let details = json!({"member_id": "nora", "details": sealed(&[0])});
        all.does(TABLET, "person.set", details.clone());
        assert_eq!(sign_in(&mut all, DELTA, "nora", PHONE), "");
        match is_confirmed {
            true => confirm_address(&mut all, "nora"),
            false => assert_eq!(all.says(PHONE, "person.set", &details), "key.everyday"),
        }
        dismiss(&mut all);
        assert!(!works(&mut all, PHONE));
        assert_eq!(
            sign_in(&mut all, DELTA, "nora", 92).is_empty(),
            is_confirmed
        );
    }
}

/// Saves Pupa's details with the address that this number stands for.
fn save_address(all: &mut Federation, by: u8, action: &str, address: u8) {
    let digest = json!({"mail_digest": hex::encode([address; 32])});
    let details = json!({"member_id": "pupa", "details": merged(sealed(&[0]), digest)});
    match action {
        "person.set" => all.does(by, action, details),
        _ => all.does(by, action, merged(enrol("south", "pupa"), details)),
    }
}

#[test]
fn an_address_that_staff_have_changed_signs_in_only_while_they_have_their_role() {
    // Who saves which address after Pupa's own, and whether it outlasts the cashier's dismissal.
    let cases: [(&[(u8, u8)], bool); 6] = [
        (&[(CASHIER, 1)], true),
        (&[(CASHIER, 2)], false),
        (&[(CASHIER, 2), (CASHIER, 2)], false),
        (&[(CASHIER, 2), (MALLORY, 2)], false),
        (&[(CASHIER, 2), (MALLORY, 3)], true),
        (&[(CASHIER, 2), (PUPA, 2)], true),
    ];
    for (role, action) in [("treasurer", "person.set"), ("operator", "membership.set")] {
        for (saves, is_kept) in cases {
            let mut all = clubs();
            appoint(&mut all, role);
            save_address(&mut all, PUPA, "person.set", 1);
            save_address(&mut all, CASHIER, action, saves[0].1);
            assert_eq!(sign_in(&mut all, DELTA, "pupa", PHONE), "");
            for (by, address) in &saves[1..] {
                save_address(&mut all, *by, "person.set", *address);
            }
            assert_eq!(works(&mut all, PHONE), saves.last().unwrap().1 != 3);
            dismiss(&mut all);
            assert_eq!(works(&mut all, PHONE), saves[0].1 == 1, "{saves:?}");
            let rule = if is_kept { "" } else { "sign_in.unconfirmed" };
            assert_eq!(sign_in(&mut all, DELTA, "pupa", TABLET), rule, "{saves:?}");
            assert!(all.file("pupa").view.unwrap().person.unwrap().has_mail());
        }
    }
}

#[test]
fn whoever_confirms_an_address_vouches_for_it_from_then_on() {
    let mut all = clubs();
    appoint(&mut all, "treasurer");
    save_address(&mut all, CASHIER, "person.set", 2);
    dismiss(&mut all);
    assert!(all.file("pupa").view.unwrap().is_mail_unconfirmed);
    confirm_address(&mut all, "pupa");
    assert!(!all.file("pupa").view.unwrap().is_mail_unconfirmed);
    assert_eq!(sign_in(&mut all, DELTA, "pupa", PHONE), "");
    hand_over(&mut all);
    assert_eq!(all.waiting()[0].by_id, "mallory");
}

#[test]
fn the_address_of_a_new_member_outlasts_whoever_enrolled_them() {
    let mut all = clubs();
    appoint(&mut all, "operator");
    let details = json!({"details": sealed(&[0])});
    all.does(
        CASHIER,
        "membership.set",
        merged(enrol("south", "nora"), details),
    );
    dismiss(&mut all);
    assert_eq!(sign_in(&mut all, DELTA, "nora", PHONE), "");
}

#[test]
fn a_former_club_neither_signs_a_member_in_nor_changes_their_address() {
    let mut all = clubs();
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
    let cases = [
        ("everyday keys", true),
        ("everyday keys of a released member", false),
        ("everyday keys from a removed node", false),
    ];
    for (name, is_kept) in cases {
        let mut all = Federation::switched(name);
        assert_eq!(
            [TABLET, PHONE].map(|key| works(&mut all, key)),
            [false, is_kept]
        );
        all.does(MALLORY, "club.set", kept_by("south", &["node-0"]));
        assert!(!works(&mut all, PHONE));
    }
}

#[test]
fn an_address_from_a_former_club_signs_nobody_in_until_it_is_saved_again() {
    fn save(all: &mut Federation, by: u8) {
        all.does(
            by,
            "person.set",
            json!({"member_id": "pupa", "details": sealed(&[0])}),
        );
    }
    const STALE: &str = "sign_in.unconfirmed";
    let by_link: Step = |all| {
        sign_in(all, DELTA, "pupa", TABLET);
        save(all, TABLET);
    };
    let by_member: Step = |all| save(all, PUPA);
    let apply: Step = |all| {
        all.does(
            PUPA,
            "membership.apply",
            json!({"site_id": "hall", "plan_id": "full"}),
        );
        all.does(OPERATOR, "membership.set", enrol("hall", "pupa"));
    };
    let cases: [(&[Step], &str); 5] = [
        (&[release], STALE),
        (&[release, apply], STALE),
        (&[by_link, release], STALE),
        (&[by_member, release], ""),
        (&[release, |all| save(all, OPERATOR)], ""),
    ];
    for (steps, rule) in cases {
        let mut all = clubs();
        for step in steps {
            step(&mut all);
        }
        assert_eq!(sign_in(&mut all, DELTA, "pupa", PHONE), rule);
    }
    let mut all = Federation::switched("released member");
    assert_eq!(sign_in(&mut all, DELTA, "pupa", PHONE), STALE);
}

#[test]
fn the_address_in_an_application_counts_only_at_that_club() {
    let mut all = clubs();
    let request = json!({"member_id": "nora", "name": "Nora", "site_id": "south", "plan_id": "full", "details": sealed(&[0, 3])});
    all.does(DELTA, "membership.request", request);
    all.does(MALLORY, "membership.set", enrol("south", "nora"));
    assert_eq!(sign_in(&mut all, DELTA, "nora", TABLET), "");
    all.overrule(
        json!({"release": {"member_id": "nora", "site_id": "south", "home_site_id": "hall"}}),
    );
    assert_eq!(
        sign_in(&mut all, DELTA, "nora", PHONE),
        "sign_in.unconfirmed"
    );
}

#[test]
fn a_freeze_cancels_the_requests_that_a_thief_has_made() {
    let mut all = clubs();
    all.deposit(PUPA, 50_000);
    all.does(MALLORY, "tab.cash", cash("bob", 1_000));
    let before = all.balance("liability:tab:pupa");
    all.does_all(
        PUPA,
        "refund.request",
        std::iter::repeat_n(refund(1_000), 40),
    );
    all.does(
        PUPA,
        "tab.request_cash",
        json!({"from_member_id": "mallory", "sats": 1_000}),
    );
    sign_in(&mut all, DELTA, "pupa", PHONE);
    all.does(PHONE, "member.freeze", json!({}));
    all.wait(1);
    assert_eq!(all.balance("liability:tab:pupa"), before);
    let paid = merged(cash("pupa", 1_000), json!({"paid_out": true}));
    assert_eq!(all.says(MALLORY, "tab.cash", &paid), "tab.unasked");
}
