//! What a driver prints, on its way into the agent's log: cut and rationed.

use std::time::{Duration, Instant};

use crate::wire;

const LINE_BYTES_MAX: usize = 300;
const LINES_PER_MINUTE_MAX: u32 = 100;

/// Counts what happens within a span of time.
pub(crate) struct Tally {
    span: Duration,
    since: Instant,
    count: u32,
}

impl Tally {
    pub(crate) fn new(span: Duration) -> Self {
        Self {
            span,
            since: Instant::now(),
            count: 0,
        }
    }

    /// Counts one more, and returns how many the present span has.
    pub(crate) fn count(&mut self) -> u32 {
        if self.since.elapsed() >= self.span {
            *self = Self::new(self.span);
        }
        self.count = self.count.saturating_add(1);
        self.count
    }
}

/// It outlives the processes, so that a restart brings no new ration.
pub(crate) struct Log {
    line: Vec<u8>,
    lines: Tally,
}

impl Log {
    pub(crate) fn new() -> Self {
        Self {
            line: Vec::new(),
            lines: Tally::new(Duration::from_secs(60)),
        }
    }

    pub(crate) fn write(&mut self, bytes: &[u8]) {
        for &byte in bytes {
            if byte == b'\n' {
                self.end_line();
            } else if self.line.len() < LINE_BYTES_MAX {
                self.line.push(byte);
            }
        }
    }

    pub(crate) fn end_line(&mut self) {
        if self.line.is_empty() {
            return;
        }
        let count = self.lines.count();
        if count <= LINES_PER_MINUTE_MAX {
            tracing::info!("{}", wire::text(&self.line));
        } else if count == LINES_PER_MINUTE_MAX + 1 {
            tracing::warn!("it prints too much: lines are left out");
        }
        self.line.clear();
    }
}
