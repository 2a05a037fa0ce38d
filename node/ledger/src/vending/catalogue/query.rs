//! Reads of products and slots.

use dctrl_proto::v1::{MachineId, Product, ProductReply, Refusal, Slot};

use crate::StateRead;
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

/// A product with the versions that it had.
///
/// # Errors
/// NOTFOUND.
pub fn product(state: &dyn StateRead, id: &str) -> Result<ProductReply, Refusal> {
    let product = super::product(state, id)
        .ok_or_else(|| not_found("product", "There is no such product."))?;
    Ok(ProductReply {
        height: tables::meta(state).height,
        product: Some(product),
        earlier: keys::EARLIER.newest(state, id, usize::MAX),
    })
}
