//! Keeps the system's allocator from holding memory that the node has freed.

use std::{fs, thread, time::Duration};

/// Growth by this much shows that a large job runs, such as a report.
const GROWTH_KIB: u64 = 8 << 10;
/// The job frees its memory when it ends, so heaps are trimmed for this long after they have grown.
const TRIM_SECONDS: u32 = 5;

/// Lets the threads share one heap for each core.
///
/// The GNU C library makes eight for each, and what is freed in one is of no use to the others. In a
/// large federation that was a sixth of a node's memory. `MALLOC_ARENA_MAX` still takes precedence.
#[allow(unsafe_code, reason = "the C library has no other way to set it")]
pub fn share_heaps() {
    #[cfg(target_env = "gnu")]
    if std::env::var_os("MALLOC_ARENA_MAX").is_none() {
        let cores = std::thread::available_parallelism().map_or(2, usize::from);
        let heaps = i32::try_from(cores.max(2)).unwrap_or(2);
        // SAFETY: it takes two numbers, and may be called at any time.
        unsafe { nix::libc::mallopt(nix::libc::M_ARENA_MAX, heaps) };
    }
}

/// Starts a thread that returns to the system what large jobs have freed.
///
/// By itself the GNU C library returns only the end of a heap, so each job would leave the node larger.
pub fn trim_after_large_jobs() {
    let started = thread::Builder::new().name("memory".into()).spawn(|| {
        let mut trimmer = Trimmer::default();
        loop {
            thread::sleep(Duration::from_secs(1));
            trimmer.step();
        }
    });
    if let Err(error) = started {
        tracing::warn!(%error, "freed memory will not be returned to the system");
    }
}

/// Trimming holds up every thread that allocates, so a node of steady size is left alone.
#[derive(Default)]
struct Trimmer {
    /// The size after the last trim.
    trimmed_kib: u64,
    seconds_left: u32,
}

impl Trimmer {
    fn step(&mut self) {
        if resident_kib() > self.trimmed_kib + GROWTH_KIB {
            self.seconds_left = TRIM_SECONDS;
        }
        if self.seconds_left > 0 {
            self.seconds_left -= 1;
            trim();
            self.trimmed_kib = resident_kib();
        }
    }
}

#[allow(unsafe_code, reason = "the C library has no other way to ask for it")]
fn trim() {
    #[cfg(target_env = "gnu")]
    // SAFETY: it takes a number, and may be called at any time.
    unsafe {
        nix::libc::malloc_trim(0);
    }
}

/// The size of the heaps and stacks, or 0 if the system does not tell.
fn resident_kib() -> u64 {
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    status
        .split_once("RssAnon:")
        .and_then(|(_, rest)| rest.split_whitespace().next()?.parse().ok())
        .unwrap_or(0)
}

#[cfg(all(test, target_env = "gnu"))]
mod tests {
    use std::hint::black_box;

    use super::*;

    #[test]
    fn memory_that_is_freed_in_the_middle_of_a_heap_is_returned() {
        let mut trimmer = Trimmer::default();
        let blocks = black_box(vec![vec![1_u8; 32 << 10]; 4096]);
        trimmer.step();
        let kept = Vec::from_iter(blocks.into_iter().rev().step_by(64));
        let before_kib = resident_kib();
        trimmer.step();
        assert!(resident_kib() + (64 << 10) < before_kib);
        black_box(kept);
    }
}
