//! `node.upgrade`: a node's operator approves a higher protocol version.
//!
//! The receipt is the approval, and counts at the end of the block.

use dctrl_proto::protocol_version::approval;
use dctrl_proto::v1::{NodeUpgrade, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::nodes::AHEAD_MAX;

impl Action for NodeUpgrade {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        Ok(())
    }

    /// What is refused because it comes too early counts when its time has come.
    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let present = view.protocol_version;
        ensure(self.rules > present, || {
            precond(reason!("node.rules/present", present))
        })?;
        ensure(self.rules - present <= AHEAD_MAX, || {
            invalid("rules", reason!("node.rules/too_far", max = AHEAD_MAX))
        })?;
        ensure(caller.request_id == approval(self.rules), || {
            invalid("request_id", reason!("node.rules/request_id"))
        })
    }

    fn execute(self, (): (), _: &mut Scope<'_>, _: &Caller) -> String {
        self.rules.to_string()
    }
}
