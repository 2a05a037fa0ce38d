//! Keep the log without secrets, and hand it, events and metrics to operators' tools.
//!
//! [`redact()`] takes secrets out of text. The [`Journal`] keeps the node's log on its disk
//! and answers a [`Filter`]. A [`Sink`] copies it and the ledger's events into a database,
//! and [`metrics()`] is what Prometheus reads. None of them holds up the node: what does
//! not fit is left out, and counted.
//!
//! Deliberately absent: who may read, any server, and any knowledge of the ledger.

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

/// A panic elsewhere has to be logged, too, so a poisoned lock is used all the same.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
