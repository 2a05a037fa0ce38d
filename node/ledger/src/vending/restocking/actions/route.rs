//! `route.set`: sets the machines on a restocking route.

use std::collections::BTreeSet;

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{MachineId, MemberId, Refusal, Route, RouteSet};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::keys::text;
use crate::core::refuse::{ensure, exists, invalid, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::machine_records;
use crate::identity::responsibility::{self, quota::Quota};
use crate::identity::sites::rights;
use crate::vending::restocking::ROUTES;

const STOPS_MAX: usize = 100;
const ROUTES_MAX: usize = 256;

static QUOTA: Quota = Quota {
    things: "routes",
    reason: |max| reason!("route.count", max),
    max: ROUTES_MAX as u64,
    binds_sole_operator: true,
};

/// A route counts for the operator of its first machine.
fn operator(view: &View<'_>, caller: &Caller, set: &RouteSet) -> MemberId {
    let first = set.machine_ids.first();
    let machine = first.and_then(|id| machine_records::find(view.state, id).ok());
    responsibility::for_action(view.state, caller, &machine.unwrap_or_default().site)
}

/// Counts a route for the present operator of its first machine.
pub(crate) fn recount(scope: &mut Scope<'_>, route: &Route) {
    if let Some(Ok(machine)) =
        (route.machine_ids.first()).map(|id| machine_records::find(scope, id))
    {
        QUOTA.follow_site(scope, &route.id, &machine.site);
    }
}

impl Action for RouteSet {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("id", &self.id)?;
        let unique: BTreeSet<&MachineId> = self.machine_ids.iter().collect();
        ensure(
            unique.len() == self.machine_ids.len() && unique.len() <= STOPS_MAX,
            || invalid("machine_ids", reason!("route.machines", max = STOPS_MAX)),
        )?;
        unique.iter().try_for_each(|id| ids::id("machine_ids", id))
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let fills =
            |id: &MachineId| rights::machine(view.state, caller, Self::ACTION, id).map(drop);
        self.machine_ids.iter().try_for_each(fills)?;
        match tables::read::<Route>(view.state, &text(ROUTES, &self.id)) {
            // The right to fill one machine is enough, as the others may have moved.
            Some(before) => ensure(
                before.machine_ids.iter().any(|id| fills(id).is_ok()),
                || exists(reason!("route.id")),
            ),
            None if self.machine_ids.is_empty() => {
                Err(not_found(reason!("route/unknown", id = self.id)))
            }
            None => QUOTA.require(view, &operator(view, caller, self)),
        }
    }

    fn execute(self, (): Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let key = text(ROUTES, &self.id);
        if self.machine_ids.is_empty() {
            scope.delete(key);
            QUOTA.release(scope, &self.id);
        } else {
            if scope.get(&key).is_none() {
                QUOTA.take(scope, &self.id, &operator(&scope.view(), caller, &self));
            }
            scope.put(
                key,
                &Route {
                    id: self.id.clone(),
                    machine_ids: self.machine_ids,
                },
            );
        }
        self.id
    }
}
