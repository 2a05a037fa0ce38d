//! `site.leave`: a member gives up the own roles at a site.

use dctrl_proto::v1::{Refusal, SignedSats, SiteLeave, SiteMember};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::members;
use crate::identity::sites::people;

impl Action for SiteLeave {
    type Plan = SiteMember;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SiteMember, Refusal> {
        caller.require_full()?;
        let mut row = people::find(view.state, &self.site_id, caller.member_id()?);
        ensure(!row.roles.is_empty(), || not_found(reason!("site.own")))?;
        ensure(
            !row.home || members::tab(view.state, &row.member_id).balance_sats >= SignedSats::ZERO,
            || precond(reason!("member.tab/debt")),
        )?;
        row.roles.clear();
        people::require_fit(view, &row)?;
        Ok(row)
    }

    fn execute(self, row: SiteMember, scope: &mut Scope<'_>, _: &Caller) -> String {
        people::save(scope, row);
        self.site_id.into()
    }
}
