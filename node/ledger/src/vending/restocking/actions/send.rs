//! `stock.send` and `stock.receive`: out of one slot, and into another.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Refusal, Shipment, Slot, StockReceive, StockSend};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, exhausted, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::{self, rights};
use crate::vending::catalogue;
use crate::vending::restocking::lots::{LOTS_MAX, Lots};
use crate::vending::restocking::shipments;

type Plan = (Slot, Lots, Shipment);

fn keep((slot, lots, shipment): Plan, scope: &mut Scope<'_>) -> String {
    lots.save(scope, &slot);
    catalogue::stock::save(scope, slot);
    shipments::save(scope, shipment)
}

impl Action for StockSend {
    type Plan = Plan;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::slot("slot", &self.slot)?;
        ids::id("to_site_id", &self.to_site_id)?;
        ensure(self.units > 0, || {
            invalid("units", reason!("stock.units/zero"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Plan, Refusal> {
        let machine = rights::machine(view.state, caller, Self::ACTION, &self.machine_id)?;
        let mut slot = catalogue::slot(view.state, &self.machine_id, &self.slot)?;
        let is_known = self.to_site_id == machine.site
            || rights::known_site(view.state, caller, &self.to_site_id).is_ok();
        ensure(is_known, || {
            invalid("to_site_id", reason!("stock.site/unknown"))
        })?;
        ensure(self.units <= slot.stock, || {
            precond(reason!("slot.stock/removal", stock = slot.stock))
        })?;
        let id = ids::fresh('s', caller);
        ids::require_free(shipments::find(view.state, &id).is_none())?;
        let mut lots = Lots::of(view.state, &slot);
        slot.stock -= self.units;
        slot.received -= u64::from(self.units);
        let shipment = Shipment {
            id,
            product_id: slot.product_id.clone(),
            from_site_id: machine.site,
            to_site_id: self.to_site_id.clone(),
            lots: lots.take_out(self.units),
            sent_by: caller.member_id()?.to_owned(),
            sent_at_ms: view.time_ms,
        };
        Ok((slot, lots, shipment))
    }

    fn execute(self, plan: Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        keep(plan, scope)
    }
}

impl Action for StockReceive {
    type Plan = Plan;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("shipment_id", &self.shipment_id)?;
        ids::id("machine_id", &self.machine_id)?;
        ids::slot("slot", &self.slot)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Plan, Refusal> {
        let machine = rights::machine(view.state, caller, Self::ACTION, &self.machine_id)?;
        let mut slot = catalogue::slot(view.state, &self.machine_id, &self.slot)?;
        let mut shipment = shipments::find(view.state, &self.shipment_id)
            .ok_or_else(|| not_found(reason!("shipment")))?;
        let mut site_ids = sites::lineage(view.state, &machine.site)
            .map(|site| site.id)
            .chain([machine.site.clone()]);
        ensure(
            site_ids.any(|id| id == shipment.to_site_id || id == shipment.from_site_id),
            || invalid("machine_id", reason!("stock.site/other")),
        )?;
        ensure(slot.product_id == shipment.product_id, || {
            invalid(
                "slot",
                reason!(
                    "slot.product/other",
                    product_id = slot.product_id,
                    given_product_id = shipment.product_id
                ),
            )
        })?;
        let mut coming = Lots(std::mem::take(&mut shipment.lots));
        let (left, room) = (
            coming.units(|_| true),
            slot.capacity - slot.stock - slot.held,
        );
        let units = if self.units == 0 { left } else { self.units };
        ensure(units <= left, || {
            invalid("units", reason!("stock.units/in_transit", left))
        })?;
        ensure(units <= room, || {
            invalid("units", reason!("slot.capacity/room", units, room))
        })?;
        let mut lots = Lots::of(view.state, &slot);
        coming
            .take_out(units)
            .into_iter()
            .for_each(|lot| lots.add(lot));
        ensure(lots.0.len() <= LOTS_MAX, || {
            exhausted(reason!("lot.count", max = LOTS_MAX))
        })?;
        slot.stock += units;
        slot.failures = 0;
        slot.received += u64::from(units);
        shipment.lots = coming.0;
        Ok((slot, lots, shipment))
    }

    fn execute(self, plan: Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        keep(plan, scope)
    }
}
