//! `payout.observe`: a node's present view of what spends a payout's inputs.

use dctrl_proto::v1::{PaymentView, Payout, PayoutObserve, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::money::payouts;

impl Action for PayoutObserve {
    type Plan = Payout;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("payout_id", &self.payout_id)?;
        match self.view() {
            PaymentView::Absent => ensure(self.txid.is_empty(), || {
                invalid("txid", reason!("payout.txid/absent"))
            })?,
            _ => ids::bytes32("txid", &self.txid)?,
        }
        match self.view() {
            PaymentView::InBlock => ids::bytes32("block_hash", &self.block_hash),
            PaymentView::InMempool | PaymentView::Absent => {
                ensure(self.block_hash.is_empty() && self.block_height == 0, || {
                    invalid("block_hash", reason!("payout.block"))
                })
            }
            PaymentView::Unspecified => Err(invalid("view", reason!("payout.view"))),
        }
    }

    fn guard(&self, view: &View<'_>, _: &Caller) -> Result<Payout, Refusal> {
        let payout = payouts::find(view.state, &self.payout_id)?;
        payouts::check_observation(&payout, self)?;
        Ok(payout)
    }

    fn execute(self, payout: Payout, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let id = self.payout_id.clone();
        payouts::observe(scope, caller.node(), self, payout);
        id
    }
}
