//! Accounts for every unit that a slot has received.
//!
//! The invariant is `received = stock + held + sold + shrinkage`.

use std::collections::BTreeMap;

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{BasketLine, MachineId, Slot, Vend};

use crate::StateRead;
use crate::core::audit::{ChangedRow, Findings, Sums};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::vend_records;
use crate::vending::catalogue::{self, keys, records};
use crate::vending::fridge;
use crate::vending::incidents::pace;
use crate::vending::programs::promotion;
use crate::vending::vends::quotes;

/// Whether the slot's numbers add up.
pub(crate) fn adds_up(slot: &Slot) -> bool {
    let on_hand = u64::from(slot.stock) + u64::from(slot.held);
    slot.received == on_hand + slot.sold + slot.shrinkage && on_hand <= u64::from(slot.capacity)
}

/// Saves and emits the slot.
pub(crate) fn save(scope: &mut Scope<'_>, slot: Slot) {
    assert!(adds_up(&slot), "slot {slot:?} does not add up");
    scope.put(keys::slot(&slot.machine_id, &slot.slot), &slot);
    quotes::slot_changed(scope, &slot);
    scope.emit_record(records::slot(slot));
}

/// Counts that a slot's motor has turned in vain, or that nobody knows whether anything came out.
pub(crate) fn count_failure(scope: &mut Scope<'_>, machine_id: &MachineId, name: &str) {
    if scope.has(Change::OnlyWhatCanBeDelivered)
        && let Ok(mut slot) = catalogue::slot(scope, machine_id, name)
    {
        slot.failures = slot.failures.saturating_add(1);
        save(scope, slot);
    }
}

/// Holds one unit for `vend`; the caller has seen that there is one.
pub(crate) fn hold(scope: &mut Scope<'_>, vend: &mut Vend) {
    change(scope, vend, |slot| {
        slot.stock -= 1;
        slot.held += 1;
    });
    vend.holds_stock = true;
}

/// Puts the unit held for `vend`, if any, back on sale.
pub(crate) fn release(scope: &mut Scope<'_>, vend: &mut Vend) {
    if vend.holds_stock {
        change(scope, vend, |slot| {
            slot.held -= 1;
            slot.stock += 1;
        });
        vend.holds_stock = false;
    }
}

/// Counts the unit held for `vend` as sold.
pub(crate) fn sell(scope: &mut Scope<'_>, vend: &mut Vend) {
    if !vend.basket.is_empty() {
        return fridge::move_stock(scope, &vend.machine_id, &vend.basket, false);
    }
    assert!(vend.holds_stock, "vend {} holds no unit to sell", vend.id);
    change(scope, vend, |slot| {
        slot.held -= 1;
        slot.sold += 1;
        // An old sale that an operator settles says nothing about a slot that has jammed since.
        if !slot.is_jammed() {
            slot.failures = 0;
        }
    });
    pace::count_sale(scope, &vend.machine_id);
    promotion::count(scope, vend);
    vend.holds_stock = false;
}

/// Records a sale that the machine made on its own. If the stock was 0, `received` is corrected.
pub(crate) fn sell_unheld(scope: &mut Scope<'_>, machine_id: &MachineId, name: &str) {
    if let Ok(mut slot) = catalogue::slot(scope, machine_id, name) {
        if slot.failures > 0 && !slot.is_jammed() {
            slot.failures = 0;
            save(scope, slot.clone());
        }
        let line = BasketLine {
            slot: slot.slot,
            product_id: slot.product_id,
            count: 1,
            ..BasketLine::default()
        };
        fridge::move_stock(scope, machine_id, &[line], false);
    }
}

/// Counts the unit held for `vend` as shrinkage, because nobody knows where it is.
pub(crate) fn write_off(scope: &mut Scope<'_>, vend: &mut Vend) {
    if !vend.basket.is_empty() {
        return;
    }
    assert!(vend.holds_stock, "vend {} holds no unit", vend.id);
    change(scope, vend, |slot| {
        slot.held -= 1;
        slot.shrinkage += 1;
    });
    vend.holds_stock = false;
}

fn change(scope: &mut Scope<'_>, vend: &Vend, change: impl FnOnce(&mut Slot)) {
    let mut slot = tables::must(catalogue::slot(scope, &vend.machine_id, &vend.slot));
    change(&mut slot);
    save(scope, slot);
}

/// Checks a slot that a block has changed.
pub(super) fn check_invariants(change: &ChangedRow<'_>, _: &mut Sums) {
    if change.is_of(keys::SLOTS)
        && let Some(slot) = change.now::<Slot>()
    {
        assert!(adds_up(&slot), "slot {slot:?} does not add up");
    }
}

/// Checks that each slot adds up, and that its held units match the vends that hold them.
pub(super) fn audit(state: &dyn StateRead, found: &mut Findings) {
    let mut held: BTreeMap<(MachineId, String), u32> = BTreeMap::new();
    for vend in tables::rows::<Vend>(state, vend_records::VENDS) {
        if vend.holds_stock {
            *held.entry((vend.machine_id, vend.slot)).or_default() += 1;
        }
    }
    for slot in tables::rows::<Slot>(state, keys::SLOTS) {
        found.expect(adds_up(&slot), || format!("{slot:?} does not add up."));
        let place = (slot.machine_id.clone(), slot.slot.clone());
        let vends = held.get(&place).copied().unwrap_or_default();
        found.expect(vends == slot.held, || {
            format!("{vends} vends hold a unit of {place:?}, not {}.", slot.held)
        });
    }
}
