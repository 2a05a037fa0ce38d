//! `decision.withdraw`: take back a proposal or an approval, object to the recovery of the own
//! key, or decline a member's request for one.

use dctrl_proto::action::Role;
use dctrl_proto::v1::{
    DecisionWithdraw, MailKind, MemberId, OpenDecision, ProposalState, Refusal, SiteId,
};

use super::request_recovery::operator_of;
use crate::club::freeze;
use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::federation::decisions::open::{self, is_request, recovers};
use crate::identity::members::limits;
use crate::jobs::email;

fn is_frozen_objector(view: &View<'_>, caller: &Caller, open: &OpenDecision) -> bool {
    recovers(open) == Some(&caller.signing_member().id)
        && limits::require_unfrozen(view, caller).is_err()
}

/// A frozen device may be the lost one, so it cannot cancel a recovery. It may also be the member's
/// own, so the recovery starts again, and needs as many operators as could replace any key.
fn dispute(scope: &mut Scope<'_>, mut open: OpenDecision, member_id: &MemberId) {
    if open.effective_at_ms > 0 {
        limits::recover(scope, member_id, false);
    }
    (open.is_disputed, open.effective_at_ms) = (true, 0);
    for approval in open.approvals.drain(..) {
        email::enqueue(
            scope,
            &approval.member_id,
            &SiteId::NONE,
            MailKind::Approval,
            &open.id,
        );
    }
    open::save(scope, open, "The member objects.");
}

impl Action for DecisionWithdraw {
    type Plan = OpenDecision;

    fn check(&self) -> Result<(), Refusal> {
        open::check_id(&self.decision_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<OpenDecision, Refusal> {
        let by = caller.member_id()?;
        let open = open::find(view.state, &self.decision_id)?;
        ensure(
            !open.is_disputed || !is_frozen_objector(view, caller, &open),
            || precond(reason!("recovery.disputed")),
        )?;
        let approved = open.approvals.iter().any(|one| one.member_id == by);
        let with_admin_key = caller
            .limits
            .iter()
            .all(|limits| limits.desk && limits.actions.is_empty());
        // Any key may object. Against a stolen one, more than half of the operators decide.
        let may =
            recovers(&open) == Some(by) || (with_admin_key && (open.proposed_by == by || approved));
        if !may && is_request(&open) {
            let is_responsible = operator_of(view.state, &open.proposed_by) == by
                && caller.require(&[Role::Operator]).is_ok();
            ensure(is_responsible && with_admin_key, || {
                denied(reason!("recovery.decline"))
            })?;
            return Ok(open);
        }
        ensure(may, || denied(reason!("decision.withdraw")))?;
        Ok(open)
    }

    fn execute(self, mut open: OpenDecision, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let by = &caller.signing_member().id;
        if is_frozen_objector(&scope.view(), caller, &open) {
            dispute(scope, open, by);
            return self.decision_id;
        }
        let detail = if recovers(&open) == Some(by) {
            "The member objects."
        } else if open.proposed_by == by {
            "Who proposed it took it back."
        } else if open.approvals.iter().all(|one| one.member_id != by) {
            // That settles a dispute in favour of the frozen device.
            if open.is_disputed {
                freeze::end(scope, &open.proposed_by);
            }
            "The operator has declined it."
        } else {
            open.approvals.retain(|one| one.member_id != by);
            open::save(scope, open, "An approval was taken back.");
            return self.decision_id;
        };
        open::close(scope, open, ProposalState::Withdrawn, detail);
        self.decision_id
    }
}
