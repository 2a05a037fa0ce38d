//! History, duplicates, the waiting list, documents and requests for erasure.

use super::changes::{daily, of_bob};
use super::*;
use crate::{
    common::ALICE,
    sites::{BOB, OTTO},
};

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
        json!({"member_id": "olga", "details": sealed(&[0, 1])}),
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
        ["joined olga", "joined olga", "merged olga"]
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
    for id in ["twin", "bob", "olga", "nobody"] {
        assert_eq!(
            club.says(OPERATOR, "membership.merge", &merge(id)),
            "merge.entries",
            "{id}"
        );
    }
}

#[test]
fn a_merge_keeps_the_invoices_for_days_before_the_other_entry_was_billed() {
    let mut club = club();
    club.transfer(1_700, false);
    let later = json!({"terms": {"plan_id": "month"}, "joined_on": "2020-01-01", "billed_from": "2027-02-01"});
    club.enrol("ida", later);
    club.does(
        OPERATOR,
        "membership.merge",
        json!({"member_id": "bob", "into_member_id": "ida"}),
    );
    assert_eq!(
        (club.charged("bob"), club.record("ida").credit_amount),
        (1_700, 0)
    );
    assert_eq!(club.emails("bob", MailKind::Membership), 1);
}

#[test]
fn a_merge_corrects_a_households_invoice_and_strands_no_payment_in_it() {
    let mut club = daily("year");
    for id in ["ida", "twin"] {
        club.enrol(id, json!({"terms": {"plan_id": "year"}}));
        let change = json!({"payer_id": "bob", "from_on": "2027-01-15"});
        club.does(
            OPERATOR,
            "membership.change",
            json!({"member_id": id, "change": change}),
        );
    }
    let into_ida = |id| json!({"member_id": id, "into_member_id": "ida"});
    club.does(OPERATOR, "membership.merge", into_ida("twin"));
    assert_eq!(club.charged("bob"), 351 * 110);

    club.enrol("third", json!({"terms": {"plan_id": "year"}}));
    club.does(
        OPERATOR,
        "dues.transfer",
        json!({"member_id": "third", "amount": 500, "id": "t"}),
    );
    assert_eq!(
        club.says(OPERATOR, "membership.merge", &into_ida("third")),
        "merge.household"
    );
}

#[test]
fn nobody_hides_an_entry_of_their_history_by_repeating_an_action() {
    let mut club = club();
    club.does(
        OPERATOR,
        "membership.pause",
        super::changes::pause("2027-03-01", "2027-03-02"),
    );
    for _ in 0..210 {
        club.does(
            BOB,
            "person.set",
            of_bob(json!({"details": sealed(&[0, 1])})),
        );
    }
    club.does(BOB, "person.ask_erasure", json!({}));
    let all = history(&club, "bob");
    assert!(all[..2].contains(&"paused olga".to_owned()), "{all:?}");
    assert_eq!(all[199..], ["erasure-asked bob"]);
}

#[test]
fn a_members_own_copy_and_erasure_reach_their_former_club() {
    let mut club = club();
    club.does(OPERATOR, "membership.merge", merge("twin"));
    club.transfer(1_700, false);
    club.does(BOB, "membership.end", of_bob(json!({})));
    club.sleep_to("2027-02-01", 9);
    let yard = merged(
        rules(),
        json!({"site_id": "yard", "currency": "CAD", "decimals": 2, "keepers": ["node-0"], "biller": ""}),
    );
    club.does(crate::sites::OTTO, "club.set", json!({"club": yard}));
    club.does(
        BOB,
        "membership.apply",
        json!({"site_id": "yard", "plan_id": "month"}),
    );
    let (id, reader) = ("bob".into(), Reader::Member("bob".into()));
    let copy =
        dctrl_ledger::personal::personal_data(&club.state, None, &reader, &id, true).unwrap();
    assert!(copy.changes.iter().any(|it| it.kind == "merged"));
    club.does(BOB, "person.erase", of_bob(json!({})));
    assert_eq!(query::person(&club.state, &"twin".into()).details, None);
}

#[test]
fn the_board_hears_of_a_notice_and_of_a_due_erasure_which_reaches_history_and_duplicates() {
    let mut club = club();
    assert_eq!(club.emails("olga", MailKind::Application), 1);
    club.does(OPERATOR, "membership.merge", merge("twin"));
    club.transfer(1_700, false);
    club.does(BOB, "membership.end", of_bob(json!({})));
    club.does(BOB, "person.ask_erasure", json!({}));
    assert_eq!(club.emails("olga", MailKind::Board), 2);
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
        ["offices olga", "details bob", "banned olga"]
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
            .eq([(1, ""), (2, "olga")])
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

#[test]
fn lifting_a_suspension_that_does_not_exist_adds_nothing_to_the_history() {
    let mut club = club();
    let before = history(&club, "bob");
    club.does(OPERATOR, "member.suspend", of_bob(json!({"lift": true})));
    assert_eq!(history(&club, "bob"), before);
}

#[test]
fn a_duplicate_who_has_only_applied_or_was_declined_can_be_merged() {
    for is_declined in [false, true] {
        let mut club = club();
        if is_declined {
            club.does(OPERATOR, "membership.end", json!({"member_id": "alice"}));
        }
        let invoices = club.file("bob").invoices;
        club.does(OPERATOR, "membership.merge", merge("alice"));
        assert_eq!(club.record("alice").into_member_id, "bob");
        assert_eq!(club.record("alice").standing(), Standing::Left);
        assert_eq!(club.file("bob").invoices, invoices);
    }
}

/// Bob has left, and has paid for Alice. The club's former operator had suspended him.
fn after_a_suspended_payer_has_left() -> Federation {
    let mut club = daily("month");
    let with_bob = json!({"member_id": "alice", "site_id": "hall", "terms": {"payer_id": "bob"}});
    let offer = club.makes(OPERATOR, "membership.set", with_bob);
    club.does(
        ALICE,
        "offer.accept",
        json!({"offer_id": offer.strip_prefix("offer/")}),
    );
    club.does(OPERATOR, "membership.end", of_bob(json!({})));
    club.does(OPERATOR, "member.suspend", of_bob(json!({})));
    let kind = json!({"site": {"site_id": "hall", "operator_id": "otto"}});
    let decision = json!({"decision": {"kind": kind, "expires_at_ms": club.now_ms + 60_000}});
    let id = club.makes(OPERATOR, "decision.propose", decision);
    club.does(OTTO, "decision.approve", json!({"decision_id": id}));
    club.sleep_to("2027-02-02", 9);
    assert_eq!(club.record("alice").standing(), Standing::Left);
    club
}

#[test]
fn a_household_ends_with_a_payer_whom_the_clubs_former_operator_has_suspended() {
    assert!(
        after_a_suspended_payer_has_left()
            .record("bob")
            .family
            .is_empty()
    );
}

#[test]
fn a_household_that_protocol_version_2_has_left_behind_stops_no_node() {
    let mut club = after_a_suspended_payer_has_left();
    let mut bob = club.record("bob");
    bob.family = vec!["alice".into()];
    let row = (
        b"membership/bob".to_vec(),
        Some(prost::Message::encode_to_vec(&bob)),
    );
    club.state.apply(&[row].into());
    club.is_audited = false;
    assert_eq!(club.record("bob").family, ["alice"]);
    let yard = merged(
        rules(),
        json!({"site_id": "yard", "currency": "CAD", "decimals": 2}),
    );
    club.does(OTTO, "club.set", json!({"club": yard}));
    club.does(
        ALICE,
        "membership.apply",
        json!({"site_id": "yard", "plan_id": "month"}),
    );
    let again = of_bob(json!({"site_id": "hall", "terms": {"plan_id": "month"}}));
    club.does(
        BOB,
        "membership.apply",
        json!({"site_id": "hall", "plan_id": "month"}),
    );
    club.does(OTTO, "membership.set", again);
    assert!(club.record("bob").standing().runs());
    assert_eq!(club.record("alice").next_on, "");
}

#[test]
fn a_duplicates_request_for_erasure_passes_to_the_entry_that_is_kept() {
    let mut club = club();
    club.enrol("alice", json!({"terms": {"plan_id": "month"}}));
    club.does(ALICE, "person.ask_erasure", json!({}));
    let asked_on = club.record("alice").erasure_asked_on;
    club.does(OPERATOR, "membership.merge", merge("alice"));
    assert!(!asked_on.is_empty());
    assert_eq!(club.record("bob").erasure_asked_on, asked_on);
}

#[test]
fn the_board_hears_of_a_disputed_invoice() {
    let mut club = club();
    club.does(BOB, "dues.dispute", json!({"invoice_id": "bob.0001"}));
    assert_eq!(club.emails("olga", MailKind::Board), 1);
    assert_eq!(history(&club, "bob").last().unwrap(), "disputed bob");
}

#[test]
fn every_invoice_can_be_reached_however_many_have_followed_it() {
    let mut club = daily("month");
    club.transfer(500_000, false);
    let first = Day::parse("2027-02-02").unwrap();
    for month in 0..122 {
        club.sleep_to(&first.plus_months(month).to_string(), 9);
    }
    let from = |id: &str| {
        query::membership_from(&club.state, &Reader::Officer, &"bob".into(), id).unwrap()
    };
    let newest = from("");
    let earlier = from(&newest.next_invoice);
    assert_eq!((newest.invoices.len(), &*earlier.next_invoice), (120, ""));
    assert_eq!(
        120 + earlier.invoices.len(),
        club.record("bob").invoices as usize
    );
    assert_eq!(from("bob.0001").invoices[0].id, "bob.0001");
}
