//! `visit.begin` and `visit.end`

use dctrl_proto::v1::{
    MemberStatus, PartnerVisit, Projection, Refusal, SiteId, VisitBegin, VisitEnd,
};

use crate::core::caller::Caller;
use crate::core::money::SATS_MAX;
use crate::core::refuse::{denied, ensure, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, public_key};
use crate::federation::partners::{self, messages, visits};
use crate::identity::{club_records, members};

impl Action for VisitBegin {
    type Plan = (PartnerVisit, Projection);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("partner_id", &self.partner_id)?;
        if !self.invitation_key.is_empty() {
            public_key::check("invitation_key", &self.invitation_key)?;
        }
        ensure(
            self.purse_sats <= self.day_sats && self.day_sats <= SATS_MAX,
            || invalid("day_sats", reason!("visit.sums")),
        )
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        caller.require_full()?;
        let member = members::require(view.state, caller.member_id()?)?;
        let partner = partners::find(view.state, &self.partner_id)?;
        ensure(partner.is_in_force(), || {
            precond(reason!("partner.ended/no_contract"))
        })?;
        messages::require_room(&partner)?;
        partners::limits::require_visit(view, &partner.id, &member.id)?;
        club_records::require_unlocked(view.state, &member.id, &SiteId::NONE)?;
        ensure(member.status() == MemberStatus::Active, || {
            denied(reason!("member.status/home"))
        })?;
        members::limits::require_undisputed(view, &member.id)?;
        let signs_there = self.invitation_key.is_empty();
        let is_plain = member
            .keys
            .iter()
            .all(|one| one.key != caller.key || one.public.is_empty());
        ensure(is_plain || !signs_there, || {
            invalid("invitation_key", reason!("visit.key"))
        })?;
        let mut visit = visits::find(view.state, &partner.id, &member.id).unwrap_or_default();
        if visit.told.as_ref().is_none_or(|reported| reported.ended) {
            visit.signed_by.clear();
        }
        visit.signed_by.retain(|key| *key != caller.key);
        visit.signed_by.push(caller.key.to_vec());
        (visit.partner_id, visit.member_id, visit.day_sats) =
            (partner.id, member.id.clone(), self.day_sats);
        let reported = Projection {
            name: if ids::name("name", &member.name).is_ok() {
                member.name
            } else {
                member.id.to_string()
            },
            member_id: member.id,
            key: if signs_there {
                caller.key.to_vec()
            } else {
                Vec::new()
            },
            invitation_key: self.invitation_key.clone(),
            purse_sats: self.purse_sats,
            in_good_standing: true,
            ended: false,
        };
        Ok((visit, reported))
    }

    fn execute(self, (visit, reported): Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        partners::limits::count_visit(scope, &self.partner_id, &visit.member_id);
        partners::change(scope, &self.partner_id, |scope, partner| {
            // Money from the lost time may still be abroad, or on its way home while messages wait.
            if messages::waiting(partner) == 0 && visit.told.as_ref().is_none_or(|it| it.ended) {
                partners::catch_up::forget_claim(scope, partner, &visit.member_id);
            }
            visits::project(scope, partner, visit, reported)
        });
        self.partner_id
    }
}

impl Action for VisitEnd {
    type Plan = PartnerVisit;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("partner_id", &self.partner_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<PartnerVisit, Refusal> {
        let visit = visits::find(view.state, &self.partner_id, caller.member_id()?);
        let goes_on =
            |one: &PartnerVisit| one.told.as_ref().is_some_and(|reported| !reported.ended);
        visit
            .filter(goes_on)
            .ok_or_else(|| not_found(reason!("visit")))
    }

    fn execute(self, visit: PartnerVisit, scope: &mut Scope<'_>, _: &Caller) -> String {
        let reported = Projection {
            ended: true,
            ..visit.told.clone().unwrap_or_default()
        };
        partners::change(scope, &self.partner_id, |scope, partner| {
            visits::project(scope, partner, visit, reported)
        });
        self.partner_id
    }
}
