//! Machines: who they are, and what their agents say.

mod actions {
    pub(super) mod accept;
    pub(super) mod doubt;
    pub(super) mod heartbeat;
    pub(super) mod receipt;
    pub(super) mod report;
    pub(super) mod reset;
    pub(super) mod set;
}
pub(crate) mod keys;
pub(crate) mod lease;
pub(crate) mod moves;
pub(crate) mod query;
pub(crate) mod records;
pub(crate) mod sellable;

use dctrl_proto::order::NO_RECEIPT;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Genesis, Machine, Refusal};

use crate::core::caller::{Principal, hold_key};
use crate::core::feature::Feature;
use crate::core::genesis::{Problems, Unique};
use crate::core::index::Derived;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::Scope;
use crate::identity::machine_records;
use actions::set::check_machine;

pub(crate) static FEATURE: Feature = Feature {
    name: "machines",
    tables: &[keys::TABLES],
    actions: actions![
        MachineAccept,
        MachineDoubt,
        MachineHeartbeat,
        MachineReceipt,
        MachineReport,
        MachineReset,
        MachineSet
    ],
    records: &[records::MACHINES],
    check,
    found,
    derived: &[
        Derived::Index(&machine_records::BY_SITE),
        Derived::Index(&machine_records::BY_CURVE_KEY),
    ],
    watched: &[machine_records::MACHINES],
    recovered: actions::reset::recovered,
    ..Feature::NONE
};

/// Incarnation of a machine that never lost its journal.
pub(crate) const FIRST_INCARNATION: u32 = 1;

/// Notes that the machine is working on this vend, if others wait behind it. The caller saves that.
fn note_movement(scope: &Scope<'_>, machine: &mut Machine, vend: &dctrl_proto::v1::Vend) -> bool {
    let matters = scope.has(Change::NothingMovesLate) && !machine.queue.is_empty();
    if matters {
        machine.moved_at_ms = vend.ordered_at_ms().unwrap_or_default();
    }
    matters
}

/// Saves and emits the machine.
pub(crate) fn save(scope: &mut Scope<'_>, machine: Machine) {
    scope.put(machine_records::key(&machine.id), &machine);
    scope.emit_record(records::machine(machine));
}

/// Refuses a machine's word from before it lost its journal.
fn same_incarnation(machine: &Machine, incarnation: u32) -> Result<(), Refusal> {
    ensure(machine.incarnation == incarnation, || {
        let (id, current) = (&machine.id, machine.incarnation);
        precond(reason!(
            "machine.incarnation/other",
            id,
            current,
            incarnation
        ))
    })
}

fn check(genesis: &Genesis, problems: &mut Problems) {
    problems.size("machines", genesis.machines.len());
    let mut ids = Unique::default();
    for (index, machine) in genesis.machines.iter().enumerate() {
        let at = format!("machines[{index}]");
        problems.take(check_machine(&at, machine));
        problems.take(ids.claim("genesis.duplicate", machine.id.as_bytes(), at + ".id"));
    }
}

fn found(scope: &mut Scope<'_>, genesis: &Genesis) {
    for machine in &genesis.machines {
        let who = Principal::Machine(machine.id.clone());
        hold_key(scope, &who, &[], &machine.key);
        scope.put(machine_records::key(&machine.id), &fresh(machine));
    }
}

/// A machine as people describe it; what the ledger decides starts anew.
fn fresh(described: &Machine) -> Machine {
    Machine {
        id: described.id.clone(),
        site: described.site.clone(),
        key: described.key.clone(),
        curve_key: described.curve_key.clone(),
        enabled: described.enabled,
        incarnation: described.incarnation.max(FIRST_INCARNATION),
        last_receipt_hash: NO_RECEIPT.to_vec(),
        ..Machine::default()
    }
}
