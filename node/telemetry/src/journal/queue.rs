//! Lines on their way to the disk, and who may add how many.
//!
//! There are four independent partitions: the node's own lines and those
//! handed in, each for warnings and errors and for the rest. In a partition each source has
//! an allowance, and a share of the space.

use std::{
    collections::BTreeMap,
    mem,
    time::{Duration, Instant},
};

use super::{Counts, left_out};
use crate::{Level, Line};

/// Lines that one source may log at once, and the time in which it earns another.
pub(super) const BURST_LINES: u32 = 2000;
const LINE_EVERY: Duration = Duration::from_millis(10);
/// Sources that a partition distinguishes. All further ones share one allowance.
pub(super) const SOURCES_MAX: usize = 128;
const FURTHER: &str = "further sources";
/// What may wait in a partition, and how much of it may be of one source.
const PARTITION_BYTES_MAX: usize = 4 << 20;
const SOURCE_BYTES_MAX: usize = 1 << 20;

#[derive(Clone, Copy)]
pub(super) enum Origin {
    Own,
    HandedIn,
}

#[derive(Default)]
pub(super) struct Queue {
    lines: Vec<Line>,
    partitions: [[Partition; 2]; 2],
    pub(super) counts: Counts,
}

#[derive(Default)]
struct Partition {
    sources: BTreeMap<String, Source>,
    further: Source,
    bytes: usize,
}

#[derive(Default)]
struct Source {
    /// When its allowance is whole again.
    rested: Option<Instant>,
    bytes: usize,
    /// Left out, and no line says so yet.
    unreported: u64,
}

impl Queue {
    /// Takes a line off the allowance of `source`, if there is one left.
    pub(super) fn admit(
        &mut self,
        origin: Origin,
        level: Level,
        source: &str,
        now: Instant,
    ) -> bool {
        let source = self.partition(origin, level).source(source);
        let rested = source.rested.map_or(now, |rested| rested.max(now)) + LINE_EVERY;
        let is_allowed = rested <= now + LINE_EVERY * BURST_LINES;
        if is_allowed {
            source.rested = Some(rested);
        } else {
            source.unreported += 1;
            self.counts.left_out += 1;
        }
        is_allowed
    }

    /// Lets an admitted line wait, if there is room.
    pub(super) fn push(&mut self, origin: Origin, source: &str, line: Line, time_ms: u64) {
        let (partition, bytes) = (self.partition(origin, line.level), line.bytes());
        let has_room = partition.bytes + bytes <= PARTITION_BYTES_MAX;
        let source = partition.source(source);
        if has_room && source.bytes + bytes <= SOURCE_BYTES_MAX {
            source.bytes += bytes;
            partition.bytes += bytes;
            self.lines.push(Line { time_ms, ..line });
        } else {
            source.unreported += 1;
            self.counts.left_out += 1;
        }
    }

    /// All that waits. With the time to `tidy` by, lines report what was left out, and sources
    /// that have come to rest are forgotten.
    pub(super) fn take(&mut self, tidy: Option<Instant>, time_ms: u64) -> Vec<Line> {
        let mut lines = mem::take(&mut self.lines);
        for partition in self.partitions.as_flattened_mut() {
            partition.bytes = 0;
            let named = partition
                .sources
                .iter_mut()
                .map(|(name, it)| (name.as_str(), it));
            for (name, source) in named.chain([(FURTHER, &mut partition.further)]) {
                source.bytes = 0;
                if tidy.is_some() && source.unreported > 0 {
                    let unreported = mem::take(&mut source.unreported);
                    lines.push(left_out(name, unreported, "too many came at once", time_ms));
                }
            }
            if tidy.is_some() {
                partition.sources.retain(|_, source| source.rested > tidy);
            }
        }
        lines
    }

    fn partition(&mut self, origin: Origin, level: Level) -> &mut Partition {
        &mut self.partitions[origin as usize][usize::from(level >= Level::Warn)]
    }
}

impl Partition {
    fn source(&mut self, name: &str) -> &mut Source {
        if self.sources.len() < SOURCES_MAX && !self.sources.contains_key(name) {
            self.sources.insert(name.to_owned(), Source::default());
        }
        self.sources.get_mut(name).unwrap_or(&mut self.further)
    }
}
