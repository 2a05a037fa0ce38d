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
        let refund: Refund =
            tables::read(view.state, &keys::refund(&self.refund_id)).ok_or_else(|| {
                not_found("refund", format!("There is no refund {}.", self.refund_id))
            })?;
        ensure(refund.asked_by == caller.principal.encode(), || {
            denied("refund.own", "Only who asked for a refund takes it back.")
        })?;
        ensure(refund.state() == RefundState::RefundOpen, || {
            exists(
                "refund.state",
                "The refund has ended, or a payout has taken it up.",
            )
        })?;
        Ok(refund)
    }

    fn execute(self, refund: Refund, scope: &mut Scope<'_>, _: &Caller) -> String {
        refunds::withdraw(scope, refund);
        self.refund_id
    }
}
