//! `door.unlock`: open a door to everyone for some hours, or lock it again.

use dctrl_proto::action::Payload;
use dctrl_proto::site::{Permission, permits};
use dctrl_proto::v1::{Door, DoorUnlock, MemberId, Passage, Refusal, Verdict};

use super::open::require_entry;
use crate::club::doors::{self, access_log, lists};
use crate::club::space;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::keys::text;
use crate::core::money::HOUR_MS;
use crate::core::refuse::{denied, ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::machine_records;
use crate::identity::sites::rights;
use crate::vending::machines::sellable;

/// A door that loses its network cannot be locked again sooner.
const UNLOCKED_HOURS_MAX: u32 = 24;

/// How exactly an unlocking is held to the opening hours of whoever signs it.
const STEP_MS: usize = 15 * 60_000;

impl Action for DoorUnlock {
    type Plan = (Door, MemberId);

    const COST: u64 = 200;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ensure(self.hours <= UNLOCKED_HOURS_MAX, || {
            invalid("hours", reason!("door.unlocked", max = UNLOCKED_HOURS_MAX))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let machine = rights::machine(view.state, caller, Self::ACTION, &self.machine_id)?;
        let (at, own) = (
            doors::entrance(view.state, &machine.id)?,
            caller.member_id()?,
        );
        if self.hours > 0 {
            let roles = rights::roles(view.state, own, &machine.site);
            if !permits(&roles, Permission::Machines) {
                require_entry(view, &at, own)?;
                let access = at.for_member(view.state, own);
                let last_ms = view.time_ms + u64::from(self.hours) * HOUR_MS;
                let mut moments = (view.time_ms..last_ms).step_by(STEP_MS);
                let is_outside =
                    |time_ms| at.verdict(view.state, access, time_ms) == Verdict::OutsideHours;
                ensure(!moments.any(is_outside), || {
                    denied(reason!("door.own_hours"))
                })?;
            }
            sellable::require_alive(view, &machine)?;
        }
        Ok((at.door, own.clone()))
    }

    fn execute(
        self,
        (mut door, member_id): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        let verdict;
        (door.unlocked_until_ms, verdict) = match u64::from(self.hours) {
            0 => (0, Verdict::LockedAgain),
            hours => (scope.time_ms() + hours * HOUR_MS, Verdict::Unlocked),
        };
        door.unlock_by_ms = caller.waits_until_ms(&scope.view(), Self::ACTION);
        scope.put(text(machine_records::DOORS, &door.machine_id), &door);
        lists::QUEUE.enqueue(scope, &door.machine_id);
        space::machine_changed(scope, &door.machine_id);
        let mut entry = Passage {
            machine_id: self.machine_id,
            time_ms: scope.time_ms(),
            member_id,
            verdict: verdict.into(),
            ..Passage::default()
        };
        access_log::note(scope, &mut entry);
        entry.machine_id.into()
    }
}
