//! `door.hours`: add or remove opening hours.

use dctrl_proto::action::Payload;
use dctrl_proto::door::{HOURS_MAX, WEEKDAYS, is_time};
use dctrl_proto::v1::{Door, DoorHoursSet, Refusal};

use crate::StateRead;
use crate::club::doors;
use crate::core::caller::{Caller, Principal};
use crate::core::ids;
use crate::core::keys::text;
use crate::core::personal::{ActionTexts, TextUse};
use crate::core::refuse::{ensure, exhausted, invalid, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::machine_records;
use crate::identity::sites::rights;

impl Action for DoorHoursSet {
    /// The updated door.
    type Plan = Door;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        if self.remove && self.hours.is_none() {
            return Ok(());
        }
        let hours = self.hours.clone().unwrap_or_default();
        ids::id("hours.group", &hours.group)?;
        let are_days = (1..=WEEKDAYS.len()).contains(&hours.days.len())
            && hours
                .days
                .iter()
                .all(|day| WEEKDAYS.contains(&day.as_str()));
        ensure(are_days, || invalid("hours.days", reason!("door.days")))?;
        for (field, time) in [("hours.from", &hours.from), ("hours.until", &hours.until)] {
            ensure(is_time(time), || invalid(field, reason!("door.time")))?;
        }
        Ok(())
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Door, Refusal> {
        rights::machine(view.state, caller, Self::ACTION, &self.machine_id)?;
        let mut door = doors::entrance(view.state, &self.machine_id)?.door;
        let Some(mut hours) = self.hours.clone() else {
            door.hours.clear();
            return Ok(door);
        };
        let days = WEEKDAYS.map(str::to_owned).into_iter();
        hours.days = days.filter(|day| hours.days.contains(day)).collect();
        match (door.hours.iter().position(|one| *one == hours), self.remove) {
            (Some(at), true) => drop(door.hours.remove(at)),
            (None, true) => {
                return Err(not_found(reason!("door.no_hours")));
            }
            (Some(_), false) => {}
            (None, false) => door.hours.push(hours),
        }
        ensure(door.hours.len() <= HOURS_MAX, || {
            exhausted(reason!("door.hours_count", max = HOURS_MAX))
        })?;
        Ok(door)
    }

    fn execute(self, door: Door, scope: &mut Scope<'_>, _: &Caller) -> String {
        scope.put(text(machine_records::DOORS, &door.machine_id), &door);
        door.machine_id.into()
    }

    fn readers(self, state: &dyn StateRead, _: &Principal) -> Option<ActionTexts> {
        let machine = machine_records::find(state, &self.machine_id).ok()?;
        Some(ActionTexts::new(TextUse::of_site(&machine.site)))
    }
}
