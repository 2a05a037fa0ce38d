//! A federation of protocol version 0 that is switched in the middle of its business.

use dctrl_ledger::StateRead;
use dctrl_proto::v1::{Outcome, PayoutState, Vend, VendState};
use prost::Message;

use crate::common::Federation;
use crate::common::payouts::newest;

#[test]
fn sales_payouts_and_shares_carry_on_across_a_switch() {
    let mut all = Federation::switched("open sales and a payout");
    let vends = all.state.scan(b"vend/", None, 3);
    let [unpaid, paid] = [VendState::Reserved, VendState::Dispatched].map(|state| {
        let mut vends = vends.iter().map(|(_, row)| Vend::decode(&**row).unwrap());
        vends.find(|it| it.state() == state).unwrap()
    });

    all.finish(&paid, Outcome::Dispensed);
    assert_eq!(all.balance("liability:share:stefan"), -1_200);
    let payout = all.signed_by(&all.only_payout(), &[1]);
    let payout = all.mined(&payout, &newest(&payout).txid, 111, 120);
    assert_eq!(payout.state(), PayoutState::Confirmed);
    all.wait(3_600_000);
    assert_eq!(all.state_of(&unpaid), VendState::Expired);
}
