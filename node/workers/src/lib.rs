//! Tell the world and do what the ledger ordered.
//!
//! Every effect is an ordinary subscriber of the bus: see `dctrl_client::subscriber`, whose
//! `start(Common, config) -> Running` each of them has:
//!
//! - [`price`]: watches exchanges for rates,
//! - [`machine`]: turns what machines say into alerts,
//! - [`event_logger`]: keeps a hash-chained copy of everything,
//! - [`deadlines`]: asks for a block when a deadline of the ledger has passed.
//!
//! [`mail`], [`biller`] and [`webhook`] follow nothing: they send what they are handed.
//!
//! Bitcoin has a crate of its own, `dctrl_bitcoin`. Times are milliseconds since the
//! Unix epoch, prices are hundredths of the currency for one bitcoin; there are no
//! floats.
//!
//! Deliberately absent: any decision about money or machines. An effect
//! reports what it sees; the ledger counts the votes.

pub mod biller;
pub mod deadlines;
pub mod event_logger;
pub mod machine;
pub mod mail;
pub mod price;
pub mod webhook;

mod crash;
mod start;

pub use crash::CRASH_POINTS;
pub use start::StartError;
