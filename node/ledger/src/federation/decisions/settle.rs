//! At the end of a block, executes decisions that have enough approvals and closes expired ones.

use dctrl_proto::v1::{MemberId, OpenDecision, ProposalState};

use super::open::{self, of, recovers};
use super::operators::Operators;
use super::{effect, keys};
use crate::core::clock;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::identity::members::limits;

/// Reviews open decisions, oldest first. Each sees the effects of those before it.
pub(super) fn settle(scope: &mut Scope<'_>) {
    if !has_news(scope) {
        return;
    }
    loop {
        let open = open::all(scope);
        if open.is_empty() {
            return;
        }
        let first = Operators::of(scope);
        let mut operators = first.clone();
        for open in open {
            // An earlier decision may have closed this one.
            if let Ok(open) = open::find(scope, &open.id)
                && let Some(open) = super::authority::review(scope, open, &operators)
            {
                review(scope, open, &mut operators);
            }
        }
        // If the operators have changed, an older decision may now have a majority.
        if operators == first {
            return;
        }
    }
}

/// Whether the block has changed a decision, or reached its deadline. Only a decision removes an
/// operator, so nothing else can give one its majority.
fn has_news(scope: &Scope<'_>) -> bool {
    [keys::DECISIONS, keys::DUE.table]
        .iter()
        .any(|table| !scope.changed(table).is_empty())
}

fn review(scope: &mut Scope<'_>, open: OpenDecision, operators: &mut Operators) {
    let now_ms = scope.time_ms();
    // A leap of the clock neither ends the time to object nor lets a proposal expire.
    let has_deadline = open.effective_at_ms > 0 || of(&open).expires_at_ms <= now_ms;
    if open.effective_at_ms > now_ms || (has_deadline && clock::has_leapt(scope)) {
        return;
    }
    let deciding = operators.deciding(scope, &open);
    let is_approved = deciding.approving(&open) >= deciding.needed(&open);
    if open.effective_at_ms == 0 {
        if of(&open).expires_at_ms <= now_ms {
            let detail = "Too few approvals came in time.";
            return open::close(scope, open, ProposalState::Expired, detail);
        }
        if !is_approved {
            return;
        }
        if let Some(member_id) = recovers(&open).cloned() {
            return wait_for_objections(scope, open, &member_id);
        }
    } else if !is_approved {
        let detail = "Too few operators approve it any more.";
        return open::close(scope, open, ProposalState::Withdrawn, detail);
    }
    match effect::check(&scope.view(), of(&open))
        .and_then(|()| effect::require_proposer(scope, of(&open), &open.proposed_by))
    {
        Ok(()) => {
            effect::carry_out(scope, of(&open), &open.proposed_by);
            open::close(scope, open, ProposalState::Effective, "");
            *operators = Operators::of(scope);
        }
        Err(refusal) => {
            let detail = refusal.recorded(scope.protocol_version());
            open::close(scope, open, ProposalState::Void, &detail);
        }
    }
}

/// Delays an approved key recovery by a day, so that the member can object.
fn wait_for_objections(scope: &mut Scope<'_>, mut open: OpenDecision, member_id: &MemberId) {
    let same = |other: &OpenDecision| other.id != open.id && recovers(other) == Some(member_id);
    for other in open::all(scope).into_iter().filter(same) {
        let detail = "Another key was approved.";
        open::close(scope, other, ProposalState::Void, detail);
    }
    open.effective_at_ms = scope.time_ms() + DAY_MS;
    limits::recover(scope, member_id, true);
    open::warn(scope, &open);
    open::save(
        scope,
        open,
        "It takes effect in a day, unless the member objects.",
    );
}
