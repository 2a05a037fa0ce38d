//! Whether a machine, and which of its slots, can be sold from now.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::refusal::Reason;
use dctrl_proto::sellable::{Outage, QUEUE_MAX, SlotTrouble};
use dctrl_proto::v1::{FederationPart, Machine, Refusal, Slot};

use crate::core::decided;
use crate::core::refuse::{ensure, exhausted, precond};
use crate::core::scope::View;
use crate::money::vend_records;
use crate::vending::machines::lease;

/// The most slots that a refusal lists, since it is stored in a receipt.
const NAMED_MAX: usize = 12;

/// Refuses with the first reason why `machine` cannot be sold from.
pub(crate) fn require(view: &View<'_>, machine: &Machine) -> Result<(), Refusal> {
    decided::require_running(view, FederationPart::Sales)?;
    require_alive(view, machine)?;
    ensure(machine.queue.len() < QUEUE_MAX, || {
        let id = &machine.id;
        exhausted(reason!("machine.queue", id, max = QUEUE_MAX))
    })
}

/// The first reason why `machine` would not carry out an order.
pub(crate) fn outage(view: &View<'_>, machine: &Machine) -> Option<Outage> {
    let outstanding = || vend_records::find(view.state, &machine.outstanding_vend).ok();
    let outage = machine.outage(view.time_ms, lease::is_silent(view, machine), outstanding);
    outage.filter(|it| *it != Outage::Unanswered || view.has(Change::OnlyWhatCanBeDelivered))
}

/// Refuses with that reason.
pub(crate) fn require_alive(view: &View<'_>, machine: &Machine) -> Result<(), Refusal> {
    let Some(outage) = outage(view, machine) else {
        return Ok(());
    };
    let id = &machine.id;
    Err(precond(match outage {
        Outage::Disabled => reason!("machine.enabled", machine_id = id),
        Outage::Quarantined => reason!("machine.quarantined", id),
        Outage::NeverHeard => reason!("machine.heartbeat/never", id),
        Outage::Silent => {
            let silent_ms = view.time_ms.saturating_sub(machine.heartbeat_at_ms);
            reason!("machine.heartbeat/silent", id, silent_ms)
        }
        Outage::NotReady => reason!("machine.ready", id, why = machine.detail),
        Outage::Unanswered => reason!("machine.unanswered", id),
        Outage::LostReceipt => reason!("machine.uncertain", id),
    }))
}

/// Refuses a slot that does not sell. One that is empty passes unless a unit is needed.
pub(crate) fn require_slot(
    machine: &Machine,
    slot: &Slot,
    needs_unit: bool,
) -> Result<(), Refusal> {
    let (machine_id, name) = (&machine.id, &slot.slot);
    Err(precond(match slot.trouble(Some(machine)) {
        Some(SlotTrouble::NoMotor) => {
            let served = named(&machine.served.clone().unwrap_or_default().slots);
            reason!("slot.served", id = machine_id, slot = name, served)
        }
        Some(SlotTrouble::Jammed) => reason!("slot.jammed", slot = name, machine_id),
        Some(SlotTrouble::SoldOut) if needs_unit => {
            reason!("slot.stock/empty", slot = name, machine_id)
        }
        _ => return Ok(()),
    }))
}

/// Refuses a machine in which all that could be sold is jammed.
pub(super) fn require_working_slot(machine: &Machine, slots: &[Slot]) -> Result<(), Refusal> {
    let can_sell = slots.iter().any(|it| it.trouble(Some(machine)).is_none());
    let jammed = slots.iter().find(|it| it.is_jammed() && !can_sell);
    jammed.map_or(Ok(()), |slot| require_slot(machine, slot, true))
}

fn named(slots: &[String]) -> Reason {
    let first = slots[..slots.len().min(NAMED_MAX)].join(", ");
    match slots.len() {
        0 => reason!("part/slots_none"),
        1..=NAMED_MAX => reason!("part/slots_all", slots = first),
        count => reason!("part/slots_some", slots = first, more = count - NAMED_MAX),
    }
}
