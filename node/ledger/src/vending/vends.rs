//! The vend state machine: which steps there are, and how one is taken.
//!
//! ```text
//! Quoted -> Reserved <-> PaymentSeen <-> Underpaid        waits for money
//!              |             |              |
//!              +------> Authorised <--------+             waits for the machine or a call;
//!              |             |                            from a tab or by Lightning at once
//!              |             |
//!           Expired      Dispatched -> Accepted           waits for a receipt
//!              |             |            |
//!          PaidLate      Dispensed | Failed -> Credited | Uncertain -> either,
//!                                                         by time or a person
//! ```

mod actions {
    pub(super) mod call;
    pub(super) mod cancel;
    pub(super) mod quote;
    pub(super) mod redeem_claim;
    pub(super) mod resolve;
}
mod audit;
pub(crate) mod card;
pub(crate) mod charge;
mod deadline;
mod end;
pub(crate) mod keys;
mod open;
mod payment;
pub(crate) mod query;
pub(crate) mod quotes;
pub(crate) mod recent;
pub(crate) mod records;
mod risk;
mod window;

pub(crate) use deadline::schedule as reschedule;
pub(crate) use end::{decide, dispensed, failed, uncertain};
pub(crate) use open::{
    at_stake_sats, give_up, missing_sats, pay_at_once, pay_from_tab, pay_in_cash, reconsider,
};
pub(crate) use window::{dispatch_next, leave_queue, order_timeout_ms};

use dctrl_proto::v1::VendState::{
    self, Accepted, Authorised, Credited, Dispatched, Dispensed, Expired, Failed, PaidLate,
    PaymentSeen, Quoted, Reserved, Uncertain, Underpaid,
};
use dctrl_proto::v1::{HeldReason, Machine, MachineId, Refusal, Sats, Vend, VendStep};

use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::refuse::precond;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::core::tree::Provable;
use crate::money::vend_records;
use crate::vending::{cash, lightning};

pub(crate) static FEATURE: Feature = Feature {
    name: "vends",
    tables: &[keys::TABLES],
    actions: actions![VendQuote, VendCall, VendCancel, VendResolve, ClaimRedeem],
    records: &[records::VENDS],
    deadlines: &[&deadline::QUEUE],
    check_invariants: Some(audit::check_invariants),
    audit: audit::full,
    provable: &[Provable {
        table: vend_records::VENDS,
        shown: query::require_proof,
    }],
    vend_payment_changed: payment::payment_changed,
    watched: &[vend_records::VENDS],
    ..Feature::NONE
};

/// Steps kept of a vend's history. A payment that keeps appearing and
/// vanishing drops the oldest steps after the first two.
const HISTORY_STEPS_MAX: usize = 64;

/// How long a vend waits for a payment seen in time to become deep enough: 24 h.
pub(crate) const SEEN_WAIT_MS: u64 = 24 * 60 * 60 * 1000;

/// The vend that an order of the machine's present incarnation was for.
pub(crate) fn ordered(
    state: &dyn StateRead,
    machine: &Machine,
    sequence: u64,
) -> Result<Vend, Refusal> {
    let key = keys::order(&machine.id, machine.incarnation, sequence);
    let vend_id = state.get(&key).ok_or_else(|| {
        let last = machine.last_sequence;
        precond(reason!("machine.sequence", sequence, last))
    })?;
    let vend_id = String::from_utf8(vend_id).expect("a vend's id is text");
    Ok(tables::must(vend_records::find(state, &vend_id)))
}

/// Whether the vend waits for money.
pub(crate) fn is_open(state: VendState) -> bool {
    matches!(state, Reserved | PaymentSeen | Underpaid)
}

/// Whether this machine has asked for the price, for a guest of whom no bitcoin counts yet.
pub(crate) fn is_on_screen(vend: &Vend, machine_id: &MachineId) -> bool {
    vend.quoted_by.strip_prefix("machine/") == Some(machine_id)
        && vend.member_id.is_empty()
        && vend.redeemed_by.is_empty()
        && vend.received_sats == Sats::ZERO
}

/// Whether an order is out.
pub(crate) fn is_ordered(state: VendState) -> bool {
    matches!(state, Dispatched | Accepted)
}

fn may_follow(from: VendState, to: VendState) -> bool {
    match from {
        VendState::Unspecified => to == Quoted,
        Quoted => to == Reserved,
        Reserved | PaymentSeen | Underpaid => {
            from != to && (is_open(to) || matches!(to, Authorised | Expired | Credited))
        }
        Authorised => is_open(to) || matches!(to, Dispatched | Failed | Expired | Credited),
        Dispatched => matches!(to, Accepted | Dispensed | Failed | Uncertain),
        Accepted => matches!(to, Dispensed | Failed | Uncertain),
        Uncertain => matches!(to, Dispensed | Failed | Credited),
        Failed => to == Credited,
        Expired => to == PaidLate,
        Dispensed | Credited | PaidLate => false,
    }
}

/// Takes one step and emits the vend.
pub(crate) fn step(scope: &mut Scope<'_>, vend: &mut Vend, to: VendState, detail: &str) {
    let from = vend.state();
    let id = &vend.id;
    assert!(
        may_follow(from, to),
        "vend {id} cannot go from {from:?} to {to:?}"
    );
    vend.set_state(to);
    vend.awaits_call &= to == Authorised;
    if from == Uncertain {
        vend.set_held_reason(HeldReason::Unspecified);
        scope.delete(keys::uncertain(&vend.id));
    } else if to == Uncertain {
        vend.set_held_reason(HeldReason::HeldWaits);
        scope.put_bytes(keys::uncertain(&vend.id), &[]);
    }
    if matches!(to, Failed | Uncertain | Credited | Expired | PaidLate) {
        detail.clone_into(&mut vend.reason);
    }
    lightning::sale::follow(scope, vend);
    cash::follow(scope, vend, from);
    charge::follow(scope, vend);
    note(scope, vend, detail);
    if to != Quoted && !is_open(to) {
        quotes::closed(scope, vend);
    }
    deadline::schedule(scope, vend);
}

/// Adds to the history without a change of state, and emits the vend.
pub(crate) fn note(scope: &mut Scope<'_>, vend: &mut Vend, detail: &str) {
    if vend.history.len() >= HISTORY_STEPS_MAX {
        vend.history.remove(2);
    }
    vend.history.push(VendStep {
        state: vend.state,
        height: scope.height(),
        time_ms: scope.time_ms(),
        detail: detail.to_owned(),
    });
    save(scope, vend);
}

/// Saves and emits the vend, without a step.
pub(crate) fn save(scope: &mut Scope<'_>, vend: &Vend) {
    scope.put(vend_records::key(&vend.id), vend);
    scope.emit_record(records::vend(vend.clone()));
}
