//! Read everything that an open store holds, a little at a time, so that corruption is found while
//! peers still have the data.
//!
//! It checks every row of every column with RocksDB's checksums, then every entry of every full
//! segment of the journal. Blocks in memory are not read again from the disk, and pages that the
//! kernel holds may not be either. So every finding is real, but damage may only be found once the
//! data has left the caches.
//!
//! The caller sets the pace, and nothing is repaired. The meaning of the bytes is verified only by
//! [`crate::check`], on a closed store.

use rocksdb::{Direction, IteratorMode, ReadOptions};

use crate::check::Finding;
use crate::columns;
use crate::error::StoreError;
use crate::journal::Segments;
use crate::store::Store;

/// A pass over a store, and how far it is.
#[derive(Debug, Default)]
pub struct Scrub {
    location: Cursor,
}

/// Whether a pass has come to its end; the next step begins another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scrubbed {
    /// There is more.
    Part,
    /// The pass is complete.
    Whole,
}

#[derive(Debug)]
enum Cursor {
    /// From this key on of the column at this position.
    Rows { column: usize, from: Vec<u8> },
    /// From this segment on.
    Segments { from: u64 },
}

impl Default for Cursor {
    fn default() -> Self {
        Self::Rows {
            column: 0,
            from: Vec::new(),
        }
    }
}

impl Scrub {
    /// Makes a whole pass at once, and returns the first damage.
    #[must_use]
    pub fn first_damage(store: &Store) -> Option<Finding> {
        let mut scrub = Self::default();
        let mut steps = std::iter::repeat_with(|| scrub.step(store, 64 << 20));
        steps
            .find(|step| !matches!(step, Ok(Scrubbed::Part)))?
            .err()
    }

    /// Checks the next `bytes_max` bytes, or one segment, or the rest of a column that is shorter.
    ///
    /// # Errors
    /// The damage that was found. The next step continues after it.
    pub fn step(&mut self, store: &Store, bytes_max: usize) -> Result<Scrubbed, Finding> {
        let location = std::mem::take(&mut self.location);
        match location {
            Cursor::Rows { column, from } => {
                let (name, _) = columns::ALL[column];
                let (next, read) = match rows(store, name, &from, bytes_max) {
                    Ok(next) => (next, Ok(Scrubbed::Part)),
                    Err(finding) => (None, Err(finding)),
                };
                self.location = match next {
                    Some(from) => Cursor::Rows { column, from },
                    None if column + 1 < columns::ALL.len() => Cursor::Rows {
                        column: column + 1,
                        from: Vec::new(),
                    },
                    None => Cursor::Segments { from: 0 },
                };
                read
            }
            Cursor::Segments { from } => {
                let journal = store.journal_folder();
                let current = store.current_segment();
                let all = Segments::list(journal, 0).map_err(|error| finding("journal", &error))?;
                let Some(next) = all.next_from(from).filter(|next| *next < current) else {
                    return Ok(Scrubbed::Whole);
                };
                self.location = Cursor::Segments { from: next + 1 };
                all.check_full(next)
                    .map(|()| Scrubbed::Part)
                    .map_err(|error| finding(&format!("journal segment {next}"), &error))
            }
        }
    }
}

fn finding(location: &str, error: &StoreError) -> Finding {
    Finding {
        location: location.to_owned(),
        number: None,
        problem: error.to_string(),
    }
}

/// Reads rows from this key on; gives where to go on, where there are more.
fn rows(
    store: &Store,
    name: &'static str,
    from: &[u8],
    bytes_max: usize,
) -> Result<Option<Vec<u8>>, Finding> {
    let mut options = ReadOptions::default();
    options.set_verify_checksums(true);
    options.fill_cache(false);
    let mode = IteratorMode::From(from, Direction::Forward);
    let mut bytes = 0;
    for row in store
        .db()
        .iterator_cf_opt(store.family(name), options, mode)
    {
        // The error names the file and the offset in it.
        let (key, value) = row.map_err(|error| Finding {
            location: name.to_owned(),
            number: None,
            problem: error.to_string(),
        })?;
        bytes += key.len() + value.len();
        if bytes >= bytes_max {
            return Ok(Some([&key[..], &[0]].concat()));
        }
    }
    Ok(None)
}
