//! A file of the log: JSON lines, whose numbers have no gaps.
//!
//! Its name, `FIRST-BEFORE-FROM.jsonl`, says all that is needed to pass it by unread.

use std::{
    fs::File,
    io::{self, Read},
    ops::Range,
    path::{Path, PathBuf},
    sync::Arc,
};

/// A segment that has reached this is not continued.
pub(super) const BYTES_MAX: u64 = 1 << 20;
/// More than a segment can have, as a line takes more than a byte.
pub(super) const LINES_MAX: u64 = BYTES_MAX;
/// The longest time that a segment covers.
pub(super) const SPAN_MS: u64 = 3_600_000;

#[derive(Clone, Debug)]
pub(super) struct Segment {
    pub(super) path: Arc<Path>,
    /// The number of its first line.
    pub(super) first: u64,
    /// How many lines the folder got before it, so that those that are gone can be counted.
    pub(super) lines_before: u64,
    /// No line of it has another number or time.
    pub(super) numbers_end: u64,
    pub(super) times_ms: Range<u64>,
    pub(super) bytes: u64,
}

impl Segment {
    pub(super) fn empty(folder: &Path, first: u64, lines_before: u64, from_ms: u64) -> Self {
        Self {
            path: folder
                .join(format!("{first:020}-{lines_before}-{from_ms}.jsonl"))
                .into(),
            first,
            lines_before,
            numbers_end: first,
            times_ms: from_ms..from_ms,
            bytes: 0,
        }
    }

    /// One of an earlier run. `None` for other files.
    pub(super) fn found(path: PathBuf) -> Option<Self> {
        let name = path.file_name()?.to_str()?.strip_suffix(".jsonl")?;
        // Below 2^63, so that sums of them fit.
        let mut parts = name
            .split('-')
            .map(|it| u64::try_from(it.parse::<i64>().ok()?).ok());
        let (first, lines_before, from_ms) = (parts.next()??, parts.next()??, parts.next()??);
        Some(Self {
            bytes: path.metadata().ok()?.len(),
            path: path.into(),
            first,
            lines_before,
            numbers_end: first + LINES_MAX,
            times_ms: from_ms..from_ms + SPAN_MS,
        })
    }

    /// Empty if retention has taken it meanwhile.
    pub(super) fn text(&self) -> io::Result<String> {
        let mut bytes = Vec::new();
        match File::open(&self.path) {
            Ok(file) => drop(
                file.take(self.bytes.min(2 * BYTES_MAX))
                    .read_to_end(&mut bytes)?,
            ),
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => return Err(error),
        }
        Ok(String::from_utf8_lossy(&bytes).into_owned())
    }

    /// The lines in its text that look whole, with their numbers, unparsed.
    pub(super) fn lines<'a>(
        &self,
        text: &'a str,
    ) -> impl DoubleEndedIterator<Item = (u64, &'a str)> {
        text.lines().filter_map(|json| {
            let (number, _) = json.strip_prefix("{\"number\":")?.split_once(',')?;
            let number = number.parse().ok()?;
            (self.position_of(number).is_some() && json.ends_with("}}")).then_some((number, json))
        })
    }

    /// Which of all lines of the folder has this number, from 1, if it is of this segment.
    pub(super) fn position_of(&self, number: u64) -> Option<u64> {
        let is_here = (self.first..self.numbers_end).contains(&number);
        is_here.then(|| self.lines_before + (number - self.first) + 1)
    }
}
