//! `slot.set`: say which product a machine's slot sells.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Refusal, Slot, SlotSet};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{aborted, ensure, exhausted, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::vending::catalogue::{self, keys, owner, stock};
use crate::vending::prices;

/// Units that a slot can hold at most.
pub(crate) const CAPACITY_MAX: u32 = 10_000;
pub(crate) const SLOTS_PER_MACHINE_MAX: usize = 200;

impl Action for SlotSet {
    type Plan = Slot;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::slot("slot", &self.slot)?;
        ids::id("product_id", &self.product_id)?;
        ensure((1..=CAPACITY_MAX).contains(&self.capacity), || {
            invalid(
                "capacity",
                reason!("slot.capacity/range", max = CAPACITY_MAX),
            )
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Slot, Refusal> {
        let machine = rights::machine(view.state, caller, Self::ACTION, &self.machine_id)?;
        let product = &self.product_id;
        ensure(catalogue::product(view.state, product).is_some(), || {
            not_found(reason!("product/unknown", product))
        })?;
        owner::require(view.state, caller, product)?;
        let mut slot = catalogue::slot(view.state, &self.machine_id, &self.slot).or_else(|_| {
            let others = keys::slots_of(&self.machine_id);
            let others = view.state.scan(&others, None, SLOTS_PER_MACHINE_MAX);
            ensure(others.len() < SLOTS_PER_MACHINE_MAX, || {
                exhausted(reason!("slot.count/machine"))
            })
            .map(|()| Slot {
                machine_id: self.machine_id.clone(),
                slot: self.slot.clone(),
                ..Slot::default()
            })
        })?;
        ensure(
            self.expected_version
                .is_none_or(|expected| expected == slot.version),
            || {
                aborted(reason!(
                    "slot.version",
                    version = slot.version,
                    expected_version = self.expected_version()
                ))
            },
        )?;
        let inside = slot.stock + slot.held;
        ensure(inside == 0 || slot.product_id == self.product_id, || {
            precond(reason!(
                "slot.product/not_empty",
                inside,
                product_id = slot.product_id
            ))
        })?;
        ensure(self.capacity >= inside, || {
            precond(reason!("slot.capacity/below_stock", inside))
        })?;
        if slot.product_id != *product {
            catalogue::kept_prices::require_room(view, product, &machine.site)?;
        }
        slot.product_id.clone_from(&self.product_id);
        slot.capacity = self.capacity;
        slot.price = prices::posted(view.state, &machine.site, product, view.time_ms)
            .or_else(|| catalogue::kept_prices::at(view, product, &machine.site));
        slot.version += 1;
        Ok(slot)
    }

    fn execute(self, slot: Slot, scope: &mut Scope<'_>, _: &Caller) -> String {
        let product = catalogue::product_in(scope, &slot);
        catalogue::barcodes::forget(scope, &slot.machine_id, &product.barcodes);
        stock::save(scope, slot);
        format!("{}/{}", self.machine_id, self.slot)
    }
}
