//! The records of consensus, read from the journal one after the other.

use crate::error::{StoreError, damaged};
use crate::journal::{EntryLocation, Record, Segments};

/// See [`Store::records`](crate::Store::records).
pub struct Records {
    segments: Box<dyn Iterator<Item = Result<Vec<Record>, StoreError>>>,
    read: std::vec::IntoIter<Record>,
    last: u64,
    ended: bool,
}

impl Records {
    /// Those of these segments behind `pruned`, up to `end`.
    pub(crate) fn behind(pruned: u64, segments: Segments, end: EntryLocation) -> Self {
        Self {
            segments: Box::new(segments.records(end)),
            read: Vec::new().into_iter(),
            last: pruned,
            ended: false,
        }
    }

    fn read_on(&mut self) -> Option<Result<Record, StoreError>> {
        loop {
            if let Some(record) = self.read.next() {
                // Those before were pruned.
                if record.0 > self.last {
                    return Some(Ok(record));
                }
                continue;
            }
            match self.segments.next()? {
                Ok(records) => self.read = records.into_iter(),
                Err(error) => return Some(Err(error)),
            }
        }
    }
}

impl Iterator for Records {
    type Item = Result<(u64, Vec<u8>), StoreError>;

    /// The next record; after an error nothing more.
    fn next(&mut self) -> Option<Self::Item> {
        if self.ended {
            return None;
        }
        let expected = self.last + 1;
        let record = self.read_on()?.and_then(|record| {
            if record.0 != expected {
                return Err(damaged("record", expected));
            }
            self.last = expected;
            Ok(record)
        });
        self.ended = record.is_err();
        Some(record)
    }
}
