//! `slot.restock`: goods put into a slot, or found missing.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Refusal, Slot, SlotRestock};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::vending::catalogue::{self, CAPACITY_MAX, stock};

impl Action for SlotRestock {
    type Plan = Slot;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::slot("slot", &self.slot)?;
        ids::text("reason", &self.reason)?;
        ensure(self.added > 0 || self.shrinkage > 0, || {
            invalid("added", reason!("slot.restock"))
        })?;
        ensure(self.added.max(self.shrinkage) <= CAPACITY_MAX, || {
            invalid("added", reason!("slot.capacity/max", max = CAPACITY_MAX))
        })?;
        ensure(self.shrinkage == 0 || !self.reason.is_empty(), || {
            invalid("reason", reason!("slot.shrinkage/missing"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Slot, Refusal> {
        rights::machine(view.state, caller, Self::ACTION, &self.machine_id)?;
        let mut slot = catalogue::slot(view.state, &self.machine_id, &self.slot)?;
        let (stock, held) = (u64::from(slot.stock), u64::from(slot.held));
        let before = stock + u64::from(self.added);
        let missing = u64::from(self.shrinkage);
        ensure(missing <= before, || {
            precond(reason!("slot.stock/missing", before, held))
        })?;
        let after = before - missing;
        let capacity = slot.capacity;
        ensure(after + held <= u64::from(capacity), || {
            precond(reason!(
                "slot.capacity/overfull",
                units = after + held,
                capacity
            ))
        })?;
        slot.received += u64::from(self.added);
        slot.shrinkage += missing;
        slot.failures = 0;
        slot.stock = u32::try_from(after).unwrap_or(capacity);
        Ok(slot)
    }

    fn execute(self, slot: Slot, scope: &mut Scope<'_>, _: &Caller) -> String {
        stock::save(scope, slot);
        format!("{}/{}", self.machine_id, self.slot)
    }
}
