//! One screenful of a year's lines, newest day first.
//!
//! The state can be read only forwards, and a large club has tens of thousands of lines a year. So a
//! node remembers how many each day has, and reads only the days that are shown.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use dctrl_proto::v1::{BookLine, Refusal, SiteId};

use super::{LINES, key};
use crate::StateRead;
use crate::club::clubs;
use crate::core::audience::Reader;
use crate::core::{ids, tables};

/// The most years of all clubs whose days are remembered.
const YEARS_MAX: usize = 256;

/// How many lines each day has, by the prefix of their keys.
type Days = BTreeMap<Vec<u8>, usize>;

/// By the prefix of a club's year: its days, and the height at which they were counted.
#[derive(Default)]
struct Counted(BTreeMap<Vec<u8>, (u64, Days)>);

fn day_of(key: &[u8]) -> Vec<u8> {
    let end = key.iter().rposition(|byte| *byte == b'/');
    key[..end.map_or(0, |end| end + 1)].to_vec()
}

fn count(state: &dyn StateRead, prefix: &[u8]) -> Days {
    let mut days = Days::new();
    for (key, _) in tables::walk(state, prefix) {
        *days.entry(day_of(&key)).or_default() += 1;
    }
    days
}

fn days(state: &dyn StateRead, year: Vec<u8>) -> Days {
    let Some((cache, height)) = state.cache() else {
        return count(state, &year);
    };
    cache.with(|Counted(all): &mut Counted| {
        let updated = all.remove(&year).and_then(|(before, mut days)| {
            let changed = cache.changed(LINES, before, height)?;
            let changed = changed.iter().filter(|key| key.starts_with(&year));
            for day in BTreeSet::from_iter(changed.map(|key| day_of(key))) {
                days.remove(&day);
                days.extend(count(state, &day));
            }
            Some(days)
        });
        let days = updated.unwrap_or_else(|| count(state, &year));
        if all.len() >= YEARS_MAX {
            all.pop_first();
        }
        all.insert(year, (height, days.clone()));
        days
    })
}

/// How many lines a club's year has, and those at the positions that `shown` chooses for that number.
///
/// # Errors
/// If the reader may not read the club's records.
pub fn newest_book_lines(
    state: &dyn StateRead,
    reader: &Reader,
    (site_id, year): (&SiteId, i16),
    shown: impl FnOnce(usize) -> Range<usize>,
) -> Result<(usize, Vec<BookLine>), Refusal> {
    clubs::query::require_site_reader(state, reader, site_id)?;
    ids::id("site_id", site_id)?;
    let days = days(state, key(LINES, site_id, &format!("{year:04}-")));
    let total = days.values().sum();
    let (shown, mut first, mut lines) = (shown(total), 0, Vec::new());
    for (day, count) in days.iter().rev() {
        let [from, to] = [shown.start, shown.end].map(|at| at.saturating_sub(first).min(*count));
        if from < to {
            let rows = tables::walk(state, day).take(to).skip(from);
            lines.extend(rows.map(|(key, value)| tables::decode::<BookLine>(&key, &value)));
        }
        first += count;
    }
    Ok((total, lines))
}
