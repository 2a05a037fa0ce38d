//! Shares a queue that has fallen behind among the operators, so that one's work delays no other's.
//!
//! Until it has caught up, the queue moves each deadline that falls due into its operator's *lane*,
//! and every lane gets an equal part of the budget. A queue that keeps up pays nothing for this.

use super::{FIRED_PER_BLOCK_MAX, OperatorOf, PAGE, Queue, SUSPENDED};
use crate::StateRead;
use crate::core::keys::BACKLOGS;
use crate::core::scope::Scope;
use crate::core::{budget, tables};

/// A queue with a backlog has a row at this time, which keeps it due.
pub(super) const MARK_MS: u64 = 0;

/// The declared cost of finding a deadline's operator.
const LOOKUP_COST: u64 = 10;

impl Queue {
    pub(super) fn backlog_mark(&self) -> Vec<u8> {
        self.key(MARK_MS, "")
    }

    /// The key that the deadline with this key has in a lane, which is an operator's id and `/`.
    pub(super) fn in_lane(&self, lane: &[u8], key: &[u8]) -> Vec<u8> {
        [BACKLOGS, self.table, lane, &key[self.table.len()..]].concat()
    }

    pub(super) fn work_off_backlog(&self, scope: &mut Scope<'_>, operator_of: OperatorOf) {
        self.sort_into_lanes(scope, operator_of);
        let lanes = self.lanes(scope);
        let share = budget::QUEUE_WORK / lanes.len().max(1) as u64;
        for lane in lanes {
            self.fire_lane(scope, &lane, scope.work() + share);
        }
        if self.lanes(scope).is_empty() {
            scope.delete(self.backlog_mark());
        }
    }

    fn sort_into_lanes(&self, scope: &mut Scope<'_>, operator_of: OperatorOf) {
        let due = tables::walk_after(scope, self.table, Some(self.backlog_mark()))
            .take_while(|(key, _)| self.parse(key).0 <= scope.time_ms())
            .filter(|(_, value)| value != SUSPENDED)
            .take(FIRED_PER_BLOCK_MAX);
        for (key, _) in Vec::from_iter(due) {
            let (at_ms, id) = self.parse(&key);
            scope.meter().declare(LOOKUP_COST);
            let lane = format!("{}/", operator_of(scope, id)).into_bytes();
            scope.put_bytes(self.in_lane(&lane, &key), &[]);
            scope.put_bytes(self.time(id), &[&at_ms.to_be_bytes(), &lane[..]].concat());
            scope.delete(key);
        }
    }

    /// What the keys of each lane begin with.
    fn lanes(&self, state: &dyn StateRead) -> Vec<Vec<u8>> {
        let all = [BACKLOGS, self.table].concat();
        let (mut lanes, mut after) = (Vec::new(), None);
        while let Some((mut key, _)) = state.scan(&all, after.as_deref(), 1).pop() {
            let length = key[all.len()..].iter().position(|byte| *byte == b'/');
            key.truncate(all.len() + length.expect("a lane ends in a slash") + 1);
            after = Some([&key[..], &[u8::MAX]].concat());
            lanes.push(key);
        }
        lanes
    }

    /// Fires a lane's deadlines in time order: at least one, and more until `work_max`.
    fn fire_lane(&self, scope: &mut Scope<'_>, prefix: &[u8], work_max: u64) {
        let mut after = None;
        loop {
            let page = scope.scan(prefix, after.as_deref(), PAGE);
            let Some((last, _)) = page.last() else {
                return;
            };
            after = Some(last.clone());
            for (row, _) in page {
                // An earlier handler may have rescheduled this one.
                if scope.get(&row).is_none() {
                    continue;
                }
                // It leaves the lane even if it is suspended.
                let key = [self.table, &row[prefix.len()..]].concat();
                let (at_ms, id) = self.parse(&key);
                scope.put_bytes(self.time(id), &at_ms.to_be_bytes());
                scope.delete(row);
                self.fire_or_suspend(scope, key);
                if scope.work() >= work_max {
                    return;
                }
            }
        }
    }
}
