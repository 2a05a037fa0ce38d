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

#[test]
fn nothing_keeps_the_board_and_the_old_address_from_being_told() {
    let mut all = with_treasurer();
    (6..20).for_each(|iban| all.save_details(BOB, "bob", details(1, iban)));
    all.enrol(
        "nina",
        json!({"terms": {"plan_id": "year"}, "details": details(1, 1)}),
    );
    all.wait(60_000);
    let to_olga = all.outbox().into_iter().find(|it| it.member_id == "olga");
    all.post();
    all.does(
        OPERATOR,
        "mail.bounce",
        json!({"mail_id": to_olga.unwrap().id}),
    );
    all.save_details(ALICE, "nina", details(1, 2));
    assert_eq!(all.announced(), ["nina: iban/nina", "olga: iban/nina"]);
    all.save_details(
        ALICE,
        "nina",
        merged(details(1, 2), json!({"has_mail": false})),
    );
    assert_eq!(
        all.announced(),
        ["nina: address/nina", "olga: address/nina"]
    );
}

#[test]
fn a_member_is_told_when_the_club_saves_details_that_the_ledger_cannot_compare() {
    let mut all = with_treasurer();
    all.save_details(
        BOB,
        "bob",
        merged(details(1, 1), json!({"iban_digest": ""})),
    );
    all.post();
    all.announced();
    all.save_details(ALICE, "bob", details(1, 2));
    assert_eq!(all.announced(), ["bob: saved/bob"]);
}

#[test]
fn a_guardian_whom_staff_have_entered_is_announced_and_goes_with_them() {
    let mut all = with_treasurer();
    let guardian = json!({"guardian_digest": "07".repeat(32)});
    all.save_details(ALICE, "bob", merged(details(1, 1), guardian));
    assert_eq!(all.announced(), ["bob: guardian/bob", "olga: guardian/bob"]);
    all.dismiss_alice();
    assert!(!gets_invoices(&all));
}

#[test]
fn an_invitation_ends_when_the_address_changes() {
    let mut all = club();
    all.enrol(
        "nina",
        json!({"terms": {"plan_id": "year"}, "details": details(1, 1)}),
    );
    let invitation = json!({"key": crate::sign_in::public(80), "site_id": "hall", "member_id": "nina",
        "roles": ["member"], "uses": 1, "expires_at_ms": all.now_ms + DAY});
    all.does(
        OPERATOR,
        "invitation.make",
        json!({"invitation": invitation}),
    );
    let is_open = |all: &Federation| {
        let all = crate::current_records::all(&all.state, &["invitation"], 10).into_iter();
        all.into_iter().any(|it| matches!(it.event, Some(Event::Invitation(it)) if !it.invitation.as_ref().unwrap().cancelled))
    };
    all.save_details(OPERATOR, "nina", details(1, 2));
    assert!(is_open(&all));
    all.save_details(OPERATOR, "nina", details(2, 2));
    assert!(!is_open(&all));
}

#[test]
fn the_address_of_somebody_who_is_enrolled_from_another_site_is_recorded_at_the_club() {
    let mut all = club();
    all.does(
        OPERATOR,
        "site.set",
        json!({"site": {"id": "attic", "name": "Attic"}}),
    );
    let member = json!({"id": "nina", "name": "Nina", "key": crate::sign_in::public(81), "roles": ["member"], "status": "Active"});
    all.does(
        OPERATOR,
        "member.set",
        json!({"member": member, "home_site_id": "attic"}),
    );
    all.appoint_alice("operator");
    assert_eq!(
        grant(&mut all, OPERATOR, "attic", "alice", &["operator"]),
        ""
    );
    let nina = json!({"member_id": "nina", "site_id": "hall", "terms": {"plan_id": "year"}, "details": details(1, 1)});
    all.does(ALICE, "membership.set", nina);
    all.dismiss_alice();
    assert_eq!(all.to_review(), [of("address", true)]);
}
