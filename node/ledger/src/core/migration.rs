//! Brings the rows of an older protocol version up to date, a part in each block.
//!
//! Migrations run one after another, in the order of the features, in the blocks after an
//! upgrade or all at once in a [switch block](super::switch). A new federation has none to do.

use crate::StateRead;
use crate::core::keys::{MIGRATIONS, text};
use crate::core::scope::{Scope, View};

/// Rows that are read at once.
const PAGE_ROWS: usize = 64;
/// The progress marker of a finished migration. Any other value is the last key visited.
const DONE: &[u8] = b"";

/// One pass over a table.
pub(crate) struct Migration {
    /// A unique name, used in the key that stores its progress.
    pub(crate) name: &'static str,
    pub(crate) table: &'static [u8],
    /// Takes the key and the value of each row.
    pub(crate) visit: fn(&mut Scope<'_>, &[u8], &[u8]),
}

impl Migration {
    fn progress(&self, state: &dyn StateRead) -> Option<Vec<u8>> {
        state.get(&text(MIGRATIONS, self.name))
    }

    pub(crate) fn is_done(&self, state: &dyn StateRead) -> bool {
        self.progress(state).as_deref() == Some(DONE)
    }

    /// Whether migrations have started, and this one has not finished.
    pub(crate) fn is_pending(&self, state: &dyn StateRead) -> bool {
        !self.is_done(state) && !state.scan(MIGRATIONS, None, 1).is_empty()
    }

    /// Visits up to `count` more rows, and stops early once the block's work has reached `work_max`.
    pub(crate) fn visit_next(&self, scope: &mut Scope<'_>, count: usize, work_max: u64) {
        let rows = scope.scan(self.table, self.progress(scope).as_deref(), count);
        let mut reached = rows.get(count - 1).map_or(DONE, |(key, _)| key);
        for (key, value) in &rows {
            (self.visit)(scope, key, value);
            if scope.work() >= work_max {
                reached = key;
                break;
            }
        }
        scope.put_bytes(text(MIGRATIONS, self.name), reached);
    }
}

fn all(view: &View<'_>) -> impl Iterator<Item = &'static Migration> + use<> {
    view.features()
        .flat_map(|feature| feature.migrations)
        .copied()
}

/// Whether migrations have started and are not all finished.
fn are_running(view: &View<'_>) -> bool {
    all(view)
        .last()
        .is_some_and(|last| last.is_pending(view.state))
}

/// Whether migrations ask for the next block. Those of a new version do so only after its first
/// block, because the block that agrees on the upgrade runs under the old one.
pub(crate) fn need_a_block(scope: &Scope<'_>) -> bool {
    let mut view = scope.view();
    are_running(&view) && {
        view.protocol_version = super::protocol_version::at(scope.overlay(), scope.height());
        view.state = scope.overlay();
        are_running(&view)
    }
}

/// Marks all as done, for a genesis.
pub(crate) fn skip_all(scope: &mut Scope<'_>) {
    for migration in all(&scope.view()) {
        scope.put_bytes(text(MIGRATIONS, migration.name), DONE);
    }
}

/// Continues the migrations until this block's budget runs out.
pub(crate) fn advance(scope: &mut Scope<'_>) {
    if all(&scope.view())
        .last()
        .is_none_or(|last| last.is_done(scope))
    {
        return;
    }
    let work_max = scope.migration_work_max();
    for migration in all(&scope.view()) {
        while !migration.is_done(scope) {
            if scope.work() >= work_max {
                return;
            }
            migration.visit_next(scope, PAGE_ROWS, work_max);
        }
    }
}
