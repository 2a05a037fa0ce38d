//! Visits more rows than one block has room for, a part in each block.
//!
//! A sweep belongs to a deadline queue, whose `fire` calls [`resume`]. A short one ends in the call
//! that starts it, and leaves nothing in the state.

use crate::StateRead;
use crate::core::budget;
use crate::core::deadlines::Queue;
use crate::core::keys::SWEEPS;
use crate::core::scope::Scope;

/// The work after which a sweep pauses: some hundred payments or members.
const STEP_WORK: u64 = 20_000;

/// Rows that are read at once.
const PAGE_ROWS: usize = 64;

/// The key of the row that holds the last key which a sweep has visited.
fn cursor(queue: &Queue, id: &str) -> Vec<u8> {
    [SWEEPS, queue.table, id.as_bytes()].concat()
}

/// Makes the next [`resume`] start from the first row.
pub(crate) fn rewind(scope: &mut Scope<'_>, queue: &Queue, id: &str) {
    let cursor = cursor(queue, id);
    if scope.get(&cursor).is_some() {
        scope.delete(cursor);
    }
}

/// Visits the next rows under these prefixes, in the order of their keys, and returns whether it
/// has reached the end. If not, `queue` fires for `id` in the next block.
pub(crate) fn resume(
    scope: &mut Scope<'_>,
    queue: &Queue,
    id: &str,
    mut prefixes: Vec<Vec<u8>>,
    visit: impl Fn(&mut Scope<'_>, &[u8], &[u8]),
) -> bool {
    let work_max = scope.work() + STEP_WORK;
    let mut last = scope.get(&cursor(queue, id));
    prefixes.sort_unstable();
    for prefix in prefixes {
        loop {
            let page = scope.scan(&prefix, last.as_deref(), PAGE_ROWS);
            let is_last = page.len() < PAGE_ROWS;
            for (key, _) in page {
                if let Some(last) = last.as_ref().filter(|_| scope.work() >= work_max) {
                    scope.put_bytes(cursor(queue, id), last);
                    queue.set(scope, id, Some(scope.time_ms() + 1));
                    return false;
                }
                scope.meter().declare(budget::STEP_COST);
                // An earlier visit may have changed or deleted it.
                if let Some(value) = scope.get(&key) {
                    visit(scope, &key, &value);
                }
                last = Some(key);
            }
            if is_last {
                break;
            }
        }
    }
    rewind(scope, queue, id);
    queue.set(scope, id, None);
    true
}
