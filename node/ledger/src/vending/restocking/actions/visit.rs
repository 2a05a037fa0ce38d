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
        .ok_or_else(|| precond("slot.stock", format!("Only {counted} can be taken out.")))?;
    let (after, Slot { capacity, held, .. }) = (kept + visit.added, slot);
    ensure(after <= *capacity, || {
        precond(
            "slot.capacity",
            format!("{after} units do not fit; it holds {capacity}."),
        )
    })?;
    ensure(after >= *held, || {
        precond(
            "slot.stock",
            format!("Purchases that have not ended hold {held}: so many must stay."),
        )
    })?;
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
                invalid(
                    "slot.capacity",
                    field,
                    format!("A slot holds at most {CAPACITY_MAX} units."),
                )
            })?;
        }
        ensure(
            self.counted.is_some() || self.added + self.discarded > 0,
            || {
                invalid(
                    "slot.visit",
                    "counted",
                    "Nothing was counted, taken out or put in.",
                )
            },
        )
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let machine = rights::machine(view.state, caller, Self::ACTION, &self.machine_id)?;
        let mut slot = catalogue::slot(view.state, &self.machine_id, &self.slot)?;
        let expected = slot.stock + slot.held;
        ensure(self.expected.is_none_or(|said| said == expected), || {
            aborted(
                "slot.changed",
                format!(
                    "Something was sold or put in meanwhile: {expected} are expected now. Load the page anew, and count again."
                ),
            )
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
            precond("lot.date", format!("{} is past.", self.best_before))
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
            exhausted("lot.count", format!("A slot has {LOTS_MAX} lots at most."))
        })?;
        if self.reason.trim_ascii().is_empty() {
            ensure(counted == expected, || {
                precond(
                    "slot.shrinkage",
                    format!("{expected} were expected, not {counted}: say why."),
                )
            })?;
            ensure(spoilt == 0, || {
                precond(
                    "slot.shrinkage",
                    "More is taken out than is past its date: say why.",
                )
            })?;
        }

        slot.received += u64::from(found + self.added);
        slot.shrinkage += u64::from(missing + self.discarded);
        slot.stock = after - slot.held;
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
