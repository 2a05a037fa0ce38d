//! `payout.cancel`: drop a payout.

use dctrl_proto::v1::{Payout, PayoutCancel, PayoutKind, PayoutState, PayoutVersion, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::money::payouts;

impl Action for PayoutCancel {
    /// The transaction back to the wallet, if one is needed.
    type Plan = (Payout, Option<PayoutVersion>);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("payout_id", &self.payout_id)?;
        ids::text("reason", &self.reason)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let payout = payouts::find(view.state, &self.payout_id)?;
        payouts::require_own(view, &payout, caller)?;
        match payout.state() {
            PayoutState::Proposed => Ok((payout, None)),
            PayoutState::Approved
            | PayoutState::Signing
            | PayoutState::Ready
            | PayoutState::Broadcast => {
                let kind = payouts::current(&payout).kind();
                ensure(kind != PayoutKind::Cancel, || {
                    precond(reason!("payout.state/cancelling"))
                })?;
                ensure(kind != PayoutKind::Child, || {
                    precond(reason!("payout.child/no_recipient"))
                })?;
                ensure(kind != PayoutKind::Consolidation, || {
                    precond(reason!("payout.consolidation"))
                })?;
                let version = payouts::cancellation(view, &payout)?;
                Ok((payout, Some(version)))
            }
            state => Err(precond(reason!(
                "payout.state/cancel",
                state = state.as_str_name()
            ))),
        }
    }

    fn execute(self, plan: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let (payout, version) = plan;
        let reason = self.reason;
        match version {
            None => {
                let detail = format!("Taken back: {reason}");
                payouts::close(scope, payout, PayoutState::Cancelled, &detail);
            }
            Some(version) => {
                let number = version.number;
                let detail = format!("Version {number} takes everything back: {reason}");
                payouts::new_version(scope, payout, version, &detail);
            }
        }
        self.payout_id
    }
}
