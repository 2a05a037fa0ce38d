//! Queues of timed work, which all features use and which run on consensus time.
//!
//! A deadline is a row whose key starts with its due time, so the earliest sorts first. Once due,
//! it fires in the first block with enough work budget left.
//!
//! A deadline cannot be refused. If it exceeds a limit or is voided, it is *suspended*: its row is
//! marked and does not fire. Its record can still be given a new deadline.
//!
//! A queue that falls behind serves the operators in turn: see [`backlog`].

mod backlog;

use crate::StateRead;
use crate::core::keys::text;
use crate::core::scope::{Change, Scope};
use crate::core::{budget, clock, feature, migration, tables, void};
use dctrl_proto::protocol_version::NEWEST;
use dctrl_proto::v1::MemberId;

/// The most deadlines that one queue fires per block. The rest wait for the next block.
const FIRED_PER_BLOCK_MAX: usize = 10_000;

/// Deadlines per scan. Each scan searches the block's changes, so single reads would be quadratic.
const PAGE: usize = 256;

/// The row value that marks a deadline as suspended. Other deadlines have an empty value.
const SUSPENDED: &[u8] = b"suspended";

/// Finds the operator whose share of a queue pays for the deadline with this id. It must not panic.
type OperatorOf = fn(&dyn StateRead, &str) -> MemberId;

/// The deadlines of one kind of record.
pub(crate) struct Queue {
    /// The table of deadlines.
    pub(crate) table: &'static [u8],
    /// The table that maps each id to its due time. `None` if the record stores that itself.
    pub(crate) times: Option<&'static [u8]>,
    /// `None` if nobody waits for this work, or no operator can pile it up. It needs `times`.
    pub(crate) operator_of: Option<OperatorOf>,
    /// Handles the deadline for this id. The deadline's row has already been removed.
    pub(crate) fire: fn(&mut Scope<'_>, &str),
}

impl Queue {
    pub(crate) fn key(&self, at_ms: u64, id: &str) -> Vec<u8> {
        [self.table, &at_ms.to_be_bytes(), id.as_bytes()].concat()
    }

    fn parse<'k>(&self, key: &'k [u8]) -> (u64, &'k str) {
        let (at_ms, id) = key[self.table.len()..]
            .split_first_chunk()
            .expect("a deadline's key begins with its time");
        let id = std::str::from_utf8(id).expect("an id is text");
        (u64::from_be_bytes(*at_ms), id)
    }

    fn time(&self, id: &str) -> Vec<u8> {
        let times = self.times.expect("this queue has a table of times");
        text(times, id)
    }

    /// The due time for this id, if it has a deadline.
    pub(crate) fn due_ms(&self, state: &dyn StateRead, id: &str) -> Option<u64> {
        self.find(state, id).map(|(due_ms, _)| due_ms)
    }

    /// The due time for this id, and its lane if it waits in the backlog.
    fn find(&self, state: &dyn StateRead, id: &str) -> Option<(u64, Vec<u8>)> {
        let value = state.get(&self.time(id))?;
        let (due_ms, lane) = value.split_first_chunk().expect("a time has 8 bytes");
        Some((u64::from_be_bytes(*due_ms), lane.to_vec()))
    }

    /// Sets or replaces the deadline for this id. `None` cancels it.
    pub(crate) fn set(&self, scope: &mut Scope<'_>, id: &str, due_ms: Option<u64>) {
        match self.find(scope, id) {
            Some((before, _)) if Some(before) == due_ms => return,
            Some((before, lane)) if lane.is_empty() => scope.delete(self.key(before, id)),
            Some((before, lane)) => scope.delete(self.in_lane(&lane, &self.key(before, id))),
            None if due_ms.is_none() => return,
            None => {}
        }
        match due_ms {
            Some(due_ms) => {
                scope.put_bytes(self.time(id), &due_ms.to_be_bytes());
                scope.put_bytes(self.key(due_ms, id), &[]);
            }
            None => scope.delete(self.time(id)),
        }
    }

    /// Makes this id due now. If it is already due and waiting, it keeps its place in the queue.
    pub(crate) fn enqueue(&self, scope: &mut Scope<'_>, id: &str) {
        let now_ms = scope.time_ms();
        let is_waiting = self.due_ms(scope, id).is_some_and(|due_ms| {
            due_ms <= now_ms && scope.get(&self.key(due_ms, id)).as_deref() != Some(SUSPENDED)
        });
        if !is_waiting {
            self.set(scope, id, Some(now_ms));
        }
    }

    /// Whether no deadline is left, not even a suspended one.
    pub(crate) fn is_empty(&self, state: &dyn StateRead) -> bool {
        state.scan(self.table, None, 1).is_empty()
    }

    /// The time of the earliest deadline that is not suspended.
    fn next_ms(&self, state: &dyn StateRead) -> Option<u64> {
        let is_active = |(_, value): &(Vec<u8>, Vec<u8>)| value != SUSPENDED;
        let first = state.scan(self.table, None, 1).pop()?;
        let (key, _) = (Some(first).filter(is_active))
            .or_else(|| tables::walk(state, self.table).find(is_active))?;
        Some(self.parse(&key).0)
    }

    /// Fires due deadlines until the block's budget runs out.
    pub(crate) fn fire_due(&self, scope: &mut Scope<'_>) {
        let Some(next_ms) = (self.next_ms(scope)).filter(|at_ms| *at_ms <= scope.time_ms()) else {
            return;
        };
        let operator_of = (self.operator_of).filter(|_| scope.has(Change::SharesByOperator));
        if let Some(operator_of) = operator_of.filter(|_| next_ms == backlog::MARK_MS) {
            return self.work_off_backlog(scope, operator_of);
        }
        let is_behind = !self.fire_in_order(scope);
        if is_behind && operator_of.is_some() && budget::sharing(scope).is_some() {
            scope.put_bytes(self.backlog_mark(), &[]);
        }
    }

    /// Fires due deadlines in time order, and returns whether it has reached their end. Handlers
    /// only schedule deadlines in the future, so one pass over the queue finds them all.
    fn fire_in_order(&self, scope: &mut Scope<'_>) -> bool {
        let work_max = scope.work() + budget::QUEUE_WORK;
        let mut after: Option<Vec<u8>> = None;
        let mut left = FIRED_PER_BLOCK_MAX;
        while left > 0 {
            let page = scope.scan(self.table, after.as_deref(), PAGE.min(left));
            left -= page.len();
            let Some((last, _)) = page.last() else {
                return true;
            };
            after = Some(last.clone());
            for (key, _) in page {
                let is_later = self.parse(&key).0 > scope.time_ms();
                if is_later || scope.work() >= work_max {
                    return is_later;
                }
                // An earlier handler may have rescheduled this one.
                if scope.get(&key).is_some_and(|value| value != SUSPENDED) {
                    self.fire_or_suspend(scope, key);
                }
            }
        }
        false
    }

    fn fire_or_suspend(&self, scope: &mut Scope<'_>, key: Vec<u8>) {
        let name = String::from_utf8_lossy(self.table);
        let name = name.trim_end_matches('/');
        let fire = |scope: &mut Scope<'_>| {
            let (_, id) = self.parse(&key);
            scope.delete(key.clone());
            if self.times.is_some() {
                scope.delete(self.time(id));
            }
            (self.fire)(scope, id);
        };
        let fire = |scope: &mut Scope<'_>| scope.declaring(name, budget::STEP_COST, fire);
        let step = || format!("deadline/{name}/{}", hex::encode(&key[self.table.len()..]));
        let why = if scope.is_voided(step) {
            void::VOIDED
        } else if scope.within(budget::DEADLINE, fire).is_ok() {
            return;
        } else {
            "It would have passed the limits of a block, and is suspended."
        };
        void::report(scope, format!("a deadline of the queue {name}"), why);
        scope.put_bytes(key, SUSPENDED);
    }
}

fn queues(protocol_version: u32, has_leapt: bool) -> impl Iterator<Item = &'static Queue> {
    feature::of(protocol_version)
        .filter(move |feature| !(has_leapt && feature.waits_after_leap))
        .flat_map(|feature| feature.deadlines)
        .copied()
}

/// The tables whose first row every block reads, and whose rows are deleted from the front.
pub fn queue_tables() -> impl Iterator<Item = &'static [u8]> {
    queues(NEWEST, false)
        .map(|queue| queue.table)
        .chain([super::keys::FORGOTTEN])
}

/// Fires what is due by the block's time, feature by feature.
pub(crate) fn fire_due(scope: &mut Scope<'_>) {
    queues(scope.protocol_version(), clock::has_leapt(scope))
        .for_each(|queue| queue.fire_due(scope));
}

/// The consensus time at which a deadline or migration next needs a block.
pub(crate) fn next_ms(scope: &Scope<'_>) -> Option<u64> {
    if migration::need_a_block(scope) {
        return Some(scope.time_ms());
    }
    let next_ms = queues(scope.protocol_version(), clock::has_leapt(scope))
        .filter_map(|queue| queue.next_ms(scope))
        .min()?;
    // A backlog asks for another block at once: the nodes tick whenever this time has moved.
    Some(next_ms.max(scope.time_ms()))
}
