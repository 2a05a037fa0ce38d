//! Email addresses: who has changed one, and who hears of it.

use dctrl_proto::v1::CredentialOrigin::{self, Email, Staff};

use super::*;
use crate::common::Key;

/// Bob has saved address 1, and Alice is the treasurer.
fn with_treasurer() -> Federation {
    let mut all = club();
    all.save_details(BOB, "bob", details(1, 1));
    all.reach_olga();
    all.appoint_alice("treasurer");
    all
}

fn link_gives(all: &mut Federation, seed: u8) -> CredentialOrigin {
    assert_eq!(all.issue(NODES[0], "bob", seed), "");
    query::member(&all.state, &"bob".into())
        .unwrap()
        .origin_of(&Key::new(seed).public())
}

fn gets_invoices(all: &Federation) -> bool {
    query::person(&all.state, &"bob".into()).gets(MailKind::Invoice)
}

#[test]
fn an_address_that_staff_have_changed_gives_staff_keys_until_somebody_else_confirms_it() {
    let mut all = with_treasurer();
    assert_eq!(link_gives(&mut all, PHONE), Email);
    all.save_details(ALICE, "bob", details(1, 1));
    assert_eq!((all.to_review(), all.announced()), (vec![], vec![]));

    all.save_details(ALICE, "bob", details(2, 1));
    assert!(
        !all.can_sign(PHONE),
        "the old address signs nobody in any more"
    );
    assert_eq!(all.announced(), ["bob: address/bob", "olga: address/bob"]);
    assert_eq!(link_gives(&mut all, TABLET), Staff);
    all.save_details(ALICE, "bob", details(2, 1));
    assert_eq!(link_gives(&mut all, 72), Staff);
    assert_eq!(all.review(OPERATOR, "address", false), "");
    assert_eq!(link_gives(&mut all, 73), Email);
}

#[test]
fn removing_an_address_first_or_enrolling_again_gains_nothing() {
    let mut all = with_treasurer();
    all.appoint_alice("operator");
    let enrol = |details| json!({"member_id": "bob", "site_id": "hall", "terms": {"plan_id": "year"}, "details": details});
    all.does(
        ALICE,
        "membership.set",
        enrol(merged(details(0, 1), json!({"has_mail": false}))),
    );
    all.does(ALICE, "membership.set", enrol(details(2, 1)));
    assert_eq!(link_gives(&mut all, PHONE), Staff);
    assert_eq!(all.review(ALICE, "address", false), "credential.own");
    all.save_details(BOB, "bob", details(2, 1));
    assert_eq!(
        (link_gives(&mut all, TABLET), all.to_review()),
        (Email, vec![])
    );
}

#[test]
fn an_address_gets_no_email_once_whoever_changed_it_is_dismissed() {
    let mut all = with_treasurer();
    all.save_details(ALICE, "bob", details(2, 1));
    link_gives(&mut all, PHONE);
    all.dismiss_alice();
    assert_eq!(all.to_review(), [of("address", true)]);
    assert!(!gets_invoices(&all) && !all.can_sign(PHONE));

    // Correcting his phone number does not bring it back.
    all.appoint_alice("treasurer");
    all.save_details(ALICE, "bob", details(2, 1));
    assert_eq!(all.review(OPERATOR, "address", true), "");
    all.save_details(ALICE, "bob", details(2, 1));
    assert!(!gets_invoices(&all));
    assert_eq!(all.issue(NODES[0], "bob", TABLET), "sign_in.unconfirmed");
    all.save_details(OPERATOR, "bob", details(3, 1));
    assert!(gets_invoices(&all));
}

#[test]
fn the_former_address_is_kept_until_it_has_been_told_whatever_follows() {
    let mut all = with_treasurer();
    let version = query::person(&all.state, &"bob".into()).version;
    for number in 2..40 {
        all.save_details(
            ALICE,
            "bob",
            merged(
                details(number, number),
                json!({"has_mail": number % 2 == 0}),
            ),
        );
    }
    all.wait(60_000);
    assert_eq!(all.outbox()[0].former_version, version);
    assert_eq!(
        query::person(&all.state, &"bob".into()).earlier[0].version,
        version
    );
    assert_eq!(all.announced()[0], "bob: address-and-iban/bob");
    assert_eq!(query::person(&all.state, &"bob".into()).earlier, []);
}

#[test]
fn a_guardians_key_ends_when_the_child_is_18() {
    let mut all = club();
    all.wait(1);
    let link = json!({"member_id": "bob", "key": crate::sign_in::public(PHONE), "requested_ms": all.now_ms, "until_ms": all.now_ms + HOUR});
    all.does(NODES[0], "key.issue", link);
    assert!(all.can_sign(PHONE));
    all.wait(HOUR);
    assert!(!all.can_sign(PHONE));
}

#[test]
fn an_address_that_staff_changed_before_the_upgrade_is_listed_and_its_keys_are_staff_keys() {
    let mut all = crate::sites::two_sites_with(|it| it.rules = 3);
    all.announce();
    all.set_club(json!({}));
    all.enrol(
        "bob",
        json!({"terms": {"plan_id": "year"}, "details": details(1, 1)}),
    );
    all.appoint_alice("treasurer");
    all.save_details(ALICE, "bob", details(2, 1));
    assert_eq!(link_gives(&mut all, PHONE), Email);
    all.upgrade_to(4);
    (0..3).for_each(|_| all.wait(10));
    assert_eq!(all.to_review(), [of("address", false)]);
    assert_eq!(
        query::member(&all.state, &"bob".into())
            .unwrap()
            .origin_of(&Key::new(PHONE).public()),
        Staff
    );
    all.dismiss_alice();
    assert_eq!(all.issue(NODES[0], "bob", TABLET), "sign_in.unconfirmed");
    (0..31).for_each(|_| all.wait(DAY));
    assert!(!gets_invoices(&all));
}
