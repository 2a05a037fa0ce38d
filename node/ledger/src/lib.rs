//! Applies ordered actions to the federation's state.
//!
//! Consensus delivers blocks of signed actions without looking inside them, and this crate gives
//! them their meaning. [`genesis`] creates the first state. [`admit`] checks an action cheaply before
//! a node submits it to consensus. [`apply`] executes a block, with the same changes, events,
//! receipts and digest on every node. Both verify signatures in batches, through [`Signatures`].
//!
//! Amounts are whole satoshis or the smallest unit of a currency. Times are consensus time, in
//! milliseconds since the Unix epoch.
//!
//! The ledger uses no clock, disk, socket, floating point, randomness or hash-map order. It reaches
//! the outside world only through events, and hears from it only through signed actions.

#[macro_use(reason)]
extern crate dctrl_proto;

/// Like `debug_assert!`, whose switch would also add the standard library's slow checks.
macro_rules! development_assert {
    ($($arguments:tt)*) => {
        if cfg!(development) {
            assert!($($arguments)*);
        }
    };
}

/// Lists a feature's actions by the names of their messages.
macro_rules! actions {
    ($($payload:ident),* $(,)?) => {
        &[$($crate::core::registry::action::<dctrl_proto::v1::$payload>()),*]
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

use crate::core::feature::Feature;

pub use club::contracts::verify::verify_contract;
pub use core::admit::{Admitted, Allowance, admit, admit_all, admit_within};
pub use core::block::{Applied, BlockInput};
pub use core::cache::Cache;
pub use core::deadlines::queue_tables;
pub use core::digest::StateDigest;
pub use core::envelope::EXPIRY_AHEAD_MS_MAX;
pub use core::execute::{apply, apply_with};
pub use core::genesis::genesis;
pub use core::meter::Underdeclared;
pub use core::signatures::{Claim, OneByOne, Signatures};
pub use core::state::{ChangeSet, Changed, MemoryState, Overlay, StateRead};
pub use core::{audit, receipts, recovery, search, switch, void, wire};
pub use federation::side_chains::side;

/// The features, under the protocol version from which their hooks, indexes and deadlines run. A new
/// one goes into a list for the unreleased version, because it must not change a released one.
///
/// Their order is part of the protocol and has nothing to do with the layers: add to the end.
static FEATURES: &[(u32, &[&Feature])] = &[(0, IN_EVERY_VERSION), (4, SINCE_VERSION_4)];

static SINCE_VERSION_4: &[&Feature] = &[
    &vending::vends::quotes::FEATURE,
    &vending::incidents::FEATURE,
    &identity::credentials::REVIEWS,
    &identity::credentials::GRACE,
    &jobs::email::security::FEATURE,
    &club::custody::FEATURE,
    &club::payment_accounts::FEATURE,
    &money::payouts::stops::FEATURE,
    &money::provisional::counted::FEATURE,
    &money::provisional::crowds::FEATURE,
    &money::provisional::withheld::FEATURE,
    &club::dues::former::FEATURE,
    &federation::bounds::SINCE_VERSION_4,
    &club::club_data::FEATURE,
    &hosting::files::KEYS,
    &identity::texts::log_keys::FEATURE,
    &club::doors::sealed_log::FEATURE,
    &club::phones::FEATURE,
    &club::workshop::settling::FEATURE,
];

static IN_EVERY_VERSION: &[&Feature] = &[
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
    &club::fridge::FEATURE,
    &club::sign_in::FEATURE,
    &community::storage_boxes::FEATURE,
    &identity::nodes::former::FEATURE,
    &identity::credentials::FEATURE,
    &club::authority::FEATURE,
    &hosting::authority::FEATURE,
    &federation::decisions::authority::FEATURE,
    &club::freeze::FEATURE,
    &federation::bounds::FEATURE,
    &money::provisional::FEATURE,
    &money::payouts::consolidations::FEATURE,
    &club::fridge::offline_spending::FEATURE,
    &hosting::api_keys::FEATURE,
    &federation::servers::FEATURE,
    &club::treasury::FEATURE,
    &club::changes::FEATURE,
    &club::member_records::FEATURE,
    &club::workshop::FEATURE,
    &club::workshop::EXPIRIES,
    &club::cards::FEATURE,
    &hosting::sso::FEATURE,
    &club::space::FEATURE,
    &community::calendars::FEATURE,
];
