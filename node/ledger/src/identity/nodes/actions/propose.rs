//! `node.propose`: propose a change of the nodes.

use dctrl_proto::proposal::proposal_digest;
use dctrl_proto::server::succession_bytes;
use dctrl_proto::v1::node_change::Kind;
use dctrl_proto::v1::{NodeChange, NodePropose, NodeRemove, NodeReplace, ProposalState, Refusal};

use crate::core::caller::{Caller, Principal};
use crate::core::refuse::{ensure, exhausted, exists, invalid, precond, unauth};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{signatures, tables};
use crate::identity::nodes;
use crate::identity::persons::holders;

impl Action for NodePropose {
    type Plan = NodeChange;

    const COST: u64 = 200;

    fn check(&self) -> Result<(), Refusal> {
        let change = self
            .change
            .as_ref()
            .ok_or_else(|| invalid("change", reason!("node.change/missing")))?;
        nodes::check_change(change)
    }

    /// Whether the change could be made now; whether enough of the nodes work
    /// is asked again when a quorum has approved.
    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<NodeChange, Refusal> {
        let change = self.change.clone().unwrap_or_default();
        ensure(change.expires_at_ms > view.time_ms, || {
            precond(reason!("node.expired/void"))
        })?;
        let ahead_ms = change.expires_at_ms - view.time_ms;
        ensure(ahead_ms <= nodes::AHEAD_MS_MAX, || {
            precond(reason!("node.expiry"))
        })?;
        room(view, caller)?;
        let cluster = tables::meta(view.state).cluster;
        let digest = proposal_digest(&cluster, &change);
        ensure(nodes::find(view.state, &digest).is_err(), || {
            exists(reason!("node.proposal/exists"))
        })?;
        nodes::require_free(view, &change)?;
        let before = nodes::everybody(view.state);
        let next = nodes::applied_to(&before, &change, view.next_seat)?;
        if let Some(anew) = nodes::succession(&change) {
            let bytes = succession_bytes(&cluster, &anew.key);
            ensure(
                signatures::holds(&anew.new_key, &bytes, &anew.proof),
                || unauth(reason!("node.proof")),
            )?;
        } else {
            nodes::require_enough(&before, &next)?;
        }
        if let Some(Kind::Remove(NodeRemove { key, .. }) | Kind::Replace(NodeReplace { key, .. })) =
            &change.kind
            && !change.force
        {
            let leaving = &before[nodes::position(&before, key)?];
            holders::require_handed_over(view, &nodes::row(leaving).name)?;
        }
        Ok(change)
    }

    fn execute(self, change: NodeChange, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let proposal = nodes::open(scope, change, &caller.principal);
        let id = hex::encode(&proposal.digest);
        match caller.principal {
            Principal::Node(seat) => nodes::approve(scope, proposal, seat),
            _ => nodes::emit_record(scope, proposal, ProposalState::Open, ""),
        }
        id
    }
}

/// Refuses whoever has as many proposals open as one may.
fn room(view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
    let open = nodes::all(view.state);
    let who = caller.principal.encode();
    let own = open.iter().filter(|one| one.proposed_by == who).count();
    let fits = own < nodes::PER_PROPOSER_MAX && open.len() < nodes::PROPOSALS_MAX;
    ensure(fits, || {
        exhausted(reason!("node.proposals", own, count = open.len()))
    })
}
