//! Where a club's money goes, and where a claim is paid.

use dctrl_proto::v1::{CardAccount, KeyLimits};

use super::*;
use crate::clubs::{club_with, rules};
use crate::member_keys::add;

fn in_euros() -> Federation {
    let mut all = club_with(
        json!({"currency": "EUR", "decimals": 2}),
        json!({"plan_id": "year"}),
    );
    all.reach_olga();
    all
}

fn set_cards(all: &mut Federation, by: u8, account_id: &str, is_on: bool) -> String {
    let set =
        json!({"site_id": "hall", "account_id": account_id, "node": "node-0", "is_on": is_on});
    all.says(by, "card.set", &set)
}

fn cards(all: &Federation) -> CardAccount {
    query::card_club(&all.state, &"hall".into())
        .unwrap()
        .account
}

#[test]
fn only_who_manages_a_club_says_where_card_payments_go_and_only_while_they_do() {
    let mut all = in_euros();
    assert_eq!(set_cards(&mut all, OPERATOR, "acct_club", true), "");
    assert_eq!(all.announced(), ["olga: card-account/olga"]);
    all.appoint_alice("staff");
    let tries = [
        ("acct_club", false),
        ("acct_alice", false),
        ("acct_club", true),
    ];
    assert_eq!(
        tries.map(|(id, is_on)| set_cards(&mut all, ALICE, id, is_on)),
        ["", "site.permission", "site.permission"]
    );

    all.appoint_alice("operator");
    assert_eq!(set_cards(&mut all, ALICE, "acct_alice", true), "");
    all.dismiss_alice();
    assert_eq!(
        (cards(&all).is_on, all.to_review()),
        (false, vec![of("card-account", true)])
    );
    assert_eq!(all.review(OPERATOR, "card-account", false), "");
    assert!(cards(&all).is_on);
}

#[test]
fn two_clubs_cannot_connect_one_account() {
    let mut all = in_euros();
    let yard = json!({"site_id": "yard", "currency": "EUR", "decimals": 2, "keepers": ["node-2"], "biller": ""});
    all.prices();
    all.does(OTTO, "club.set", json!({"club": merged(rules(), yard)}));
    assert_eq!(set_cards(&mut all, OPERATOR, "acct_1", true), "");
    let set = json!({"site_id": "yard", "account_id": "acct_1", "node": "node-2", "is_on": true});
    assert_eq!(all.says(OTTO, "card.set", &set), "card.taken");
    all.does(
        OPERATOR,
        "card.set",
        json!({"site_id": "hall", "account_id": "acct_1"}),
    );
    assert_eq!(all.says(OTTO, "card.set", &set), "");
    // The ledger cannot check that he has the account, so that does not keep her from returning to it.
    assert_eq!(set_cards(&mut all, OPERATOR, "acct_1", true), "");
}

#[test]
fn a_changed_bank_account_is_announced_and_goes_with_whoever_entered_it() {
    let mut all = club();
    all.reach_olga();
    all.set_club(json!({"bank_account": "Club, DE89"}));
    all.appoint_alice("operator");
    let with = |account: &str| json!({"club": merged(rules(), json!({"bank_account": account}))});
    let program = KeyLimits {
        actions: vec!["club.set".into()],
        desk: true,
        ..KeyLimits::default()
    };
    add(&mut all, ALICE, "alice", PHONE, Some(program)).unwrap();
    assert_eq!(
        ["Club, DE89", "Alice, DE02"].map(|it| all.says(PHONE, "club.set", &with(it))),
        ["", "key.limited"]
    );
    all.announced();
    all.does(ALICE, "club.set", with(""));
    all.does(ALICE, "club.set", with("Alice, DE02"));
    assert_eq!(all.announced(), ["olga: bank-account/alice"; 2]);
    all.dismiss_alice();
    assert_eq!(all.file("bob").club.unwrap().bank_account, "");
    assert_eq!(all.waiting()[0].label, "Alice, DE02");
}

#[test]
fn a_claim_keeps_its_version_of_the_details_until_it_is_withdrawn() {
    let mut all = in_euros();
    let claim =
        json!({"site_id": "hall", "amount": 1250, "spent_on": "2027-01-04", "text": "Solder"});
    assert_eq!(all.issue(OPERATOR, "bob", PHONE), "");
    assert_eq!(all.says(PHONE, "expense.submit", &claim), "key.everyday");
    let before = query::person(&all.state, &"bob".into());
    let id = all.makes(BOB, "expense.submit", claim);
    all.save_details(OPERATOR, "bob", details(1, 2));
    all.announced();
    assert_eq!(
        query::person(&all.state, &"bob".into()).earlier[0].details,
        before.details
    );
    all.does(
        BOB,
        "expense.withdraw",
        json!({"site_id": "hall", "claim_id": id}),
    );
    assert_eq!(query::person(&all.state, &"bob".into()).earlier, []);
}

#[test]
fn the_details_of_a_claim_follow_a_change_of_custodian() {
    let mut all = club();
    all.save_details(BOB, "bob", details(1, 1));
    let version = query::person(&all.state, &"bob".into()).version;
    all.save_details(BOB, "bob", details(1, 2));
    all.set_club(json!({"keepers": ["node-2"]}));
    let share =
        |version| json!({"member_id": "bob", "version": version, "wrap": sealed(&[2])["wraps"][0]});
    all.does(
        NODES[0],
        "person.share",
        json!({"shares": [share(version), share(version + 1)]}),
    );
    all.does(
        NODES[2],
        "person.share",
        json!({"shares": [{"member_id": "bob", "version": version + 1}]}),
    );
    let earlier = query::person(&all.state, &"bob".into())
        .earlier
        .pop()
        .unwrap();
    let holders = earlier.details.unwrap().wraps.into_iter().map(|it| it.node);
    assert_eq!(Vec::from_iter(holders), ["node-2"]);
}

#[test]
fn earlier_details_are_handed_over_although_the_present_ones_are_for_the_new_custodian() {
    let mut all = club();
    all.save_details(BOB, "bob", details(1, 1));
    let version = query::person(&all.state, &"bob".into()).version;
    all.set_club(json!({"keepers": ["node-2"]}));
    all.save_details(BOB, "bob", merged(details(1, 2), sealed(&[2])));
    let lacks = |all: &Federation| query::persons(&all.state).iter().any(|it| !it.1.is_empty());
    assert!(lacks(&all));
    let share = json!({"shares": [{"member_id": "bob", "version": version, "wrap": sealed(&[2])["wraps"][0]}]});
    all.does(NODES[3], "person.share", share.clone());
    assert!(lacks(&all));
    all.does(NODES[0], "person.share", share);
    assert!(!lacks(&all));
}

#[test]
fn a_former_custodian_keeps_earlier_details_exactly_until_the_new_one_has_them() {
    let mut all = club();
    all.save_details(BOB, "bob", details(1, 1));
    let version = query::person(&all.state, &"bob".into()).version;
    all.set_club(json!({"keepers": ["node-2"]}));
    all.save_details(BOB, "bob", merged(details(1, 2), sealed(&[2])));
    let holders_after_takeover = |all: &mut Federation| {
        let version = query::person(&all.state, &"bob".into()).version;
        let share = json!({"member_id": "bob", "version": version});
        all.does(NODES[2], "person.share", json!({"shares": [share]}));
        let mut person = query::person(&all.state, &"bob".into());
        assert!(!person.handover);
        let wraps = person.earlier.pop().unwrap().details.unwrap().wraps;
        Vec::from_iter(wraps.into_iter().map(|it| it.node))
    };
    assert!(holders_after_takeover(&mut all).contains(&"node-0".to_owned()));
    let share = json!({"member_id": "bob", "version": version, "wrap": sealed(&[2])["wraps"][0]});
    all.does(NODES[0], "person.share", json!({"shares": [share]}));
    all.save_details(BOB, "bob", merged(details(1, 2), sealed(&[2])));
    assert_eq!(holders_after_takeover(&mut all), ["node-2"]);
}
