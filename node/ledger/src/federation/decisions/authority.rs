//! Ends approvals and requests for recovery together with the right to make them.

use dctrl_proto::credential::RECOVERY;
use dctrl_proto::v1::{OpenDecision, ProposalState};

use super::open;
use super::operators::Operators;
use crate::core::credential::Kind;
use crate::core::feature::Feature;
use crate::core::scope::Scope;
use crate::identity::credentials;

pub(crate) static FEATURE: Feature = Feature {
    name: "decision_authority",
    credentials: &[&Kind {
        name: RECOVERY,
        end: |scope, it| {
            if let Ok(open) = open::find(scope, &it.id)
                && !is_due(scope, &open)
            {
                close_request(scope, open);
            }
        },
        ..Kind::DEFAULT
    }],
    ..Feature::NONE
};

/// After an outage, one block can reach both the end of a recovery's wait and that of a membership.
fn is_due(scope: &Scope<'_>, open: &OpenDecision) -> bool {
    (1..=scope.time_ms()).contains(&open.effective_at_ms)
}

fn close_request(scope: &mut Scope<'_>, open: OpenDecision) {
    let detail = "Whoever signed in the device that asked can no longer vouch for the member.";
    open::close(scope, open, ProposalState::Void, detail);
}

/// Drops the approvals of former operators, so that they do not count again if those come back.
/// Returns `None` for a request that has lost its reason, and closes it.
pub(super) fn review(
    scope: &mut Scope<'_>,
    mut open: OpenDecision,
    operators: &Operators,
) -> Option<OpenDecision> {
    if !is_due(scope, &open) && !credentials::counts(scope, RECOVERY, &open.id) {
        close_request(scope, open);
        return None;
    }
    if operators.approving(&open) < open.approvals.len() {
        open.approvals
            .retain(|one| operators.include(&one.member_id));
        open::save(
            scope,
            open.clone(),
            "The approval of a former operator has ended.",
        );
    }
    Some(open)
}
