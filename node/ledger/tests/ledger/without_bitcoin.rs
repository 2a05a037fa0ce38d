//! A federation that was founded without a wallet. Bob owes €120 by 25 January.

use dctrl_ledger::query;
use dctrl_proto::v1::{DuesState, Genesis, Standing};
use serde_json::json;

use crate::accounts::of_bob;
use crate::clubs::sealed;
use crate::common::{ALICE, Federation, MACHINE, OPERATOR};
use crate::sites::{BOB, two_sites_with};

pub(crate) fn remove_wallet(genesis: &mut Genesis) {
    genesis.descriptor.clear();
    genesis.network.clear();
    genesis.chain_genesis_hash.clear();
    genesis.products[0].price = genesis.products[1].price.clone();
}

fn club() -> Federation {
    let mut club = two_sites_with(remove_wallet);
    club.announce();
    club.set_club(json!({"currency": "EUR", "decimals": 2, "bank_account": "ours"}));
    let terms = json!({"terms": {"plan_id": "year"}, "joined_on": "2020-02-29", "details": sealed(&[0, 1])});
    club.enrol("bob", terms);
    club
}

#[test]
fn dues_and_locks_follow_the_bank_statement_alone() {
    let mut club = club();
    let invoice = club.file("bob").invoices.remove(0);
    assert_eq!(
        (
            invoice.amount,
            invoice.address.as_str(),
            invoice.takes_bitcoin()
        ),
        (12_000, "", false)
    );
    club.sleep_to("2027-01-31", 9);
    club.sleep_to("2027-02-04", 9);
    assert_eq!(club.stands("bob"), Standing::Overdue);
    club.does(
        OPERATOR,
        "dues.statement",
        json!({"site_id": "hall", "until": "2027-02-03"}),
    );
    club.sleep_to("2027-02-04", 11);
    assert_eq!(club.stands("bob"), Standing::Locked);
    club.transfer(12_000, false);
    assert_eq!(club.stands("bob"), Standing::Active);
    assert!(
        query::balances(&club.state, "")
            .iter()
            .all(|it| it.balance_sats.0 == 0)
    );
}

#[test]
fn dues_are_taken_from_the_balance_when_they_are_due_if_it_covers_them() {
    let mut club = club();
    club.set_terms(json!({"pays_dues": true, "credit_limit": 50_000}));
    club.pay_in(11_000);
    club.does(
        BOB,
        "account.pay_dues",
        json!({"member_id": "bob", "amount": 1_000}),
    );
    assert_ne!(
        club.says(
            ALICE,
            "account.pay_dues",
            &json!({"member_id": "bob", "amount": 1})
        ),
        ""
    );
    club.sleep_to("2027-01-26", 9);
    assert_eq!(club.bobs().balance, 10_000);
    club.does(
        OPERATOR,
        "account.deposit",
        of_bob(json!({"amount": 1_500})),
    );
    assert_eq!(
        (club.bobs().balance, club.file("bob").invoices[0].state()),
        (500, DuesState::Paid)
    );
}

#[test]
fn nothing_puts_sats_into_the_books() {
    let mut club = club();
    for (name, json) in [
        (
            "tab.cash",
            json!({"member_id": "bob", "sats": 5, "reason": "cash"}),
        ),
        (
            "tab.limit",
            json!({"member_id": "bob", "credit_limit_sats": 5}),
        ),
    ] {
        assert_eq!(club.says(OPERATOR, name, &json), "wallet.none", "{name}");
    }
    let quote = json!({"machine_id": "m1", "slot": "A2", "member_id": "bob"});
    assert_eq!(club.says(BOB, "vend.quote", &quote), "wallet.none");
}

#[test]
fn a_machine_sells_to_a_fob_without_an_address_or_a_rate() {
    let mut club = club();
    club.set_terms(json!({}));
    club.pay_in(300);
    assert_eq!(crate::fobs::give(&mut club, OPERATOR, "hall", "bob", 1), "");
    let vend = club.guest_quote();
    assert_eq!((vend.address.as_str(), vend.price_sats.0), ("", 0));
    club.does(MACHINE, "vend.cancel", json!({"vend_id": vend.id}));
    let fob = crate::fobs::tap(1);
    assert_eq!(
        [(); 2].map(|()| crate::fobs::buy_with(&mut club, &fob, None, None)),
        ["", "account.balance"]
    );
    assert_eq!(club.bobs().balance, 50);
}
