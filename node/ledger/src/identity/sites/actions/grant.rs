//! `site.grant`: sets a member's roles at a site, or offers them to somebody else's member.

use dctrl_proto::action::Payload;
use dctrl_proto::site::{ROLES, permits};
use dctrl_proto::v1::{Offer, Refusal, SiteGrant, SiteMember};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::credentials::Maker;
use crate::identity::sites::{offices, people, rights};
use crate::identity::{foreign_members, members, offers, responsibility};

pub(crate) enum Plan {
    Grant(SiteMember),
    Offer(Box<Offer>),
}

/// Whether the roles `after` permit something that those `before` do not.
fn permits_more(before: &[String], after: &[String]) -> bool {
    let mut all = ROLES.iter().flat_map(|(_, permissions)| *permissions);
    all.any(|one| permits(after, *one) && !permits(before, *one))
}

impl Action for SiteGrant {
    type Plan = Plan;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("member_id", &self.member_id)?;
        people::check_roles("roles", &self.roles)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Plan, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        let member = members::require(view.state, &self.member_id)?;
        let mut row = people::find(view.state, &self.site_id, &self.member_id);
        let before = std::mem::replace(&mut row.roles, self.roles.clone());
        people::require_fit(view, &row)?;
        if caller.member_id()? != member.id {
            people::require_keeps_responsible(view, &row)?;
        }
        // A partner's guest signs no offers here, and has agreed to the visit at home.
        if !permits_more(&before, &row.roles)
            || responsibility::is_own(view, caller, &self.site_id, &member)
            || foreign_members::is_foreign(view.state, &member.id)
        {
            return Ok(Plan::Grant(row));
        }
        let offer = offers::prepare(view, caller, offer_of(row))?;
        Ok(Plan::Offer(Box::new(offer)))
    }

    fn execute(self, plan: Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        match plan {
            Plan::Offer(offer) => offers::save(scope, *offer),
            Plan::Grant(row) => {
                offers::end(scope, &offer_of(row.clone()));
                offices::record(scope, &row, &Maker::of(caller));
                people::grant(scope, row, &caller.signing_member().id);
                self.member_id.into()
            }
        }
    }
}

fn offer_of(row: SiteMember) -> Offer {
    Offer {
        member_id: row.member_id,
        site_id: row.site_id,
        roles: row.roles,
        ..Offer::default()
    }
}
