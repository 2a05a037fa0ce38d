//! System integration that all our programs share: logging, notifying the service manager, and
//! generating man pages.
//!
//! Signals are not handled here, because each program stops differently.

mod log;
mod manual;
mod restart;
mod service;

pub use log::{log_through, log_to_stderr};
pub use manual::write_manual;
pub use restart::restart;
pub use service::{Watchdog, ready, stopping};
