//! Who decides, and how many it takes.

use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{MemberId, OpenDecision};

use crate::StateRead;
use crate::core::scope::Scope;
use crate::core::votes;
use crate::federation::servers::succession;
use crate::identity::members;

/// Operators who must approve that somebody gets their account back.
const FOR_RECOVERY: usize = 2;

/// The operators who may act, as they are now.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Operators(Vec<MemberId>);

impl Operators {
    pub(super) fn of(state: &dyn StateRead) -> Self {
        let all = members::operators(state).into_iter();
        Self(all.map(|member| member.id).collect())
    }

    /// Those who decide this. Shortly after a takeover, that may leave one of them out.
    pub(super) fn deciding(&self, scope: &Scope<'_>, open: &OpenDecision) -> Self {
        let absent = succession::absent_for(scope, super::open::of(open), scope.time_ms());
        Self(
            self.0
                .iter()
                .filter(|id| Some(*id) != absent.as_ref())
                .cloned()
                .collect(),
        )
    }

    pub(super) fn include(&self, id: &MemberId) -> bool {
        self.0.contains(id)
    }

    /// How many must approve this.
    pub(super) fn needed(&self, open: &OpenDecision) -> usize {
        let majority = votes::majority(self.0.len());
        match super::open::of(open).kind {
            Some(Kind::Recovery(_)) if !open.is_disputed => majority.min(FOR_RECOVERY),
            _ => majority,
        }
    }

    /// How many of them approve.
    pub(super) fn approving(&self, open: &OpenDecision) -> usize {
        let approvals = open.approvals.iter();
        let counts = approvals.filter(|one| self.0.contains(&one.member_id));
        counts.count()
    }
}
