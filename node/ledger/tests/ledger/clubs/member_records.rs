//! History, duplicates, the waiting list, documents and requests for erasure.

use super::changes::{daily, of_bob};
use super::*;
use crate::{common::ALICE, sites::BOB};

fn statutes(asks_members: bool) -> Value {
    json!({"site_id": "hall", "id": "statutes", "title": "Statutes", "text": "Be kind.", "asks_members": asks_members})
}

fn acceptance(version: u32) -> Value {
    of_bob(json!({"documents": [{"id": "statutes", "version": version, "by_id": "alice"}]}))
}

fn merge(id: &str) -> Value {
    json!({"member_id": id, "into_member_id": "bob"})
}

/// Bob has a duplicate, Alice has applied, and the operator gets email.
fn club() -> Federation {
    let mut club = daily("month");
    club.enrol(
        "twin",
        json!({"terms": {"plan_id": "month", "groups": ["laser"]}, "details": sealed(&[0, 1])}),
    );
    club.does(
        OPERATOR,
        "person.set",
        json!({"member_id": "operator", "details": sealed(&[0, 1])}),
    );
    club.does(
        ALICE,
        "membership.apply",
        json!({"site_id": "hall", "plan_id": "month"}),
    );
    club.does(OPERATOR, "club.document", statutes(false));
    club
}

fn history(club: &Federation, id: &str) -> Vec<String> {
    let [all, _] = query::member_history(&club.state, &Default::default(), &id.into());
    all.iter()
        .rev()
        .map(|it| format!("{} {}", it.kind, it.by_id))
        .collect()
}

inventory::submit!(crate::released::growth::Samples(|| {
    let mut club = club();
    let actions = [
        (OPERATOR, "club.document", statutes(true)),
        (
            OPERATOR,
            "club.fields",
            json!({"site_id": "hall", "fields": [{"id": "a", "label": "A"}]}),
        ),
        (
            OPERATOR,
            "club.price",
            json!({"site_id": "hall", "plan_id": "month", "price": {"from_on": "2027-04-01"}}),
        ),
        (
            OPERATOR,
            "membership.change",
            of_bob(json!({"change": {"plan_id": "year"}})),
        ),
        (
            OPERATOR,
            "membership.pause",
            of_bob(json!({"pause": {"from_on": "2027-01-20", "to_on": "2027-02-20"}})),
        ),
        (OPERATOR, "membership.merge", merge("twin")),
        (
            OPERATOR,
            "membership.note",
            of_bob(json!({"text": "Hello"})),
        ),
        (OPERATOR, "membership.wait", json!({"member_id": "alice"})),
        (BOB, "membership.accept", acceptance(1)),
        (BOB, "person.ask_erasure", json!({})),
    ];
    let signed = actions.map(|(by, name, payload)| club.written(by, name, &payload));
    (club, signed.into())
}));

#[test]
fn a_merge_moves_a_payment_and_its_later_undoing_follows_it() {
    let mut club = club();
    let booking = json!({"id": "t1", "booked_on": "2027-01-15", "parts": [{"member_id": "twin", "amount": 2_000}]});
    club.does(
        OPERATOR,
        "bank.book",
        json!({"site_id": "hall", "booking": booking}),
    );
    club.does(OPERATOR, "membership.merge", merge("twin"));
    let bob = club.record("bob");
    assert_eq!(
        (bob.open.len(), bob.credit_amount, bob.groups().join(" ")),
        (0, 300, "laser".into())
    );
    assert_eq!(
        (club.charged("twin"), club.stands("twin")),
        (0, Standing::Left)
    );
    assert_eq!(
        history(&club, "bob"),
        ["joined operator", "joined operator", "merged operator"]
    );
    club.does(
        OPERATOR,
        "bank.undo",
        json!({"site_id": "hall", "booked_on": "2027-01-15", "transfer_id": "t1"}),
    );
    assert_eq!(
        (club.first().open_amount(), club.record("bob").credit_amount),
        (1_700, 0)
    );
    for id in ["twin", "bob", "operator", "nobody"] {
        assert_eq!(
            club.says(OPERATOR, "membership.merge", &merge(id)),
            "merge.entries",
            "{id}"
        );
    }
}

#[test]
fn the_board_hears_of_a_notice_and_of_a_due_erasure_which_reaches_history_and_duplicates() {
    let mut club = club();
    assert_eq!(club.emails("operator", MailKind::Application), 1);
    club.does(OPERATOR, "membership.merge", merge("twin"));
    club.transfer(1_700, false);
    club.does(BOB, "membership.end", of_bob(json!({})));
    club.does(BOB, "person.ask_erasure", json!({}));
    assert_eq!(club.emails("operator", MailKind::Board), 2);
    club.sleep_to("2027-02-01", 9);
    assert_eq!(
        history(&club, "bob")[3..],
        ["notice bob", "erasure-asked bob", "erasure-due "]
    );
    club.does(OPERATOR, "person.erase", of_bob(json!({})));
    club.wait(HOUR);
    assert!(history(&club, "bob").is_empty() && club.record("bob").erasure_asked_on.is_empty());
    assert_eq!(query::person(&club.state, &"twin".into()).details, None);
}

#[test]
fn history_names_who_changed_roles_details_and_status() {
    let mut club = club();
    club.does(
        OPERATOR,
        "site.grant",
        of_bob(json!({"site_id": "hall", "roles": ["member", "treasurer"]})),
    );
    assert_eq!(club.emails("bob", MailKind::Membership), 1);
    club.does(
        BOB,
        "person.set",
        of_bob(json!({"details": sealed(&[0, 1]), "changed": ["born_on"]})),
    );
    club.does(OPERATOR, "membership.end", of_bob(json!({"ban": true})));
    assert_eq!(
        history(&club, "bob")[1..],
        ["offices operator", "details bob", "banned operator"]
    );
}

#[test]
fn each_accepted_version_is_recorded_and_members_are_asked_again_once() {
    let mut club = club();
    club.does(BOB, "membership.accept", acceptance(1));
    club.does(OPERATOR, "club.document", statutes(true));
    assert_eq!(
        club.says(BOB, "membership.accept", &acceptance(1)),
        "club.document_changed"
    );
    assert_eq!(
        club.says(ALICE, "membership.accept", &acceptance(2)),
        "site.permission"
    );
    club.wait(HOUR);
    club.transfer(100, false);
    assert_eq!(club.emails("bob", MailKind::Documents), 1);
    club.does(OPERATOR, "membership.accept", acceptance(2));
    let accepted = club.record("bob").accepted;
    assert!(
        accepted
            .iter()
            .map(|it| (it.version, it.by_id.as_str()))
            .eq([(1, ""), (2, "operator")])
    );
}

#[test]
fn an_applicant_keeps_their_place_on_the_waiting_list_until_they_are_accepted() {
    let mut club = club();
    assert_eq!(
        club.says(OPERATOR, "membership.wait", &of_bob(json!({}))),
        "membership.waiting"
    );
    club.does(OPERATOR, "membership.wait", json!({"member_id": "alice"}));
    let place = club.record("alice").applied_ms;
    club.does(
        ALICE,
        "membership.apply",
        json!({"site_id": "hall", "plan_id": "year"}),
    );
    assert_eq!(
        (
            club.record("alice").is_waiting,
            club.record("alice").applied_ms
        ),
        (true, place)
    );
    club.enrol("alice", json!({"terms": {"plan_id": "year"}}));
    assert!(!club.record("alice").is_waiting);
}
