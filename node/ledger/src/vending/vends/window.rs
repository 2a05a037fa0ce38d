//! A machine's queue of paid vends. Only one order may be outstanding at a time.
//!
//! A buyer waits for [`WAIT_MS`] after paying, or after the order ahead of theirs if the machine has
//! started on it. No order is issued later, and none is valid for longer.

use dctrl_proto::action::Payload;
use dctrl_proto::order::{ORDER_DOMAIN, order_hash};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::sellable::QUEUE_MAX;
use dctrl_proto::v1::VendState::{Authorised, Dispatched};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Machine, MachineId, Order, PaymentObserve, Vend, VendQuote};
use prost::Message;

use super::{quotes, step};
use crate::core::money::HOUR_MS;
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

/// How long a buyer waits at a machine that does nothing.
const WAIT_MS: u64 = VendQuote::ACTION.wait_ms;
/// How long a paid product waits to be called.
const CALL_WAIT_MS: u64 = 2 * HOUR_MS;
/// How long a paid vend waits if its buyer's presence does not matter, as at a fridge.
const QUEUE_WAIT_MS: u64 = 10 * 60 * 1000;

pub(super) const NOT_IN_TIME: &str = "The machine was not free in time.";

/// What shows that the buyer is at the machine.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Presence {
    /// The action that pays has set the vend's `waits_until_ms`.
    Given,
    /// Only the quote does, because nobody can tell when a bitcoin payment was sent.
    SinceQuote,
}

/// When an order without a receipt becomes uncertain. This allows for a slow machine clock, which
/// could let dispensing start shortly after the expiry.
pub(crate) fn order_timeout_ms(vend: &Vend) -> u64 {
    let issued_ms = vend.ordered_at_ms().unwrap_or(vend.order_expires_at_ms);
    let window_ms = vend.order_expires_at_ms - issued_ms;
    let drift_ms = (window_ms * CLOCK_DRIFT_PPM_MAX).div_ceil(1_000_000);
    vend.order_expires_at_ms + drift_ms + RECEIPT_WAIT_MS
}

/// Whether it matters that the buyer is there.
fn is_timed(scope: &Scope<'_>, vend: &Vend) -> bool {
    scope.has(Change::NothingMovesLate)
        && !tables::must(machine_records::find(scope, &vend.machine_id)).is_fridge
}

/// The price is paid: the vend joins its machine's queue, unless its buyer may have left.
pub(super) fn authorise(scope: &mut Scope<'_>, vend: &mut Vend, detail: &str, presence: Presence) {
    let (now_ms, is_timed) = (scope.time_ms(), is_timed(scope, vend));
    let quoted_ms = vend.history.first().map_or(0, |step| step.time_ms);
    let may_have_left = now_ms > quoted_ms + PaymentObserve::ACTION.wait_ms;
    vend.awaits_call = is_timed && presence == Presence::SinceQuote && may_have_left;
    vend.waits_until_ms = match presence {
        _ if !is_timed => 0,
        _ if vend.awaits_call => now_ms + CALL_WAIT_MS,
        Presence::Given => vend.waits_until_ms,
        Presence::SinceQuote => now_ms + WAIT_MS,
    };
    let unit = quotes::take_unit(scope, vend);
    step(scope, vend, Authorised, detail);
    match unit {
        Err(why) => vends::failed(scope, vend, why),
        Ok(()) if vend.awaits_call => {}
        Ok(()) => enqueue(scope, vend),
    }
}

/// When a vend that has just become paid stops waiting for its machine, or for its call.
pub(super) fn due_ms(vend: &Vend, now_ms: u64) -> u64 {
    match vend.waits_until_ms {
        0 => now_ms + QUEUE_WAIT_MS,
        until_ms => until_ms,
    }
}

/// Lets a queued vend wait longer if the queue has moved. Returns whether it has time left.
pub(super) fn extend(scope: &Scope<'_>, vend: &mut Vend) -> bool {
    if vend.waits_until_ms > 0 && !vend.awaits_call {
        let machine = tables::must(machine_records::find(scope, &vend.machine_id));
        vend.waits_until_ms = vend.waits_until_ms.max(machine.moved_at_ms + WAIT_MS);
    }
    vend.waits_until_ms > scope.time_ms()
}

/// Why no order may be issued for a paid vend any more.
fn hindrance(scope: &Scope<'_>, vend: &mut Vend) -> Option<&'static str> {
    if !is_timed(scope, vend) {
        return None;
    }
    // It was paid before the switch to this protocol version.
    if vend.waits_until_ms == 0 {
        vend.waits_until_ms = vend.history.last().map_or(0, |it| it.time_ms) + WAIT_MS;
    }
    let is_late = !extend(scope, vend);
    quotes::why_gone(scope, vend).or(is_late.then_some(NOT_IN_TIME))
}

/// Puts a paid vend at the end of its machine's queue.
pub(super) fn enqueue(scope: &mut Scope<'_>, vend: &mut Vend) {
    if let Some(why) = hindrance(scope, vend) {
        return vends::failed(scope, vend, why);
    }
    let mut machine = tables::must(machine_records::find(scope, &vend.machine_id));
    // Quotes that were open when the queue filled up can still be paid.
    if machine.queue.len() >= 2 * QUEUE_MAX {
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
    // The deadlines see to the rest of a long queue that has to be credited.
    let count = match scope.has(Change::NothingMovesLate) {
        true => 8,
        false => usize::MAX,
    };
    let queue = tables::must(machine_records::find(scope, machine_id)).queue;
    for oldest in queue.into_iter().take(count) {
        let mut vend = tables::must(vend_records::find(scope, &oldest));
        let Some(why) = sale::hindrance(scope, &vend).or_else(|| hindrance(scope, &mut vend))
        else {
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
    let latest_ms = scope.time_ms() + u64::from(scope.policy().order_ms);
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
        expires_at_ms: match vend.waits_until_ms {
            0 => latest_ms,
            until_ms => until_ms.min(latest_ms),
        },
        payment_hash: sale::held(vend)
            .map(|one| one.payment_hash.clone())
            .unwrap_or_default(),
    };
    vend.incarnation = order.incarnation;
    vend.sequence = order.sequence;
    vend.order_hash = order_hash(&order.encode_to_vec()).to_vec();
    // A slow machine has as long for its receipt, however late its order may be started.
    vend.order_expires_at_ms = latest_ms;
    let order_key = keys::order(&machine.id, order.incarnation, order.sequence);
    scope.put_bytes(order_key, vend.id.as_bytes());
    machines::save(scope, machine);
    let detail = format!("Order {} was issued.", order.sequence);
    step(scope, vend, Dispatched, &detail);
    let topic = format!("machine.{}.order", vend.machine_id);
    scope.emit(&topic, Event::Order(order));
}
