//! Whether a machine, and which of its slots, can be sold from now.

use dctrl_proto::refusal::Reason;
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
        exhausted(reason!("machine.queue", id, max = QUEUE_MAX))
    })
}

/// Refuses with the first reason why `machine` would not carry out an order.
pub(crate) fn require_alive(view: &View<'_>, machine: &Machine) -> Result<(), Refusal> {
    let id = &machine.id;
    ensure(machine.enabled, || {
        precond(reason!("machine.enabled", machine_id = id))
    })?;
    ensure(!machine.quarantined, || {
        precond(reason!("machine.quarantined", id))
    })?;
    ensure(machine.heartbeat_at_ms > 0, || {
        precond(reason!("machine.heartbeat/never", id))
    })?;
    ensure(!lease::is_silent(view, machine), || {
        let silent_ms = view.time_ms.saturating_sub(machine.heartbeat_at_ms);
        precond(reason!("machine.heartbeat/silent", id, silent_ms))
    })?;
    ensure(machine.ready, || {
        precond(reason!("machine.ready", id, why = machine.detail))
    })?;
    ensure(!waits_for_a_lost_receipt(view, machine), || {
        precond(reason!("machine.uncertain", id))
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
        precond(reason!("slot.served", id, slot, served = there))
    })
}

fn named(slots: &[String]) -> Reason {
    let first = slots[..slots.len().min(NAMED_MAX)].join(", ");
    match slots.len() {
        0 => reason!("part/slots_none"),
        1..=NAMED_MAX => reason!("part/slots_all", slots = first),
        count => reason!("part/slots_some", slots = first, more = count - NAMED_MAX),
    }
}

/// Whether the outstanding order has timed out without a receipt.
fn waits_for_a_lost_receipt(view: &View<'_>, machine: &Machine) -> bool {
    let vend = vend_records::find(view.state, &machine.outstanding_vend);
    vend.is_ok_and(|vend| !crate::vending::vends::is_ordered(vend.state()))
}
