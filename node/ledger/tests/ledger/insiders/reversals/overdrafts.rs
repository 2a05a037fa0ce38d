//! Pupa has bought on credit, and a payment that repays it vanishes.

use super::*;
use crate::common::PRICE;

pub(super) fn set_limit(all: &mut Federation, id: &str, sats: u64) {
    all.does(
        MALLORY,
        "tab.limit",
        json!({"member_id": id, "credit_limit_sats": sats}),
    );
}

fn overdrawn() -> Federation {
    let mut all = shop();
    set_limit(&mut all, "pupa", 2 * PRICE);
    let vend = quote(&mut all, PUPA, "pupa", true);
    all.finish(&vend, Outcome::Dispensed);
    all
}

#[track_caller]
fn expect_as_before(all: &mut Federation) {
    assert_eq!((tab(all, "pupa"), all.balance(SHARE)), ((-1_500, 0), -750));
    assert_eq!(all.debt_of("mallory").unbacked_sats, Sats(750));
    assert_eq!(all.buys(PUPA, "pupa"), Ok(()));
}

#[test]
fn the_tab_and_the_shares_rest_on_credit_again() {
    for amounts in [&[PRICE][..], &[600], &[5_000], &[PRICE, PRICE]] {
        let mut all = overdrawn();
        let payments = Vec::from_iter(amounts.iter().map(|sats| top_up(&mut all, PUPA, *sats)));
        let waits_for = match amounts {
            [600] => "payout.cover",
            _ => "payout.not_final",
        };
        assert_eq!(pay_out(&mut all, "split"), waits_for);
        for paid in &payments {
            vanish(&mut all, paid);
        }
        expect_as_before(&mut all);
    }
}

#[test]
fn a_gift_does_not_wipe_out_the_overdraft_or_the_shares() {
    let mut all = overdrawn();
    let paid = top_up(&mut all, CASHIER, 2_000);
    all.does(CASHIER, "tab.transfer", gift("pupa", 2_000));
    vanish(&mut all, &paid);
    assert_eq!(tab(&all, "cashier"), (0, 0));
    expect_as_before(&mut all);
}

#[test]
fn an_overpaid_sale_in_the_members_name_does_not_freeze_the_tab() {
    let mut all = overdrawn();
    let vend = quote(&mut all, MALLORY, "pupa", false);
    let paid = pay(&mut all, vend.address_index, 2 * PRICE);
    all.finish(&vend, Outcome::Dispensed);
    vanish(&mut all, &paid);
    assert_eq!((tab(&all, "pupa"), all.balance(SHARE)), ((-1_500, 0), -750));
}

#[test]
fn an_operator_who_ends_the_credit_meanwhile_does_not_keep_the_shares() {
    let mut all = overdrawn();
    let paid = top_up(&mut all, PUPA, PRICE);
    set_limit(&mut all, "pupa", 0);
    vanish(&mut all, &paid);
    assert_eq!((tab(&all, "pupa"), all.balance(SHARE)), ((0, PRICE), 0));
}

#[test]
fn a_sale_that_is_left_unfinished_does_not_freeze_the_tab() {
    for outcome in [Outcome::Dispensed, Outcome::Failed] {
        let mut all = overdrawn();
        let vend = quote(&mut all, MALLORY, "pupa", false);
        let paid = pay(&mut all, vend.address_index, 2 * PRICE);
        vanish(&mut all, &paid);
        expect_as_before(&mut all);
        all.finish(&vend, outcome);
        all.wait(1);
        assert_eq!((tab(&all, "pupa"), all.balance(SHARE)), ((-1_500, 0), -750));
    }
}

#[test]
fn a_member_who_owes_money_cannot_leave() {
    assert_eq!(
        overdrawn().says(PUPA, "member.leave", &json!({})),
        "member.tab"
    );
}
