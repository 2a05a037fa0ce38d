//! `lightning.liquidity`: how much a node takes, so that nobody waits for an invoice in vain.

use dctrl_proto::v1::{LightningLiquidity, LightningNode, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::precond;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::vending::lightning::takers;

impl Action for LightningLiquidity {
    type Plan = LightningNode;

    fn check(&self) -> Result<(), Refusal> {
        Ok(())
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        takers::in_seat(view.state, caller.node())
            .ok_or_else(|| precond(reason!("lightning.terms/undecided")))
    }

    fn execute(self, mut node: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let id = node.id.clone();
        node.inbound_sats = self.inbound_sats;
        takers::save(scope, node);
        id
    }
}
