//! `chains.close`

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{ChainsClose, Refusal, SideChain};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::federation::side_chains;
use crate::identity::sites::rights;

impl Action for ChainsClose {
    type Plan = SideChain;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("name", &self.name)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SideChain, Refusal> {
        let chain = side_chains::find(view.state, &self.name)?;
        rights::require(view.state, caller, Self::ACTION, &chain.site_id)?;
        Ok(chain)
    }

    fn execute(self, chain: SideChain, scope: &mut Scope<'_>, _: &Caller) -> String {
        side_chains::RUNNING.release(scope, &chain.name);
        side_chains::save(
            scope,
            SideChain {
                closed: true,
                ..chain
            },
        )
    }
}
