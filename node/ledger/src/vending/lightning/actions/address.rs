//! `lightning.address`: a member lets anybody top up their tab, or stops that.

use dctrl_proto::v1::{LightningAddress, Refusal, Tab};

use crate::core::caller::Caller;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::money::tabs;

impl Action for LightningAddress {
    type Plan = Tab;

    fn check(&self) -> Result<(), Refusal> {
        Ok(())
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Tab, Refusal> {
        Ok(tabs::tab(view.state, caller.member_id()?))
    }

    fn execute(self, mut tab: Tab, scope: &mut Scope<'_>, _: &Caller) -> String {
        tab.has_lightning_address = self.enabled;
        tabs::save(scope, &tab);
        tab.member_id.into()
    }
}
