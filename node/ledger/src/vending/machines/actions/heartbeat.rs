//! `machine.heartbeat`: the agent is alive. The certified frame that answers
//! tells it the consensus time for its nonce.
//!
//! Each one says everything anew: which slots the machine can serve is what the
//! last one said of it.

use std::collections::BTreeSet;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Beacon, Machine, MachineHeartbeat, Refusal, ServedSlots};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{decided, feature, ids};
use crate::identity::machine_records;
use crate::vending::catalogue::SLOTS_PER_MACHINE_MAX;
use crate::vending::machines::{self, same_incarnation};
use crate::vending::vends;

/// Shortest nonce, bytes: nobody guesses 64 bits in time.
const NONCE_BYTES_MIN: usize = 8;
/// Longest nonce, bytes.
const NONCE_BYTES_MAX: usize = 64;

impl Action for MachineHeartbeat {
    type Plan = Machine;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::text("detail", &self.detail)?;
        let fits = (NONCE_BYTES_MIN..=NONCE_BYTES_MAX).contains(&self.nonce.len());
        ensure(fits, || {
            let message = format!("A nonce has {NONCE_BYTES_MIN} to {NONCE_BYTES_MAX} bytes.");
            invalid("machine.nonce", "nonce", message)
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
        if scope.is_bounded() {
            for feature in feature::all() {
                (feature.machine_heard)(scope, &machine, &self);
            }
            let changes = scope
                .view()
                .decided
                .wallets
                .as_ref()
                .map_or(0, |it| it.retired.len());
            if (self.wallet_changes as usize) < changes {
                decided::send(scope, &machine.id);
            }
        }
        let served = self.served.map(in_order);
        let unchanged = machine.ready == self.ready
            && machine.detail == self.detail
            && machine.served == served
            && machine.is_fridge == self.is_fridge;
        let first = machine.heartbeat_at_ms == 0;
        let paid_for = !machine.queue.is_empty();
        machine.heartbeat_at_ms = scope.time_ms();
        machine.ready = self.ready;
        machine.detail = self.detail;
        machine.served = served;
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
        };
        let topic = format!("machine.{}.beacon", self.machine_id);
        scope.emit(&topic, Event::Beacon(beacon));
        if paid_for {
            vends::dispatch_next(scope, &self.machine_id);
        }
        self.machine_id.into()
    }
}

/// At most as many slots as a machine may have, each by a name that one can have.
fn check_served(served: &ServedSlots) -> Result<(), Refusal> {
    ensure(served.slots.len() <= SLOTS_PER_MACHINE_MAX, || {
        let message = format!("A machine has at most {SLOTS_PER_MACHINE_MAX} slots.");
        invalid("slot.count", "served.slots", message)
    })?;
    let mut slots = served.slots.iter().enumerate();
    slots.try_for_each(|(index, slot)| ids::slot(&format!("served.slots[{index}]"), slot))
}

/// The same slots in another order are no change.
fn in_order(served: ServedSlots) -> ServedSlots {
    let slots: BTreeSet<String> = served.slots.into_iter().collect();
    ServedSlots {
        slots: slots.into_iter().collect(),
    }
}
