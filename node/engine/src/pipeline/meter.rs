//! How often something happened and how long it took.

use std::{
    sync::{
        Arc,
        atomic::{AtomicU64, Ordering},
    },
    time::Duration,
};

/// Where the time of the engine goes.
#[derive(Debug, Clone, Default)]
pub struct Meters {
    /// The time until each batch is durable.
    pub sync: Arc<Meter>,
    /// The time to verify each batch of signatures.
    pub verify: Arc<Meter>,
    /// The time from an event's creation until the core has it, if its creator sent it directly.
    pub arrival: Arc<Meter>,
    /// From one own event to the next, while there is work.
    pub layer: Arc<Meter>,
}

/// A count of occurrences and their total duration, in nanoseconds.
#[derive(Debug, Default)]
pub struct Meter {
    count: AtomicU64,
    took_ns: AtomicU64,
}

impl Meter {
    /// Records one occurrence and its duration.
    pub fn note(&self, took: Duration) {
        let took = u64::try_from(took.as_nanos()).unwrap_or(u64::MAX);
        self.count.fetch_add(1, Ordering::Relaxed);
        self.took_ns.fetch_add(took, Ordering::Relaxed);
    }

    /// Count and nanoseconds.
    pub fn read(&self) -> [u64; 2] {
        [
            self.count.load(Ordering::Relaxed),
            self.took_ns.load(Ordering::Relaxed),
        ]
    }
}
