//! The wall clock. Every program reads it here.
//!
//! The wall clock can jump in both directions, so use `std::time::Instant` to measure how long
//! something takes. A clock that is set before 1970 reads as 0.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

static BEHIND_S: AtomicU64 = AtomicU64::new(0);

/// Sets this process's clock back. For benchmarks, which write years of history in minutes.
pub fn set_behind(by: Duration) {
    BEHIND_S.store(by.as_secs(), Ordering::Relaxed);
}

/// The current time.
#[must_use]
#[expect(
    clippy::disallowed_methods,
    reason = "this is the one place that reads the clock"
)]
pub fn now() -> SystemTime {
    SystemTime::now() - Duration::from_secs(BEHIND_S.load(Ordering::Relaxed))
}

/// Seconds since the Unix epoch.
#[must_use]
pub fn now_s() -> u64 {
    since_epoch().as_secs()
}

/// Milliseconds since the Unix epoch.
#[must_use]
pub fn now_ms() -> u64 {
    u64::try_from(since_epoch().as_millis()).unwrap_or(u64::MAX)
}

/// Nanoseconds since the Unix epoch.
#[must_use]
pub fn now_ns() -> u64 {
    u64::try_from(since_epoch().as_nanos()).unwrap_or(u64::MAX)
}

fn since_epoch() -> Duration {
    now().duration_since(UNIX_EPOCH).unwrap_or_default()
}
