//! Quotes that nobody has paid yet.
//!
//! Such a quote holds no unit, so looking at a price keeps nobody from buying. It gives way when its
//! slot has nothing left to sell, or when whoever asked for it has asked for too many others.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{MachineId, Refusal, Slot, Vend, VendState};

use super::{keys, open};
use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::refuse::exhausted;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::responsibility::shares;
use crate::money::vend_records;
use crate::vending::catalogue::{self, stock};

/// By machine, slot and vend: the open quotes that hold no unit.
const BY_SLOT: &[u8] = b"slot-quote/";

/// How many quotes of a slot give way in one step.
const STEP_MAX: usize = 16;

pub(crate) static FEATURE: Feature = Feature {
    name: "quotes",
    tables: &[&[BY_SLOT, b"slot-gone/", b"slot-gone-due/"]],
    deadlines: &[&GONE],
    ..Feature::NONE
};

/// By machine and slot: it may have nothing left for its quotes.
static GONE: Queue = Queue {
    table: b"slot-gone/",
    times: Some(b"slot-gone-due/"),
    operator_of: Some(shares::of_machine),
    fire: clear_slot,
};

/// Quotes of one machine that one caller may leave unpaid. A node asks for all its guests.
fn open_max(view: &View<'_>) -> usize {
    match view.has(Change::QuotesHoldNothing) {
        true => 32,
        false => 8,
    }
}

fn listed(state: &dyn StateRead, prefix: &[u8], count: usize) -> Vec<Vec<u8>> {
    let rows = state.scan(prefix, None, count).into_iter();
    rows.map(|(key, _)| key[prefix.len()..].to_vec()).collect()
}

fn read(state: &dyn StateRead, id: &[u8]) -> Vend {
    let key = vend_records::key(&String::from_utf8_lossy(id));
    tables::read_listed(state, &key).expect("a listed vend exists")
}

/// The caller's oldest quote, if it has to give way to a new one. Refuses if money is on its way for
/// all of them.
pub(crate) fn require_room(
    view: &View<'_>,
    caller: &Caller,
    machine_id: &MachineId,
) -> Result<Option<Vend>, Refusal> {
    let own = keys::open_quotes_of(machine_id, &caller.principal.encode());
    let ids = listed(view.state, &own, open_max(view));
    let open = ids.len();
    if open < open_max(view) {
        return Ok(None);
    }
    let ids = ids.iter().filter(|_| view.has(Change::QuotesHoldNothing));
    let unpaid = ids.map(|id| read(view.state, id));
    let unpaid = unpaid.filter(|vend| !vend.holds_stock && vend.cash.is_none());
    let oldest =
        unpaid.min_by_key(|vend| (vend.state() != VendState::Reserved, vend.address_index));
    let refusal = || exhausted(reason!("vend.open_quotes", open, machine_id));
    oldest.map(Some).ok_or_else(refusal)
}

/// Closes the quote that [`require_room`] has found.
pub(crate) fn make_room(scope: &mut Scope<'_>, oldest: Option<Vend>) {
    if let Some(mut vend) = oldest {
        give_way(scope, &mut vend, "Newer purchases have taken its place.");
    }
}

fn slot_id(machine_id: &MachineId, slot: &str) -> String {
    format!("{machine_id}/{slot}/")
}

fn slot_key(vend: &Vend) -> Vec<u8> {
    text(BY_SLOT, &(slot_id(&vend.machine_id, &vend.slot) + &vend.id))
}

/// Counts a new quote against its caller.
pub(crate) fn opened(scope: &mut Scope<'_>, vend: &Vend, caller: &Caller) {
    let who = caller.principal.encode();
    scope.put_bytes(keys::open_quote(&vend.machine_id, &who, &vend.id), &[]);
    scope.put_bytes(keys::quoted_to(&vend.id), who.as_bytes());
    if lacks_unit(scope, vend) {
        scope.put_bytes(slot_key(vend), &[]);
    }
}

/// The vend waits for money no longer, or has been paid once: it does not count any more.
pub(crate) fn closed(scope: &mut Scope<'_>, vend: &Vend) {
    let quoted_key = keys::quoted_to(&vend.id);
    if let Some(who) = scope.get(&quoted_key) {
        let who = String::from_utf8(who).expect("a principal is text");
        scope.delete(keys::open_quote(&vend.machine_id, &who, &vend.id));
        scope.delete(quoted_key);
    }
    if scope.has(Change::QuotesHoldNothing) {
        scope.delete_if_present(slot_key(vend));
    }
}

fn lacks_unit(scope: &Scope<'_>, vend: &Vend) -> bool {
    scope.has(Change::QuotesHoldNothing) && vend.basket.is_empty() && !vend.holds_stock
}

/// Why a slot has no unit for a vend, as the buyer is told.
pub(super) fn why_gone(state: &dyn StateRead, vend: &Vend) -> Option<&'static str> {
    let slot = tables::must(catalogue::slot(state, &vend.machine_id, &vend.slot));
    if slot.is_jammed() {
        Some("The slot is out of order.")
    } else {
        let is_gone = slot.stock == 0 || slot.product_id != vend.product_id;
        (is_gone && !vend.holds_stock).then_some("The last one has gone meanwhile.")
    }
}

/// Holds a unit for a vend whose price is paid or on its way, or says why there is none.
pub(super) fn take_unit(scope: &mut Scope<'_>, vend: &mut Vend) -> Result<(), &'static str> {
    if lacks_unit(scope, vend) {
        why_gone(scope, vend).map_or(Ok(()), Err)?;
        scope.delete_if_present(slot_key(vend));
        stock::hold(scope, vend);
    }
    Ok(())
}

/// Puts the unit of an open vend back on sale, because its payment has vanished.
pub(super) fn return_unit(scope: &mut Scope<'_>, vend: &mut Vend) {
    if scope.has(Change::QuotesHoldNothing) && vend.holds_stock {
        scope.put_bytes(slot_key(vend), &[]);
        stock::release(scope, vend);
    }
}

/// Closes an open vend before its time. What is paid for it is credited.
pub(super) fn give_way(scope: &mut Scope<'_>, vend: &mut Vend, why: &str) {
    (vend.has_given_way, vend.expires_at_ms) = (true, scope.time_ms());
    open::close(scope, vend, why);
}

/// Has a slot's quotes give way in the next block, if it does not sell.
pub(crate) fn slot_changed(scope: &mut Scope<'_>, slot: &Slot) {
    if scope.has(Change::QuotesHoldNothing) && slot.trouble(None).is_some() {
        let id = slot_id(&slot.machine_id, &slot.slot);
        if !listed(scope, &text(BY_SLOT, &id), 1).is_empty() {
            GONE.enqueue(scope, &id);
        }
    }
}

fn clear_slot(scope: &mut Scope<'_>, slot_id: &str) {
    let ids = listed(scope, &text(BY_SLOT, slot_id), STEP_MAX);
    for id in &ids {
        let mut vend = read(scope, id);
        // It has been refilled meanwhile.
        let Some(why) = why_gone(scope, &vend) else {
            return;
        };
        give_way(scope, &mut vend, why);
    }
    if ids.len() == STEP_MAX {
        GONE.enqueue(scope, slot_id);
    }
}
