//! Counts the work that the ledger does, in units that are the same on every node.
//!
//! Reading, writing and emitting are counted where they happen, so no feature has to estimate its
//! own cost. From protocol version 2 on, the count decides what fits into a block (see
//! [`budget`](super::budget)). The prices below and the rows that an action reads are therefore
//! part of the protocol.
//!
//! Code that passes a limit is stopped by unwinding to [`Meter::within`]. That is not a panic: no
//! panic hook runs, and the caller rolls back whatever was changed.

use std::cell::Cell;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

/// A row that is read costs one unit, and one more for each so many bytes.
const READ_BYTES_PER_UNIT: usize = 256;
/// A row that is written or an event that is emitted costs this much, plus its bytes.
const WRITE_UNITS: u64 = 4;
/// Bytes that are written or emitted for one unit. A limit on work is also a limit on bytes.
pub(crate) const WRITTEN_BYTES_PER_UNIT: usize = 32;

/// What one action or deadline may do.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Limits {
    /// Units of work.
    pub(crate) work_max: u64,
    /// Bytes of a single row or event.
    pub(crate) record_bytes_max: usize,
}

/// The limit that an action or deadline has passed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Exceeded {
    Work,
    Record,
}

/// The work that has been done so far.
#[derive(Default)]
pub(crate) struct Meter {
    used: Cell<u64>,
    /// The limits in force, with `work_max` as a reading of this meter.
    limits: Cell<Option<Limits>>,
}

impl Meter {
    pub(crate) fn used(&self) -> u64 {
        self.used.get()
    }

    pub(crate) fn charge(&self, units: u64) {
        self.used.set(self.used() + units);
        if (self.limits.get()).is_some_and(|limits| self.used() > limits.work_max) {
            resume_unwind(Box::new(Exceeded::Work));
        }
    }

    /// Counts a row that was read, or looked for in vain.
    pub(crate) fn read(&self, bytes: usize) {
        self.charge(1 + (bytes / READ_BYTES_PER_UNIT) as u64);
    }

    /// Counts a row that was written or deleted, or an event.
    pub(crate) fn write(&self, bytes: usize) {
        self.charge(WRITE_UNITS + (bytes / WRITTEN_BYTES_PER_UNIT) as u64);
        if (self.limits.get()).is_some_and(|limits| bytes > limits.record_bytes_max) {
            resume_unwind(Box::new(Exceeded::Record));
        }
    }

    /// Runs `work`, and stops it as soon as it passes a limit. A real panic goes on unwinding.
    pub(crate) fn within<T>(
        &self,
        limits: Limits,
        work: impl FnOnce() -> T,
    ) -> Result<T, Exceeded> {
        let outer = self.limits.replace(Some(Limits {
            work_max: self.used() + limits.work_max,
            ..limits
        }));
        assert!(outer.is_none(), "limits are not nested");
        let result = catch_unwind(AssertUnwindSafe(work));
        self.limits.set(None);
        result.map_err(|cause| match cause.downcast::<Exceeded>() {
            Ok(exceeded) => *exceeded,
            Err(panic) => resume_unwind(panic),
        })
    }
}
