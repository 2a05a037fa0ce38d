//! A club takes in members whom it has brought from another federation.

use dctrl_ledger::query;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{DuesState, Membership, SignedAction, Standing};
use serde_json::{Value, json};

use super::{club, club_with, merged};
use crate::common::{ALICE, Federation, OPERATOR};
use crate::sites::OTTO;

const IMPORT: &str = "membership.import";

/// An active member of the hall who has been billed until the end of 2027.
pub(crate) fn imported(id: &str) -> Value {
    json!({
        "membership": {
            "member_id": id, "site_id": "hall", "terms": {"plan_id": "year"},
            "joined_on": "2019-05-01", "billed_from": "2028-01-01",
        },
        "standing": "Active", "reference_number": 17, "invoices": 9,
    })
}

/// An import that [`club`] would accept.
pub(crate) fn import_action(club: &mut Federation) -> SignedAction {
    club.written(OPERATOR, IMPORT, &in_arrears("carol"))
}

fn invoice(count: u32, stage: &str, amount: u64) -> Value {
    json!({
        "count": count, "plan_id": "year", "from_on": "2027-01-01", "to_on": "2027-12-31",
        "due_on": "2026-12-20", "pay_by": "2026-12-20", "lock_on": "2026-12-30",
        "amount": amount, "stage": stage,
    })
}

fn in_arrears(id: &str) -> Value {
    merged(imported(id), json!({"open": [invoice(7, "Locked", 4_000)]}))
}

fn euro_club() -> Federation {
    club_with(
        json!({"currency": "EUR", "decimals": 2}),
        json!({"plan_id": "year"}),
    )
}

fn with_reference(id: &str, number: u32) -> Value {
    merged(imported(id), json!({"reference_number": number}))
}

fn is_only_a_guest(club: &Federation, id: &str) -> bool {
    let rows = club.emitted.iter().filter_map(|body| match &body.event {
        Some(Event::Role(changed)) => changed.member.as_ref(),
        _ => None,
    });
    rows.rev().find(|row| row.member_id == id).unwrap().roles == ["guest"]
}

#[test]
fn an_import_keeps_the_reference_the_invoice_ids_the_open_amounts_and_the_lock() {
    for mut club in [club(), euro_club()] {
        club.does(OPERATOR, IMPORT, in_arrears("carol"));
        let before = Membership {
            number: 17,
            ..Membership::default()
        };
        let (carol, file) = (club.record("carol"), club.file("carol"));
        assert_eq!(carol.reference(), before.reference());
        assert_eq!(carol.top_up_reference(), before.top_up_reference());
        assert_eq!(
            (carol.standing(), &*carol.joined_on),
            (Standing::Locked, "2019-05-01")
        );
        let [open] = &file.invoices[..] else {
            panic!("{:?}", file.invoices)
        };
        assert_eq!((&*open.id, open.open_amount()), ("carol.0007", 4_000));
        let next = file.upcoming.unwrap();
        assert_eq!((&*next.id, &*next.from_on), ("carol.0010", "2028-01-01"));

        let transfer = json!({"member_id": "carol", "amount": 4_000, "id": "t1"});
        club.does(OPERATOR, "dues.transfer", transfer);
        assert_eq!(club.stands("carol"), Standing::Active);
    }
}

#[test]
fn imported_credit_pays_the_next_invoice() {
    let with_credit = merged(imported("carol"), json!({"credit_amount": 13_000}));
    assert_eq!(
        club().says(OPERATOR, IMPORT, &with_credit),
        IMPORT,
        "not in bitcoin"
    );
    let mut club = euro_club();
    club.does(OPERATOR, IMPORT, with_credit);
    assert_eq!(club.record("carol").credit_amount, 13_000);
    club.sleep_to("2027-12-23", 9);
    club.now_ms += super::HOUR - 10_000;
    club.prices();
    club.wait(20_000);
    assert_eq!(club.file("carol").invoices[0].state(), DuesState::Paid);
    assert_eq!(club.record("carol").credit_amount, 1_000);
}

#[test]
fn a_family_stays_together_and_nobody_is_made_to_pay_for_another_clubs_member() {
    let mut club = club();
    let mut child = with_reference("dave", 18);
    child["membership"]["terms"] = json!({"payer_id": "carol"});
    assert_eq!(club.says(OPERATOR, IMPORT, &child), "membership.payer");
    club.does(OPERATOR, IMPORT, in_arrears("carol"));
    club.does(OPERATOR, IMPORT, child.clone());
    assert_eq!(club.record("carol").family, ["dave"]);
    assert_eq!(club.stands("dave"), Standing::Locked);

    let yard = merged(super::rules(), json!({"site_id": "yard"}));
    club.does(OTTO, "club.set", json!({"club": yard}));
    child["membership"]["member_id"] = json!("erin");
    child["membership"]["site_id"] = json!("yard");
    assert_eq!(club.says(OTTO, IMPORT, &child), "membership.payer");
}

#[test]
fn an_imported_notice_ends_the_membership_on_its_day() {
    let mut club = club();
    for (id, number, last_on) in [("carol", 17, "2027-03-31"), ("dave", 18, "2026-12-31")] {
        let notice = json!({"last_on": last_on, "own_notice": true});
        club.does(OPERATOR, IMPORT, merged(with_reference(id, number), notice));
    }
    assert_eq!(club.stands("dave"), Standing::Left);
    assert!(is_only_a_guest(&club, "dave"));
    club.sleep_to("2027-03-31", 12);
    assert_eq!(club.stands("carol"), Standing::Active);
    club.sleep_to("2027-04-01", 12);
    assert_eq!(club.stands("carol"), Standing::Left);
    assert!(is_only_a_guest(&club, "carol"));
}

#[test]
fn guests_and_former_members_come_without_a_members_rights() {
    let mut club = club();
    let guest = json!({"membership": {"member_id": "dave", "site_id": "hall"}});
    club.does(OPERATOR, IMPORT, guest);
    assert_eq!(club.file("dave").view.unwrap().membership, None);
    club.does(
        OPERATOR,
        IMPORT,
        merged(in_arrears("carol"), json!({"standing": "Left"})),
    );
    assert!(is_only_a_guest(&club, "dave") && is_only_a_guest(&club, "carol"));
    assert_eq!(club.record("carol").open, ["carol.0007"]);
    club.enrol("carol", json!({"terms": {"plan_id": "year"}}));
    assert_eq!(
        club.file("carol").invoices.len(),
        1,
        "2027 is not billed twice"
    );
}

#[test]
fn nobody_else_in_the_club_gets_an_imported_reference() {
    let mut club = club();
    club.does(OPERATOR, IMPORT, with_reference("carol", 4));
    club.does(OPERATOR, IMPORT, with_reference("dave", 3));
    for taken in [1, 3, 4] {
        assert_eq!(
            club.says(OPERATOR, IMPORT, &with_reference("erin", taken)),
            IMPORT
        );
    }
    club.does(OPERATOR, IMPORT, with_reference("erin", 0));
    club.enrol("frank", json!({"terms": {"plan_id": "year"}}));
    club.does(
        ALICE,
        "membership.apply",
        json!({"site_id": "hall", "plan_id": "year"}),
    );
    let numbers = ["bob", "carol", "dave", "erin", "frank", "alice"]
        .map(|id| club.record(id).number_in_references());
    assert_eq!(numbers, [1, 4, 3, 5, 6, 7]);
}

#[test]
fn only_the_clubs_own_operator_imports_and_only_under_a_new_id() {
    let mut club = club();
    for id in ["bob", "alice", "otto"] {
        assert_eq!(club.says(OPERATOR, IMPORT, &in_arrears(id)), "member.id");
    }
    for seed in [OTTO, ALICE] {
        assert_ne!(club.says(seed, IMPORT, &imported("carol")), "");
    }
    assert!(query::member(&club.state, &"carol".into()).is_none());
}

#[test]
fn absurd_values_are_refused() {
    let mut club = club();
    let many: Vec<Value> = (1..=17).map(|count| invoice(count, "Due", 1)).collect();
    let twice = [invoice(7, "Due", 1), invoice(7, "Due", 1)];
    let changes = [
        ("/invoices", json!(u32::MAX)),
        ("/invoices", json!(6)),
        ("/reference_number", json!(u32::MAX)),
        ("/standing", json!("Applied")),
        ("/standing", json!("Unspecified")),
        ("/open", json!(many)),
        ("/open", json!(twice)),
        ("/open/0/count", json!(0)),
        ("/open/0/amount", json!(0)),
        ("/open/0/amount", json!(100_000_001)),
        ("/open/0/amount", json!(u64::MAX)),
        ("/open/0/stage", json!("Paid")),
        ("/open/0/from_on", json!("2028-01-01")),
        ("/open/0/to_on", json!("2060-12-31")),
        ("/open/0/due_on", json!("")),
        ("/open/0/pay_by", json!("3999-12-31")),
        ("/open/0/lock_on", json!("1900-01-01")),
        ("/membership/joined_on", json!("3999-12-31")),
        ("/membership/billed_from", json!("3999-12-31")),
        ("/membership/billed_from", json!("2020-01-01")),
        ("/membership/terms", json!({"plan_id": "none"})),
        ("/credit_amount", json!(u64::MAX)),
        ("/last_on", json!("3999-12-31")),
    ];
    let more = json!({"invoices": 20, "credit_amount": 0, "last_on": ""});
    let sound = merged(in_arrears("carol"), more);
    for (path, value) in changes {
        let mut import = sound.clone();
        *import.pointer_mut(path).unwrap() = value;
        assert_ne!(club.says(OPERATOR, IMPORT, &import), "", "{import}");
    }
    club.does(OPERATOR, IMPORT, sound);
}
