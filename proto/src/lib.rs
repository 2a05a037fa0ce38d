//! Define the wire messages.
//!
//! The `.proto` files under `proto/` are the contract; this crate holds the generated types
//! ([`v1`]) and the few rules that all parties share. They cover signing ([`action`], [`claim`],
//! [`member_key`], [`fob`], [`contract`]), digests and proofs ([`order`], [`proposal`],
//! [`receipt`], [`proof`]), numbers and dates ([`currency`], [`decimal`], [`calendar`]), [`topic`]
//! matching, the [`protocol_version`], [`site`] roles, [`door`] access lists, [`email_template`]s,
//! a device's [`task_list`], log [`position`]s, allowed [`webhook`] URLs, the ids of [`partner`]s
//! and [`side`] chains, encrypted [`text`], the words of a [`refusal`], and the JSON form of
//! messages.
//!
//! This crate makes no decisions: it verifies no signatures and holds no state.

pub mod account;
pub mod action;
pub mod api_key;
pub mod bank;
pub mod barcode;
#[cfg(feature = "rpc")]
pub mod bearer;
pub mod books;
pub mod calendar;
pub mod card;
pub mod claim;
mod club_record;
mod codec;
pub mod consent;
pub mod contract;
mod cost;
pub mod credential;
pub mod currency;
pub mod data_kind;
mod debt;
pub mod decimal;
pub mod door;
mod dues;
pub mod email_template;
pub mod field;
pub mod fob;
pub mod genesis;
mod id;
mod json;
pub mod lightning;
pub mod member_fields;
pub mod member_key;
pub mod membership;
#[cfg(feature = "rpc")]
pub mod node_channel;
pub mod order;
pub mod partner;
pub mod passkey;
mod payload;
mod person;
pub mod phone;
pub mod position;
pub mod program;
pub mod proof;
pub mod proposal;
pub mod protocol_version;
pub mod receipt;
#[cfg(feature = "rpc")]
pub mod reference;
pub mod refusal;
mod restock;
pub mod roster;
mod sats;
pub mod sellable;
pub mod server;
pub mod side;
pub mod site;
pub mod sso;
#[cfg(feature = "rpc")]
pub mod status;
pub mod task_list;
pub mod text;
pub mod topic;
pub mod wallet;
pub mod webhook;
pub mod workshop;
pub mod workshop_sums;

/// Generated messages of package `dctrl.v1`, and the types of their ids and amounts.
#[allow(
    missing_docs,
    unreachable_pub,
    clippy::allow_attributes_without_reason,
    clippy::doc_markdown,
    clippy::large_enum_variant,
    clippy::too_many_lines,
    reason = "generated from the .proto files, which carry the documentation"
)]
pub mod v1 {
    use crate::codec::Field as _;
    pub use crate::id::{MachineId, MemberId, SiteId};
    pub use crate::sats::{Sats, SignedSats};

    include!(concat!(env!("OUT_DIR"), "/dctrl.v1.rs"));
}

/// The encoded `FileDescriptorSet` of the `.proto` files, with their comments and options.
pub const DESCRIPTORS: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/descriptors.bin"));
