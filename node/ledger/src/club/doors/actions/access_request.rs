//! `door.knock`: a refusal would be one node's word, so the answer is an order even if it is no.
//! Only protocol version 3 has it. It told every node who came.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{DoorKnock, DoorOrder, Refusal, Verdict};

use crate::club::doors;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};

impl Action for DoorKnock {
    type Plan = Verdict;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::bytes32("fob_id", &self.fob_id)?;
        ensure(self.nonce != 0, || invalid("nonce", reason!("door.nonce")))
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        caller.require_own(&self.machine_id)?;
        ensure(!view.has(Change::DoorsDecideAlone), || {
            precond(reason!("door.decides"))
        })?;
        let at = doors::entrance(view.state, &self.machine_id)?;
        Ok(at.verdict(
            view.state,
            at.for_fob(view.state, &self.fob_id),
            view.time_ms,
        ))
    }

    fn execute(self, verdict: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let answer = DoorOrder {
            nonce: self.nonce,
            verdict: verdict.into(),
            ..DoorOrder::default()
        };
        doors::order(scope, &self.machine_id, answer);
        self.machine_id.into()
    }
}
