//! The folder of the log: append to the newest segment, delete the oldest.
//!
//! Nothing is synced. Each run begins a segment of its own, so what a crash has torn is
//! never continued.

use std::{
    collections::VecDeque,
    fs::{self, DirBuilder, File},
    io,
    os::unix::fs::{DirBuilderExt, FileExt, OpenOptionsExt},
    path::{Path, PathBuf},
};

use super::{
    Counts, Retention, left_out,
    segment::{self, Segment},
};
use crate::Line;

const DAY_MS: u64 = 86_400_000;
/// Retention takes no more than about this part of a full folder at once.
const SEGMENTS_MIN: u64 = 8;
/// What the smallest file takes of a disk. It bounds the number of segments, too.
const BLOCK_BYTES: u64 = 4096;

pub(super) struct Store {
    folder: PathBuf,
    keep_ms: u64,
    keep_bytes: u64,
    /// Oldest first.
    segments: VecDeque<Segment>,
    /// That of the last segment, if this run began it.
    pub(super) file: Option<File>,
    next_number: u64,
    lines_ever: u64,
    /// What the disk did not take and no line reports yet, and why.
    unreported: Option<(u64, io::Error)>,
}

impl Store {
    pub(super) fn open(folder: &Path, retention: Retention, now_ms: u64) -> io::Result<Self> {
        make(folder)?;
        let paths = fs::read_dir(folder)?.filter_map(|entry| Some(entry.ok()?.path()));
        let mut segments: Vec<Segment> = paths.filter_map(Segment::found).collect();
        segments.sort_by_key(|segment| segment.first);
        // A database may have numbers that a power cut took from the disk, or that were in a
        // folder that is gone. So they go on well above the last, and from the time in µs.
        let (mut next_number, mut lines_ever) = (now_ms.saturating_mul(1000), 0);
        if let Some(last) = segments.last() {
            next_number = next_number.max(last.numbers_end);
            let newest = last.lines(&last.text()?).next_back().map(|line| line.0);
            lines_ever = newest
                .and_then(|it| last.position_of(it))
                .unwrap_or(last.lines_before);
        }
        let mut end = next_number;
        for segment in segments.iter_mut().rev() {
            segment.numbers_end = segment.numbers_end.min(end);
            end = segment.first;
        }
        Ok(Self {
            folder: folder.to_owned(),
            keep_ms: u64::from(retention.days.max(1)) * DAY_MS,
            keep_bytes: u64::from(retention.mib.max(1)) << 20,
            segments: segments.into(),
            file: None,
            next_number,
            lines_ever,
            unreported: None,
        })
    }

    pub(super) fn segments(&self) -> impl Iterator<Item = &Segment> {
        self.segments.iter()
    }

    /// Numbers the lines and writes them, as far as the disk takes them.
    pub(super) fn append(&mut self, lines: Vec<Line>, now_ms: u64) -> Counts {
        let mut counts = Counts::default();
        if let Some((unreported, error)) = &self.unreported {
            let why = format!("the disk did not take them: {error}");
            let time_ms = lines.first().map_or(now_ms, |line| line.time_ms);
            if self
                .write(left_out(
                    env!("CARGO_CRATE_NAME"),
                    *unreported,
                    &why,
                    time_ms,
                ))
                .is_ok()
            {
                self.unreported = None;
                counts.kept += 1;
            }
        }
        for line in lines {
            if let Err(error) = self.write(line) {
                self.unreported = Some((self.unreported.take().map_or(0, |it| it.0) + 1, error));
                counts.left_out += 1;
            } else {
                counts.kept += 1;
            }
        }
        self.prune(now_ms);
        counts
    }

    fn write(&mut self, mut line: Line) -> io::Result<()> {
        let bytes_max = segment::BYTES_MAX.min(self.keep_bytes / SEGMENTS_MIN);
        let fits = |last: &Segment| {
            let since_ms = line.time_ms.checked_sub(last.times_ms.start);
            last.bytes < bytes_max && since_ms.is_some_and(|it| it < segment::SPAN_MS)
        };
        if self.file.is_none() || !self.segments.back().is_some_and(fits) {
            self.begin(line.time_ms)?;
        }
        let (Some(file), Some(last)) = (&self.file, self.segments.back_mut()) else {
            return Err(io::ErrorKind::NotFound.into());
        };
        line.number = self.next_number;
        let mut json = serde_json::to_vec(&line)?;
        json.push(b'\n');
        // The next line overwrites whatever part of this one a full disk has taken.
        file.write_all_at(&json, last.bytes)?;
        self.next_number += 1;
        self.lines_ever += 1;
        last.bytes += json.len() as u64;
        last.numbers_end = self.next_number;
        last.times_ms.end = last.times_ms.end.max(line.time_ms + 1);
        Ok(())
    }

    fn begin(&mut self, from_ms: u64) -> io::Result<()> {
        make(&self.folder)?;
        // A number is passed over, so that one that stayed empty has not the same first.
        let first = self.next_number + 1;
        let segment = Segment::empty(&self.folder, first, self.lines_ever, from_ms);
        let mut options = File::options();
        self.file = Some(
            options
                .write(true)
                .create_new(true)
                .mode(0o600)
                .open(&segment.path)?,
        );
        self.next_number = first;
        self.segments.push_back(segment);
        Ok(())
    }

    fn prune(&mut self, now_ms: u64) {
        let oldest_ms = now_ms.saturating_sub(self.keep_ms);
        let is_old = |segment: &Segment| segment.times_ms.end < oldest_ms;
        // The last one says where numbers go on, so it goes only for another.
        if self.segments.back().is_some_and(is_old) {
            let _ = self.begin(now_ms);
        }
        let size = |segment: &Segment| segment.bytes.max(BLOCK_BYTES);
        let mut bytes: u64 = self.segments.iter().map(size).sum();
        while self.segments.len() > 1 && (bytes > self.keep_bytes || is_old(&self.segments[0])) {
            bytes -= size(&self.segments[0]);
            // What cannot be deleted now is found again at the next start.
            let _ = fs::remove_file(&self.segments[0].path);
            self.segments.pop_front();
        }
    }
}

fn make(folder: &Path) -> io::Result<()> {
    DirBuilder::new().recursive(true).mode(0o700).create(folder)
}
