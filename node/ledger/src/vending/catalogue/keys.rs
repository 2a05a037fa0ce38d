//! Keys of products and slots.

use dctrl_proto::v1::MachineId;

use crate::core::keys::text;
use crate::core::ring::Ring;

pub(crate) const PRODUCTS: &[u8] = b"product/";
pub(crate) const SLOTS: &[u8] = b"slot/";
pub(super) const OWNERS: &[u8] = b"product-site/";
/// By product: the versions that it had.
pub(super) const EARLIER: Ring = Ring {
    table: b"product-earlier/",
    rows_max: 100,
};

/// Where all of its rows are.
pub(crate) const TABLES: &[&[u8]] = &[PRODUCTS, SLOTS, OWNERS, EARLIER.table];

pub(crate) fn product(id: &str) -> Vec<u8> {
    text(PRODUCTS, id)
}

/// The id of the site whose own a product is.
pub(crate) fn owner(product_id: &str) -> Vec<u8> {
    text(OWNERS, product_id)
}

pub(crate) fn slots_of(machine_id: &MachineId) -> Vec<u8> {
    [SLOTS, machine_id.as_bytes(), b"/"].concat()
}

pub(crate) fn slot(machine_id: &MachineId, slot: &str) -> Vec<u8> {
    text(&slots_of(machine_id), slot)
}
