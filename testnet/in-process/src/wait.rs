//! Waiting for a condition.

use std::{
    thread,
    time::{Duration, Instant},
};

/// The longest wait. It is generous because a busy computer must not fail a test.
pub const TIMEOUT: Duration = Duration::from_secs(60);
const FIRST_INTERVAL: Duration = Duration::from_millis(5);
const INTERVAL_MAX: Duration = Duration::from_millis(200);

/// Repeats `check` until it succeeds, and returns its value.
///
/// # Panics
/// After a minute, with the last error, which should say what was found instead.
#[track_caller]
pub fn wait_until<T>(what: &str, mut check: impl FnMut() -> Result<T, String>) -> T {
    let (deadline, mut interval) = (Instant::now() + TIMEOUT, FIRST_INTERVAL);
    loop {
        match check() {
            Ok(value) => return value,
            Err(last) => assert!(
                Instant::now() < deadline,
                "timed out waiting for {what}; last seen:\n{last}"
            ),
        }
        thread::sleep(interval);
        interval = INTERVAL_MAX.min(interval * 2);
    }
}
