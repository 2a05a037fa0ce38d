//! A machine's queue of paid vends. Only one order may be outstanding at a time.

use dctrl_proto::order::{ORDER_DOMAIN, order_hash};
use dctrl_proto::v1::VendState::Dispatched;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Machine, MachineId, Order, Vend};
use prost::Message;

use super::step;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::machine_records;
use crate::money::vend_records;
use crate::vending::lightning::sale;
use crate::vending::machines;
use crate::vending::vends::{self, keys};

/// Most a machine's clock may drift, parts per million.
const CLOCK_DRIFT_PPM_MAX: u64 = 500;
/// Time for a receipt to come through, on top of the drift.
const RECEIPT_WAIT_MS: u64 = 5000;

/// When an order without a receipt becomes uncertain. This allows for a slow machine clock, which
/// could let dispensing start shortly after the expiry.
pub(crate) fn order_timeout_ms(vend: &Vend) -> u64 {
    let issued_ms = vend
        .history
        .iter()
        .rev()
        .find(|step| step.state == Dispatched as i32)
        .map_or(vend.order_expires_at_ms, |step| step.time_ms);
    let window_ms = vend.order_expires_at_ms - issued_ms;
    let drift_ms = (window_ms * CLOCK_DRIFT_PPM_MAX).div_ceil(1_000_000);
    vend.order_expires_at_ms + drift_ms + RECEIPT_WAIT_MS
}

/// Puts a paid vend at the end of its machine's queue.
pub(super) fn enqueue(scope: &mut Scope<'_>, vend: &mut Vend) {
    let mut machine = tables::must(machine_records::find(scope, &vend.machine_id));
    // Quotes that were open when the queue filled up can still be paid.
    if machine.queue.len() >= 2 * machines::sellable::QUEUE_MAX {
        return vends::failed(
            scope,
            vend,
            "Too many purchases were waiting for the machine.",
        );
    }
    machine.queue.push(vend.id.clone());
    let first = machine.queue.len() == 1;
    machines::save(scope, machine);
    if first {
        dispatch(scope, vend);
    }
}

/// Takes a vend out of its machine's queue.
pub(crate) fn leave_queue(scope: &mut Scope<'_>, vend: &Vend) {
    let mut machine = tables::must(machine_records::find(scope, &vend.machine_id));
    machine.queue.retain(|waiting| *waiting != vend.id);
    machines::save(scope, machine);
}

/// Issues the order of the oldest paid vend if the machine is free.
pub(crate) fn dispatch_next(scope: &mut Scope<'_>, machine_id: &MachineId) {
    for oldest in tables::must(machine_records::find(scope, machine_id)).queue {
        let mut vend = tables::must(vend_records::find(scope, &oldest));
        let Some(why) = sale::hindrance(scope, &vend) else {
            return dispatch(scope, &mut vend);
        };
        leave_queue(scope, &vend);
        vends::failed(scope, &mut vend, why);
    }
}

/// Whether an order may be issued. An agent that has not reported in its current incarnation might
/// not journal the order, and a silent one would let it expire with an unknown outcome. The vend
/// waits for the next heartbeat instead, and is credited if none arrives.
fn is_free(scope: &Scope<'_>, machine: &Machine) -> bool {
    machine.outstanding_vend.is_empty()
        && !machine.quarantined
        && machine.ready
        && machine.heartbeat_at_ms > 0
        && !machines::lease::is_silent(&scope.view(), machine)
}

/// Issues the order for `vend`, the first in its queue, if the machine is free.
fn dispatch(scope: &mut Scope<'_>, vend: &mut Vend) {
    let mut machine = tables::must(machine_records::find(scope, &vend.machine_id));
    if !is_free(scope, &machine) {
        return;
    }
    assert_eq!(machine.queue.first(), Some(&vend.id), "not the oldest vend");
    machine.queue.remove(0);
    machine.last_sequence += 1;
    machine.outstanding_vend.clone_from(&vend.id);
    let order = Order {
        domain: ORDER_DOMAIN.to_owned(),
        cluster: scope.cluster().to_vec(),
        roster_epoch: scope.roster_number(),
        machine_id: machine.id.clone(),
        incarnation: machine.incarnation,
        sequence: machine.last_sequence,
        vend_id: vend.id.clone(),
        slot: vend.slot.clone(),
        product_id: vend.product_id.clone(),
        price_sats: vend.price_sats,
        issued_at_ms: scope.time_ms(),
        expires_at_ms: scope.time_ms() + u64::from(scope.policy().order_ms),
        payment_hash: sale::held(vend)
            .map(|one| one.payment_hash.clone())
            .unwrap_or_default(),
    };
    vend.incarnation = order.incarnation;
    vend.sequence = order.sequence;
    vend.order_hash = order_hash(&order.encode_to_vec()).to_vec();
    vend.order_expires_at_ms = order.expires_at_ms;
    let order_key = keys::order(&machine.id, order.incarnation, order.sequence);
    scope.put_bytes(order_key, vend.id.as_bytes());
    machines::save(scope, machine);
    let detail = format!("Order {} was issued.", order.sequence);
    step(scope, vend, Dispatched, &detail);
    let topic = format!("machine.{}.order", vend.machine_id);
    scope.emit(&topic, Event::Order(order));
}
