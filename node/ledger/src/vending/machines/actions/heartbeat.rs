//! `machine.heartbeat`: reports that the agent is alive. The certified event in reply gives the
//! agent the consensus time for its nonce.
//!
//! Each heartbeat replaces the previous one entirely, including the slots that it can serve.

use std::collections::BTreeSet;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Beacon, Machine, MachineHeartbeat, Refusal, ServedSlots};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{decided, ids};
use crate::identity::machine_records;
use crate::vending::catalogue::SLOTS_PER_MACHINE_MAX;
use crate::vending::machines::{self, lease, same_incarnation};
use crate::vending::vends;

/// The minimum nonce length. 64 bits cannot be guessed in time.
const NONCE_BYTES_MIN: usize = 8;
const NONCE_BYTES_MAX: usize = 64;

impl Action for MachineHeartbeat {
    type Plan = Machine;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::text("detail", &self.detail)?;
        let fits = (NONCE_BYTES_MIN..=NONCE_BYTES_MAX).contains(&self.nonce.len());
        ensure(fits, || {
            invalid(
                "nonce",
                reason!(
                    "machine.nonce",
                    nonce_bytes_min = NONCE_BYTES_MIN,
                    nonce_bytes_max = NONCE_BYTES_MAX
                ),
            )
        })?;
        self.served.as_ref().map_or(Ok(()), check_served)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Machine, Refusal> {
        caller.require_own(&self.machine_id)?;
        let machine = machine_records::find(view.state, &self.machine_id)?;
        same_incarnation(&machine, self.incarnation)?;
        Ok(machine)
    }

    fn execute(self, mut machine: Machine, scope: &mut Scope<'_>, _: &Caller) -> String {
        for feature in scope.features() {
            (feature.machine_heard)(scope, &machine, &self);
        }
        if has_old_wallet(&scope.view(), &self) {
            decided::send(scope, &machine.id);
        }
        let lease_ms = lease::granted_ms(&scope.view(), self.pause_ms);
        let unchanged = says_the_same(&machine, &self, lease_ms) && machine.doubted_by.is_empty();
        let first = machine.heartbeat_at_ms == 0;
        let paid_for = !machine.queue.is_empty();
        machine.heartbeat_at_ms = scope.time_ms();
        machine.ready = self.ready;
        machine.detail = self.detail;
        machine.served = self.served.as_ref().map(in_order);
        machine.lease_ms = lease_ms;
        machine.doubted_by.clear();
        machine.is_fridge = self.is_fridge;
        if first || !unchanged {
            machines::save(scope, machine);
        } else {
            scope.put(machine_records::key(&machine.id), &machine);
        }
        let beacon = Beacon {
            machine_id: self.machine_id.clone(),
            incarnation: self.incarnation,
            nonce: self.nonce,
            time_ms: scope.time_ms(),
            lease_ms,
        };
        let topic = format!("machine.{}.beacon", self.machine_id);
        scope.emit(&topic, Event::Beacon(beacon));
        if paid_for {
            vends::dispatch_next(scope, &self.machine_id);
        }
        self.machine_id.into()
    }
}

fn says_the_same(machine: &Machine, beat: &MachineHeartbeat, lease_ms: u32) -> bool {
    machine.ready == beat.ready
        && machine.detail == beat.detail
        && machine.served == beat.served.as_ref().map(in_order)
        && machine.is_fridge == beat.is_fridge
        && machine.lease_ms == lease_ms
}

fn has_old_wallet(view: &View<'_>, beat: &MachineHeartbeat) -> bool {
    let wallets = view.decided.wallets.as_ref();
    (beat.wallet_changes as usize) < wallets.map_or(0, |it| it.retired.len())
}

/// Whether ordering this heartbeat would only renew the machine's lease.
pub(in crate::vending::machines) fn changes_nothing(
    view: &View<'_>,
    machine: &Machine,
    beat: &MachineHeartbeat,
) -> bool {
    machine.incarnation == beat.incarnation
        && says_the_same(machine, beat, lease::granted_ms(view, beat.pause_ms))
        && machine.queue.is_empty()
        && !has_old_wallet(view, beat)
        && !view
            .features()
            .any(|feature| (feature.awaits_heartbeat)(view, machine, beat))
}

/// Validates the number and names of the served slots.
fn check_served(served: &ServedSlots) -> Result<(), Refusal> {
    ensure(served.slots.len() <= SLOTS_PER_MACHINE_MAX, || {
        invalid(
            "served.slots",
            reason!("slot.count/report", max = SLOTS_PER_MACHINE_MAX),
        )
    })?;
    let mut slots = served.slots.iter().enumerate();
    slots.try_for_each(|(index, slot)| ids::slot(&format!("served.slots[{index}]"), slot))
}

/// Sorts the slots, so that a different order does not count as a change.
fn in_order(served: &ServedSlots) -> ServedSlots {
    let slots: BTreeSet<String> = served.slots.iter().cloned().collect();
    ServedSlots {
        slots: slots.into_iter().collect(),
    }
}
