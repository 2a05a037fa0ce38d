//! `payment.observe`: a node's present view of one payment.

use dctrl_proto::v1::{PaymentObserve, PaymentView, Refusal, Sats};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::money::SATS_MAX;
use crate::core::refuse::{ensure, exhausted, invalid, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::money::payments::{self, keys};
use crate::money::{tabs, vend_records, wallet};

impl Action for PaymentObserve {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        let txid = self.outpoint.as_ref().map_or(&[][..], |o| &o.txid);
        ids::bytes32("outpoint.txid", txid)?;
        ensure((Sats(1)..=SATS_MAX).contains(&self.amount_sats), || {
            invalid("amount_sats", reason!("payment.amount"))
        })?;
        ensure(
            self.doubts.is_none() || self.view() == PaymentView::InMempool,
            || invalid("doubts", reason!("payment.doubts")),
        )?;
        match self.view() {
            PaymentView::InBlock => ids::bytes32("block_hash", &self.block_hash),
            PaymentView::InMempool | PaymentView::Absent => {
                ensure(self.block_hash.is_empty() && self.block_height == 0, || {
                    invalid("block_hash", reason!("payment.block"))
                })
            }
            PaymentView::Unspecified => Err(invalid("view", reason!("payment.view"))),
        }
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let index = self.address_index;
        let issued = vend_records::at_address(view.state, index).is_some()
            || tabs::top_up(view.state, index).is_some();
        ensure(issued && wallet::has_index(view, index), || {
            not_found(reason!("payment.address", index))
        })?;
        let outpoint = self.outpoint.clone().unwrap_or_default();
        if payments::find(view.state, &outpoint).is_some() {
            return Ok(());
        }
        ensure(self.view() != PaymentView::Absent, || {
            not_found(reason!("payment.outpoint"))
        })?;
        let alone = keys::reported_by(caller.node());
        let reported = view
            .state
            .scan(&alone, None, payments::REPORTED_PER_NODE_MAX);
        ensure(reported.len() < payments::REPORTED_PER_NODE_MAX, || {
            exhausted(reason!("payment.reported"))
        })
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        let index = self.address_index;
        payments::observe(scope, caller.node(), self);
        vend_records::at_address(scope, index)
            .or_else(|| tabs::top_up(scope, index).map(|top_up| top_up.member_id.into()))
            .unwrap_or_default()
    }
}
