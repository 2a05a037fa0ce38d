//! `site.grant`: which roles a member has at a site.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Refusal, SiteGrant, SiteMember};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::members;
use crate::identity::sites::{people, rights};

impl Action for SiteGrant {
    type Plan = SiteMember;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("member_id", &self.member_id)?;
        people::check_roles("roles", &self.roles)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SiteMember, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        members::require(view.state, &self.member_id)?;
        let mut row = people::find(view.state, &self.site_id, &self.member_id);
        row.roles.clone_from(&self.roles);
        people::require_fit(view.state, &row)?;
        Ok(row)
    }

    fn execute(self, row: SiteMember, scope: &mut Scope<'_>, _: &Caller) -> String {
        people::save(scope, row);
        self.member_id.into()
    }
}
