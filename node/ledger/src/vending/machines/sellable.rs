//! Whether a machine, and which of its slots, can be sold from now.

use dctrl_proto::v1::{FederationPart, Machine, Refusal};

use crate::core::decided;
use crate::core::refuse::{ensure, exhausted, precond};
use crate::core::scope::View;
use crate::money::vend_records;
use crate::vending::machines::lease;

/// The most slots that a refusal lists, since it is stored in a receipt.
const NAMED_MAX: usize = 12;

/// Paid vends that wait for one machine before it takes no more purchases. The whole queue is part
/// of every event about the machine.
pub(crate) const QUEUE_MAX: usize = 100;

/// Refuses with the first reason why `machine` cannot be sold from.
pub(crate) fn require(view: &View<'_>, machine: &Machine) -> Result<(), Refusal> {
    decided::require_running(view, FederationPart::Sales)?;
    require_alive(view, machine)?;
    ensure(machine.queue.len() < QUEUE_MAX, || {
        let id = &machine.id;
        let message =
            format!("Machine {id} has {QUEUE_MAX} purchases waiting. Try again in a minute.");
        exhausted("machine.queue", message)
    })
}

/// Refuses with the first reason why `machine` would not carry out an order.
pub(crate) fn require_alive(view: &View<'_>, machine: &Machine) -> Result<(), Refusal> {
    let id = &machine.id;
    ensure(machine.enabled, || {
        precond("machine.enabled", format!("Machine {id} is switched off."))
    })?;
    ensure(!machine.quarantined, || {
        let message = format!("Machine {id} contradicted itself and waits for a reset.");
        precond("machine.quarantined", message)
    })?;
    ensure(machine.heartbeat_at_ms > 0, || {
        let message = format!("Machine {id} has not reported yet.");
        precond("machine.heartbeat", message)
    })?;
    ensure(!lease::is_silent(view, machine), || {
        let silent_ms = view.time_ms.saturating_sub(machine.heartbeat_at_ms);
        let message = format!("Machine {id} has been silent for {silent_ms} ms.");
        precond("machine.heartbeat", message)
    })?;
    ensure(machine.ready, || {
        let message = format!("Machine {id} is not ready: {}.", machine.detail);
        precond("machine.ready", message)
    })?;
    ensure(!waits_for_a_lost_receipt(view, machine), || {
        let message = format!("Machine {id} owes the receipt of its last order.");
        precond("machine.uncertain", message)
    })
}

/// Refuses a slot that the machine's agent cannot serve. One that has not said
/// which slots it can serve is believed to have them all.
pub(crate) fn require_slot(machine: &Machine, slot: &str) -> Result<(), Refusal> {
    let Some(served) = &machine.served else {
        return Ok(());
    };
    ensure(served.slots.iter().any(|one| one == slot), || {
        let (id, there) = (&machine.id, named(&served.slots));
        let message = format!("Machine {id} cannot serve slot {slot}; its agent serves {there}.");
        precond("slot.served", message)
    })
}

fn named(slots: &[String]) -> String {
    let first = slots[..slots.len().min(NAMED_MAX)].join(", ");
    match slots.len() {
        0 => "none".to_owned(),
        1..=NAMED_MAX => first,
        count => format!("{first} and {} more", count - NAMED_MAX),
    }
}

/// Whether the outstanding order has timed out without a receipt.
fn waits_for_a_lost_receipt(view: &View<'_>, machine: &Machine) -> bool {
    let vend = vend_records::find(view.state, &machine.outstanding_vend);
    vend.is_ok_and(|vend| !crate::vending::vends::is_ordered(vend.state()))
}
