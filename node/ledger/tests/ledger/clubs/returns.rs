//! What was derived from a bank payment when it is returned, or its booking is undone.

use dctrl_ledger::query;
use dctrl_proto::v1::{Outcome, Standing};
use serde_json::{Value, json};

use super::bank::{booking, in_euros, part, to_balance, treasury, undoing};
use super::debits::debit;
use super::{club_with, merged, rules};
use crate::accounts::of_bob;
use crate::common::{Federation, OPERATOR};
use crate::sites::{BOB, OTTO, decide};

const DAY: &str = "2027-01-15";

/// Takes back the booking `id`, which has this one part, and returns the error code.
fn reverse(club: &mut Federation, is_undone: bool, id: &str, part: &Value) -> String {
    let back = booking(
        &format!("{id}-back"),
        DAY,
        json!({"returned": true, "parts": [part]}),
    );
    match is_undone {
        true => club.says(OPERATOR, "bank.undo", &undoing(id, DAY)),
        false => club.says(OPERATOR, "bank.book", &back),
    }
}

fn leave(club: &mut Federation) {
    club.does(BOB, "membership.end", json!({"member_id": "bob"}));
    club.sleep_to("2027-02-02", 9);
    assert_eq!(club.stands("bob"), Standing::Left);
}

fn release(club: &mut Federation) {
    let kind = json!({"release": {"member_id": "bob", "site_id": "hall"}});
    decide(club, serde_json::from_value(kind).unwrap());
}

fn move_away(club: &mut Federation) {
    leave(club);
    let yard = merged(merged(rules(), in_euros()), json!({"site_id": "yard"}));
    club.does(OTTO, "club.set", json!({"club": yard}));
    club.does(
        BOB,
        "membership.apply",
        json!({"site_id": "yard", "plan_id": "year"}),
    );
    let taken = json!({"member_id": "bob", "site_id": "yard", "terms": {"plan_id": "year"}});
    club.does(OTTO, "membership.set", taken);
}

#[test]
fn an_overpayment_is_taken_back_from_the_later_invoice_that_it_has_paid() {
    for is_undone in [false, true] {
        let (mut club, dues) = (treasury(), part("bob", 7_000));
        club.book("in", DAY, json!({"parts": [dues]}));
        club.sleep_to("2027-01-22", 9);
        assert_eq!(club.unpaid("bob"), [0, 0]);
        assert_eq!(reverse(&mut club, is_undone, "in", &dues), "");
        assert_eq!(club.unpaid("bob"), [3_100, 3_100]);
        assert_eq!(club.record("bob").credit_amount, 0);
        assert!(!club.site_books().contains_key("asset:bank"));
    }
}

#[test]
fn an_overpayment_that_was_paid_back_already_is_booked_as_a_debt_on_the_balance() {
    let (mut club, dues) = (treasury(), part("bob", 5_000));
    club.set_terms(json!({}));
    club.book("in", DAY, json!({"parts": [dues]}));
    club.transfer(1_900, true);
    assert_eq!(reverse(&mut club, false, "in", &dues), "dues.returned");
    club.book(
        "back",
        DAY,
        json!({"returned": true, "parts": [part("bob", 3_100), to_balance(1_900)]}),
    );
    assert_eq!(
        (club.unpaid("bob"), club.bobs().balance),
        (vec![3_100], -1_900)
    );
}

#[test]
fn a_balance_that_was_spent_and_withdrawn_is_owed_and_the_wallet_owes_no_share() {
    for is_undone in [false, true] {
        let mut club = club_with(in_euros(), json!({"plan_id": "year"}));
        club.set_terms(json!({}));
        club.share_with_bob(&crate::common::payouts::stranger(2));
        club.book("dues", DAY, json!({}));
        club.book("in", DAY, json!({"parts": [to_balance(1_000)]}));
        assert_eq!(club.buy_bar(Outcome::Dispensed), "");
        club.does(
            OPERATOR,
            "account.deposit",
            of_bob(json!({"amount": 500, "paid_out": true})),
        );
        assert_eq!(reverse(&mut club, is_undone, "in", &to_balance(1_000)), "");
        assert_eq!(club.bobs().balance, -750);
        assert_eq!(club.buy_bar(Outcome::Dispensed), "account.balance");
        assert_eq!(query::balances(&club.state, "liability:"), []);
    }
}

/// What Bob owes the hall for dues that were taken back after he had gone.
fn owed(club: &Federation) -> i64 {
    let books = club.site_books();
    books.get("liability:dues:bob").copied().unwrap_or(0)
}

#[test]
fn a_former_member_owes_the_dues_again() {
    let ways = [
        (leave as fn(&mut Federation), 0),
        (release, 3_100),
        (move_away, 3_100),
    ];
    for (go, without_invoice) in ways {
        for is_undone in [false, true] {
            let (mut club, dues) = (treasury(), part("bob", 3_100));
            club.does(OPERATOR, "debit.start", debit("2027-01-17", &["bob.0001"]));
            club.book("dues", DAY, json!({}));
            go(&mut club);
            assert_eq!(reverse(&mut club, is_undone, "dues", &dues), "");
            assert_eq!(reverse(&mut club, false, "more", &dues), "dues.returned");
            assert_eq!(owed(&club), without_invoice);
            assert_eq!(club.unpaid("bob")[0].cast_signed(), 3_100 - without_invoice);
            assert!(!club.site_books().contains_key("asset:bank"));
            club.book("again", DAY, json!({}));
            assert_eq!((owed(&club), club.unpaid("bob")[0]), (0, 0));
        }
    }
}

#[test]
fn a_released_member_who_joins_again_gets_an_invoice_for_what_was_returned() {
    let mut club = treasury();
    club.book("dues", DAY, json!({}));
    release(&mut club);
    assert_eq!(reverse(&mut club, false, "dues", &part("bob", 3_100)), "");
    let application = json!({"site_id": "hall", "plan_id": "month"});
    club.does(BOB, "membership.apply", application);
    club.enrol("bob", json!({"terms": {"plan_id": "month"}}));
    assert_eq!((owed(&club), club.unpaid("bob")), (0, vec![0, 3_100]));
}
