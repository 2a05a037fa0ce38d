//! What is wrong with the machines now, by the same rules that decide whether they sell.

use std::collections::BTreeSet;

use dctrl_proto::protocol_version::Change;
use dctrl_proto::sellable::Outage;
use dctrl_proto::v1::{
    Condition, Machine, MachineAlert, MachineId, Reading, Slot, Vend, VendState,
};

use super::{has_room, open, pace};
use crate::StateRead;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::machine_records;
use crate::money::vend_records;
use crate::vending::catalogue::query::slots;
use crate::vending::machines::sellable;
use crate::vending::vends::keys::UNCERTAIN;
use crate::vending::{catalogue, conditions};

/// Something at a machine that does not work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// The machine.
    pub machine_id: MachineId,
    /// As the id of a `MachineIncident`.
    pub id: String,
    /// For people.
    pub text: String,
    /// Its agent has never reported, so it may still be being set up.
    pub is_new_machine: bool,
}

fn trouble(machine_id: &MachineId, id: impl Into<String>, text: String) -> Trouble {
    Trouble {
        machine_id: machine_id.clone(),
        id: id.into(),
        text,
        is_new_machine: false,
    }
}

fn of_machine(view: &View<'_>, machine: &Machine) -> Option<Trouble> {
    let (id, outage) = (&machine.id, sellable::outage(view, machine)?);
    let text = match outage {
        Outage::Disabled => return None,
        Outage::Quarantined => format!("{id} is quarantined: it signed two different receipts"),
        Outage::NotReady if machine.detail.is_empty() => format!("{id} is not ready"),
        Outage::NotReady => format!("{id} is not ready: {}", machine.detail),
        Outage::NeverHeard | Outage::Silent | Outage::Unanswered | Outage::LostReceipt => {
            format!("{id} is silent")
        }
    };
    Some(Trouble {
        is_new_machine: outage == Outage::NeverHeard,
        ..trouble(id, "down", text)
    })
}

fn of_pace(view: &View<'_>, machine: &Machine) -> Option<Trouble> {
    let id = &machine.id;
    let text = format!("{id} has sold nothing for unusually long");
    pace::is_unusual(view.state, id, view.time_ms).then(|| trouble(id, "no-sales", text))
}

fn of_slot(slot: &Slot) -> Trouble {
    let (id, name) = (&slot.machine_id, &slot.slot);
    let text = format!("{id}: slot {name} is jammed, and off sale until it is counted or refilled");
    trouble(id, format!("slot/{name}"), text)
}

pub(crate) fn of_reading(id: &MachineId, reading: &Reading) -> Trouble {
    let text = format!("{id}: {}", reading.words);
    trouble(id, format!("sensor/{}", reading.sensor), text)
}

pub(crate) fn of_vend(vend: &Vend) -> Trouble {
    let (id, machine_id, reason) = (&vend.id, &vend.machine_id, &vend.reason);
    let text = format!("vend {id} on {machine_id} is uncertain: {reason}");
    trouble(machine_id, format!("sale/{id}"), text)
}

/// The trouble with this id, if the machine has it. One that is switched off has only its sales'.
pub(super) fn find(
    view: &View<'_>,
    machine: &Machine,
    condition: &Condition,
    id: &str,
) -> Option<Trouble> {
    let state = view.state;
    let found = match id.split_once('/').unwrap_or((id, "")) {
        ("sale", vend_id) => (vend_records::find(state, vend_id).ok())
            .filter(|it| it.machine_id == machine.id && it.state() == VendState::Uncertain)
            .map(|it| of_vend(&it)),
        _ if !machine.enabled => None,
        ("down", _) => of_machine(view, machine),
        ("no-sales", _) => of_pace(view, machine),
        ("slot", name) => (catalogue::slot(state, &machine.id, name).ok())
            .filter(Slot::is_jammed)
            .map(|it| of_slot(&it)),
        ("sensor", name) => (condition.readings.iter())
            .find(|it| it.sensor == name && it.alarm)
            .map(|it| of_reading(&machine.id, it)),
        _ => None,
    };
    found.filter(|it| it.id == id)
}

/// All that is wrong with any machine at `now_ms`, or at consensus time if that is later.
#[must_use]
pub fn troubles(state: &dyn StateRead, now_ms: u64) -> Vec<Trouble> {
    let scope = Scope::open(state, 0, now_ms);
    let (view, mut all) = (scope.view(), Vec::new());
    let machines = tables::rows(state, machine_records::MACHINES);
    for machine in machines.filter(|it: &Machine| it.enabled) {
        let down = of_machine(&view, &machine);
        // A machine that is down sells nothing, and people know why.
        let condition = conditions::of(state, &machine.id);
        let is_known = open(&condition).any(|it| it.id == "no-sales");
        all.extend(of_pace(&view, &machine).filter(|_| down.is_none() || is_known));
        all.extend(down);
        let slots = slots(state, &machine.id);
        all.extend(slots.iter().filter(|it| it.is_jammed()).map(of_slot));
        let alarms = condition.readings.iter().filter(|it| it.alarm);
        all.extend(alarms.map(|it| of_reading(&machine.id, it)));
    }
    for (key, _) in tables::walk(state, UNCERTAIN) {
        let id = String::from_utf8_lossy(&key[UNCERTAIN.len()..]);
        all.push(of_vend(&tables::must(vend_records::find(state, &id))));
    }
    all
}

/// The alerts that would tell people of these troubles, and of the end of all others.
#[must_use]
pub fn untold(state: &dyn StateRead, troubles: &[Trouble]) -> Vec<MachineAlert> {
    if !Change::MachineIncidents.is_in(tables::meta(state).rules) {
        return Vec::new();
    }
    let alert = |machine_id: &MachineId, id: &String| (machine_id.clone(), id.clone());
    let now = BTreeSet::from_iter(troubles.iter().map(|it| alert(&it.machine_id, &it.id)));
    let (mut told, mut full) = (BTreeSet::new(), BTreeSet::new());
    for condition in tables::rows::<Condition>(state, conditions::CONDITIONS) {
        told.extend(open(&condition).map(|it| alert(&condition.machine_id, &it.id)));
        full.extend((!has_room(&condition)).then_some(condition.machine_id));
    }
    let begun = now.difference(&told).filter(|(id, _)| !full.contains(id));
    let all = told.difference(&now).chain(begun).cloned();
    all.map(|(machine_id, incident)| MachineAlert {
        machine_id,
        incident,
    })
    .collect()
}
