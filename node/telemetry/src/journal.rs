//! The node's own log, on its disk.
//!
//! Whoever logs only puts a line into the [`queue`], whose lock is never held while the disk
//! is used. A thread moves lines from there into the [`store`]; [`read`] finds them again.

mod layer;
mod queue;
mod read;
mod segment;
mod store;

use std::{
    collections::BTreeMap,
    fmt, io,
    path::Path,
    sync::{Arc, LazyLock, Mutex, OnceLock, Weak},
    thread::{self, Thread},
    time::{Duration, Instant},
};

use dctrl_host::clock::now_ms;
use tracing::Subscriber;
use tracing_subscriber::{Layer, registry::LookupSpan};

use crate::{Filter, Level, Line, line::clean_name, lock};
use queue::{Origin, Queue};
pub(crate) use read::Later;
pub use read::{Found, PAGE_LINES_MAX};
use segment::Segment;
use store::Store;

/// This often the writer reports what was left out, and looks for what is too old.
const TIDY_EVERY: Duration = Duration::from_secs(5);

/// How much of the log is kept: the oldest lines go when either is reached. 0 counts as 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retention {
    /// The maximum age of a line.
    pub days: u32,
    /// The maximum size of the folder.
    pub mib: u32,
}

/// Lines since the process began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Written to the disk.
    pub kept: u64,
    /// Dropped during a flood, or because the write failed.
    pub left_out: u64,
}

/// A log. Clones share it.
#[derive(Clone, Default)]
pub struct Journal(Arc<Shared>);

#[derive(Default)]
struct Shared {
    queue: Mutex<Queue>,
    /// Locked before the queue, by who needs both.
    store: Mutex<Option<Store>>,
    writer: OnceLock<Thread>,
}

impl Journal {
    /// The process-wide journal.
    #[must_use]
    pub fn global() -> &'static Self {
        static GLOBAL: LazyLock<Journal> = LazyLock::new(Journal::new);
        &GLOBAL
    }

    /// A separate journal, whose lines are queued until [`Journal::keep_in`].
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Makes a line of each event, with the fields of its spans.
    #[must_use]
    pub fn layer<S: Subscriber + for<'a> LookupSpan<'a>>(&self) -> impl Layer<S> + use<S> {
        layer::Lines(self.clone())
    }

    /// Appends the queued lines and all later ones to the log in `folder`.
    ///
    /// # Errors
    /// If the folder cannot be made or read, or the journal has one already.
    pub fn keep_in(&self, folder: &Path, retention: Retention) -> io::Result<()> {
        let mut store = lock(&self.0.store);
        if store.is_some() {
            let message = "the log is kept in a folder already";
            return Err(io::Error::new(io::ErrorKind::AlreadyExists, message));
        }
        let opened = Store::open(folder, retention, now_ms())?;
        let shared = Arc::downgrade(&self.0);
        let writer = thread::Builder::new().name("journal".to_owned());
        let writer = writer.spawn(move || write_on(&shared))?;
        self.0
            .writer
            .get_or_init(|| writer.thread().clone())
            .unpark();
        *store = Some(opened);
        Ok(())
    }

    /// Takes a line that somebody hands in. It never waits for the disk.
    pub fn add(&self, level: Level, source: &str, message: &str, fields: BTreeMap<String, String>) {
        let source = clean_name(source);
        self.offer(Origin::HandedIn, level, &source, || {
            Some(Line::clean(level, source.clone(), message, &fields))
        });
    }

    /// The line is made only if its source has some allowance left, so floods are cheap.
    fn offer(
        &self,
        origin: Origin,
        level: Level,
        source: &str,
        line: impl FnOnce() -> Option<Line>,
    ) {
        if !lock(&self.0.queue).admit(origin, level, source, Instant::now()) {
            return;
        }
        let Some(line) = line() else { return };
        // The clock is read under the lock, so that times are in the order of numbers.
        lock(&self.0.queue).push(origin, source, line, now_ms());
        if let Some(writer) = self.0.writer.get() {
            writer.unpark();
        }
    }

    /// Writes the queued lines and the count of dropped ones. It blocks.
    pub fn flush(&self) {
        self.0.write(true);
    }

    /// How many lines were kept, and how many not.
    #[must_use]
    pub fn counts(&self) -> Counts {
        lock(&self.0.queue).counts
    }

    /// The newest lines that pass `filter` and whose number is below `before`, which is 0 for
    /// any. It blocks, and reads a bounded part of the log: see [`Found::next`].
    ///
    /// # Errors
    /// If the disk cannot be read.
    pub fn query(&self, filter: &Filter, before: u64, lines_max: usize) -> io::Result<Found> {
        read::earlier(&self.segments(), filter, before, lines_max)
    }

    /// The oldest lines whose number is above `after`. It blocks.
    pub(crate) fn later(&self, after: u64) -> io::Result<Later> {
        read::later(&self.segments(), after)
    }

    /// How many lines retention has taken from the folder, ever.
    pub(crate) fn forgotten(&self) -> Option<u64> {
        let store = lock(&self.0.store);
        let oldest = store.as_ref()?.segments().next();
        Some(oldest.map_or(0, |oldest| oldest.lines_before))
    }

    /// With all that was logged until now.
    fn segments(&self) -> Vec<Segment> {
        self.0.write(false);
        let store = lock(&self.0.store);
        store.iter().flat_map(Store::segments).cloned().collect()
    }
}

impl fmt::Debug for Journal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Journal").field(&self.counts()).finish()
    }
}

impl Shared {
    fn write(&self, tidy: bool) {
        let mut store = lock(&self.store);
        let Some(store) = store.as_mut() else { return };
        let lines = lock(&self.queue).take(tidy.then(Instant::now), now_ms());
        let written = store.append(lines, now_ms());
        let mut queue = lock(&self.queue);
        queue.counts.kept += written.kept;
        queue.counts.left_out += written.left_out;
    }
}

/// Ends with the journal.
fn write_on(shared: &Weak<Shared>) {
    let mut tidied = Instant::now();
    loop {
        thread::park_timeout(TIDY_EVERY);
        let Some(shared) = shared.upgrade() else {
            return;
        };
        let tidy = tidied.elapsed() >= TIDY_EVERY;
        if tidy {
            tidied = Instant::now();
        }
        shared.write(tidy);
    }
}

/// The line that reports others.
fn left_out(source: &str, lines: u64, why: &str, time_ms: u64) -> Line {
    Line {
        number: 0,
        time_ms,
        level: Level::Warn,
        source: source.to_owned(),
        message: format!("{lines} lines were left out: {why}"),
        fields: BTreeMap::from([("left_out".to_owned(), lines.to_string())]),
    }
}

#[cfg(test)]
mod tests;
