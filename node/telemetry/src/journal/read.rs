//! Find lines: backwards for people, forwards for the database.

use std::io;

use super::segment::Segment;
use crate::{Filter, Line};

/// Most lines of a page.
pub const PAGE_LINES_MAX: usize = 1000;
/// A page that has this much JSON takes no further line.
const PAGE_BYTES_MAX: usize = 1 << 20;
/// A query that has read this much opens no further segment.
pub(super) const READ_BYTES_MAX: u64 = 8 << 20;

/// A page of the log.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Found {
    /// Newest first.
    pub lines: Vec<Line>,
    /// `before` of the next page, and 0 at the end. A page may be short, or empty, before that.
    pub next: u64,
}

/// Lines behind a number. A position counts all lines of the folder, from 1.
#[derive(Debug, Default)]
pub(crate) struct Later {
    /// The position of that number, unless its line is gone.
    pub(crate) place: Option<u64>,
    /// Oldest first, with their positions.
    pub(crate) lines: Vec<(u64, Line)>,
    /// Whether others may follow already.
    pub(crate) has_more: bool,
}

pub(super) fn earlier(
    segments: &[Segment],
    filter: &Filter,
    before: u64,
    lines_max: usize,
) -> io::Result<Found> {
    let mut before = if before == 0 { u64::MAX } else { before };
    let (times, lines_max) = (filter.times(), lines_max.clamp(1, PAGE_LINES_MAX));
    let (mut lines, mut read_bytes, mut page_bytes) = (Vec::new(), 0, 0);
    for segment in segments.iter().rev() {
        let is_in_time = segment.times_ms.start < times.end && times.start < segment.times_ms.end;
        if segment.first >= before || !is_in_time {
            continue;
        }
        if read_bytes >= READ_BYTES_MAX {
            return Ok(Found {
                lines,
                next: before,
            });
        }
        read_bytes += segment.bytes;
        let text = segment.text()?;
        let text = if filter.may_match(&text) { &*text } else { "" };
        for (number, json) in segment.lines(text).rev() {
            if number >= before || !filter.may_match(json) {
                continue;
            }
            let Some(line) = serde_json::from_str(json)
                .ok()
                .filter(|it| filter.matches(it))
            else {
                continue;
            };
            if lines.len() == lines_max || page_bytes >= PAGE_BYTES_MAX {
                return Ok(Found {
                    lines,
                    next: before,
                });
            }
            (before, page_bytes) = (number, page_bytes + json.len());
            lines.push(line);
        }
        before = segment.first;
    }
    Ok(Found { lines, next: 0 })
}

/// Of one segment at most; none only if there are none.
pub(super) fn later(segments: &[Segment], after: u64) -> io::Result<Later> {
    let place = segments
        .iter()
        .find_map(|segment| segment.position_of(after));
    let mut lines: Vec<(u64, Line)> = Vec::new();
    for segment in segments
        .iter()
        .filter(|it| it.numbers_end > after.saturating_add(1))
    {
        let text = segment.text()?;
        let newer = segment.lines(&text).filter(|(number, _)| *number > after);
        let parsed = |(number, json)| {
            segment
                .position_of(number)
                .zip(serde_json::from_str(json).ok())
        };
        lines.extend(newer.filter_map(parsed).take(PAGE_LINES_MAX));
        if !lines.is_empty() {
            break;
        }
    }
    let end = segments.last().map_or(0, |last| last.numbers_end);
    let has_more = lines.last().is_some_and(|(_, last)| last.number + 1 < end);
    Ok(Later {
        place,
        lines,
        has_more,
    })
}
