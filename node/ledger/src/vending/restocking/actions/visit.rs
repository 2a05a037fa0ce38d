//! `slot.visit`: count, take out, put in.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Lot, Refusal, Slot, SlotVisit, Visit};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{aborted, ensure, exhausted, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::vending::catalogue::{self, CAPACITY_MAX};
use crate::vending::restocking;
use crate::vending::restocking::lots::{LOTS_MAX, Lots, is_past};

fn left_after(visit: &SlotVisit, slot: &Slot, counted: u32) -> Result<u32, Refusal> {
    let kept = counted
        .checked_sub(visit.discarded)
        .ok_or_else(|| precond(reason!("slot.stock/removal", stock = counted)))?;
    let (after, Slot { capacity, held, .. }) = (kept + visit.added, slot);
    ensure(after <= *capacity, || {
        precond(reason!("slot.capacity/overfull", units = after, capacity))
    })?;
    ensure(after >= *held, || precond(reason!("slot.stock/held", held)))?;
    Ok(after)
}

impl Action for SlotVisit {
    type Plan = (Slot, Lots, Visit);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::slot("slot", &self.slot)?;
        ids::text("lot", &self.lot)?;
        ids::text("reason", &self.reason)?;
        ids::day_or_none("best_before", &self.best_before)?;
        for (field, units) in [
            ("counted", self.counted()),
            ("discarded", self.discarded),
            ("added", self.added),
        ] {
            ensure(units <= CAPACITY_MAX, || {
                invalid(field, reason!("slot.capacity/max", max = CAPACITY_MAX))
            })?;
        }
        ensure(
            self.counted.is_some() || self.added + self.discarded > 0,
            || invalid("counted", reason!("slot.visit")),
        )
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let machine = rights::machine(view.state, caller, Self::ACTION, &self.machine_id)?;
        let mut slot = catalogue::slot(view.state, &self.machine_id, &self.slot)?;
        let expected = slot.stock + slot.held;
        ensure(self.expected.is_none_or(|said| said == expected), || {
            aborted(reason!("slot.changed", expected))
        })?;
        let counted = self.counted.unwrap_or(expected);
        let after = left_after(self, &slot, counted)?;
        let (missing, found) = (
            expected.saturating_sub(counted),
            counted.saturating_sub(expected),
        );

        let today = restocking::today(view.state, &machine.site, view.time_ms);
        let new = Lot {
            name: self.lot.clone(),
            best_before: self.best_before.clone(),
            units: self.added,
        };
        ensure(self.added == 0 || !is_past(&new, today), || {
            precond(reason!("lot.date", best_before = self.best_before))
        })?;
        let mut lots = Lots::of(view.state, &slot);
        lots.add(Lot {
            units: found,
            ..Lot::default()
        });
        let spoilt = lots.take(self.discarded, |lot| is_past(lot, today));
        lots.take(missing + spoilt, |_| true);
        lots.add(new);
        ensure(self.added == 0 || lots.0.len() <= LOTS_MAX, || {
            exhausted(reason!("lot.count", max = LOTS_MAX))
        })?;
        if self.reason.trim_ascii().is_empty() {
            ensure(counted == expected, || {
                precond(reason!("slot.shrinkage/count", expected, counted))
            })?;
            ensure(spoilt == 0, || precond(reason!("slot.shrinkage/expired")))?;
        }

        slot.received += u64::from(found + self.added);
        slot.shrinkage += u64::from(missing + self.discarded);
        slot.stock = after - slot.held;
        slot.failures = 0;
        let visit = Visit {
            time_ms: view.time_ms,
            member_id: caller.member_id()?.to_owned(),
            product_id: slot.product_id.clone(),
            said: Some(Self {
                expected: Some(expected),
                ..self.clone()
            }),
        };
        Ok((slot, lots, visit))
    }

    fn execute(self, (slot, lots, visit): Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        lots.save(scope, &slot);
        catalogue::stock::save(scope, slot);
        restocking::VISITS.add(scope, &self.machine_id, &visit);
        format!("{}/{}", self.machine_id, self.slot)
    }
}
