//! `recovery.request`: a member asks for full rights on a new device.

use dctrl_proto::action::Payload;
use dctrl_proto::credential::RECOVERY;
use dctrl_proto::proposal::decision_id;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{
    Decision, KeyRecovery, MailKind, MemberFreeze, MemberId, OpenDecision, RecoveryRequest,
    Refusal, SiteId,
};

use crate::StateRead;
use crate::club::freeze;
use crate::core::caller::Caller;
use crate::core::money::DAY_MS;
use crate::core::refuse::{ensure, exhausted, exists, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{public_key, tables};
use crate::federation::decisions::effect;
use crate::federation::decisions::open::{self, is_request, recovers};
use crate::identity::credentials::{self, Maker};
use crate::identity::members::limits::PerDay;
use crate::identity::sites::people;
use crate::identity::{club_records, members, responsibility};
use crate::jobs::email;

/// For how long the operators can approve.
const WAITS_MS: u64 = 14 * DAY_MS;
/// Open requests of one operator's members.
const PER_OPERATOR_MAX: usize = 16;

/// A member asks three times a day at most, because each time the operators get an email.
fn requests(member_id: &MemberId) -> PerDay {
    PerDay::new(member_id, "recovery", 3)
}

pub(super) fn operator_of(state: &dyn StateRead, member_id: &MemberId) -> MemberId {
    responsibility::for_site(state, &club_records::site_of(state, member_id))
}

impl Action for RecoveryRequest {
    type Plan = OpenDecision;

    fn check(&self) -> Result<(), Refusal> {
        public_key::check("key", &self.key)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<OpenDecision, Refusal> {
        let (state, id) = (view.state, caller.member_id()?);
        let decision = Decision {
            kind: Some(Kind::Recovery(KeyRecovery {
                member_id: id.clone(),
                key: self.key.clone(),
            })),
            expires_at_ms: view.time_ms + WAITS_MS,
            ..Decision::default()
        };
        effect::check(view, &decision)?;
        members::require_unheld(state, &self.key)?;
        // Anybody can apply, and so could use up the places.
        let is_stranger = people::home(state, id).is_empty()
            && club_records::membership(state, id).is_ok_and(|one| one.joined_on.is_empty());
        ensure(!is_stranger, || precond(reason!("recovery.applicant")))?;
        let all = open::all(state);
        ensure(all.iter().all(|one| recovers(one) != Some(id)), || {
            exists(reason!("recovery.open"))
        })?;
        let operator_id = operator_of(state, id);
        let waiting = all
            .iter()
            .filter(|one| is_request(one) && operator_of(state, &one.proposed_by) == operator_id);
        ensure(
            waiting.count() < PER_OPERATOR_MAX && requests(id).allows(view),
            || exhausted(reason!("recovery.count")),
        )?;
        Ok(OpenDecision {
            id: decision_id(&tables::meta(state).cluster, &decision),
            decision: Some(decision),
            proposed_by: id.clone(),
            ..OpenDecision::default()
        })
    }

    fn execute(self, open: OpenDecision, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let may_freeze = caller.require_key_for(MemberFreeze::ACTION, scope.time_ms());
        if may_freeze.is_ok() {
            freeze::begin(scope, caller);
        }
        let id = open.id.clone();
        if caller.is_everyday() {
            credentials::derive(scope, &Maker::of(caller), RECOVERY, &id);
        }
        requests(&open.proposed_by).count(scope);
        for operator in members::operators(scope) {
            email::enqueue(scope, &operator.id, &SiteId::NONE, MailKind::Approval, &id);
        }
        open::warn(scope, &open);
        let open = OpenDecision {
            height: scope.height(),
            time_ms: scope.time_ms(),
            ..open
        };
        open::save(scope, open, "");
        id
    }
}
