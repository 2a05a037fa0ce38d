//! `decision.withdraw`: take back a proposal or an approval, or object to the recovery of the
//! own key.

use dctrl_proto::v1::{DecisionWithdraw, OpenDecision, ProposalState, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::federation::decisions::open::{self, recovers};

impl Action for DecisionWithdraw {
    type Plan = OpenDecision;
    /// One operator can suspend a member, who must be able to object all the same.
    const ALSO_SUSPENDED: bool = true;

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
        } else {
            open.approvals.retain(|one| one.member_id != by);
            open::save(scope, open, "An approval was taken back.");
            return self.decision_id;
        };
        open::close(scope, open, ProposalState::Withdrawn, detail);
        self.decision_id
    }
}
