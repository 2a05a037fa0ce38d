//! Selling from machines: products, prices, stock, and each sale from quote to receipt.

pub(crate) mod cash;
pub(crate) mod catalogue;
pub(crate) mod conditions;
pub(crate) mod fridge;
pub(crate) mod incidents;
pub(crate) mod lightning;
pub(crate) mod machines;
pub(crate) mod prices;
pub(crate) mod programs;
pub(crate) mod restocking;
pub(crate) mod vends;
