//! `payout.bump`: the same payout with a higher fee.

use dctrl_proto::v1::{Payout, PayoutBump, PayoutKind, PayoutState, PayoutVersion, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::money::payouts;

impl Action for PayoutBump {
    type Plan = (Payout, PayoutVersion);

    const COST: u64 = 4_000;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("payout_id", &self.payout_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let payout = payouts::find(view.state, &self.payout_id)?;
        payouts::require_own(view, &payout, caller)?;
        let waits = matches!(
            payout.state(),
            PayoutState::Approved
                | PayoutState::Signing
                | PayoutState::Ready
                | PayoutState::Broadcast
        );
        let kind = payouts::current(&payout).kind();
        ensure(waits && kind != PayoutKind::Cancel, || {
            let state = payout.state().as_str_name();
            precond(reason!("payout.state/bump", state))
        })?;
        let version = payouts::again(view, &payout, self.fee_rate)?;
        let more = version.fee_sats.saturating_sub(payout.reserved_fee_sats);
        payouts::cover::require_higher_fee(view, &payout, more)?;
        Ok((payout, version))
    }

    fn execute(self, plan: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let (payout, version) = plan;
        let detail = format!(
            "Version {} pays {} sats of fee.",
            version.number, version.fee_sats
        );
        payouts::new_version(scope, payout, version, &detail);
        self.payout_id
    }
}
