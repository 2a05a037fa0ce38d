//! Paying what a statement says is due.

use super::*;
use crate::common::payouts::{CAROL, DAVE, newest, with_payouts};

#[test]
fn what_a_statement_says_is_due_is_paid_out_once() {
    let mut north = Federation::with(|genesis| {
        with_payouts(genesis);
        genesis.name = "north".into();
        genesis.members[1].key = Key::new(GUEST).public();
    });
    let vend = north.guest_quote();
    north.pay(&vend, 50, 90_000);
    north.tip(110);
    let cash = json!({"member_id": "alice", "sats": 20_000, "reason": "in"});
    north.makes(OPERATOR, "tab.cash", cash);
    let mut pair = Pair::of(north, 50_000);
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
    assert_eq!(payout.recipients[0].amount_sats, 9_000);
    assert_eq!(north.says(CAROL, "partner.pay", &south), "payout.nothing");
    let payout = north.signed_by(&payout, &[0, 1]);
    north.mined(&payout, &newest(&payout).txid, 111, 120);
    assert_eq!(north.says(CAROL, "partner.pay", &south), "payout.nothing");
}
