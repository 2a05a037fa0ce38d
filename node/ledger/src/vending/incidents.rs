//! Tells the people in charge of a machine when something has stopped working, and when it is over.
//!
//! [`troubles`] says what is wrong now, and the machine's condition says what people have been told.
//! Nodes watch for a difference that lasts, and report it with `machine.alert`. The ledger then
//! compares the two itself, so no node can raise a false alarm, and several reports make one email.

pub(crate) mod pace;
pub(crate) mod troubles;

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Condition, Machine, MachineAlert, MachineId, MachineIncident, Refusal};

use crate::core::caller::Caller;
use crate::core::feature::Feature;
use crate::core::ids;
use crate::core::refuse::{ensure, exists};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::machine_records;
use crate::jobs::email::officers;
use crate::vending::conditions;
use troubles::Trouble;

/// Open incidents of one machine. Of further ones, people are told when there is room.
const OPEN_MAX: usize = 64;

pub(crate) static FEATURE: Feature = Feature {
    name: "incidents",
    tables: &[&[pace::PACES]],
    actions: actions![MachineAlert],
    ..Feature::NONE
};

fn open(condition: &Condition) -> impl Iterator<Item = &MachineIncident> {
    condition.incidents.iter().filter(|it| it.ended_ms == 0)
}

fn has_room(condition: &Condition) -> bool {
    open(condition).count() < OPEN_MAX
}

/// Notes in a condition that people are being told of this. The caller saves it.
pub(crate) fn add(scope: &Scope<'_>, condition: &mut Condition, trouble: Trouble) {
    if scope.has(Change::MachineIncidents) && has_room(condition) {
        condition.incidents.retain(|it| it.ended_ms == 0);
        condition.incidents.push(MachineIncident {
            id: trouble.id,
            text: trouble.text,
            since_ms: scope.time_ms(),
            ended_ms: 0,
        });
    }
}

/// Like [`add`], but saves the condition too.
pub(crate) fn note(scope: &mut Scope<'_>, machine_id: &MachineId, trouble: Trouble) {
    if scope.has(Change::MachineIncidents) {
        let mut condition = conditions::of(scope, machine_id);
        add(scope, &mut condition, trouble);
        conditions::save(scope, condition);
    }
}

impl Action for MachineAlert {
    /// The trouble is set if it has begun.
    type Plan = (Machine, Option<Trouble>);

    const COST: u64 = 1_000;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::text("incident", &self.incident)
    }

    fn guard(&self, view: &View<'_>, _: &Caller) -> Result<Self::Plan, Refusal> {
        let machine = machine_records::find(view.state, &self.machine_id)?;
        let condition = conditions::of(view.state, &machine.id);
        let trouble = troubles::find(view, &machine, &condition, &self.incident);
        let is_news = match open(&condition).any(|it| it.id == self.incident) {
            true => trouble.is_none(),
            false => trouble.is_some() && has_room(&condition),
        };
        ensure(is_news, || exists(reason!("machine.alert")))?;
        Ok((machine, trouble))
    }

    fn execute(self, (machine, begun): Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        if let Some(trouble) = begun {
            officers::alarm(scope, &machine, &trouble.text);
            note(scope, &machine.id, trouble);
        } else {
            let mut condition = conditions::of(scope, &machine.id);
            condition.incidents.retain(|it| it.ended_ms == 0);
            for it in (condition.incidents.iter_mut()).filter(|it| it.id == self.incident) {
                it.ended_ms = scope.time_ms();
                officers::incident_over(scope, &machine, it);
            }
            conditions::save(scope, condition);
        }
        machine.id.into()
    }
}
