//! What each of our programs owes to the system that it runs on: a log, a word to the
//! service manager, and a manual of its command line.
//!
//! Deliberately absent: signals. What is to be done at a stop differs.

mod log;
mod manual;
mod restart;
mod service;

pub use log::{log_through, log_to_stderr};
pub use manual::write_manual;
pub use restart::restart;
pub use service::{Watchdog, ready, stopping};
