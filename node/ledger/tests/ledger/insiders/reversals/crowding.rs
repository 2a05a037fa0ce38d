//! Somebody else's small payments that are not final delay nobody.

use dctrl_proto::v1::VendState;

use super::*;
use crate::common::PRICE;

/// Pays 10 sats to a member's own address, so many times.
fn sprinkle(all: &mut Federation, seed: u8, count: usize) -> Vec<PaymentObserve> {
    let mut paid = vec![top_up(all, seed, 10)];
    while paid.len() < count {
        paid.push(pay(all, paid[0].address_index, 10));
    }
    paid
}

#[test]
fn a_purchase_on_credit_goes_through_and_the_payments_arrive_or_vanish_later() {
    for is_gone in [false, true] {
        let mut all = shop();
        overdrafts::set_limit(&mut all, "pupa", PRICE);
        let payments = sprinkle(&mut all, PUPA, 35);
        let vend = quote(&mut all, PUPA, "pupa", true);
        all.finish(&vend, Outcome::Dispensed);
        if is_gone {
            payments.iter().for_each(|paid| vanish(&mut all, paid));
            assert_eq!(all.balance("liability:waiting:pupa"), 0);
            let (balance, debt) = tab(&all, "pupa");
            assert_eq!(balance - debt.cast_signed(), -1_500);
        } else {
            bury(&mut all);
            assert_eq!(tab(&all, "pupa"), (350 - 1_500, 0));
        }
    }
}

#[test]
fn a_fresh_top_up_can_be_spent_even_in_the_block_of_the_gifts() {
    let mut all = shop();
    sprinkle(&mut all, CASHIER, 32);
    top_up(&mut all, PUPA, PRICE);
    let purchase = json!({"machine_id": "m1", "slot": "A1", "member_id": "pupa", "from_tab": true});
    let actions = [
        all.written(CASHIER, "tab.transfer", &gift("pupa", 320)),
        all.written(PUPA, "vend.quote", &purchase),
    ];
    assert!(all.block(&actions).iter().all(|it| it.refusal.is_none()));
    bury(&mut all);
    assert_eq!(tab(&all, "pupa"), (320, 0));
}

#[test]
fn the_buyers_payment_counts_although_a_sale_is_full_of_small_ones() {
    let mut all = shop();
    let vend = all.guest_quote();
    for _ in 0..33 {
        pay(&mut all, vend.address_index, 10);
    }
    assert_eq!(all.vend(&vend.id).received_sats, Sats(320));
    pay(&mut all, vend.address_index, PRICE);
    assert_eq!(all.state_of(&vend), VendState::Dispatched);
}

/// Two final sales leave the wallet a surplus, and Mallory 1,500 sats of shares.
fn with_surplus() -> Federation {
    let mut all = shop();
    for _ in 0..2 {
        sell_to_a_guest(&mut all);
    }
    bury(&mut all);
    all
}

#[test]
fn a_refund_of_cash_leaves_a_small_gift_behind() {
    let mut all = with_surplus();
    all.does(MALLORY, "tab.cash", cash("pupa", 1_000));
    top_up(&mut all, CASHIER, 10);
    all.does(CASHIER, "tab.transfer", gift("pupa", 10));
    all.does(PUPA, "refund.request", refund(1_000));
    assert_eq!(pay_out(&mut all, "refunds"), "");
}

#[test]
fn unbacked_shares_do_not_wait_for_the_newest_sale() {
    let mut all = with_surplus();
    all.does(OPERATOR, "tab.cash", cash("bob", PRICE));
    let vend = quote(&mut all, BOB, "bob", true);
    all.finish(&vend, Outcome::Dispensed);
    let paid = sell_to_a_guest(&mut all);
    assert_eq!(pay_out(&mut all, "split"), "");
    assert_eq!(all.only_payout().amount_sats, Sats(2_250));
    assert_eq!(all.debt_of("olga").unbacked_sats, Sats::ZERO);
    vanish(&mut all, &paid);
    assert_eq!(all.balance(SHARE), 0);
}
