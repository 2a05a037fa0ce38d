//! `invitation.make`: whoever has a code may become a member.

use dctrl_proto::action::{Payload, Role};
use dctrl_proto::v1::{Invitation, InvitationMake, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::credentials::Maker;
use crate::identity::invitations::{authority, issue};
use crate::identity::sites::rights;

impl Action for InvitationMake {
    type Plan = Invitation;

    fn check(&self) -> Result<(), Refusal> {
        issue::check(&self.invitation.clone().unwrap_or_default())
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Invitation, Refusal> {
        let invitation = self.invitation.clone().unwrap_or_default();
        ensure(!invitation.operator, || {
            denied(reason!("member.together/invite"))
        })?;
        match invitation.site_id.as_str() {
            "" => caller.require(&[Role::Operator])?,
            _ => {
                let site = &invitation.site_id;
                rights::site(view.state, caller, Self::ACTION, site)?;
                rights::require_permission(
                    view.state,
                    caller,
                    site,
                    issue::permission(&invitation),
                )?;
            }
        }
        issue::require_new(view, &invitation)?;
        Ok(invitation)
    }

    fn execute(self, invitation: Invitation, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let id = issue::carry_out(scope, invitation, &caller.signing_member().id);
        authority::record_maker(scope, &id, &Maker::of(caller));
        id
    }
}
