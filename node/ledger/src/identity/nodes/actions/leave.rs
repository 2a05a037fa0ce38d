//! `node.leave`: a node leaves by itself.
//!
//! Whoever wants to go can fall silent anyhow, so that nobody is asked. The
//! others are the fewer for it: of the nodes that remain, again fewer than a
//! third may lie.

use dctrl_proto::v1::{NodeLeave, Refusal, RosterNode};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, exists, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::nodes;
use crate::identity::persons::holders;

impl Action for NodeLeave {
    type Plan = RosterNode;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("name", &self.name)?;
        ids::text("reason", &self.reason)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<RosterNode, Refusal> {
        let mut staying = nodes::staying(view.state);
        let own = staying.iter().position(|one| one.seat == caller.node());
        let own = own.ok_or_else(|| exists(reason!("node.leave/already")))?;
        let own = staying.remove(own);
        let name = &nodes::row(&own).name;
        ensure(*name == self.name, || precond(reason!("node.name", name)))?;
        let staying = nodes::voters(&staying);
        ensure(!staying.is_empty(), || precond(reason!("node.last")))?;
        if !self.force {
            if !own.is_standby {
                nodes::require_heard(view.state, view.time_ms, &staying)?;
            }
            holders::require_handed_over(view, name)?;
        }
        Ok(own)
    }

    fn execute(self, own: RosterNode, scope: &mut Scope<'_>, _: &Caller) -> String {
        nodes::leave(scope, own.seat, &self);
        self.name
    }
}
