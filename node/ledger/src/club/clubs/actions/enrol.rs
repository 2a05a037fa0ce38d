//! `membership.set`: a club takes somebody in, changes their terms, or offers them a membership.

use dctrl_proto::action::Payload;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    Club, ImportMark, MailKind, Member, MemberEvent, MemberId, MemberStatus, Membership,
    MembershipSet, MembershipTerms, Offer, Refusal, SealedDetails, SiteId, SiteMember, Standing,
};

use crate::StateRead;
use crate::club::clubs::{self, terms};
use crate::club::{changes, contracts, dues, member_records::history};
use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, exists, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::credentials::Maker;
use crate::identity::members::suspension;
use crate::identity::persons::Writer;
use crate::identity::sites::{people, rights};
use crate::identity::{club_records, members, offers, persons, responsibility};
use crate::jobs::email;

pub(crate) enum Plan {
    Enrol(Box<Enrolment>),
    Offer(Box<Offer>),
}

/// What is to be kept.
pub(crate) struct Enrolment {
    membership: Membership,
    details: Option<SealedDetails>,
    /// Where a membership begins.
    at_site: Option<SiteMember>,
    /// The day from which a payer's invoices have to be adjusted.
    household_from: Option<Day>,
}

/// Refuses to bill somebody who belongs elsewhere and has not asked for it.
fn require_own(state: &dyn StateRead, caller: &Caller, set: &MembershipSet) -> Result<(), Refusal> {
    let id = &set.member_id;
    let Some(member) = members::find(state, id) else {
        return Ok(());
    };
    ensure(!set.only_new, || {
        exists(reason!("member.id/taken")).at("member_id")
    })?;
    ensure(!suspension::has_left(state, &member, &set.site_id), || {
        precond(reason!("member.status/left"))
    })?;
    let before = club_records::membership(state, id).ok();
    if before
        .as_ref()
        .is_some_and(|one| one.site_id == set.site_id && !one.standing().has_ended())
    {
        return Ok(());
    }
    ensure(before.is_none_or(|one| one.site_id == set.site_id), || {
        denied(reason!("membership.site/was_elsewhere"))
    })?;
    rights::require_at_home(state, caller, MembershipSet::ACTION, id)?;
    let reads_anew = persons::person(state, id).details.is_some()
        && club_records::site_of(state, id) != set.site_id;
    ensure(!reads_anew || caller.member_id()? == id, || {
        denied(reason!("membership.site/data_elsewhere"))
    })?;
    persons::require_no_peer(state, caller, id)
}

/// Whether an applicant has asked for this plan at this price.
fn is_as_applied(view: &View<'_>, club: &Club, applied: &Membership, set: &MembershipSet) -> bool {
    let plan_id = set.terms.as_ref().map_or("", |terms| &terms.plan_id);
    let price = tables::read::<Offer>(view.state, &clubs::applied_for(&set.member_id));

    let chosen = |terms: &Option<MembershipTerms>| terms.as_ref().map(|it| it.chosen_amount);
    applied.plan_id() == plan_id
        && chosen(&set.terms) <= chosen(&applied.terms)
        && price.is_none_or(|price| price == clubs::price(club, plan_id))
}

/// Whether the member has to agree first. One who has given notice has taken back their consent.
fn needs_consent(view: &View<'_>, caller: &Caller, club: &Club, set: &MembershipSet) -> bool {
    let Some(member) = members::find(view.state, &set.member_id) else {
        return false;
    };
    if !responsibility::is_enforced(view) || caller.member_id() == Ok(&member.id) {
        return false;
    }
    let is_own = responsibility::is_own(view, caller, &set.site_id, &member);
    let before = club_records::membership(view.state, &member.id).ok();
    match before.filter(|one| one.site_id == set.site_id) {
        Some(one) if one.standing().runs() => false,
        Some(one) if one.standing() == Standing::Applied => {
            !is_own && !is_as_applied(view, club, &one, set)
        }
        Some(one) if one.own_notice && members::has_signed_in(view.state, &member) => true,
        _ => !is_own,
    }
}

/// A new member's first day, if their payer has been billed for it and they add to the price.
fn household_from(
    view: &View<'_>,
    caller: &Caller,
    club: &Club,
    member: &Membership,
) -> Result<Option<Day>, Refusal> {
    let first = dues::day(&member.next_on);
    let is_affected = club_records::membership(view.state, member.payer_id()).is_ok_and(|payer| {
        let plan = club.plan(&payer.terms_on(first).plan_id);
        dues::day(&payer.next_on) > first && plan.is_some_and(|it| it.prices_on(first).1 > 0)
    });
    if is_affected {
        changes::changeable(view, member.payer_id(), caller.member_id()?)?;
    }
    Ok(is_affected.then_some(first))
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
        precond(reason!("membership.billed_from/range"))
    })?;
    ensure(
        billed >= today || membership.standing() != Standing::Applied,
        || precond(reason!("membership.billed_from/applicant")),
    )?;
    membership.joined_on = joined.to_string();
    // No day is billed twice.
    membership.next_on = billed.to_string().max(membership.next_on.clone());
    membership.is_new = joined == billed;
    membership.last_on.clear();
    (membership.own_notice, membership.club_notice) = (false, false);
    membership.released = false;
    membership.erasure_asked_on.clear();
    membership.set_standing(Standing::Unspecified);
    Ok(())
}

/// What a new member is at the club's site.
pub(in crate::club::clubs) fn at_site(
    view: &View<'_>,
    site_id: &SiteId,
    id: &MemberId,
) -> Result<SiteMember, Refusal> {
    let state = view.state;
    let mut row = people::with(state, site_id, id, &["member".to_owned()]);
    row.roles.retain(|role| role != "guest");
    row.home |= people::home(state, id).is_empty();
    people::require_fit(view, &row)?;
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
        let state = view.state;
        rights::site(state, caller, Self::ACTION, &self.site_id)?;
        let club = club_records::require(state, &self.site_id)?;
        require_own(state, caller, self)?;
        let without_details = plan_membership(view, &club, self)?;
        if self.details.is_some() {
            persons::require_no_peer(state, caller, &self.member_id)?;
        }
        let mut enrolment = without_details.with_details(state, &club, self)?;
        if !needs_consent(view, caller, &club, self) {
            if self.adjusts_household && enrolment.at_site.is_some() {
                enrolment.household_from =
                    household_from(view, caller, &club, &enrolment.membership)?;
            }
            return Ok(Plan::Enrol(Box::new(enrolment)));
        }
        let offer = Offer {
            member_id: self.member_id.clone(),
            site_id: self.site_id.clone(),
            membership: Some(self.clone()),
            ..clubs::price(&club, enrolment.membership.plan_id())
        };
        Ok(Plan::Offer(Box::new(offers::prepare(view, caller, offer)?)))
    }

    fn execute(self, plan: Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        match plan {
            Plan::Offer(offer) => offers::save(scope, *offer),
            Plan::Enrol(enrolment) => {
                // A whole imported list would otherwise stop working when its importer steps down.
                if let Some(details) = &enrolment.details
                    && members::find(scope, &self.member_id).is_some()
                {
                    persons::addresses::follow_in_version_3(
                        scope,
                        caller,
                        &self.member_id,
                        details,
                    );
                }
                let (by_id, household_from) =
                    (&caller.signing_member().id, enrolment.household_from);
                let payer_id = enrolment.membership.payer_id().clone();
                enrolment.carry_out(scope, &Maker::of(caller));
                if let Some(from) = household_from {
                    changes::count(scope, &payer_id, by_id);
                    changes::join_household(scope, &self.member_id, from, by_id);
                }
                self.member_id.into()
            }
        }
    }
}

/// What the action would keep, whoever signs it.
pub(super) fn plan(
    view: &View<'_>,
    club: &Club,
    set: &MembershipSet,
) -> Result<Enrolment, Refusal> {
    plan_membership(view, club, set)?.with_details(view.state, club, set)
}

/// Whether nobody has this id, or only somebody whom an earlier import added by mistake.
fn is_unknown(state: &dyn StateRead, membership: &Membership) -> bool {
    // An applicant has no day of joining either, but was never billed.
    let is_struck = membership.standing() == Standing::Left
        && membership.joined_on.is_empty()
        && !membership.next_on.is_empty();
    members::find(state, &membership.member_id)
        .is_none_or(|one| is_struck && !members::has_signed_in(state, &one))
}

fn plan_membership(
    view: &View<'_>,
    club: &Club,
    set: &MembershipSet,
) -> Result<Enrolment, Refusal> {
    let (state, id) = (view.state, &set.member_id);
    let mut membership = clubs::at(view, id, &set.site_id)?;
    let is_added = set.import_ms > 0 && is_unknown(state, &membership);
    let joined = &membership.joined_on;
    ensure(
        joined.is_empty() || set.joined_on.is_empty() || *joined == set.joined_on,
        || precond(reason!("membership.fixed", joined)).at("joined_on"),
    )?;
    let mut at_site = None;
    if !membership.standing().runs() {
        begin(set, club.clocks().day(view.time_ms), &mut membership)?;
        at_site = Some(self::at_site(view, &set.site_id, id)?);
    }
    membership.terms.clone_from(&set.terms);
    let was_added = membership
        .last_import
        .is_some_and(|mark| mark.is_added && mark.import_ms == set.import_ms);
    membership.last_import = (set.import_ms > 0).then_some(ImportMark {
        import_ms: set.import_ms,
        is_added: was_added || is_added,
        person_version: 0,
    });
    terms::require(state, club, &membership)?;
    contracts::membership::require_terms(state, &membership)?;
    Ok(Enrolment {
        membership,
        details: None,
        at_site,
        household_from: None,
    })
}

/// Makes a member without a key, unless somebody has this id.
pub(super) fn register(scope: &mut Scope<'_>, id: &MemberId) {
    if members::find(scope, id).is_none() {
        let member = Member {
            id: id.clone(),
            roles: vec!["member".to_owned()],
            status: MemberStatus::Active.into(),
            ..Member::default()
        };
        members::save(scope, member);
    }
}

/// The personal data of an action, if they are encrypted for the club's custodians.
pub(super) fn details(
    state: &dyn StateRead,
    club: &Club,
    set: &MembershipSet,
) -> Result<Option<SealedDetails>, Refusal> {
    let fitted =
        |sealed| persons::require_sealed(sealed, &persons::custodians::of_club(state, Some(club)));
    set.details.as_ref().map(fitted).transpose()
}

impl Enrolment {
    fn with_details(
        self,
        state: &dyn StateRead,
        club: &Club,
        set: &MembershipSet,
    ) -> Result<Self, Refusal> {
        Ok(Self {
            details: details(state, club, set)?,
            ..self
        })
    }

    /// Adds what it changes to the member's history.
    fn record(&self, scope: &mut Scope<'_>, by_id: &MemberId) {
        let now = &self.membership;
        let before = club_records::membership(scope, &now.member_id).unwrap_or_default();
        let club = tables::must(club_records::require(scope, &now.site_id));
        let [was, is] = [&before, now].map(|it| it.terms.as_ref().map(MembershipTerms::as_change));
        let mut kinds = Vec::new();
        if now.last_import.is_some() {
            kinds.push("imported");
        } else if !before.standing().runs() {
            kinds.push("joined");
        } else {
            kinds.extend(self.details.is_some().then_some("details"));
            kinds.extend((before.groups() != now.groups()).then_some("groups"));
        }
        for kind in kinds {
            history::record(
                scope,
                MemberEvent {
                    site_id: now.site_id.clone(),
                    ..MemberEvent::new(kind, &now.member_id, by_id)
                },
            );
        }
        if before.standing().runs() && was != is {
            let now = Membership {
                next_change: None,
                ..now.clone()
            };
            history::record(
                scope,
                changes::terms_event(&club, &now, dues::day(&now.next_on), by_id),
            );
        }
    }

    pub(super) fn carry_out(mut self, scope: &mut Scope<'_>, maker: &Maker) {
        self.record(scope, &maker.id);
        let id = &self.membership.member_id;
        register(scope, id);
        let offered = Offer {
            member_id: id.clone(),
            site_id: self.membership.site_id.clone(),
            membership: Some(MembershipSet::default()),
            ..Offer::default()
        };
        offers::end(scope, &offered);
        scope.delete_if_present(clubs::applied_for(id));
        super::apply::ELSEWHERE.release(scope, id);
        if let Some(row) = self.at_site {
            people::save(scope, row);
        }
        if let Some(details) = self.details {
            persons::keep_sealed(
                scope,
                id,
                details,
                &Writer::of_club(maker, &self.membership.site_id),
            );
            if let Some(mark) = &mut self.membership.last_import {
                mark.person_version = persons::person(scope, id).version;
            }
        }
        if club_records::membership(scope, id)
            .is_ok_and(|before| before.standing() == Standing::Applied)
        {
            email::enqueue(scope, id, &self.membership.site_id, MailKind::Accepted, "");
        }
        dues::File::open(scope, self.membership).close(scope);
    }
}
