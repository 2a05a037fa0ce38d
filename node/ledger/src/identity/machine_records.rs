//! The record of each machine and door: its keys, and the site at which it stands.
//!
//! Sites, nodes and access checks read these records. The actions that write them are in
//! `vending::machines` and `club::doors`, which also list the tables.

use dctrl_proto::v1::{Door, Machine, MachineId, Refusal};

use crate::StateRead;
use crate::core::index::Index;
use crate::core::keys::text;
use crate::core::refuse::not_found;
use crate::core::tables;
use crate::identity::responsibility::quota::Quota;

pub(crate) const MACHINES: &[u8] = b"machine/";

pub(crate) fn key(id: &MachineId) -> Vec<u8> {
    text(MACHINES, id)
}

pub(crate) const DOORS: &[u8] = b"door/";

/// Only enabled machines count, since machines are never deleted.
pub(crate) static ENABLED: Quota = Quota {
    things: "machines",
    reason: |max| reason!("machine.quota/enabled", max),
    max: 1_000,
    binds_sole_operator: false,
};

/// Counts a machine for the operator who put it where it is. One action
/// can move this many out of the way of a new site.
pub(crate) static REGISTERED: Quota = Quota {
    things: "registered machines",
    reason: |max| reason!("machine.quota/registered", max),
    max: 4_000,
    ..ENABLED
};

/// Machines by their location, which need not be a site.
pub(crate) static BY_SITE: Index = Index {
    name: "machines-by-site",
    table: MACHINES,
    groups: |key, value| {
        let row: Machine = tables::decode(key, value);
        vec![row.site.into()]
    },
};

/// Machines by their CURVE key, in hexadecimal.
pub(crate) static BY_CURVE_KEY: Index = Index {
    name: "machines-by-curve-key",
    table: MACHINES,
    groups: |key, value| {
        let row: Machine = tables::decode(key, value);
        vec![hex::encode(row.curve_key)]
    },
};

/// The machine with this id.
pub(crate) fn find(state: &dyn StateRead, id: &MachineId) -> Result<Machine, Refusal> {
    tables::read(state, &key(id)).ok_or_else(|| unknown(id))
}

/// What is said of a machine that is not there, or hidden.
pub(crate) fn unknown(id: &MachineId) -> Refusal {
    not_found(reason!("machine/unknown", id))
}

/// The settings of a machine that is a door.
pub(crate) fn door(state: &dyn StateRead, machine_id: &MachineId) -> Option<Door> {
    tables::read(state, &text(DOORS, machine_id))
}

/// What anybody may know of a door.
pub(crate) fn public_door(door: Door) -> Door {
    Door {
        machine_id: door.machine_id,
        name: door.name,
        ..Door::default()
    }
}

/// The machines that switch a workshop's tools. `club::workshop` writes these records.
pub(crate) const TOOL_AGENTS: &[u8] = b"tool-agent/";

pub(crate) fn is_tool_agent(state: &dyn StateRead, id: &MachineId) -> bool {
    state.get(&text(TOOL_AGENTS, id)).is_some()
}
