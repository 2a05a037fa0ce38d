//! Counts the work that the ledger does, in units that are the same on every node.
//!
//! The count decides what fits into a block (see [`budget`](super::budget)), so it is part of the
//! protocol. Rows that are written or scanned, and events, are counted where that happens. Reads of
//! single rows are not: an action or deadline declares a cost in their place, so that a read can be
//! dropped or cached without a new protocol version. They are still metered, and a step whose cost
//! does not cover them is reported as [`Underdeclared`]. Protocol version 3 counts the reads instead.
//!
//! Code that passes a limit is stopped by unwinding to [`Meter::within`]. That is not a panic: no
//! panic hook runs, and the caller rolls back whatever was changed.

use std::cell::{Cell, RefCell};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

/// A row that is read costs one unit, and one more for each so many bytes.
const READ_BYTES_PER_UNIT: usize = 256;
/// A row that is written or an event that is emitted costs this much, plus its bytes.
const WRITE_UNITS: u64 = 4;
/// Bytes that are written or emitted for one unit. A limit on work is also a limit on bytes.
pub(crate) const WRITTEN_BYTES_PER_UNIT: usize = 32;

/// Each unit for a written or scanned row covers this many units of single reads, such as the row's
/// old value and the records that it refers to. So no step does more than five times its cost.
const READS_PER_ROW_UNIT: u64 = 4;

/// An action or deadline that has read more than its cost covers. Tests and the simulator fail on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Underdeclared {
    /// The name of the action, or the table of the deadline's queue.
    pub name: String,
    /// The cost that it declares.
    pub declared: u64,
    /// The least cost that would have covered its reads.
    pub needed: u64,
}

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

fn read_units(bytes: usize) -> u64 {
    1 + (bytes / READ_BYTES_PER_UNIT) as u64
}

/// The work that has been done so far.
#[derive(Default)]
pub(crate) struct Meter {
    /// Whether single reads count, and declared costs do not.
    counts_reads: Cell<bool>,
    /// Rows that were written or scanned, events, and explicit charges.
    rows: Cell<u64>,
    reads: Cell<u64>,
    declared: Cell<u64>,
    underdeclared: RefCell<Vec<Underdeclared>>,
    /// The limits in force, with `work_max` as a reading of this meter.
    limits: Cell<Option<Limits>>,
}

impl Meter {
    pub(crate) fn count_reads(&self, counts_reads: bool) {
        self.counts_reads.set(counts_reads);
    }

    pub(crate) fn used(&self) -> u64 {
        let rest = match self.counts_reads.get() {
            true => &self.reads,
            false => &self.declared,
        };
        self.rows.get() + rest.get()
    }

    pub(crate) fn charge(&self, units: u64) {
        self.add(&self.rows, units);
    }

    fn add(&self, counter: &Cell<u64>, units: u64) {
        counter.set(counter.get() + units);
        if (self.limits.get()).is_some_and(|limits| self.used() > limits.work_max) {
            resume_unwind(Box::new(Exceeded::Work));
        }
    }

    /// Meters a single row that was read, or looked for in vain.
    pub(crate) fn read(&self, bytes: usize) {
        self.add(&self.reads, read_units(bytes));
    }

    /// Counts a row that a scan has returned.
    pub(crate) fn scanned(&self, bytes: usize) {
        self.charge(read_units(bytes));
    }

    /// Adds to the declared cost of the running action or deadline.
    pub(crate) fn declare(&self, units: u64) {
        self.add(&self.declared, units);
    }

    /// Runs an action or deadline at its declared cost, and notes if that does not cover its reads.
    pub(crate) fn declaring<T>(&self, name: &str, cost: u64, work: impl FnOnce() -> T) -> T {
        let (rows, reads, before) = (self.rows.get(), self.reads.get(), self.declared.get());
        self.declare(cost);
        let result = work();
        let declared = self.declared.get() - before;
        let covered = READS_PER_ROW_UNIT * (self.rows.get() - rows);
        let needed = (self.reads.get() - reads).saturating_sub(covered);
        if needed > declared {
            let name = name.to_owned();
            self.underdeclared.borrow_mut().push(Underdeclared {
                name,
                declared,
                needed,
            });
        }
        result
    }

    pub(crate) fn underdeclared(&self) -> Vec<Underdeclared> {
        self.underdeclared.take()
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
