//! Speak with bitcoin for the federation: watch payments, broadcast payouts.
//!
//! [`ChainAdaptor`] asks the first healthy one of a node's [`Backends`] (a real
//! bitcoind, an Electrum or Esplora server, or the simulated chain of [`model`] that [`server`] serves), and a
//! [`Board`] keeps what is known of each; [`notifier`] follows the bus to learn
//! which addresses matter and reports what it sees of them as signed actions. What
//! of that needs no socket is [`sight`], which the simulator drives, too.
//!
//! [`payout`] broadcasts what copayers have signed, and says what becomes of it.
//!
//! Notifications of the backend are hints; the truth is always asked for. Amounts are
//! satoshi.

mod adaptor;
mod agreed;
mod backends;
mod bitcoind;
mod board;
mod checker;
mod client;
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
