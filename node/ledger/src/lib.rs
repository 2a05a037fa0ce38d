//! Apply ordered actions to state.
//!
//! Consensus delivers blocks of opaque, signed actions; this crate says what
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
//! order, and any effect. What the world has to learn is an output; what
//! the world answers is the next signed action.

/// Like `debug_assert!`, whose switch would also add the standard library's slow checks.
macro_rules! development_assert {
    ($($arguments:tt)*) => {
        if cfg!(development) {
            assert!($($arguments)*);
        }
    };
}

// The layers, lowest first: core, identity, jobs, money, vending, club, community, hosting and
// federation. None imports from a higher one; `cargo xtask tidy` checks that.
mod club;
mod community;
mod core;
mod federation;
mod hosting;
mod identity;
mod jobs;
mod money;
mod vending;

// The read interfaces, which may import from every layer.
pub mod audience;
pub mod circles;
pub mod inbox;
pub mod personal;
pub mod query;
pub mod records;
pub mod replay;

#[cfg(test)]
mod tests;

pub use club::contracts::verify::verify_contract;
pub use core::admit::{Admitted, Allowance, admit, admit_all, admit_within};
pub use core::block::{Applied, BlockInput};
pub use core::cache::Cache;
pub use core::deadlines::queue_tables;
pub use core::digest::StateDigest;
pub use core::envelope::EXPIRY_AHEAD_MS_MAX;
pub use core::execute::{apply, apply_with};
pub use core::genesis::genesis;
pub use core::signatures::{Claim, OneByOne, Signatures};
pub use core::state::{ChangeSet, Changed, MemoryState, Overlay, StateRead};
pub use core::{audit, receipts, recovery, void, wire};
pub use federation::side_chains::side;

/// All features, in the order in which their hooks and deadlines run. That order is part of the
/// protocol and has nothing to do with the layers: add a new feature at the end.
static FEATURES: [&core::feature::Feature; 47] = [
    &money::books::FEATURE,
    &money::exchange_rates::FEATURE,
    &money::payments::FEATURE,
    &identity::members::FEATURE,
    &vending::machines::FEATURE,
    &vending::catalogue::FEATURE,
    &vending::vends::FEATURE,
    &money::tabs::FEATURE,
    &money::payouts::FEATURE,
    &identity::nodes::FEATURE,
    &federation::decisions::FEATURE,
    &identity::sites::FEATURE,
    &identity::invitations::FEATURE,
    &identity::tokens::FEATURE,
    &vending::lightning::FEATURE,
    &identity::persons::FEATURE,
    &club::clubs::FEATURE,
    &club::contracts::FEATURE,
    &club::dues::FEATURE,
    &vending::prices::FEATURE,
    &jobs::email::FEATURE,
    &club::reports::FEATURE,
    &vending::conditions::FEATURE,
    &vending::cash::FEATURE,
    &club::fobs::FEATURE,
    &federation::partners::FEATURE,
    &club::doors::FEATURE,
    &vending::restocking::FEATURE,
    &community::tasks::FEATURE,
    &community::equipment::FEATURE,
    &community::messages::FEATURE,
    &community::presence::FEATURE,
    &hosting::webhooks::FEATURE,
    &vending::programs::FEATURE,
    &hosting::files::FEATURE,
    &hosting::addons::FEATURE,
    &jobs::executors::FEATURE,
    &federation::side_chains::FEATURE,
    &identity::responsibility::FEATURE,
    &identity::offers::FEATURE,
    &money::debts::FEATURE,
    &identity::texts::FEATURE,
    &money::accounts::FEATURE,
    &club::bookkeeping::FEATURE,
    &club::bank::FEATURE,
    &club::sales::FEATURE,
    &club::sign_in::FEATURE,
];
