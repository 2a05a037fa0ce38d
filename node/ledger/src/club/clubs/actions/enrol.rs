//! `membership.set`: a club takes somebody in, or changes their terms.

use dctrl_proto::action::Payload;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    Member, MemberId, MemberStatus, Membership, MembershipSet, Refusal, RefusalCode, SealedDetails,
    SiteId, SiteMember, Standing,
};

use crate::StateRead;
use crate::club::clubs::{self, terms};
use crate::club::{contracts, dues};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::{people, rights};
use crate::identity::{club_records, members, persons};

/// What is to be kept.
pub(crate) struct Plan {
    membership: Membership,
    details: Option<SealedDetails>,
    /// Where a membership begins.
    at_site: Option<SiteMember>,
}

/// Refuses to bill somebody who belongs elsewhere and has not asked for it.
fn require_own(state: &dyn StateRead, caller: &Caller, set: &MembershipSet) -> Result<(), Refusal> {
    let id = &set.member_id;
    let Some(member) = members::find(state, id) else {
        return Ok(());
    };
    ensure(!set.only_new, || {
        Refusal::field(
            RefusalCode::Exists,
            "member.id",
            "member_id",
            "Somebody has this id already.",
        )
    })?;
    ensure(member.status() != MemberStatus::Left, || {
        precond("member.status", "They have left the federation.")
    })?;
    let before = club_records::membership(state, id).ok();
    if before
        .as_ref()
        .is_some_and(|one| one.site_id == set.site_id && !one.standing().has_ended())
    {
        return Ok(());
    }
    ensure(before.is_none_or(|one| one.site_id == set.site_id), || {
        denied(
            "membership.site",
            "Who is or was in another club applies first.",
        )
    })?;
    rights::require_at_home(state, caller, MembershipSet::ACTION, id)?;
    let reads_anew = persons::person(state, id).details.is_some()
        && club_records::site_of(state, id) != set.site_id;
    ensure(!reads_anew || caller.member_id()? == id, || {
        denied(
            "membership.site",
            "Who has given personal data elsewhere applies first.",
        )
    })?;
    persons::require_no_peer(state, caller, id)
}

/// Lets a membership begin.
pub(in crate::club::clubs) fn begin(
    set: &MembershipSet,
    today: Day,
    membership: &mut Membership,
) -> Result<(), Refusal> {
    let joined = Day::parse(&membership.joined_on)
        .or(Day::parse(&set.joined_on))
        .unwrap_or(today);
    let billed = Day::parse(&set.billed_from).unwrap_or(today).max(joined);
    ensure(today.until(billed).abs() <= 366, || {
        precond(
            "membership.billed_from",
            "Billing begins within a year of today.",
        )
    })?;
    ensure(
        billed >= today || membership.standing() != Standing::Applied,
        || {
            precond(
                "membership.billed_from",
                "Who has applied is not billed for the past.",
            )
        },
    )?;
    membership.joined_on = joined.to_string();
    // No day is billed twice.
    membership.next_on = billed.to_string().max(membership.next_on.clone());
    membership.is_new = joined == billed;
    membership.last_on.clear();
    (membership.own_notice, membership.club_notice) = (false, false);
    membership.set_standing(Standing::Unspecified);
    Ok(())
}

/// What a new member is at the club's site.
pub(in crate::club::clubs) fn at_site(
    state: &dyn StateRead,
    site_id: &SiteId,
    id: &MemberId,
) -> Result<SiteMember, Refusal> {
    let mut row = people::with(state, site_id, id, &["member".to_owned()]);
    row.roles.retain(|role| role != "guest");
    row.home |= people::home(state, id).is_empty();
    people::require_fit(state, &row)?;
    Ok(row)
}

impl Action for MembershipSet {
    type Plan = Plan;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        ids::id("site_id", &self.site_id)?;
        ids::day_or_none("joined_on", &self.joined_on)?;
        ids::day_or_none("billed_from", &self.billed_from)?;
        terms::check(&self.terms.clone().unwrap_or_default())
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Plan, Refusal> {
        let (state, id) = (view.state, &self.member_id);
        rights::site(state, caller, Self::ACTION, &self.site_id)?;
        let club = club_records::require(state, &self.site_id)?;
        require_own(state, caller, self)?;
        let mut membership = clubs::at(state, id, &self.site_id)?;
        let joined = &membership.joined_on;
        ensure(
            joined.is_empty() || self.joined_on.is_empty() || *joined == self.joined_on,
            || {
                Refusal::field(
                    RefusalCode::Precond,
                    "membership.fixed",
                    "joined_on",
                    format!("They have joined on {joined}, and that stays."),
                )
            },
        )?;
        let mut at_site = None;
        if !membership.standing().runs() {
            begin(self, club.clocks().day(view.time_ms), &mut membership)?;
            at_site = Some(self::at_site(state, &self.site_id, id)?);
        }
        membership.terms.clone_from(&self.terms);
        terms::require(state, &club, &membership)?;
        contracts::membership::require_terms(state, &membership)?;
        let mut details = None;
        if let Some(sealed) = &self.details {
            persons::require_no_peer(state, caller, id)?;
            details = Some(persons::require_sealed(
                sealed,
                &persons::custodians::of_club(state, Some(&club)),
            )?);
        }
        Ok(Plan {
            membership,
            details,
            at_site,
        })
    }

    fn execute(self, plan: Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        if members::find(scope, &self.member_id).is_none() {
            let (id, roles) = (self.member_id.clone(), vec!["member".to_owned()]);
            members::save(
                scope,
                Member {
                    id,
                    roles,
                    status: MemberStatus::Active.into(),
                    ..Member::default()
                },
            );
        }
        if let Some(row) = plan.at_site {
            people::save(scope, row);
        }
        if let Some(details) = plan.details {
            persons::keep_sealed(scope, &self.member_id, details);
        }
        dues::File::open(scope, plan.membership).close(scope);
        self.member_id.into()
    }
}
