//! Paying what a statement says is due.

use dctrl_proto::v1::Sats;

use super::*;
use crate::common::payouts::{CAROL, DAVE, newest, with_payouts};

/// The north with coins in its wallet, and 20,000 sats on Alice's tab.
pub(super) fn north_with_coins(cover_liabilities: bool) -> Federation {
    let mut north = Federation::with(|genesis| {
        with_payouts(genesis);
        genesis.payouts.as_mut().unwrap().cover_liabilities = cover_liabilities;
        genesis.name = "north".into();
        genesis.members[1].key = Key::new(GUEST).public();
    });
    let vend = north.guest_quote();
    north.pay(&vend, 50, 90_000);
    north.tip(110);
    let cash = json!({"member_id": "alice", "sats": 20_000, "reason": "in"});
    north.makes(OPERATOR, "tab.cash", cash);
    north
}

#[test]
fn what_a_statement_says_is_due_is_paid_out_once() {
    let mut pair = Pair::of(north_with_coins(false), 50_000);
    pair.begin(json!({"partner_id": "south", "purse_sats": 9_000, "day_sats": 9_000}));
    let south = json!({"partner_id": "south"});
    assert_eq!(
        pair.north.says(CAROL, "partner.pay", &south),
        "payout.nothing"
    );
    pair.north.makes(OPERATOR, "partner.settle", south.clone());
    pair.talk();

    let north = &mut pair.north;
    let id = north.makes(CAROL, "partner.pay", south.clone());
    let payout = north.approve_payout(DAVE, &north.payout(&id)).unwrap();
    assert_eq!(payout.recipients[0].amount_sats, Sats(9_000));
    assert_eq!(north.says(CAROL, "partner.pay", &south), "payout.nothing");
    let payout = north.signed_by(&payout, &[0, 1]);
    north.mined(&payout, &newest(&payout).txid, 111, 120);
    assert_eq!(north.says(CAROL, "partner.pay", &south), "payout.nothing");
}

#[test]
fn money_that_has_come_back_since_the_statement_is_not_paid_for() {
    let mut pair = Pair::of(north_with_coins(false), 50_000);
    pair.begin(json!({"partner_id": "south", "purse_sats": 9_000, "day_sats": 9_000}));
    let south = json!({"partner_id": "south"});
    pair.north.makes(OPERATOR, "partner.settle", south.clone());
    pair.talk();
    pair.north.makes(GUEST, "visit.end", south.clone());
    pair.talk();
    assert_eq!(partner(&pair.north).due_to_them_sats, Sats(9_000));
    assert_eq!(
        pair.north.says(CAROL, "partner.pay", &south),
        "payout.nothing"
    );
}

#[test]
fn an_open_payout_gives_no_new_credit() {
    let mut pair = Pair::of(north_with_coins(false), 4_000);
    pair.begin(json!({"partner_id": "south", "purse_sats": 3_000, "day_sats": 9_000}));
    let south = json!({"partner_id": "south"});
    pair.north.makes(OPERATOR, "partner.settle", south.clone());
    pair.talk();
    pair.north.makes(CAROL, "partner.pay", south);
    assert_eq!(pair.buy(), "");
    pair.talk();
    assert_eq!(pair.tabs(), (16_000, 2_500), "only 1,000 were left");
}

#[test]
fn money_that_goes_to_a_partner_and_back_is_owed_exactly_once() {
    let mut pair = Pair::of(north_with_coins(true), 50_000);
    let owed = pair.north.owed_to_others();
    pair.begin(json!({"partner_id": "south", "purse_sats": 3_000, "day_sats": 9_000}));
    assert_eq!(pair.tabs(), (17_000, 3_000));
    assert_eq!(pair.north.owed_to_others(), owed, "now to the partner");
    pair.north
        .makes(GUEST, "visit.end", json!({"partner_id": "south"}));
    pair.talk();
    assert_eq!(pair.tabs(), (20_000, 0));
    assert_eq!(pair.north.owed_to_others(), owed, "to Alice again");
}
