//! `invitation.cancel`: an invitation lets nobody in any more.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{InvitationCancel, IssuedInvitation, Refusal, SiteId};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::identity::{invitations, responsibility};

impl Action for InvitationCancel {
    type Plan = IssuedInvitation;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("invitation_id", &self.invitation_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<IssuedInvitation, Refusal> {
        let issued = invitations::find(view.state, &self.invitation_id)?;
        let site = issued
            .invitation
            .as_ref()
            .map_or(const { &SiteId::NONE }, |one| &one.site_id);
        rights::require(view.state, caller, Self::ACTION, site)?;
        let is_own = !site.is_empty() || issued.made_by == caller.member_id()?;
        ensure(is_own || !responsibility::is_enforced(view), || {
            denied(reason!("invitation.own", made_by = issued.made_by))
        })?;
        Ok(issued)
    }

    fn execute(self, mut issued: IssuedInvitation, scope: &mut Scope<'_>, _: &Caller) -> String {
        issued.cancelled = true;
        invitations::save(scope, issued);
        self.invitation_id
    }
}
