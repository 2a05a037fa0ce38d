//! A node's background work. Each job is a [`Worker`](dctrl_client::worker::Worker); the manual
//! lists them and says how to add one.
//!
//! Times are milliseconds since the Unix epoch, and prices are hundredths of the currency for one
//! bitcoin. Workers decide nothing about money or machines: they do what the ledger ordered, and
//! report what they see.

pub mod api_keys;
pub mod biller;
pub mod cards;
pub mod clear_texts;
pub mod club_records;
pub mod custody;
pub mod deadlines;
pub mod door_entries;
pub mod doubts;
pub mod email;
pub mod event_logger;
pub mod exchange_rates;
pub mod incidents;
pub mod indexes;
pub mod log_keys;
pub mod partners;
pub mod readiness;
pub mod sso;
pub mod upgrade;
pub mod webhook;
pub mod workshop_sums;

mod crash;
pub mod secrets;
mod start;

pub use crash::CRASH_POINTS;
pub use start::StartError;

/// How long shutdown waits for an email or webhook in flight, so that its result is reported.
const STOP_GRACE: std::time::Duration = std::time::Duration::from_secs(2);
