//! `product.set` and `slot.set` as the rules of the first release know them: a price in a
//! currency does not say how many decimals it has, and a slot has no version. Names and numbers
//! are those of the `.proto` files, and what is said of a damaged payload has them, too.

use dctrl_proto::v1;
use prost::{DecodeError, Message, Oneof};

use crate::core::rules::read_as;

#[derive(Clone, PartialEq, Message)]
struct ProductSet {
    #[prost(message, optional, tag = "1")]
    product: Option<Product>,
    #[prost(uint64, tag = "2")]
    expected_version: u64,
}

#[derive(Clone, PartialEq, Message)]
struct Product {
    #[prost(string, tag = "1")]
    id: String,
    #[prost(string, tag = "2")]
    name: String,
    #[prost(uint64, tag = "5")]
    version: u64,
    #[prost(oneof = "Price", tags = "3, 4")]
    price: Option<Price>,
}

#[derive(Clone, PartialEq, Oneof)]
enum Price {
    #[prost(uint64, tag = "3")]
    PriceSats(u64),
    #[prost(message, tag = "4")]
    PriceFiat(FiatPrice),
}

#[derive(Clone, PartialEq, Message)]
struct FiatPrice {
    #[prost(string, tag = "1")]
    currency: String,
    #[prost(uint64, tag = "2")]
    minor_units: u64,
}

pub(super) fn product_set(payload: &[u8]) -> Result<v1::ProductSet, DecodeError> {
    read_as::<ProductSet, _>(payload)
}

#[derive(Clone, PartialEq, Message)]
struct SlotSet {
    #[prost(string, tag = "1")]
    machine_id: String,
    #[prost(string, tag = "2")]
    slot: String,
    #[prost(string, tag = "3")]
    product_id: String,
    #[prost(uint32, tag = "4")]
    capacity: u32,
}

pub(super) fn slot_set(payload: &[u8]) -> Result<v1::SlotSet, DecodeError> {
    read_as::<SlotSet, _>(payload)
}
