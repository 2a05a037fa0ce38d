//! `machine.reset`: a machine that lost its journal starts a new incarnation.

use dctrl_proto::action::Payload;
use dctrl_proto::order::NO_RECEIPT;
use dctrl_proto::v1::{Machine, MachineReset, Recovery, Refusal};

use crate::core::caller::{Caller, Principal, hold_key};
use crate::core::refuse::{ensure, exists, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{former_keys, tables};
use crate::core::{ids, public_key};
use crate::identity::machine_records;
use crate::identity::sites::rights;
use crate::money::vend_records;
use crate::vending::{conditions, machines, vends};

impl Action for MachineReset {
    type Plan = Machine;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        if self.key.is_empty() {
            return Ok(());
        }
        ids::bytes32("key", &self.key)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Machine, Refusal> {
        let machine = rights::machine(view.state, caller, Self::ACTION, &self.machine_id)?;
        if !self.key.is_empty() {
            public_key::check_harmless("key", &self.key)?;
        }
        let key_owner = Principal::find(view.state, &self.key);
        let own = Principal::Machine(machine.id.clone());
        ensure(key_owner.is_none_or(|key_owner| key_owner == own), || {
            exists(reason!("machine.key"))
        })?;
        former_keys::require_own(view, &self.key, &own)?;
        ensure(machine.incarnation < u32::MAX, || {
            precond(reason!("machine.incarnation/exhausted"))
        })?;
        Ok(machine)
    }

    fn execute(self, mut machine: Machine, scope: &mut Scope<'_>, _: &Caller) -> String {
        if !self.key.is_empty() {
            let who = Principal::Machine(machine.id.clone());
            hold_key(scope, &who, &machine.key, &self.key);
        }
        machine.incarnation += 1;
        let new_key = Some(self.key).filter(|key| !key.is_empty());
        reset(
            scope,
            machine,
            new_key,
            "The machine lost its journal while the order was out.",
        );
        self.machine_id.into()
    }
}

/// Resets each machine to an incarnation beyond the lost blocks' reach, so no order number repeats.
pub(in crate::vending::machines) fn recovered(scope: &mut Scope<'_>, _: &Recovery) {
    const SKIPPED: u32 = 100;
    // Machines never go back, and may have seen other recoveries on disks that are gone. Only the
    // time is sure to be beyond those, so the federation's age in seconds is the least.
    let age_ms = scope
        .time_ms()
        .saturating_sub(scope.view().genesis.created_at_ms);
    let least = u32::try_from(age_ms / 1000).unwrap_or(0);
    let all: Vec<Machine> = tables::rows(scope, machine_records::MACHINES).collect();
    for machine in all {
        let incarnation = machine.incarnation.saturating_add(SKIPPED).max(least);
        reset(
            scope,
            Machine {
                incarnation,
                ..machine
            },
            None,
            "The server was lost while the order was out.",
        );
    }
}

fn reset(scope: &mut Scope<'_>, mut machine: Machine, new_key: Option<Vec<u8>>, reason: &str) {
    if let Ok(mut vend) = vend_records::find(scope, &machine.outstanding_vend)
        && vends::is_ordered(vend.state())
    {
        vends::uncertain(scope, &mut vend, false, reason);
    }
    machine.key = new_key.unwrap_or(machine.key);
    machine.last_sequence = 0;
    machine.outstanding_vend.clear();
    machine.last_receipt_hash = NO_RECEIPT.to_vec();
    machine.last_report_number = 0;
    machine.quarantined = false;
    // Sales and the queue resume once the new incarnation sends a heartbeat.
    machine.ready = false;
    machine.heartbeat_at_ms = 0;
    machine.lease_ms = 0;
    machine.doubted_by.clear();
    // The new agent may serve different slots, and will report them.
    machine.served = None;
    "reset".clone_into(&mut machine.detail);
    let id = machine.id.clone();
    machines::save(scope, machine);
    conditions::forget_readings(scope, &id);
}
