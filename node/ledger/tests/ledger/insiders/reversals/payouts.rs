//! What may leave the wallet, and what the copayers are told.

use super::*;
use crate::common::payouts::{DAVE, mined_at, newest, signed, waiting};

#[test]
fn an_old_payout_of_a_vanished_payment_is_not_approved_after_the_switch() {
    let mut all = Federation::switched("proposed refund of a vanished top-up");
    let payout = all.only_payout();
    let doubts = query::payout_doubts(&all.state, &payout);
    assert_eq!(
        (doubts.doubtful_sats.0, doubts.recipients_owe_sats.0),
        (0, 50_000)
    );
    assert_eq!(
        all.approve_payout(DAVE, &payout).unwrap_err().rule,
        "payout.debtor"
    );
    all.does(CAROL, "payout.cancel", json!({"payout_id": payout.id}));
    assert_eq!(pay_out(&mut all, "refunds"), "payout.not_final");
}

#[test]
fn payouts_wait_for_the_payments_that_were_counted_before_the_upgrade() {
    let mut all = Federation::switched("gift from a fresh top-up");
    all.does(CASHIER, "refund.request", refund(50_000));
    assert_eq!(pay_out(&mut all, "refunds"), "payment.not_final");
    bury(&mut all);
    assert_eq!(pay_out(&mut all, "refunds"), "");
}

#[test]
fn an_expense_and_a_higher_fee_for_it_are_paid_from_final_income_only() {
    let mut all = shop();
    for _ in 0..2 {
        sell_to_a_guest(&mut all);
    }
    assert_eq!(
        all.propose_payout(CAROL, &[900]).unwrap_err().rule,
        "payout.cover"
    );
    bury(&mut all);
    let payout = all.ready(&[1_000]);
    all.see_payout(&NODES, &waiting(&payout, &newest(&payout).txid));
    let higher = json!({"payout_id": payout.id, "fee_rate": 3_000});
    assert_eq!(all.says(CAROL, "payout.lift", &higher), "payout.cover");
    all.does(CAROL, "payout.cancel", json!({"payout_id": payout.id}));
}

#[test]
fn ten_thousand_other_payments_do_not_hide_income_that_is_not_final() {
    let mut all = shop();
    for _ in 0..2 {
        sell_to_a_guest(&mut all);
    }
    let row = |number: u16| {
        let key = [&b"confirming/"[..], &[0; 36], &number.to_be_bytes()].concat();
        (key, Some(Vec::new()))
    };
    all.state.apply(&(0..10_000).map(row).collect());
    let action = all.action(CAROL, &crate::common::payouts::propose(&[900]));
    assert_eq!(all.admit(&action).err().unwrap().rule, "payout.cover");
}

fn collect_dues(all: &mut Federation) -> PaymentObserve {
    all.does(OPERATOR, "club.set", club("hall", 3_000));
    let address_index = query::meta(&all.state).next_address_index;
    all.does(OPERATOR, "membership.set", enrol("hall", "bob"));
    let owed = all.balance("asset:dues:bob");
    pay(all, address_index, owed.unsigned_abs())
}

#[test]
fn an_expense_whose_final_income_has_left_the_chain_gets_a_warning_and_no_signature() {
    for earn in [collect_dues, sell_to_a_guest] {
        for is_gone in [true, false] {
            let mut all = shop();
            sell_to_a_guest(&mut all);
            let paid = earn(&mut all);
            bury(&mut all);
            let payout = all.approved(&[1_000]);
            let warns =
                |all: &Federation| query::payout_doubts(&all.state, &payout).doubtful_sats.0 > 0;
            assert!(!warns(&all));
            see(
                &mut all,
                &if is_gone { absent(&paid) } else { paid.clone() },
            );
            assert!(warns(&all));
            let refusal = all.hand_in(&payout, signed(newest(&payout), 0));
            assert_eq!(refusal.unwrap_err().rule, "payout.cover");
            mine(&mut all, &paid);
            bury(&mut all);
            all.wait(1);
            all.signed_by(&payout, &[0, 1]);
        }
    }
}

#[test]
fn a_higher_fee_cannot_take_what_is_owed_to_members() {
    let mut all = founded(|genesis| genesis.payouts.as_mut().unwrap().cover_liabilities = true);
    all.deposit(BOB, 200_000);
    let vend = quote(&mut all, BOB, "bob", true);
    all.finish(&vend, Outcome::Dispensed);
    all.does(BOB, "refund.request", refund(50_000));
    let id = all.makes(CAROL, "payout.propose", json!({"refunds": true}));
    all.approve_payout(DAVE, &all.payout(&id)).unwrap();
    let bump = |rate: u64| {
        all.says(
            CAROL,
            "payout.bump",
            &json!({"payout_id": id, "fee_rate": rate}),
        )
    };
    assert_eq!([20_000, 2_000].map(bump), ["payout.liabilities", ""]);
}

#[test]
fn a_payout_settles_only_when_a_quorum_still_sees_its_block_six_deep() {
    let mut all = Federation::rich(&[60_000]);
    let payout = all.ready(&[20_000]);
    let mined = mined_at(&payout, &newest(&payout).txid, 111);
    all.see_payout(&NODES, &mined);
    all.tip_alone(120);
    assert!(!all.see_payout(&NODES[..2], &mined).settled);
    assert!(all.see_payout(&NODES[2..3], &mined).settled);
}

#[test]
fn an_approved_payout_whose_money_has_vanished_can_only_be_cancelled() {
    let mut all = shop();
    let paid = top_up(&mut all, PUPA, 50_000);
    bury(&mut all);
    all.does(PUPA, "refund.request", refund(50_000));
    let id = all.makes(CAROL, "payout.propose", json!({"refunds": true}));
    let payout = all.approve_payout(DAVE, &all.payout(&id)).unwrap();
    all.signed_by(&payout, &[0]);
    vanish(&mut all, &paid);
    for mut all in [
        all,
        Federation::switched("signed refund of a vanished top-up"),
    ] {
        let payout = all.only_payout();
        let refusal = all
            .hand_in(&payout, signed(newest(&payout), 1))
            .unwrap_err();
        assert_eq!(refusal.rule, "payout.debtor");
        all.does(CAROL, "payout.cancel", json!({"payout_id": payout.id}));
        all.signed_by(&payout, &[0, 1]);
    }
}

#[test]
fn a_recipient_cannot_stop_a_payout_of_final_money_by_running_up_a_debt() {
    let mut all = shop();
    all.does(BOB, "tab.transfer", gift("pupa", 50_000));
    for seed in [BOB, PUPA] {
        all.does(seed, "refund.request", refund(50_000));
    }
    let id = all.makes(CAROL, "payout.propose", json!({"refunds": true}));
    let paid = top_up(&mut all, PUPA, 600);
    all.does(PUPA, "budget.move", json!({"site_id": "south", "sats": 1}));
    vanish(&mut all, &paid);
    assert_eq!(tab(&all, "pupa"), (0, 1));
    let payout = all.approve_payout(DAVE, &all.payout(&id)).unwrap();
    all.signed_by(&payout, &[0, 1]);
}

#[test]
fn a_coin_is_watched_for_spending_outside_until_its_payout_is_approved() {
    let mut all = Federation::rich(&[60_000]);
    assert_eq!(
        query::resting_coins(&all.state)[0].script,
        query::coins(&all.state)[0].script
    );
    let payout = all.propose_payout(CAROL, &[20_000]).unwrap();
    assert_eq!(query::resting_coins(&all.state).len(), 1);
    all.approve_payout(DAVE, &payout).unwrap();
    assert!(query::resting_coins(&all.state).is_empty());
}

#[test]
fn a_coin_is_watched_as_soon_as_it_counts() {
    let mut all = shop();
    top_up(&mut all, PUPA, 600);
    assert_eq!(query::resting_coins(&all.state).len(), 2);
}
