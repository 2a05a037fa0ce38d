//! What all features share: how a block is applied, metered, audited and turned into events.
//!
//! Nothing here knows a feature by name. It reaches them through [`feature::Feature`].

pub(crate) mod address;
pub(crate) mod admit;
pub(crate) mod audience;
pub mod audit;
pub(crate) mod block;
pub(crate) mod budget;
pub(crate) mod cache;
pub(crate) mod caller;
pub(crate) mod deadlines;
pub(crate) mod decided;
pub(crate) mod digest;
pub(crate) mod envelope;
pub(crate) mod execute;
pub(crate) mod feature;
pub(crate) mod founded;
pub(crate) mod genesis;
pub(crate) mod ids;
pub(crate) mod index;
pub(crate) mod key_kinds;
pub(crate) mod keys;
pub(crate) mod meter;
pub(crate) mod migration;
pub(crate) mod money;
pub(crate) mod page;
pub(crate) mod personal;
pub(crate) mod protocol_version;
pub(crate) mod public_key;
pub(crate) mod query;
pub mod receipts;
pub(crate) mod records;
pub(crate) mod refuse;
pub(crate) mod registry;
pub(crate) mod ring;
pub(crate) mod scope;
pub(crate) mod signatures;
pub(crate) mod spent;
pub(crate) mod state;
pub(crate) mod sweep;
pub(crate) mod tables;
pub(crate) mod tree;
pub mod void;
pub(crate) mod votes;
pub mod wire;
pub(crate) mod wording;
