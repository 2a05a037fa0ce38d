//! Who may sign what about card payments.

use dctrl_ledger::{audience::Reader, query, records};
use dctrl_proto::v1::SignedAction;
use serde_json::{Value, json};

use super::{ACCOUNT, World, settings};
use crate::clubs::bank::{monthly, treasury};
use crate::clubs::merged;
use crate::common::{ALICE, Federation, NODES, OPERATOR};
use crate::sites::{BOB, OTTO, reader_of};

fn hall(more: Value) -> Value {
    merged(json!({"site_id": "hall", "account_id": ACCOUNT}), more)
}

fn card_of(member_id: &str, number: u32) -> Value {
    let card = json!({"id": format!("pm_{number}"), "customer_id": "cus_1"});
    hall(
        json!({"member_id": member_id, "card": card, "checkout_id": "cs_1", "checkout_ms": number}),
    )
}

fn payment(member_id: &str, id: &str) -> Value {
    let line = json!({"amount": 100, "references": [id]});
    hall(json!({"purpose": "Dues", "member_id": member_id, "line": line, "time_ms": u64::MAX}))
}

/// Bob's card is to be charged for January.
fn club() -> Federation {
    let mut club = treasury();
    club.does(OPERATOR, "card.set", settings(json!({})));
    club.does(NODES[0], "card.save", card_of("bob", 1));
    club.sleep_to("2027-01-25", 1);
    club
}

fn reports() -> [(&'static str, Value); 5] {
    let failed = json!({"invoice_id": "bob.0001", "card_id": "pm_1", "payment_id": "pi_1", "failure": "Declined"});
    [
        ("card.book", payment("bob", "txn_1")),
        ("card.checked", hall(json!({}))),
        ("card.failed", failed),
        ("card.save", card_of("bob", 2)),
        (
            "card.detached",
            json!({"site_id": "hall", "member_id": "bob", "card_id": "pm_1"}),
        ),
    ]
}

fn removal() -> Value {
    json!({"site_id": "hall", "member_id": "bob"})
}

inventory::submit!(crate::released::growth::Samples(|| {
    let mut all = club();
    let mut actions: Vec<SignedAction> = reports()
        .map(|(name, it)| all.written(NODES[0], name, &it))
        .into();
    actions.push(all.written(OPERATOR, "card.set", &settings(json!({"is_on": false}))));
    actions.push(all.written(BOB, "card.remove", &removal()));
    (all, actions)
}));

#[test]
fn only_the_named_node_reports_and_each_thing_once() {
    let mut club = club();
    let repeats = [
        "card.booked",
        "",
        "card.charge",
        "card.known",
        "card.missing",
    ];
    for ((name, report), repeat) in reports().into_iter().zip(repeats) {
        let said = [1, 0, 0].map(|node| club.says(NODES[node], name, &report));
        assert_eq!(said, ["card.node", "", repeat], "{name}");
    }
    let other = merged(payment("bob", "txn_2"), json!({"account_id": "acct_2"}));
    assert_eq!(club.says(NODES[0], "card.book", &other), "card.account");
    assert_eq!(
        club.says(NODES[0], "card.book", &payment("bob", "a/b")),
        "reference.format"
    );
}

#[test]
fn a_treasurer_names_one_of_the_clubs_custodians() {
    let mut club = treasury();
    assert_eq!(
        club.says(OTTO, "card.set", &settings(json!({}))),
        "site.permission"
    );
    let stranger = settings(json!({"node": "node-3"}));
    assert_eq!(club.says(OPERATOR, "card.set", &stranger), "card.custodian");
    assert_eq!(
        club.says(OPERATOR, "card.set", &settings(json!({"node": ""}))),
        "id.format"
    );
}

#[test]
fn a_node_can_neither_pay_for_nor_save_a_card_of_somebody_outside_its_club() {
    let mut club = club();
    assert_eq!(
        club.says(NODES[0], "card.save", &card_of("alice", 2)),
        "card.known"
    );
    club.does(NODES[0], "card.book", payment("alice", "txn_1"));
    assert_eq!(club.site_books()["liability:unassigned"], -100);
}

#[test]
fn a_node_cannot_keep_a_member_from_ever_saving_a_card() {
    let last = merged(card_of("bob", 2), json!({"checkout_ms": u64::MAX}));
    assert_eq!(club().says(NODES[0], "card.save", &last), "card.time");
}

#[test]
fn a_card_is_seen_and_removed_by_its_holder_and_the_club_only() {
    let mut club = club();
    let ids = ["hall/".to_owned()].into();
    let seen = |reader: &Reader| records::with_ids(&club.state, reader, "saved-card", &ids).len();
    assert_eq!([BOB, ALICE].map(|it| seen(&reader_of(&club, it))), [1, 0]);
    for other in [ALICE, OTTO] {
        assert_ne!(club.says(other, "card.remove", &removal()), "");
    }
    assert_eq!(
        [OPERATOR, BOB].map(|it| club.says(it, "card.remove", &removal())),
        ["", "card.missing"]
    );
    // The node reads the same checkout again.
    assert_eq!(
        club.says(NODES[0], "card.save", &card_of("bob", 1)),
        "card.known"
    );
    assert_eq!(
        query::invoices_to_charge(&club.state, &"hall".into()),
        [""; 0]
    );
}

#[test]
fn a_line_from_stripe_cannot_be_removed_or_made_up() {
    let mut club = club();
    let id = club.makes(NODES[0], "card.book", payment("bob", "txn_1"));
    let line = json!({"site_id": "hall", "booked_on": "2027-01-25", "line_id": id});
    assert_eq!(club.says(OPERATOR, "books.remove", &line), "books.fetched");
    let sale = merged(line, json!({"parts": [{"purpose": "Sale", "amount": 100}]}));
    assert_eq!(club.says(OPERATOR, "books.assign", &sale), "books.parts");
    let made_up = json!({"id": "l1", "account_id": "stripe", "booked_on": "2027-01-25", "references": ["txn_2"]});
    let made_up = json!({"site_id": "hall", "lines": [made_up]});
    assert_eq!(club.says(OPERATOR, "books.add", &made_up), "books.line");
}

#[test]
fn after_a_takeover_only_a_custodian_takes_the_account_over() {
    for (node, said) in [(1, ""), (2, "card.node")] {
        let mut world = World::new();
        world.recover(world.backup(), node);
        let mut club = world.club();
        assert_eq!(
            club.says(NODES[node], "card.book", &payment("bob", "txn_1")),
            "card.node"
        );
        assert_eq!(
            club.says(NODES[node], "card.checked", &hall(json!({}))),
            said
        );
        assert_eq!(
            club.says(NODES[node], "card.book", &payment("bob", "txn_1")),
            said
        );
    }
}

#[test]
fn an_outside_biller_gets_the_same_key_for_an_invoice_that_a_restore_issues_again() {
    let mut world = World::new();
    let terms = json!({"terms": {"plan_id": "month", "by_biller": true}});
    world.club().enrol("carl", merged(monthly(), terms));
    let backup = world.backup();
    let asked = |world: &World| {
        let all = query::invoices_to_bill(&world.club().state, "node-0").into_iter();
        all.map(|it| (it.id, it.billing_key))
            .unzip::<_, _, Vec<_>, Vec<_>>()
    };
    world.february();
    let (ids, keys) = asked(&world);
    assert_eq!(keys, ["carl.2027-01-01.1", "carl.2027-02-01.1"]);
    world.recover(backup, 0);
    world.go_to("2027-02-12", 1);
    let (new_ids, new_keys) = asked(&world);
    assert_ne!(new_ids, ids);
    assert_eq!(new_keys, keys);
}

#[test]
fn a_node_that_stops_being_a_custodian_loses_the_account() {
    let mut club = club();
    club.set_club(merged(
        crate::clubs::bank::in_euros(),
        json!({"keepers": ["node-1"]}),
    ));
    for (name, report) in reports() {
        assert_eq!(club.says(NODES[0], name, &report), "card.node", "{name}");
    }
}

#[test]
fn no_card_is_saved_while_twenty_wait_to_be_removed() {
    let mut club = club();
    club.does_all(
        NODES[0],
        "card.save",
        (2..=21).map(|number| card_of("bob", number)),
    );
    let next = card_of("bob", 22);
    assert_eq!(club.says(NODES[0], "card.save", &next), "card.removed");
    let detached = json!({"site_id": "hall", "member_id": "bob", "card_id": "pm_1"});
    club.does(NODES[0], "card.detached", detached);
    club.does(NODES[0], "card.save", next);
}
