//! Pupa freezes her spending, after a thief has asked for her money.

use dctrl_proto::v1::{Payout, PayoutKind, PayoutState};

use super::*;
use crate::common::payouts::{DAVE, newest, signed};

/// Proposes to refund 40,000 sats each to these members. Pupa keeps 10,000.
fn refunds(members: &[u8]) -> (Federation, Payout) {
    let mut all = shop();
    all.deposit(PUPA, 50_000);
    for seed in members {
        all.does(*seed, "refund.request", refund(40_000));
    }
    let id = all.makes(CAROL, "payout.propose", json!({"refunds": true}));
    let payout = all.payout(&id);
    (all, payout)
}

fn freeze(all: &mut Federation) {
    all.does(PUPA, "member.freeze", json!({}));
    all.wait(1);
}

fn settle(all: &mut Federation, payout: &Payout) -> Payout {
    let height = query::chain_tip(&all.state).height + 1;
    all.mined(payout, &newest(payout).txid, height, height + 6)
}

#[test]
fn a_proposed_payout_goes_on_without_the_refund() {
    let (mut all, payout) = refunds(&[PUPA, BOB]);
    freeze(&mut all);
    assert_eq!(tab(&all, "pupa"), (50_000, 0));
    let payout = all.approve_payout(DAVE, &all.payout(&payout.id)).unwrap();
    let payout = all.signed_by(&payout, &[0, 1]);
    assert_eq!(settle(&mut all, &payout).amount_sats, Sats(40_000));
}

#[test]
fn an_approved_payout_goes_on_without_the_refund_and_keeps_its_sats_until_it_is_settled() {
    for (is_old_one_mined, left) in [(false, 50_000), (true, 10_000)] {
        let (mut all, payout) = refunds(&[PUPA, BOB]);
        all.approve_payout(DAVE, &payout).unwrap();
        let old = all.signed_by(&payout, &[0]);
        freeze(&mut all);
        assert!(all.hand_in(&old, signed(newest(&old), 1)).is_err());
        all.does(PUPA, "member.unfreeze", json!({}));
        let new = all.signed_by(&old, &[0, 1]);
        assert_eq!((new.recipients.len(), tab(&all, "pupa")), (1, (10_000, 0)));
        let settled = settle(&mut all, if is_old_one_mined { &old } else { &new });
        assert_eq!(settled.state(), PayoutState::Confirmed);
        assert_eq!(tab(&all, "pupa"), (left, 0));
        assert_eq!(settled.amount_sats.signed().0, 90_000 - left);
    }
}

#[test]
fn a_payout_of_nothing_else_is_cancelled() {
    let (mut all, payout) = refunds(&[PUPA]);
    freeze(&mut all);
    assert_eq!(all.payout(&payout.id).state(), PayoutState::Cancelled);
    assert_eq!(tab(&all, "pupa"), (50_000, 0));

    let (mut all, payout) = refunds(&[PUPA]);
    all.approve_payout(DAVE, &payout).unwrap();
    freeze(&mut all);
    all.does(PUPA, "member.unfreeze", json!({}));
    let payout = all.signed_by(&payout, &[0, 1]);
    assert_eq!(newest(&payout).kind(), PayoutKind::Cancel);
    settle(&mut all, &payout);
    assert_eq!(tab(&all, "pupa"), (50_000, 0));
}

#[test]
fn a_payout_that_can_have_no_other_transaction_gets_no_more_signatures() {
    let (mut all, payout) = refunds(&[PUPA, BOB]);
    all.approve_payout(DAVE, &payout).unwrap();
    for _ in 0..6 {
        all.does(CAROL, "payout.bump", json!({"payout_id": payout.id}));
    }
    freeze(&mut all);
    let payout = all.payout(&payout.id);
    let refusal = all.hand_in(&payout, signed(newest(&payout), 0));
    assert_eq!(refusal.unwrap_err().rule, "payout.stopped");
}

#[test]
fn staff_can_still_take_back_a_wrong_cash_entry_but_pay_out_nothing_that_was_asked_for() {
    let mut all = shop();
    all.deposit(PUPA, 50_000);
    all.does(MALLORY, "tab.cash", cash("bob", 5_000));
    all.does(MALLORY, "tab.cash", cash("pupa", 1_000));
    let request = json!({"from_member_id": "mallory", "sats": 2_000});
    all.does(PUPA, "tab.request_cash", request.clone());
    freeze(&mut all);
    let pay_out = |all: &mut Federation, sats| {
        let out = crate::clubs::merged(cash("pupa", sats), json!({"paid_out": true}));
        all.says(MALLORY, "tab.cash", &out)
    };
    assert_eq!(
        [1_001, 1_000, 1].map(|sats| pay_out(&mut all, sats)),
        ["tab.unasked", "", "tab.unasked"]
    );
    all.does(PUPA, "tab.request_cash", request);
    assert_eq!(pay_out(&mut all, 2_000), "");
}
