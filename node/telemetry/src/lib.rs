//! Keeps the log free of secrets, and exports logs, events and metrics to operators' tools.
//!
//! [`redact()`] takes secrets out of text. The [`Journal`] keeps the node's log on its disk and is
//! searched with a [`Filter`]. A [`Sink`] copies it and the ledger's events into a database, and
//! [`metrics()`] is what Prometheus reads. None of them blocks the node: on overflow, data is
//! dropped and counted.
//!
//! This crate has no access control, no server and no knowledge of the ledger.

mod filter;
mod journal;
mod line;
mod metrics;
mod redact;
mod sink;

use std::sync::{Mutex, MutexGuard, PoisonError};

pub use filter::{BadFilter, Filter};
pub use journal::{Counts, Found, Journal, PAGE_LINES_MAX, Retention};
pub use line::{BadLevel, Level, Line};
pub use metrics::{Figures, METRICS_TYPE, count_action, metrics};
pub use redact::{Redacting, WholeLine, redact};
pub use sink::{Database, Event, EventSource, Events, Sink, SinkError, SinkStatus};

/// Ignores poisoning, because a panic on another thread must still be logged.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
