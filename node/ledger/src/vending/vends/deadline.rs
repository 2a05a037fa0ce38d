//! What consensus time alone does to vends.
//!
//! Every vend that waits has exactly one deadline, which follows from its
//! state; the index sorts them by time.

use dctrl_proto::v1::VendState::{Accepted, Authorised, Dispatched, Uncertain};
use dctrl_proto::v1::{HeldReason, Vend};

use super::{
    SEEN_WAIT_MS, end, failed, is_open, is_ordered, order_timeout_ms, reconsider, uncertain, window,
};
use crate::core::deadlines::Queue;
use crate::core::scope::Scope;
use crate::core::{money, tables};
use crate::identity::responsibility::shares;
use crate::money::{payments, vend_records};
use crate::vending::vends::keys;

pub(super) static QUEUE: Queue = Queue {
    table: keys::DEADLINES,
    times: Some(keys::DUE),
    operator_of: Some(|state, id| {
        shares::of_machine(
            state,
            &vend_records::find(state, id).unwrap_or_default().machine_id,
        )
    }),
    fire: |scope, vend_id| {
        let mut vend = tables::must(vend_records::find(scope, vend_id));
        fire(scope, &mut vend);
    },
};

/// When `vend`, which has just come to its state, must be checked again.
fn due_ms(vend: &Vend, now_ms: u64, held_ms: u64) -> Option<u64> {
    match vend.state() {
        state if is_open(state) && now_ms >= vend.expires_at_ms => {
            Some(vend.expires_at_ms + SEEN_WAIT_MS)
        }
        state if is_open(state) && vend.recheck_at_ms > now_ms => {
            Some(vend.recheck_at_ms.min(vend.expires_at_ms))
        }
        state if is_open(state) => Some(vend.expires_at_ms),
        Authorised => Some(window::due_ms(vend, now_ms)),
        Dispatched | Accepted => Some(order_timeout_ms(vend)),
        Uncertain if vend.held_reason() == HeldReason::HeldWaits => Some(now_ms + held_ms),
        _ => None,
    }
}

/// Brings the vend's deadline in line with its state.
pub(crate) fn schedule(scope: &mut Scope<'_>, vend: &Vend) {
    let due_ms = due_ms(vend, scope.time_ms(), money::held_ms(scope.policy()));
    QUEUE.set(scope, &vend.id, due_ms);
}

fn fire(scope: &mut Scope<'_>, vend: &mut Vend) {
    let state = vend.state();
    if is_open(state) && scope.time_ms() < vend.expires_at_ms {
        // Time has passed over what is on its way; it sees to the rest.
        schedule(scope, vend);
        payments::recheck(scope, vend);
    } else if is_open(state) {
        reconsider(scope, vend);
        // A vend that goes on waiting needs its later deadline.
        schedule(scope, vend);
    } else if is_ordered(state) {
        uncertain(scope, vend, false, "No receipt came in time.");
    } else if state == Authorised && vend.awaits_call {
        failed(scope, vend, "Nobody has called for it.");
    } else if state == Authorised && window::extend(scope, vend) {
        super::save(scope, vend);
        schedule(scope, vend);
    } else if state == Authorised {
        window::leave_queue(scope, vend);
        failed(scope, vend, window::NOT_IN_TIME);
        if vend.waits_until_ms > 0 {
            window::dispatch_next(scope, &vend.machine_id);
        }
    } else if state == Uncertain {
        end::release(scope, vend);
    }
}
