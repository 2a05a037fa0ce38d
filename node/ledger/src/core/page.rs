//! Lists in pages.

use dctrl_proto::v1::Refusal;
use prost::Message;

use crate::StateRead;
use crate::core::refuse::invalid;
use crate::core::tables;

/// The number of rows per page if the request sets no limit.
pub const PAGE_ROWS_DEFAULT: usize = 100;

/// The maximum number of rows per page.
pub const PAGE_ROWS_MAX: usize = 1000;

/// Rows that one request may read to find those that are wanted and may be shown.
pub(crate) const FILTERED_ROWS_MAX: usize = 10_000;

/// Bytes of a page of large records: a message may have 1 MiB.
const PAGE_BYTES_MAX: usize = 512 * 1024;

/// What a cursor begins with that names no row, but a position between two.
const BETWEEN: char = '~';

/// One page of a list.
#[derive(Clone, Debug, PartialEq)]
pub struct Page<T> {
    /// The rows, in the list's order.
    pub rows: Vec<T>,
    /// Cursor of the next page; empty after the last.
    pub next: String,
}

impl<T: Message> Page<T> {
    /// Without the rows that would make the answer too long; one alone stays.
    pub(crate) fn within_bytes(mut self, cursor: impl Fn(&T) -> String) -> Self {
        let mut bytes = 0;
        let too_long = self.rows.iter().position(|row| {
            bytes += row.encoded_len();
            bytes > PAGE_BYTES_MAX
        });
        if let Some(kept) = too_long
            .map(|at| at.max(1))
            .filter(|kept| *kept < self.rows.len())
        {
            self.rows.truncate(kept);
            self.next = cursor(&self.rows[kept - 1]);
        }
        self
    }
}

/// Rows of a page of large records.
pub(crate) fn few(limit: u32) -> usize {
    page_rows(limit as usize).min(PAGE_ROWS_DEFAULT)
}

pub(crate) fn page_rows(limit: usize) -> usize {
    match limit {
        0 => PAGE_ROWS_DEFAULT,
        limit => limit.min(PAGE_ROWS_MAX),
    }
}

pub(crate) fn bad_cursor() -> Refusal {
    invalid("after", reason!("list.cursor/other_list"))
}

pub(crate) fn by_id<T: Message + Default>(
    state: &dyn StateRead,
    table: &[u8],
    limit: usize,
    after: &str,
    id: impl Fn(&T) -> String,
) -> Page<T> {
    kept_by_id(state, table, limit, after, |_| true, id)
}

/// [`by_id`] of the rows to keep.
pub(crate) fn kept_by_id<T: Message + Default>(
    state: &dyn StateRead,
    table: &[u8],
    limit: usize,
    after: &str,
    keep: impl Fn(&T) -> bool,
    id: impl Fn(&T) -> String,
) -> Page<T> {
    let after = from_id(table, after);
    let row = |key: &[u8], value: &[u8]| tables::decode::<T>(key, value);
    filtered(state, table, after, limit, row, keep, id)
}

/// Where a list by id goes on.
pub(crate) fn from_id(table: &[u8], cursor: &str) -> Option<Vec<u8>> {
    let key = || [table, cursor.as_bytes()].concat();
    between(table, cursor).or_else(|| (!cursor.is_empty()).then(key))
}

/// Where a list goes on behind a page that ended between two rows.
pub(crate) fn between(table: &[u8], cursor: &str) -> Option<Vec<u8>> {
    let boundary = hex::decode(cursor.strip_prefix(BETWEEN)?).ok()?;
    Some([table, &boundary].concat())
}

/// A position behind `shown` and not behind `last`, which it does not name: the id of a
/// record may be all that protects it.
pub(crate) fn short_of(last: &[u8], shown: &[u8]) -> Vec<u8> {
    let same = last
        .iter()
        .zip(shown)
        .take_while(|(one, other)| one == other);
    let length = same.count() + 1;
    last[..length.min(last.len())].to_vec()
}

/// The cursor of a page that has looked as far as the key `last`, and shown up to `shown`.
pub(crate) fn cursor_between(table: &[u8], last: &[u8], shown: &[u8]) -> String {
    let boundary = short_of(last, shown);
    format!("{BETWEEN}{}", hex::encode(&boundary[table.len()..]))
}

/// A page of the rows to keep. It may be short, with a cursor, if few of
/// very many rows are kept.
pub(crate) fn filtered<T>(
    state: &dyn StateRead,
    table: &[u8],
    mut after: Option<Vec<u8>>,
    limit: usize,
    row: impl Fn(&[u8], &[u8]) -> T,
    keep: impl Fn(&T) -> bool,
    cursor: impl Fn(&T) -> String,
) -> Page<T> {
    let limit = page_rows(limit);
    let mut rows = Vec::new();
    let mut shown = after.clone().unwrap_or_else(|| table.to_vec());
    let mut looked_at = 0;
    loop {
        let page = state.scan(table, after.as_deref(), limit);
        let last = page.len() < limit;
        for (position, (key, value)) in page.iter().enumerate() {
            let one = row(key, value);
            if !keep(&one) {
                continue;
            }
            let next = cursor(&one);
            rows.push(one);
            shown.clone_from(key);
            let more = !last || position + 1 < page.len();
            if rows.len() == limit && more {
                return Page { rows, next };
            }
        }
        looked_at += page.len();
        after = page.into_iter().last().map(|(key, _)| key);
        let next = match &after {
            Some(key) if !last => key,
            _ => {
                let next = String::new();
                return Page { rows, next };
            }
        };
        if looked_at >= FILTERED_ROWS_MAX {
            let next = cursor_between(table, next, &shown);
            return Page { rows, next };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::MemoryState;

    const TABLE: &[u8] = b"t/";

    /// All rows of which `keep` is true, and the cursors on the way.
    fn walk(state: &MemoryState, keep: impl Fn(&String) -> bool) -> (Vec<String>, Vec<String>) {
        let (mut found, mut cursors) = (Vec::new(), Vec::new());
        let mut after = String::new();
        loop {
            let from = from_id(TABLE, &after);
            let row = |_: &[u8], id: &[u8]| String::from_utf8_lossy(id).into_owned();
            let page = filtered(state, TABLE, from, PAGE_ROWS_MAX, row, &keep, Clone::clone);
            found.extend(page.rows);
            if page.next.is_empty() {
                return (found, cursors);
            }
            after.clone_from(&page.next);
            cursors.push(page.next);
        }
    }

    #[test]
    fn a_page_that_ends_among_hidden_rows_names_none_of_them() {
        let id = |number: u64| format!("v{:016x}", number.wrapping_mul(0x9E37_79B9_7F4A_7C15));
        let rows = (0..30_000).map(id);
        let changes = rows.map(|id| ([TABLE, id.as_bytes()].concat(), Some(id.into_bytes())));
        let mut state = MemoryState::default();
        state.apply(&changes.collect());

        let (found, cursors) = walk(&state, |_| false);
        assert!(
            found.is_empty() && (2..8).contains(&cursors.len()),
            "{cursors:?}"
        );
        assert!(cursors.iter().all(|one| one.len() < 12), "{cursors:?}");

        let rare = |id: &String| id.ends_with("00");
        let mut wanted: Vec<String> = (0..30_000).map(id).filter(rare).collect();
        wanted.sort();
        assert!(wanted.len() > 50);
        assert_eq!(walk(&state, rare).0, wanted, "each once, and in order");
    }
}
