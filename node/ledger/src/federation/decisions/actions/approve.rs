//! `decision.approve`: an operator approves what another one has proposed.

use dctrl_proto::v1::{DecisionApprove, OpenDecision, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, exists, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::federation::decisions::open;

impl Action for DecisionApprove {
    type Plan = OpenDecision;

    fn check(&self) -> Result<(), Refusal> {
        open::check_id(&self.decision_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<OpenDecision, Refusal> {
        let open = open::find(view.state, &self.decision_id)?;
        ensure(open::of(&open).expires_at_ms > view.time_ms, || {
            precond(reason!("decision.expired"))
        })?;
        let by = caller.member_id()?;
        let own = open.approvals.iter().any(|one| one.member_id == by);
        ensure(!own && open.effective_at_ms == 0, || {
            exists(reason!("decision.approval"))
        })?;
        Ok(open)
    }

    /// Whether it takes effect shows at the end of the block.
    fn execute(self, open: OpenDecision, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let by = caller.signing_member().id.clone();
        open::approve(scope, open, &by);
        self.decision_id
    }
}
