//! `door.set`: make a machine a door, or change whom it lets in.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Door, DoorSet, Refusal};

use crate::club::doors;
use crate::core::caller::Caller;
use crate::core::keys::text;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::machine_records;
use crate::identity::responsibility::{self, quota::Quota};
use crate::identity::sites::{self, people, rights};
use crate::vending::catalogue;

const OFFLINE_HOURS_MAX: u32 = 720;
/// One block may put every fob on every list, and has to fit into one batch of the store.
const DOORS_MAX: usize = 100;

pub(crate) static QUOTA: Quota = Quota {
    things: "doors",
    reason: |max| reason!("door.count", max),
    max: DOORS_MAX as u64,
    binds_sole_operator: true,
};

impl Action for DoorSet {
    type Plan = Door;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::name("name", &self.name)?;
        people::check_roles("roles", &self.roles)?;
        ensure(self.offline_hours <= OFFLINE_HOURS_MAX, || {
            invalid(
                "offline_hours",
                reason!("door.offline", max = OFFLINE_HOURS_MAX),
            )
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let state = view.state;
        let machine = rights::machine(state, caller, Self::ACTION, &self.machine_id)?;
        if self.remove {
            return Ok(doors::entrance(state, &machine.id)?.door);
        }
        ensure(sites::find(state, &machine.site).is_some(), || {
            precond(reason!("door.site"))
        })?;
        if let Some(before) = machine_records::door(state, &machine.id) {
            return Ok(before);
        }
        ensure(
            catalogue::query::slots(state, &machine.id).is_empty(),
            || precond(reason!("door.slots")),
        )?;
        QUOTA.require(view, &responsibility::for_site(state, &machine.site))?;
        Ok(Door::default())
    }

    fn execute(self, before: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let Self {
            machine_id,
            name,
            roles,
            offline_hours,
            by_phone,
            remove,
        } = self;
        let door = Door {
            machine_id,
            name,
            roles,
            offline_hours,
            by_phone,
            ..before
        };
        if remove {
            doors::lists::remove(scope, &door);
            QUOTA.release(scope, &door.machine_id);
            crate::club::space::machine_changed(scope, &door.machine_id);
        } else {
            if machine_records::door(scope, &door.machine_id).is_none() {
                let site = tables::must(machine_records::find(scope, &door.machine_id)).site;
                QUOTA.take(
                    scope,
                    &door.machine_id,
                    &responsibility::for_site(scope, &site),
                );
            }
            scope.put(text(machine_records::DOORS, &door.machine_id), &door);
        }
        door.machine_id.into()
    }
}
