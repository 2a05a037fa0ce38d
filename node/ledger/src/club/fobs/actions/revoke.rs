//! `fob.revoke`: a fob opens and pays nothing any more.

use dctrl_proto::action::Payload;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Fob, FobRevoke, Refusal, SiteId};

use crate::club::fobs;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::ensure;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::{people, rights};

impl Action for FobRevoke {
    type Plan = Fob;

    fn check(&self) -> Result<(), Refusal> {
        ids::bytes32("fob_id", &self.fob_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (fob, own) = (fobs::find(view.state, &self.fob_id)?, caller.member_id()?);
        if fob.member_id != own {
            let cares =
                |site_id: &SiteId| rights::has(view.state, own, site_id, Permission::People);
            let cares = cares(&fob.site_id) || cares(&people::home(view.state, &fob.member_id));
            let cares = cares
                || rights::may_assist(
                    view,
                    caller,
                    &fob.site_id,
                    Permission::Invite,
                    &fob.member_id,
                );
            ensure(cares && caller.has_admin_key(), fobs::unknown)?;
            caller.may(Self::ACTION, view)?;
        }
        Ok(fob)
    }

    fn execute(self, fob: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let id = hex::encode(&fob.id);
        fobs::revoke(scope, fob);
        id
    }
}
