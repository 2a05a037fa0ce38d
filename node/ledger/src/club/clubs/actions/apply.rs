//! `membership.apply`: a member asks to be taken into a club.

use crate::StateRead;
use crate::club::member_records::history;
use crate::identity::members::limits::PerDay;
use crate::identity::responsibility::quota::Quota;
use crate::jobs::email::officers;
use dctrl_proto::v1::{
    Club, MemberEvent, MemberId, Membership, MembershipApply, MembershipTerms, Refusal, SiteId,
    Standing,
};

use crate::club::{clubs, dues};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, exists};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::identity::{club_records, members, responsibility};

/// An applicant stays on a club's list even if it declines, so one operator's members could fill
/// the list of another's club. They count until a club accepts them or they apply at home.
pub(super) static ELSEWHERE: Quota = Quota {
    things: "applicants to other clubs",
    reason: |max| reason!("membership.applicants", max),
    max: 500,
    binds_sole_operator: false,
};

/// The operator who has brought an applicant into the federation, unless that is the club's own.
fn sender(state: &dyn StateRead, id: &MemberId, site_id: &SiteId) -> Option<MemberId> {
    let operator_id = members::counted_for(state, id);
    (operator_id != responsibility::for_site(state, site_id)).then_some(operator_id)
}

/// The membership of somebody who applies for a plan.
pub(super) fn plan(
    view: &View<'_>,
    club: &Club,
    id: &MemberId,
    (plan_id, chosen_amount): (&str, u64),
) -> Result<Membership, Refusal> {
    let mut membership = clubs::at(view, id, &club.site_id)?;
    ensure(!membership.standing().runs(), || {
        exists(reason!("membership/exists"))
    })?;
    ensure(membership.standing() != Standing::Banned, || {
        denied(reason!("membership.banned"))
    })?;
    ensure(
        club.plan(plan_id).is_none_or(|plan| !plan.is_hidden),
        || denied(reason!("club.plan_hidden")),
    )?;
    let terms = MembershipTerms {
        plan_id: plan_id.to_owned(),
        chosen_amount,
        ..MembershipTerms::default()
    };
    clubs::terms::check_amount(chosen_amount)?;
    clubs::terms::require_minimum(club, &terms)?;
    membership.terms = Some(terms);
    membership.erasure_asked_on.clear();
    membership.last_on.clear();
    (membership.own_notice, membership.released) = (false, false);
    clubs::terms::require(view.state, club, &membership)?;
    Ok(membership)
}

pub(super) fn carry_out(scope: &mut Scope<'_>, mut membership: Membership) {
    if membership.standing() != Standing::Applied {
        let (id, site_id) = (&membership.member_id, membership.site_id.clone());
        membership.applied_ms = scope.time_ms();
        membership.is_waiting = clubs::page(scope, &site_id).is_full;
        history::record(
            scope,
            MemberEvent {
                site_id,
                ..MemberEvent::new("applied", id, id)
            },
        );
    }
    dues::status::enter(
        scope,
        &mut membership,
        Standing::Applied,
        "The club has not answered yet.",
    );
    clubs::keep(scope, &membership);
    if responsibility::is_enforced(&scope.view())
        && let Some(club) = club_records::find(scope, &membership.site_id)
    {
        scope.put(
            clubs::applied_for(&membership.member_id),
            &clubs::price(&club, membership.plan_id()),
        );
    }
}

/// Tells a new applicant that the club is full. There is a limit, because an application can be
/// withdrawn and sent again.
pub(super) fn tell_if_waiting(scope: &mut Scope<'_>, id: &MemberId) {
    let emails = PerDay::new(id, "waiting", 2);
    let is_waiting = club_records::membership(scope, id)
        .is_ok_and(|it| it.is_waiting && it.applied_ms == scope.time_ms());
    if is_waiting && emails.allows(&scope.view()) {
        emails.count(scope);
        history::record(scope, MemberEvent::new("waiting", id, id));
    }
}

impl Action for MembershipApply {
    type Plan = Membership;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("plan_id", &self.plan_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Membership, Refusal> {
        let (state, id) = (view.state, caller.member_id()?);
        ensure(rights::is_shown(state, Some(id), &self.site_id), || {
            club_records::unknown(&self.site_id)
        })?;
        if ELSEWHERE.holder(state, id).is_none()
            && let Some(operator_id) = sender(state, id, &self.site_id)
        {
            ELSEWHERE.require(view, &operator_id)?;
        }
        plan(
            view,
            &club_records::require(state, &self.site_id)?,
            id,
            (&self.plan_id, self.chosen_amount),
        )
    }

    fn execute(self, membership: Membership, scope: &mut Scope<'_>, _: &Caller) -> String {
        let id = membership.member_id.clone();
        match sender(scope, &id, &self.site_id) {
            Some(operator_id) => ELSEWHERE.take(scope, &id, &operator_id),
            None => ELSEWHERE.release(scope, &id),
        }
        carry_out(scope, membership);
        tell_if_waiting(scope, &id);
        let emails = PerDay::new(&id, "application", 2);
        if emails.allows(&scope.view()) {
            emails.count(scope);
            officers::application(scope, &self.site_id, &id);
        }
        id.into()
    }
}
