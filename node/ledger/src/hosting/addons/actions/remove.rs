//! `addon.remove`: its node stops it.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Addon, AddonRemove, Refusal};

use crate::core::caller::Caller;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::hosting::addons;
use crate::identity::sites::rights;

impl Action for AddonRemove {
    type Plan = Addon;

    fn check(&self) -> Result<(), Refusal> {
        addons::check_ids(&self.site_id, &self.id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Addon, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        addons::find(view.state, &self.site_id, &self.id)
    }

    fn execute(self, addon: Addon, scope: &mut Scope<'_>, _: &Caller) -> String {
        addons::remove(scope, &addon);
        self.id
    }
}
