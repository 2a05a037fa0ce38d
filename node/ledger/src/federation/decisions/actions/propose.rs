//! `decision.propose`: propose a new policy, or who somebody is.

use dctrl_proto::proposal::decision_id;
use dctrl_proto::v1::{Decision, DecisionPropose, OpenDecision, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, exhausted, exists, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::federation::decisions::effect;
use crate::federation::decisions::open::{self, recovers};

impl Action for DecisionPropose {
    type Plan = OpenDecision;

    const COST: u64 = 200;

    fn check(&self) -> Result<(), Refusal> {
        let decision = self
            .decision
            .as_ref()
            .ok_or_else(|| invalid("decision", reason!("decision.kind/missing")))?;
        ids::text("decision.reason", &decision.reason)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<OpenDecision, Refusal> {
        let decision = self.decision.clone().unwrap_or_default();
        let ahead_ms = decision.expires_at_ms.saturating_sub(view.time_ms);
        ensure((1..=open::AHEAD_MS_MAX).contains(&ahead_ms), || {
            precond(reason!("decision.expiry"))
        })?;
        effect::check(view, &decision)?;
        effect::require_proposer(view.state, &decision, caller.member_id()?)?;
        prepare(view, caller, decision)
    }

    /// Whether it takes effect shows at the end of the block.
    fn execute(self, plan: OpenDecision, scope: &mut Scope<'_>, _: &Caller) -> String {
        open(scope, plan)
    }
}

/// Refuses a proposal that is one too many, or open already.
pub(crate) fn prepare(
    view: &View<'_>,
    caller: &Caller,
    decision: Decision,
) -> Result<OpenDecision, Refusal> {
    let by = caller.member_id()?;
    let all = open::all(view.state);
    let own = all.iter().filter(|one| one.proposed_by == by).count();
    // Members' requests have their own limit, so that they cannot crowd out proposals.
    let count = all.iter().filter(|one| !open::is_request(one)).count();
    ensure(
        own < open::PER_OPERATOR_MAX && count < open::OPEN_MAX,
        || exhausted(reason!("decision.open", count, own)),
    )?;
    let cluster = tables::meta(view.state).cluster;
    let open = OpenDecision {
        id: decision_id(&cluster, &decision),
        decision: Some(decision),
        proposed_by: by.to_owned(),
        ..OpenDecision::default()
    };
    let other = all.iter().find(|other| {
        let same = recovers(other).is_some() && recovers(other) == recovers(&open);
        other.id == open.id || (same && other.effective_at_ms > 0)
    });
    ensure(other.is_none(), || exists(reason!("decision.id/exists")))?;
    Ok(open)
}

/// Opens a proposal with its proposer's approval, and returns its id.
pub(crate) fn open(scope: &mut Scope<'_>, open: OpenDecision) -> String {
    let (id, by) = (open.id.clone(), open.proposed_by.clone());
    let open = OpenDecision {
        height: scope.height(),
        time_ms: scope.time_ms(),
        ..open
    };
    open::approve(scope, open, &by);
    id
}
