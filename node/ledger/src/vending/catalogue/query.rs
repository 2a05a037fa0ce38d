//! Reads of products and slots.

use std::collections::BTreeMap;
use std::sync::Arc;

use dctrl_proto::v1::{MachineId, Product, ProductReply, Refusal, Slot};

use crate::StateRead;
use crate::core::cache::Cached;
use crate::core::page::{Page, by_id};
use crate::core::refuse::not_found;
use crate::core::tables;
use crate::vending::catalogue::keys;

/// All products, by id.
#[must_use]
pub fn products(state: &dyn StateRead, limit: usize, after: &str) -> Page<Product> {
    by_id(state, keys::PRODUCTS, limit, after, |product: &Product| {
        product.id.clone()
    })
}

/// The slots of a machine, by name.
#[must_use]
pub fn slots(state: &dyn StateRead, machine_id: &MachineId) -> Vec<Slot> {
    tables::rows(state, &keys::slots_of(machine_id)).collect()
}

/// The slots of all machines, for lists of them.
#[derive(Clone, Default)]
pub(crate) struct AllSlots(BTreeMap<MachineId, Arc<Vec<Slot>>>);

impl AllSlots {
    /// The same as [`slots`].
    pub(crate) fn get(&self, machine_id: &MachineId) -> Vec<Slot> {
        self.0
            .get(machine_id)
            .map_or(Vec::new(), |all| all.to_vec())
    }
}

impl Cached for AllSlots {
    const TABLE: &'static [u8] = keys::SLOTS;

    fn build(state: &dyn StateRead) -> Self {
        let mut all = Self::default();
        for slot in tables::rows::<Slot>(state, Self::TABLE) {
            Arc::make_mut(all.0.entry(slot.machine_id.clone()).or_default()).push(slot);
        }
        all
    }

    fn update(index: &mut Arc<Self>, state: &dyn StateRead, key: &[u8]) {
        let rest = String::from_utf8_lossy(&key[Self::TABLE.len()..]);
        let machine_id = MachineId::from(rest.split('/').next().unwrap_or_default());
        let slots = Arc::new(slots(state, &machine_id));
        Arc::make_mut(index).0.insert(machine_id, slots);
    }
}

/// A product with its earlier versions.
///
/// # Errors
/// NOTFOUND.
pub fn product(state: &dyn StateRead, id: &str) -> Result<ProductReply, Refusal> {
    let product = super::product(state, id).ok_or_else(|| not_found(reason!("product/no_such")))?;
    Ok(ProductReply {
        height: tables::meta(state).height,
        product: Some(product),
        earlier: keys::EARLIER.newest(state, id, usize::MAX),
    })
}
