//! What is sold: products, and the slots of machines that hold them.

mod actions {
    pub(super) mod restock;
    pub(super) mod set_product;
    pub(super) mod set_slot;
}
pub(crate) mod barcodes;
pub(crate) mod kept_prices;
pub(crate) mod keys;
pub(crate) mod owner;
pub(crate) mod query;
pub(crate) mod records;
pub(crate) mod stock;

pub(crate) use actions::set_slot::{CAPACITY_MAX, SLOTS_PER_MACHINE_MAX};

use dctrl_proto::v1::{Genesis, MachineId, Product, Refusal, Slot, Vend};

use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::genesis::{Problems, Unique};
use crate::core::index::{Derived, Index};
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::tree::Provable;
use crate::core::wording::quoted;
use crate::core::{ids, tables};
use actions::set_product::check_product;
pub(crate) use actions::set_product::{next_version, save_product};

pub(crate) static FEATURE: Feature = Feature {
    name: "catalogue",
    tables: &[keys::TABLES],
    actions: actions![
        BarcodeDismiss,
        ProductPackaging,
        ProductSet,
        SlotRestock,
        SlotSet
    ],
    records: &[records::PRODUCTS, records::SLOTS],
    check,
    found,
    check_invariants: Some(stock::check_invariants),
    audit: stock::audit,
    provable: &[Provable {
        table: keys::PRODUCTS,
        shown: |_, _, _| Ok(()),
    }],
    derived: &[Derived::Index(&SLOTS_BY_PRODUCT)],
    watched: &[keys::SLOTS],
    ..Feature::NONE
};

/// Slots by the product that they sell.
pub(crate) static SLOTS_BY_PRODUCT: Index = Index {
    name: "slots-by-product",
    table: keys::SLOTS,
    groups: |key, value| {
        let row: Slot = tables::decode(key, value);
        vec![row.product_id]
    },
};

/// The product with this id.
pub(crate) fn product(state: &dyn StateRead, id: &str) -> Option<Product> {
    tables::read(state, &keys::product(id))
}

/// What a vend is for, at the price that everybody pays from its slot now; or that a program
/// had posted when it was quoted.
pub(crate) fn offered(state: &dyn StateRead, vend: &Vend) -> Option<Product> {
    let slot = slot(state, &vend.machine_id, &vend.slot).ok()?;
    Some(product(state, &vend.product_id)?.at(vend.posted.as_ref().or(slot.price.as_ref())))
}

/// The slot of a machine.
pub(crate) fn slot(
    state: &dyn StateRead,
    machine_id: &MachineId,
    slot: &str,
) -> Result<Slot, Refusal> {
    tables::read(state, &keys::slot(machine_id, slot))
        .ok_or_else(|| not_found(reason!("slot", machine_id, slot)))
}

fn check(genesis: &Genesis, problems: &mut Problems) {
    problems.size("products", genesis.products.len());
    problems.size("slots", genesis.slots.len());
    let mut products = Unique::default();
    for (index, product) in genesis.products.iter().enumerate() {
        let at = format!("products[{index}]");
        problems.take(check_product(&at, product));
        problems.take(products.claim("genesis.duplicate", product.id.as_bytes(), at + ".id"));
    }
    for (index, slot) in genesis.slots.iter().enumerate() {
        let at = format!("slots[{index}]");
        check_slot(genesis, slot, &at, problems);
        let same = |other: &Slot| other.machine_id == slot.machine_id && other.slot == slot.slot;
        if let Some(first) = genesis.slots[..index].iter().position(same) {
            problems.add(
                format!("{at}.slot"),
                reason!("genesis.duplicate/slot", first),
            );
        }
    }
}

fn check_slot(genesis: &Genesis, slot: &Slot, at: &str, problems: &mut Problems) {
    problems.take(ids::slot(&format!("{at}.slot"), &slot.slot));
    if !genesis.machines.iter().any(|one| one.id == slot.machine_id) {
        problems.add(
            format!("{at}.machine_id"),
            reason!("genesis.machine", machine_id = quoted(&slot.machine_id)),
        );
    }
    if !genesis.products.iter().any(|one| one.id == slot.product_id) {
        problems.add(
            format!("{at}.product_id"),
            reason!("genesis.product", product_id = quoted(&slot.product_id)),
        );
    }
    if !(1..=CAPACITY_MAX).contains(&slot.capacity) {
        problems.add(
            format!("{at}.capacity"),
            reason!("slot.capacity/range", max = CAPACITY_MAX),
        );
    }
    if slot.stock > slot.capacity {
        problems.add(
            format!("{at}.stock"),
            reason!("slot.capacity/stock", stock = slot.stock),
        );
    }
}

fn found(scope: &mut Scope<'_>, genesis: &Genesis) {
    for product in &genesis.products {
        let product = Product {
            version: 1,
            barcodes: Vec::new(),
            deposit: None,
            ..product.clone()
        };
        scope.put(keys::product(&product.id), &product);
    }
    for slot in &genesis.slots {
        let slot = fresh_slot(slot);
        assert!(stock::adds_up(&slot), "a slot was checked for its capacity");
        scope.put(keys::slot(&slot.machine_id, &slot.slot), &slot);
    }
}

/// A slot with its first stock, which counts as received.
fn fresh_slot(described: &Slot) -> Slot {
    Slot {
        machine_id: described.machine_id.clone(),
        slot: described.slot.clone(),
        product_id: described.product_id.clone(),
        capacity: described.capacity,
        stock: described.stock,
        received: u64::from(described.stock),
        ..Slot::default()
    }
}

/// The product that a slot sells.
pub(crate) fn product_in(state: &dyn StateRead, slot: &Slot) -> Product {
    product(state, &slot.product_id).expect("a slot names a product, and products stay")
}
