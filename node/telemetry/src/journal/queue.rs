//! Lines on their way to the disk, and who may add how many.
//!
//! There are four lanes that take nothing from each other: the node's own lines and those
//! handed in, each for warnings and errors and for the rest. In a lane each source has an
//! allowance, and a share of the room.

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
/// Sources that a lane tells apart. All further ones share one allowance.
pub(super) const SOURCES_MAX: usize = 128;
const FURTHER: &str = "further sources";
/// What may wait in a lane, and how much of it may be of one source.
const LANE_BYTES_MAX: usize = 4 << 20;
const SOURCE_BYTES_MAX: usize = 1 << 20;

#[derive(Clone, Copy)]
pub(super) enum Origin {
    Own,
    HandedIn,
}

#[derive(Default)]
pub(super) struct Queue {
    lines: Vec<Line>,
    lanes: [[Lane; 2]; 2],
    pub(super) counts: Counts,
}

#[derive(Default)]
struct Lane {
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
    untold: u64,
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
        let source = self.lane(origin, level).source(source);
        let rested = source.rested.map_or(now, |rested| rested.max(now)) + LINE_EVERY;
        let is_allowed = rested <= now + LINE_EVERY * BURST_LINES;
        if is_allowed {
            source.rested = Some(rested);
        } else {
            source.untold += 1;
            self.counts.left_out += 1;
        }
        is_allowed
    }

    /// Lets an admitted line wait, if there is room.
    pub(super) fn push(&mut self, origin: Origin, source: &str, line: Line, time_ms: u64) {
        let (lane, bytes) = (self.lane(origin, line.level), line.bytes());
        let has_room = lane.bytes + bytes <= LANE_BYTES_MAX;
        let source = lane.source(source);
        if has_room && source.bytes + bytes <= SOURCE_BYTES_MAX {
            source.bytes += bytes;
            lane.bytes += bytes;
            self.lines.push(Line { time_ms, ..line });
        } else {
            source.untold += 1;
            self.counts.left_out += 1;
        }
    }

    /// All that waits. With the time to `tidy` by, lines tell what was left out, and sources
    /// that have come to rest are forgotten.
    pub(super) fn take(&mut self, tidy: Option<Instant>, time_ms: u64) -> Vec<Line> {
        let mut lines = mem::take(&mut self.lines);
        for lane in self.lanes.as_flattened_mut() {
            lane.bytes = 0;
            let named = lane
                .sources
                .iter_mut()
                .map(|(name, it)| (name.as_str(), it));
            for (name, source) in named.chain([(FURTHER, &mut lane.further)]) {
                source.bytes = 0;
                if tidy.is_some() && source.untold > 0 {
                    let untold = mem::take(&mut source.untold);
                    lines.push(left_out(name, untold, "too many came at once", time_ms));
                }
            }
            if tidy.is_some() {
                lane.sources.retain(|_, source| source.rested > tidy);
            }
        }
        lines
    }

    fn lane(&mut self, origin: Origin, level: Level) -> &mut Lane {
        &mut self.lanes[origin as usize][usize::from(level >= Level::Warn)]
    }
}

impl Lane {
    fn source(&mut self, name: &str) -> &mut Source {
        if self.sources.len() < SOURCES_MAX && !self.sources.contains_key(name) {
            self.sources.insert(name.to_owned(), Source::default());
        }
        self.sources.get_mut(name).unwrap_or(&mut self.further)
    }
}
