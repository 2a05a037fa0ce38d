//! Splits a change of a member's record into what one operator may do alone, and what is proposed
//! to the others.

use dctrl_proto::action::Role;
use dctrl_proto::consent::Pending;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{Decision, Member, MemberChange, OpenDecision, Refusal};

use crate::core::caller::{Caller, has_role};
use crate::core::feature::{self, Proposer};
use crate::core::money::DAY_MS;
use crate::core::refuse::{denied, ensure};
use crate::core::scope::{Scope, View};
use crate::identity::members::suspension::{self, Origin};
use crate::identity::sites::people;
use crate::identity::{members, responsibility};

/// How long such a proposal waits for approvals.
const PROPOSAL_MS: u64 = 7 * DAY_MS;

/// A change that has passed its guard.
pub(crate) struct Update {
    /// The record to save now.
    member: Member,
    /// A proposal for the changes that need the other operators' approval.
    proposal: Option<OpenDecision>,
}

fn proposer() -> Proposer {
    let found = feature::all().find_map(|feature| feature.proposer);
    found.expect("one feature keeps the decisions")
}

/// The part of `wanted` that the signer may apply without the other operators.
fn alone(view: &View<'_>, caller: &Caller, before: Option<&Member>, wanted: &Member) -> Member {
    let mut member = wanted.clone();
    let differs = |role| before.is_some_and(|one| has_role(one, role)) != has_role(wanted, role);
    if differs(Role::Staff) || differs(Role::Auditor) {
        member.roles = before.map_or_else(|| vec!["member".to_owned()], |one| one.roles.clone());
    }
    let Some(before) = before else {
        return member;
    };
    if suspension::is_decided(view.state, &before.id) {
        member.status = before.status;
    }
    if responsibility::is_own(view, caller, &people::home(view.state, &before.id), before) {
        return member;
    }
    // An operator can still lift the suspension of somebody who has left their site.
    let is_theirs = suspension::by(view.state, &before.id).as_ref() == caller.member_id().ok();
    Member {
        status: if is_theirs {
            member.status
        } else {
            before.status
        },
        ..before.clone()
    }
}

impl Update {
    pub(super) fn new(
        view: &View<'_>,
        caller: &Caller,
        before: Option<&Member>,
        wanted: Member,
    ) -> Result<Self, Refusal> {
        let member = match responsibility::is_enforced(view) {
            true => alone(view, caller, before, &wanted),
            false => wanted.clone(),
        };
        let mut rest = MemberChange::default();
        if wanted.name != member.name {
            rest.name.clone_from(&wanted.name);
        }
        if wanted.roles != member.roles {
            // In a decision, an empty list of roles means "leave them unchanged".
            rest.roles = Some(wanted.roles.clone())
                .filter(|roles| !roles.is_empty())
                .unwrap_or_else(|| vec!["member".to_owned()]);
        }
        if wanted.status != member.status {
            rest.status = wanted.status;
        }
        let refusal = || denied(reason!("member.together/propose"));
        if rest == MemberChange::default() {
            ensure(member == wanted, refusal)?;
            let proposal = None;
            return Ok(Self { member, proposal });
        }
        ensure(caller.has(Role::Operator), refusal)?;
        rest.member_id = wanted.id;
        let decision = Decision {
            kind: Some(Kind::Member(rest)),
            expires_at_ms: view.time_ms + PROPOSAL_MS,
            ..Decision::default()
        };
        let proposal = Some((proposer().guard)(view, caller, decision)?);
        Ok(Self { member, proposal })
    }

    /// Returns the subject for the receipt.
    pub(super) fn carry_out(self, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let Self { member, proposal } = self;
        let id = member.id.clone();
        let before = members::find(scope, &id);
        if before
            .as_ref()
            .is_some_and(|one| one.status == member.status)
        {
            members::save(scope, member);
        } else if responsibility::is_enforced(&scope.view()) {
            let home = people::home(scope, &id);
            let origin = Origin::Home(responsibility::for_action(scope, caller, &home));
            suspension::save(scope, member, origin);
        } else {
            suspension::save(scope, member, Origin::Other);
        }
        proposal.map_or(id.into(), |open| {
            Pending::Decision(&(proposer().execute)(scope, open)).subject()
        })
    }
}
