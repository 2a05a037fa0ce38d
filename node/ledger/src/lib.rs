//! Apply ordered actions to state.
//!
//! Consensus hands in blocks of opaque, signed actions; this crate says what
//! they mean. [`genesis`] makes the state before the first block, [`admit`]
//! is the cheap guard a node asks before it spends consensus on an action,
//! and [`apply`] carries out one block: the same state and the same block
//! give the same changes, outputs, receipts and digest on every node. Both ask
//! for the signatures' verdicts through [`Signatures`], a block's all at once.
//!
//! Money is in whole satoshi or minor units, time in milliseconds of
//! consensus time since the Unix epoch.
//!
//! Deliberately absent: clocks, disks, sockets, floats, randomness, hash-map
//! order, and any effect. What the world is to be told is an output; what
//! the world answers is the next signed action.

mod core;

mod addons;
mod assets;
mod books;
mod cash;
mod catalogue;
mod chains;
mod club_records;
mod clubs;
mod conditions;
mod contracts;
mod decisions;
mod doors;
mod dues;
mod executors;
mod files;
mod fobs;
mod foreign_members;
mod invitations;
mod lightning;
mod machine_records;
mod machines;
mod mail;
mod members;
mod messages;
mod nodes;
mod partners;
mod payments;
mod payouts;
mod persons;
mod presence;
mod price_lists;
mod prices;
mod programs;
mod promises;
mod reports;
mod restocking;
mod sites;
mod tabs;
mod tokens;
mod vend_records;
mod vends;
mod visibility;
mod webhooks;

pub mod audience;
pub mod circles;
pub mod facts;
pub mod inbox;
pub mod query;
pub mod replay;

#[cfg(test)]
mod tests;

pub use chains::side;
pub use contracts::verify::verify_contract;
pub use core::admit::{Admitted, Allowance, admit, admit_all, admit_within};
pub use core::block::{Applied, BlockInput};
pub use core::cache::Cache;
pub use core::digest::StateDigest;
pub use core::envelope::EXPIRY_AHEAD_MS_MAX;
pub use core::execute::{apply, apply_with};
pub use core::genesis::genesis;
pub use core::signatures::{Claim, OneByOne, Signatures};
pub use core::state::{ChangeSet, Changed, MemoryState, Overlay, StateRead};
pub use core::{audit, receipts, void, wire};

/// All features, one row each, in the order in which the core asks them: one may count
/// votes anew on what another has agreed on, and two may have something due at once.
static FEATURES: [&core::feature::Feature; 38] = [
    &books::FEATURE,
    &prices::FEATURE,
    &payments::FEATURE,
    &members::FEATURE,
    &machines::FEATURE,
    &catalogue::FEATURE,
    &vends::FEATURE,
    &tabs::FEATURE,
    &payouts::FEATURE,
    &nodes::FEATURE,
    &decisions::FEATURE,
    &sites::FEATURE,
    &invitations::FEATURE,
    &tokens::FEATURE,
    &lightning::FEATURE,
    &persons::FEATURE,
    &clubs::FEATURE,
    &contracts::FEATURE,
    &dues::FEATURE,
    &price_lists::FEATURE,
    &mail::FEATURE,
    &reports::FEATURE,
    &conditions::FEATURE,
    &cash::FEATURE,
    &fobs::FEATURE,
    &partners::FEATURE,
    &doors::FEATURE,
    &restocking::FEATURE,
    &promises::FEATURE,
    &assets::FEATURE,
    &messages::FEATURE,
    &presence::FEATURE,
    &webhooks::FEATURE,
    &programs::FEATURE,
    &files::FEATURE,
    &addons::FEATURE,
    &executors::FEATURE,
    &chains::FEATURE,
];
