//! Sales, claims and the shares in them.

use super::*;
use crate::common::{MACHINE, PRICE};

#[test]
fn a_member_whom_somebody_else_has_named_as_the_buyer_loses_nothing() {
    let sold = [MALLORY, MACHINE, NODES[0]].map(|seed| {
        let mut all = shop();
        let vend = quote(&mut all, seed, "bob", false);
        pay(&mut all, vend.address_index, PRICE + 400);
        all.finish(&vend, Outcome::Dispensed);
        all
    });
    for mut all in sold
        .into_iter()
        .chain([Federation::switched("sale in another name")])
    {
        let paid = last_paid(&all);
        vanish(&mut all, &paid);
        assert_eq!(tab(&all, "bob"), (200_000, 0));
        mine(&mut all, &paid);
        assert_eq!(tab(&all, "bob"), (200_400, 0));
        assert!(query::balances(&all.state, "asset:debt:").is_empty());
    }
}

#[test]
fn a_replaced_payment_in_a_members_name_does_not_cost_them_their_trust() {
    let mut all =
        founded(|genesis| genesis.policy.as_mut().unwrap().zero_conf_sats_max = Sats(PRICE));
    let vend = quote(&mut all, MALLORY, "bob", false);
    let paid = payment(&vend, 1, PRICE);
    see(&mut all, &paid);
    all.wait(10_000);
    all.finish(&vend, Outcome::Dispensed);
    let before = query::tab(&all.state, &"bob".into());
    vanish(&mut all, &paid);
    assert_eq!(query::tab(&all.state, &"bob".into()), before);
}

#[test]
fn whoever_redeems_a_claim_gives_back_only_what_they_got() {
    let mut all = shop();
    let vend = quote(&mut all, BOB, "", false);
    let paid = pay(&mut all, vend.address_index, PRICE + 1);
    all.finish(&vend, Outcome::Dispensed);
    all.does(BOB, "claim.redeem", json!({"vend_id": vend.id}));
    vanish(&mut all, &paid);
    assert_eq!(tab(&all, "bob"), (200_000, 0));
}

#[test]
fn shares_are_taken_back_and_return_when_the_debt_is_paid_with_final_money() {
    let mut all = shop();
    let paid = top_up(&mut all, PUPA, 2 * PRICE);
    let [first, second] = [(); 2].map(|()| quote(&mut all, PUPA, "pupa", true));
    all.finish(&first, Outcome::Dispensed);
    assert_eq!(pay_out(&mut all, "split"), "payout.not_final");
    vanish(&mut all, &paid);
    all.finish(&second, Outcome::Dispensed);
    assert_eq!(pay_out(&mut all, "split"), "payout.nothing");
    assert_eq!(tab(&all, "pupa"), (0, 2 * PRICE));
    top_up(&mut all, PUPA, 2 * PRICE);
    assert_eq!(pay_out(&mut all, "split"), "payout.nothing");
    bury(&mut all);
    assert_eq!(all.balance(SHARE), -1_500);
    assert_eq!(pay_out(&mut all, "split"), "");
}

#[test]
fn a_share_is_set_off_against_an_operators_debt_when_it_is_final() {
    let mut all = shop();
    all.does(MALLORY, "tab.cash", cash("pupa", 1_000));
    let vend = all.guest_quote();
    pay(&mut all, vend.address_index, PRICE);
    all.finish(&vend, Outcome::Dispensed);
    assert_eq!(all.debt_of("mallory").cash_sats, Sats(1_000));
    bury(&mut all);
    assert_eq!(all.debt_of("mallory").cash_sats, Sats(250));
}

#[test]
fn a_strangers_payment_of_an_invoice_reopens_it_and_leaves_the_tab_alone() {
    let mut all = shop();
    all.does(OPERATOR, "club.set", club("hall", 3_000));
    let address_index = query::meta(&all.state).next_address_index;
    all.does(OPERATOR, "membership.set", enrol("hall", "bob"));
    let owed = all.balance("asset:dues:bob");
    let paid = pay(&mut all, address_index, 9_000);
    assert_eq!(
        all.says(BOB, "dues.pay", &json!({"sats": 1, "back": true})),
        "payment.not_final"
    );
    vanish(&mut all, &paid);
    assert_eq!(
        (tab(&all, "bob"), all.balance("asset:dues:bob")),
        ((200_000, 0), owed)
    );
}

#[test]
fn a_sale_rests_on_a_limited_number_of_provisional_payments() {
    let mut all = shop();
    let (vend, first) = (all.guest_quote(), top_up(&mut all, PUPA, 46));
    pay(&mut all, vend.address_index, 46);
    for _ in 0..32 {
        for index in [vend.address_index, first.address_index] {
            pay(&mut all, index, 46);
        }
    }
    assert_eq!(all.buys(PUPA, "pupa"), Err("tab.balance".into()));
    assert_eq!(all.vend(&vend.id).received_sats, Sats(32 * 46));
    bury(&mut all);
    assert_eq!(all.buys(PUPA, "pupa"), Ok(()));
    all.finish(&vend, Outcome::Dispensed);
}
