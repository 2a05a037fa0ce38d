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
mod clubs;
mod conditions;
mod contracts;
mod decisions;
mod doors;
mod dues;
mod executors;
mod files;
mod fobs;
mod invitations;
mod lightning;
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
mod vends;
mod webhooks;

pub mod query;
pub mod replay;

pub use chains::side;
pub use contracts::verify::verify_contract;
pub use core::admit::{Allowance, admit, admit_all, admit_within};
pub use core::cache::Cache;
pub use core::digest::StateDigest;
pub use core::envelope::EXPIRY_AHEAD_MS_MAX;
pub use core::execute::{apply, apply_with};
pub use core::genesis::genesis;
pub use core::signatures::{Claim, OneByOne, Signatures};
pub use core::state::{ChangeSet, Changed, MemoryState, Overlay, StateRead};
pub use core::{audience, audit, circles, facts, inbox, receipts, void, wire};

use dctrl_proto::v1::{NodeRoster, Receipt, Refusal};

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

/// What all keys begin with.
fn tables() -> impl Iterator<Item = &'static [u8]> {
    let theirs = FEATURES.iter().flat_map(|feature| feature.tables);
    theirs.copied().flatten().chain(core::keys::TABLES).copied()
}

/// What a block, or the genesis, made of the state.
#[derive(Clone, Debug, PartialEq)]
pub struct Applied {
    /// To be carried out in one batch.
    pub changes: ChangeSet,
    /// Encoded `BusBody` messages; the position is the sub-index.
    pub outputs: Vec<Vec<u8>>,
    /// Receipts of actions that came to their end in this block, in order.
    pub receipts: Vec<Receipt>,
    /// Positions of the transactions that the block had no room for. They have left no trace,
    /// and whoever submitted them has to submit them again.
    pub deferred: Vec<usize>,
    /// Units of work that the block took.
    pub work: u64,
    /// The nodes from the next block on, exactly where this block changes
    /// them: the block is the last of its epoch. All changes of the block are
    /// in it, remaining nodes keep their order, and its number is one more
    /// than that of the roster before.
    pub next_roster: Option<NodeRoster>,
    /// Digest of the state with the changes carried out.
    pub state_digest: [u8; 32],
    /// When consensus time alone changes something next.
    pub next_deadline_ms: Option<u64>,
}

/// One ordered block.
#[derive(Clone, Copy, Debug)]
pub struct BlockInput<'a> {
    /// 1 for the first.
    pub height: u64,
    /// Consensus time.
    pub time_ms: u64,
    /// Encoded `SignedAction` messages, in order.
    pub transactions: &'a [&'a [u8]],
}

/// An action that may be handed to consensus.
#[derive(Clone, Debug, PartialEq)]
pub struct Admitted {
    /// The action's id.
    pub id: [u8; 32],
    /// Its receipt, where it was applied before: there is nothing to submit.
    pub already: Option<Receipt>,
    /// The member, machine or invitation that signed it, such as `member/alice`. `None` for a node.
    pub signer: Option<String>,
    /// Units of work that it is expected to take. Only large actions are measured in full.
    pub work: u64,
}
