//! `decision.withdraw`: take back a proposal or an approval, object to the recovery of the own
//! key, or decline a member's request for one.

use dctrl_proto::action::Role;
use dctrl_proto::v1::{DecisionWithdraw, OpenDecision, ProposalState, Refusal};

use super::request_recovery::operator_of;
use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::federation::decisions::open::{self, is_request, recovers};

impl Action for DecisionWithdraw {
    type Plan = OpenDecision;

    fn check(&self) -> Result<(), Refusal> {
        open::check_id(&self.decision_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<OpenDecision, Refusal> {
        let by = caller.member_id()?;
        let open = open::find(view.state, &self.decision_id)?;
        let approved = open.approvals.iter().any(|one| one.member_id == by);
        let with_admin_key = caller
            .limits
            .iter()
            .all(|limits| limits.desk && limits.actions.is_empty());
        // Any key objects. Against a stolen one, more than half of the operators decide.
        let may =
            recovers(&open) == Some(by) || (with_admin_key && (open.proposed_by == by || approved));
        if !may && is_request(&open) {
            let is_responsible = operator_of(view.state, &open.proposed_by) == by
                && caller.require(&[Role::Operator]).is_ok();
            ensure(is_responsible && with_admin_key, || {
                denied(
                    "recovery.decline",
                    "Only the operator of the member's club can decline this.",
                )
            })?;
            return Ok(open);
        }
        ensure(may, || {
            let message = "This is for who would lose a key, and for who has proposed or approved \
                           it, with a key for the desk.";
            denied("decision.withdraw", message)
        })?;
        Ok(open)
    }

    fn execute(self, mut open: OpenDecision, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let by = &caller.signing_member().id;
        let detail = if recovers(&open) == Some(by) {
            "The member objects."
        } else if open.proposed_by == by {
            "Who proposed it took it back."
        } else if open.approvals.iter().all(|one| one.member_id != by) {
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
