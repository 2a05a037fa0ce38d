//! `machine.accept`: the agent has journalled an order and will carry it out.

use dctrl_proto::v1::VendState::{Accepted, Dispatched};
use dctrl_proto::v1::{Machine, MachineAccept, Refusal, Vend};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::machine_records;
use crate::vending::machines::{self, same_incarnation};
use crate::vending::vends;

impl Action for MachineAccept {
    type Plan = (Machine, Vend);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::bytes32("order_hash", &self.order_hash)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        caller.require_own(&self.machine_id)?;
        let machine = machine_records::find(view.state, &self.machine_id)?;
        same_incarnation(&machine, self.incarnation)?;
        let vend = vends::ordered(view.state, &machine, self.sequence)?;
        ensure(vend.order_hash == self.order_hash, || {
            precond(reason!("machine.order_hash", sequence = self.sequence))
        })?;
        Ok((machine, vend))
    }

    /// Does nothing if the order has ended before: the agent's word was late.
    fn execute(
        self,
        (mut machine, mut vend): Self::Plan,
        scope: &mut Scope<'_>,
        _: &Caller,
    ) -> String {
        if vend.state() == Dispatched {
            vends::step(scope, &mut vend, Accepted, "The machine took the order.");
            if machines::note_movement(scope, &mut machine, &vend) {
                machines::save(scope, machine);
            }
        }
        vend.id
    }
}
