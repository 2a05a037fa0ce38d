//! A sensor that is a file with one number, as the kernel has them for temperatures.

use crate::waiting::STOP_POLL;
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

const POLL_INTERVAL: Duration = Duration::from_secs(5);
/// A one-wire bus fails now and then: so many failures in a row are none yet.
const FAILURES_MAX: u32 = 2;

/// Its value, or why there is none.
pub(crate) fn read(path: &Path) -> Result<i64, String> {
    let mut text = String::new();
    let read = fs::File::open(path).and_then(|file| file.take(64).read_to_string(&mut text));
    read.map_err(|error| error.to_string())?;
    text.trim()
        .parse()
        .map_err(|_| "it holds no whole number".to_owned())
}

/// Reads it again and again until `stop` is set, or nobody listens.
pub(crate) fn start(
    path: PathBuf,
    stop: Arc<AtomicBool>,
    deliver: impl Fn(Result<i64, String>) -> bool + Send + 'static,
) -> JoinHandle<()> {
    std::thread::spawn(move || {
        let (mut due, mut failures) = (Instant::now(), FAILURES_MAX);
        while !stop.load(Ordering::Relaxed) {
            if Instant::now() >= due {
                let value = read(&path);
                due = Instant::now() + POLL_INTERVAL;
                failures = if value.is_ok() {
                    0
                } else {
                    failures.saturating_add(1)
                };
                if (value.is_ok() || failures > FAILURES_MAX) && !deliver(value) {
                    return;
                }
            }
            std::thread::sleep(STOP_POLL);
        }
    })
}
