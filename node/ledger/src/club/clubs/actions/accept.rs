//! `offer.accept`: a member agrees to roles, a club membership, credit, custody, or the move of a machine.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Club, Machine, Offer, OfferAccept, Refusal, SiteMember};

use super::enrol::{self, Enrolment};
use crate::club::custody;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::{offices, people, rights};
use crate::identity::{club_records, members, offers, persons};
use crate::money::tabs::limit::Limits;
use crate::vending::machines::moves;

pub(crate) enum Plan {
    Roles(SiteMember),
    Membership(Box<Enrolment>),
    Move(Box<Machine>),
    Limits(Limits),
    Custody(Box<Club>),
}

fn roles(view: &View<'_>, offer: &Offer) -> Result<Plan, Refusal> {
    let mut row = people::find(view.state, &offer.site_id, &offer.member_id);
    row.roles.clone_from(&offer.roles);
    people::require_fit(view, &row)?;
    Ok(Plan::Roles(row))
}

fn membership(view: &View<'_>, offer: &Offer) -> Result<Plan, Refusal> {
    let mut set = offer.membership.clone().unwrap_or_default();
    let club = club_records::require(view.state, &offer.site_id)?;
    let terms = set.terms.clone().unwrap_or_default();
    let is_as_offered = crate::club::clubs::price(&club, &terms.plan_id).plan == offer.plan
        && (&club.currency, club.decimals) == (&offer.currency, offer.decimals);
    ensure(is_as_offered, || precond(reason!("offer.void/price")))?;
    let today = club.clocks().day(view.time_ms).to_string();
    set.billed_from = set.billed_from.max(today);
    // What the club has typed never takes the place of the member's own details.
    let custodians = persons::custodians::of_club(view.state, Some(&club));
    let has_own = persons::person(view.state, &offer.member_id)
        .details
        .is_some();
    (set.details).take_if(|it| has_own || persons::require_sealed(it, &custodians).is_err());
    Ok(Plan::Membership(Box::new(enrol::plan(view, &club, &set)?)))
}

impl Action for OfferAccept {
    type Plan = (Offer, Plan);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("offer_id", &self.offer_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let offer = offers::find(view.state, caller.member_id()?, &self.offer_id)?;
        ensure(caller.has_admin_key(), || {
            denied(reason!("key.limited/offer"))
        })?;
        if !offer.machine_id.is_empty() {
            let machine = moves::require_open(view, &offer)?;
            return Ok((offer, Plan::Move(Box::new(machine))));
        }
        if !offer.node.is_empty() {
            let club = custody::accepted(view, &offer)?;
            return Ok((offer, Plan::Custody(Box::new(club))));
        }
        let (by, site_id) = (&offer.offered_by, &offer.site_id);
        if let Some(set) = &offer.limits {
            let is_operator =
                members::find(view.state, by).is_some_and(|one| members::is_operator(&one));
            ensure(
                is_operator && people::home(view.state, &offer.member_id).is_empty(),
                || precond(reason!("offer.void/limits", by)),
            )?;
            let limits = Limits::new(view, set, by.clone())?;
            return Ok((offer, Plan::Limits(limits)));
        }
        ensure(
            rights::has_while_active(view.state, by, site_id, Permission::People),
            || precond(reason!("offer.void/maker", by, site_id)),
        )?;
        let plan = match offer.membership {
            Some(_) => membership(view, &offer)?,
            None => roles(view, &offer)?,
        };
        Ok((offer, plan))
    }

    fn execute(self, (offer, plan): Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let maker = offers::maker(&offer);
        match plan {
            Plan::Custody(club) => {
                offers::end(scope, &offer);
                custody::save(scope, &club);
                custody::tell_board(scope, "custody-accepted", &offer.site_id, &offer.node);
            }
            Plan::Move(machine) => moves::accept(scope, offer, *machine),
            Plan::Membership(enrolment) => enrolment.carry_out(scope, &maker),
            Plan::Limits(limits) => {
                offers::end(scope, &offer);
                limits.carry_out(scope);
            }
            Plan::Roles(row) => {
                offers::end(scope, &offer);
                offices::record(scope, &row, &maker);
                people::grant(scope, row, &offer.offered_by);
            }
        }
        self.offer_id
    }
}
