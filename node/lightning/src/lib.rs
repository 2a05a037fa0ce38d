//! Hold, claim and return Lightning payments as the ledger says.
//!
//! - [`invoice_worker`]: follows the ledger's invoices, does what each needs, and reports it,
//! - [`Backend`]: the worker's interface to a Lightning node,
//! - [`ldk`]: the built-in Lightning node, and [`lnd`]: an operator's own,
//! - [`manage`]: what the operator does by hand, and how the result is shown.
//!
//! Invariant: a payment is claimed or returned only when the ledger orders it. A node that is
//! behind the others cannot know whether the machine has its order already.
//!
//! This crate never holds a key of the federation's wallet.

mod backend;
pub mod invoice_worker;
pub mod ldk;
pub mod lnd;
pub mod manage;
pub mod order;

pub use backend::{
    Backend, Channel, ChannelState, Hash, Hold, LightningError, Liquidity, Wanted, refused,
};
