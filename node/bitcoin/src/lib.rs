//! Connects the federation to bitcoin: watches for payments and broadcasts payouts.
//!
//! [`ChainAdaptor`] asks the first healthy one of a node's [`Backends`] (a real bitcoind, an
//! Electrum or Esplora server, or the simulated chain of [`model`] that [`server`] serves), and a
//! [`Board`] tracks the status of each. [`notifier`] follows the bus to learn which addresses
//! matter and reports payments to them as signed actions. Its logic is in [`sight`], which needs no
//! socket, so the simulator can run it too.
//!
//! [`payout`] broadcasts the transactions that copayers have signed, and reports their progress.
//! [`coin_watch`] notices coins that are spent without a payout.
//!
//! A backend's notifications are only hints, which a query always confirms. Amounts are in satoshi.

mod adaptor;
mod agreed;
mod backends;
mod bitcoind;
mod board;
mod checker;
mod client;
pub mod coin_watch;
mod crash;
mod cross;
mod electrum;
mod esplora;
#[cfg(test)]
mod fakes;
mod hints;
pub mod model;
pub mod notifier;
pub mod payout;
mod seen;
mod sent;
pub mod server;
pub mod sight;
mod simulated;
mod spv;
mod start;
mod sync;
mod types;
mod watch;
mod wire;
mod words;

pub use adaptor::ChainAdaptor;
pub use backends::{BACKENDS_MAX, Backend, Backends};
pub use bitcoind::{Bitcoind, BitcoindConfig, BitcoindHints, Credentials};
pub use board::{BackendStatus, Board};
pub use client::ChainSource;
pub use crash::CRASH_POINTS;
pub use electrum::{Electrum, ElectrumConfig, ElectrumHints, relay as electrum_relay};
pub use esplora::{Esplora, EsploraConfig, EsploraHints};
pub use hints::Hints;
pub use simulated::{Simulated, SimulatedHints};
pub use start::StartError;
pub use types::{Block, ChainError, Hash, Hint, Output, Sent, Tip, Transaction};
