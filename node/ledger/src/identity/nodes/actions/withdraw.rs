//! `node.withdraw`: take back a proposal, or the approval of one.

use dctrl_proto::v1::{NodeProposal, NodeWithdraw, ProposalState, Refusal};

use crate::core::caller::{Caller, Principal};
use crate::core::ids;
use crate::core::refuse::{denied, ensure};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::nodes;

impl Action for NodeWithdraw {
    type Plan = NodeProposal;

    fn check(&self) -> Result<(), Refusal> {
        ids::bytes32("proposal", &self.proposal)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<NodeProposal, Refusal> {
        let proposal = nodes::find(view.state, &self.proposal)?;
        let involved = is_own(&proposal, caller) || approved(&proposal, caller).is_some();
        ensure(involved, || denied(reason!("node.withdraw")))?;
        Ok(proposal)
    }

    fn execute(self, plan: NodeProposal, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let seat = approved(&plan, caller);
        if is_own(&plan, caller) {
            let detail = "Who proposed it took it back.";
            nodes::close(scope, plan, ProposalState::Withdrawn, detail);
        } else {
            let others = |other| Some(other) != seat;
            nodes::withdraw_approvals(scope, plan, others, "An approval was taken back.");
        }
        hex::encode(&self.proposal)
    }
}

fn is_own(proposal: &NodeProposal, caller: &Caller) -> bool {
    proposal.proposed_by == caller.principal.encode()
}

/// The caller's seat, if it is a node that approved.
fn approved(proposal: &NodeProposal, caller: &Caller) -> Option<u32> {
    let Principal::Node(seat) = caller.principal else {
        return None;
    };
    let mut approvals = proposal.approvals.iter();
    approvals.any(|one| one.seat == seat).then_some(seat)
}
