//! Define the wire messages.
//!
//! The `.proto` files under `proto/` are the contract; this crate holds the
//! generated types ([`v1`]) and the few rules about bytes that every party
//! shares: which actions there are and what is signed ([`action`], [`claim`]), how topics match
//! ([`topic`]), which digests a machine's answers, an approval and a block name
//! ([`order`], [`proposal`], [`receipt`]), what a new key signs ([`member_key`]), how many decimals a currency has
//! ([`currency`]), by which protocol version a federation works ([`protocol_version`]), how decimal numbers
//! are read ([`decimal`]), what the roles at a [`site`] permit, when a club's days begin
//! ([`calendar`]), what an email may say ([`email_template`]), how a [`fob`] proves itself, whom a [`door`]
//! lists, what the parties of a [`contract`] sign, how a device keeps a list of tasks
//! ([`task_list`]), how a [`position`] in the log is written, where a [`webhook`] may lead, how a
//! row's [`proof`] is checked, what a [`partner`] and a [`side`] chain are known by, what an encrypted
//! [`text`] looks like, and how
//! messages look in JSON.
//!
//! Deliberately absent: any decision. Nothing here verifies a signature or
//! knows a state.

pub mod account;
pub mod action;
pub mod bank;
#[cfg(feature = "rpc")]
pub mod bearer;
pub mod calendar;
pub mod claim;
mod codec;
pub mod consent;
pub mod contract;
mod cost;
pub mod currency;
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
pub mod member_key;
pub mod order;
pub mod partner;
mod payload;
mod person;
pub mod position;
pub mod program;
pub mod proof;
pub mod proposal;
pub mod protocol_version;
pub mod receipt;
#[cfg(feature = "rpc")]
pub mod reference;
mod restock;
pub mod roster;
mod sats;
pub mod side;
pub mod site;
#[cfg(feature = "rpc")]
pub mod status;
pub mod task_list;
pub mod text;
pub mod topic;
pub mod wallet;
pub mod webhook;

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

/// The encoded `FileDescriptorSet` of all that, with its comments and options.
pub const DESCRIPTORS: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/descriptors.bin"));

mod refusal;
