//! A federation that upgrades from protocol version 0 in the middle of its business.

use dctrl_proto::v1::{Outcome, PayoutState, Share, SiteShares, VendState};

use crate::common::Federation;
use crate::common::payouts::{newest, stranger, with_payouts};
use crate::tabs::cash;

#[test]
fn sales_payouts_and_shares_carry_on_across_the_upgrade_to_version_1() {
    let mut all = Federation::with(|genesis| {
        with_payouts(genesis);
        genesis.rules = 0;
        genesis.payouts.as_mut().unwrap().shares = vec![SiteShares {
            site: "the hall".into(),
            shares: vec![Share {
                member_id: "stefan".into(),
                address: stranger(20),
                per_mille: 400,
            }],
        }];
    });
    cash(&mut all, "alice", 5_000).unwrap();
    let sold = all.dispatched();
    all.finish(&sold, Outcome::Dispensed);
    let unpaid = all.quote();
    let paid = all.quote();
    all.pay(&paid, 50, 90_000);
    all.tip(110);
    let payout = all.approved(&[20_000]);
    all.signed_by(&payout, &[0]);

    all.upgrade_to(1);

    all.finish(&paid, Outcome::Dispensed);
    assert_eq!(all.balance("liability:share:stefan"), -1_200);
    let payout = all.signed_by(&payout, &[1]);
    let payout = all.mined(&payout, &newest(&payout).txid, 111, 120);
    assert_eq!(payout.state(), PayoutState::Confirmed);
    all.wait(3_600_000);
    assert_eq!(all.state_of(&unpaid), VendState::Expired);
}
