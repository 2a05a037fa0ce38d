//! Opens a club's workshop, and lets members of other clubs visit it.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{
    Club, Refusal, SiteId, WorkshopBan, WorkshopSet, WorkshopVisit, WorkshopVisitor,
};

use super::super::records::Record;
use super::super::{access, tools_at};
use crate::StateRead;
use crate::club::clubs;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::club_records;
use crate::identity::sites::rights;

pub(super) fn require_workshop(state: &dyn StateRead, site_id: &SiteId) -> Result<(), Refusal> {
    ensure(club_records::require(state, site_id)?.has_workshop, || {
        precond(reason!("workshop.off"))
    })
}

impl Action for WorkshopSet {
    type Plan = Club;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Club, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        ensure(
            self.is_on || tools_at(view.state, &self.site_id).is_empty(),
            || precond(reason!("workshop.tools")),
        )?;
        club_records::require(view.state, &self.site_id)
    }

    fn execute(self, mut club: Club, scope: &mut Scope<'_>, _: &Caller) -> String {
        club.has_workshop = self.is_on;
        clubs::save(scope, club);
        self.site_id.into()
    }
}

fn no_visitor() -> Refusal {
    not_found(reason!("workshop.visit"))
}

impl Action for WorkshopVisit {
    type Plan = WorkshopVisitor;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<WorkshopVisitor, Refusal> {
        let (state, own) = (view.state, caller.member_id()?);
        let before = access::visit(state, &self.site_id, own);
        if self.ends {
            let mut it = before
                .filter(|it| it.ended_ms == 0)
                .ok_or_else(no_visitor)?;
            it.ended_ms = view.time_ms;
            return Ok(it);
        }
        rights::known_site(state, caller, &self.site_id)?;
        let tools = tools_at(state, &self.site_id);
        let is_trained = |tool| !access::qualifications(state, tool, own).is_empty();
        ensure(tools.iter().any(is_trained), access::untrained)?;
        Ok(WorkshopVisitor {
            site_id: self.site_id.clone(),
            member_id: own.clone(),
            ended_ms: 0,
            ..before.unwrap_or_default()
        })
    }

    fn execute(self, it: WorkshopVisitor, scope: &mut Scope<'_>, _: &Caller) -> String {
        it.save(scope);
        self.site_id.into()
    }
}

impl Action for WorkshopBan {
    type Plan = WorkshopVisitor;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<WorkshopVisitor, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        access::visit(view.state, &self.site_id, &self.member_id).ok_or_else(no_visitor)
    }

    fn execute(self, mut it: WorkshopVisitor, scope: &mut Scope<'_>, _: &Caller) -> String {
        it.is_banned = self.is_banned;
        it.save(scope);
        self.member_id.into()
    }
}
