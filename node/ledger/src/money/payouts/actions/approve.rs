//! `payout.approve`: a copayer finds a payout right.

use dctrl_proto::action::Role;
use dctrl_proto::v1::{
    FederationPart, MemberId, MemberStatus, Payout, PayoutApprove, PayoutState, Refusal,
};

use crate::core::caller::{Caller, has_role};
use crate::core::refuse::{aborted, ensure, exists, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{decided, ids};
use crate::identity::members;
use crate::money::payouts;

/// Whether somebody's earlier approval still counts.
fn is_copayer(view: &View<'_>, id: &MemberId) -> bool {
    payouts::rules(view.genesis)
        .copayers
        .iter()
        .any(|one| one.member_id == id)
        && members::find(view.state, id).is_some_and(|one| {
            one.status() == MemberStatus::Active && has_role(&one, Role::Copayer)
        })
}

impl Action for PayoutApprove {
    type Plan = Payout;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("payout_id", &self.payout_id)?;
        ids::bytes32("txid", &self.txid)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Payout, Refusal> {
        decided::require_running(view, FederationPart::Payouts)?;
        let mut payout = payouts::find(view.state, &self.payout_id)?;
        payouts::require_approver(view, caller)?;
        ensure(payout.state() == PayoutState::Proposed, || {
            let state = payout.state().as_str_name();
            precond(reason!("payout.state/approve", state))
        })?;
        ensure(payouts::current(&payout).txid == self.txid, || {
            aborted(reason!("payout.txid/other"))
        })?;
        payout
            .approvals
            .retain(|one| is_copayer(view, &one.member_id));
        let own = caller.member.as_ref().map(|member| &member.id);
        let before = payout
            .approvals
            .iter()
            .any(|one| Some(&one.member_id) == own);
        ensure(!before, || exists(reason!("payout.approved/already")))?;
        payouts::finality::require_still(view, &payout)?;
        Ok(payout)
    }

    fn execute(self, mut payout: Payout, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let mut decision = payouts::decided(scope, caller, "");
        decision.txid = self.txid;
        let member = decision.member_id.clone();
        payout.rejections.retain(|one| one.member_id != member);
        payout.approvals.push(decision);
        payout
            .approvals
            .sort_by(|a, b| a.member_id.cmp(&b.member_id));
        if payouts::is_approved(&payout) {
            let earliest_ms = payout.proposed_at_ms + payout.delay_ms;
            payout.sign_from_ms = earliest_ms.max(scope.time_ms());
        }
        payouts::save(scope, payout, &format!("{member} approves."));
        self.payout_id
    }
}
