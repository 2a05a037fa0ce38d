//! `refund.withdraw`: take back a refund that nobody has paid yet.

use dctrl_proto::v1::{Refund, RefundState, RefundWithdraw, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, exists, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::money::tabs::{keys, refunds};

impl Action for RefundWithdraw {
    type Plan = Refund;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("refund_id", &self.refund_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Refund, Refusal> {
        let refund: Refund = tables::read(view.state, &keys::refund(&self.refund_id))
            .ok_or_else(|| not_found(reason!("refund", refund_id = self.refund_id)))?;
        ensure(refund.asked_by == caller.principal.encode(), || {
            denied(reason!("refund.own"))
        })?;
        ensure(refund.state() == RefundState::RefundOpen, || {
            exists(reason!("refund.state"))
        })?;
        Ok(refund)
    }

    fn execute(self, refund: Refund, scope: &mut Scope<'_>, _: &Caller) -> String {
        refunds::withdraw(scope, refund);
        self.refund_id
    }
}
