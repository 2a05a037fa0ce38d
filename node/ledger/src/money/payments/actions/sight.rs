//! `chain.sight`: a node's bitcoin backend has failed, or works again.

use dctrl_proto::v1::{ChainSight, Refusal};

use crate::core::caller::Caller;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::money::payments::keys;

impl Action for ChainSight {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        Ok(())
    }

    /// A node speaks for itself only, and could keep its votes back anyway.
    fn guard(&self, _: &View<'_>, _: &Caller) -> Result<(), Refusal> {
        Ok(())
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        match self.is_blind {
            true => scope.put_bytes(keys::blind(caller.node()), &[]),
            false => scope.delete_if_present(keys::blind(caller.node())),
        }
        String::new()
    }
}
