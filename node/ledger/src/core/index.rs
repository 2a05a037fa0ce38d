//! Finds rows by something other than their key, without walking their table.
//!
//! A feature declares an [`Index`] or a [`Total`] over one of its tables, and every write to that
//! table keeps it current. Both are rows of the state. A federation that upgrades builds new ones
//! over its next blocks, or in its switch block. Until one is complete, its readers walk the table,
//! and get the same answer.

use std::sync::LazyLock;

use dctrl_proto::protocol_version::NEWEST;
use prost::Message;

use crate::StateRead;
use crate::core::audit::Findings;
use crate::core::keys::{INDEX_PROGRESS, INDEXED, TOTALS, text};
use crate::core::scope::Scope;
use crate::core::{feature, tables};

/// Rows that are read at once while an index is built.
const BUILD_ROWS: usize = 64;

/// The progress marker of a finished build. Any other value is the last key processed.
const COMPLETE: &[u8] = b"";

/// The rows of a table, in named groups.
pub(crate) struct Index {
    /// Used in its keys. It must be unique among indexes and totals, and contain no `/`.
    pub(crate) name: &'static str,
    pub(crate) table: &'static [u8],
    /// The groups that the row with this key and value is in.
    pub(crate) groups: fn(&[u8], &[u8]) -> Vec<String>,
}

/// A sum over the rows of a table.
pub(crate) struct Total {
    /// As [`Index::name`].
    pub(crate) name: &'static str,
    pub(crate) table: &'static [u8],
    /// What the row with this key and value adds.
    pub(crate) amount: fn(&[u8], &[u8]) -> i64,
}

/// What a feature derives from one of its tables.
#[derive(Clone, Copy)]
pub(crate) enum Derived {
    Index(&'static Index),
    Total(&'static Total),
}

fn is_complete(state: &dyn StateRead, name: &str) -> bool {
    state.get(&text(INDEX_PROGRESS, name)).as_deref() == Some(COMPLETE)
}

impl Index {
    /// Whether the index is fully built, so that reading a group needs no table scan.
    pub(crate) fn is_complete(&self, state: &dyn StateRead) -> bool {
        is_complete(state, self.name)
    }

    /// A group's name may be any text, so its length comes first.
    pub(crate) fn prefix(&self, group: &str) -> Vec<u8> {
        text(INDEXED, &format!("{}/{}/{group}/", self.name, group.len()))
    }

    fn entries(&self, key: &[u8], value: Option<&[u8]>) -> Vec<Vec<u8>> {
        let groups = value.map_or_else(Vec::new, |value| (self.groups)(key, value));
        let entry = |group: &String| [&self.prefix(group), &key[self.table.len()..]].concat();
        groups.iter().map(entry).collect()
    }

    /// The rows of a group, in the order of their keys.
    pub(crate) fn rows<M: Message + Default>(&self, state: &dyn StateRead, group: &str) -> Vec<M> {
        self.first(state, group, usize::MAX)
    }

    /// Whether a group has any rows.
    pub(crate) fn has(&self, state: &dyn StateRead, group: &str) -> bool {
        !self.first::<()>(state, group, 1).is_empty()
    }

    /// The first `count` rows of a group.
    pub(crate) fn first<M: Message + Default>(
        &self,
        state: &dyn StateRead,
        group: &str,
        count: usize,
    ) -> Vec<M> {
        if !self.is_complete(state) {
            let is_in = |(key, value): &(Vec<u8>, Vec<u8>)| {
                (self.groups)(key, value).iter().any(|one| one == group)
            };
            let rows = tables::walk(state, self.table).filter(is_in).take(count);
            return rows
                .map(|(key, value)| tables::decode(&key, &value))
                .collect();
        }
        let prefix = self.prefix(group);
        let row = |(entry, _): (Vec<u8>, Vec<u8>)| {
            let key = [self.table, &entry[prefix.len()..]].concat();
            tables::read_listed(state, &key).expect("an indexed row is there")
        };
        tables::walk(state, &prefix).take(count).map(row).collect()
    }

    /// The first row of each group. Only for an index with few groups, and one group for each row.
    pub(crate) fn samples<M: Message + Default>(&self, state: &dyn StateRead) -> Vec<M> {
        if !self.is_complete(state) {
            let mut seen = std::collections::BTreeSet::new();
            let rows = tables::walk(state, self.table).filter(|(key, value)| {
                (self.groups)(key, value)
                    .into_iter()
                    .any(|group| seen.insert(group))
            });
            return rows
                .map(|(key, value)| tables::decode(&key, &value))
                .collect();
        }
        let (all, mut samples, mut after) =
            (text(INDEXED, &format!("{}/", self.name)), Vec::new(), None);
        while let Some((entry, _)) = state.scan(&all, after.as_deref(), 1).pop() {
            let rest = String::from_utf8_lossy(&entry[all.len()..]);
            let (length, rest) = rest.split_once('/').expect("a group's length comes first");
            let group = &rest[..length.parse().expect("a group's length is a number")];
            let prefix = self.prefix(group);
            let key = [self.table, &entry[prefix.len()..]].concat();
            samples.extend(tables::read_listed(state, &key));
            after = Some([prefix, vec![u8::MAX]].concat());
        }
        samples
    }
}

impl Total {
    pub(crate) fn sum(&self, state: &dyn StateRead) -> i64 {
        if is_complete(state, self.name) {
            self.stored(state)
        } else {
            self.computed(state)
        }
    }

    fn stored(&self, state: &dyn StateRead) -> i64 {
        tables::read(state, &text(TOTALS, self.name)).unwrap_or(0)
    }

    fn computed(&self, state: &dyn StateRead) -> i64 {
        let rows = tables::walk(state, self.table);
        rows.map(|(key, value)| (self.amount)(&key, &value)).sum()
    }
}

impl Derived {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Index(index) => index.name,
            Self::Total(total) => total.name,
        }
    }

    fn table(self) -> &'static [u8] {
        match self {
            Self::Index(index) => index.table,
            Self::Total(total) => total.table,
        }
    }

    fn update(self, scope: &mut Scope<'_>, key: &[u8], before: Option<&[u8]>, now: Option<&[u8]>) {
        match self {
            Self::Index(index) => {
                let (before, now) = (index.entries(key, before), index.entries(key, now));
                for gone in before.iter().filter(|entry| !now.contains(entry)) {
                    scope.delete(gone.clone());
                }
                for new in now.iter().filter(|entry| !before.contains(entry)) {
                    scope.put_bytes(new.clone(), &[]);
                }
            }
            Self::Total(total) => {
                let amount = |value: Option<&[u8]>| value.map_or(0, |it| (total.amount)(key, it));
                let change = amount(now) - amount(before);
                if change != 0 {
                    scope.put(text(TOTALS, total.name), &(total.stored(scope) + change));
                }
            }
        }
    }
}

pub(crate) fn of(protocol_version: u32) -> impl Iterator<Item = Derived> {
    feature::of(protocol_version)
        .flat_map(|feature| feature.derived)
        .copied()
}

/// Updates the indexes and totals for a row that is about to be written or deleted.
pub(crate) fn follow(scope: &mut Scope<'_>, key: &[u8], value: Option<&[u8]>) {
    static BY_VERSION: LazyLock<Vec<Vec<Derived>>> =
        LazyLock::new(|| (0..=NEWEST).map(|it| of(it).collect()).collect());
    let indexes = &BY_VERSION[scope.protocol_version().min(NEWEST) as usize];
    for derived in indexes.iter().filter(|one| key.starts_with(one.table())) {
        // Skip rows that the build has not reached yet. It will index them later.
        let progress = scope.get(&text(INDEX_PROGRESS, derived.name()));
        if progress.is_some_and(|last| last == COMPLETE || key <= last.as_slice()) {
            let before = scope.get(key);
            if before.as_deref() != value {
                derived.update(scope, key, before.as_deref(), value);
            }
        }
    }
}

/// Adds existing rows to unfinished indexes, until this block's budget runs out.
pub(crate) fn build(scope: &mut Scope<'_>) {
    let work_max = scope.migration_work_max();
    for derived in of(scope.protocol_version()) {
        let progress = text(INDEX_PROGRESS, derived.name());
        let mut last = scope.get(&progress);
        while last.as_deref() != Some(COMPLETE) {
            if scope.work() >= work_max {
                return;
            }
            let rows = scope.scan(derived.table(), last.as_deref(), BUILD_ROWS);
            for (key, value) in &rows {
                derived.update(scope, key, None, Some(value));
            }
            let reached = (rows.get(BUILD_ROWS - 1)).map_or(COMPLETE, |(key, _)| key);
            scope.put_bytes(progress.clone(), reached);
            last = Some(reached.to_vec());
        }
    }
}

/// Checks that each complete index and total matches its table.
pub(crate) fn audit(state: &dyn StateRead, found: &mut Findings) {
    for derived in of(NEWEST).filter(|one| is_complete(state, one.name())) {
        let holds = match derived {
            Derived::Total(total) => total.stored(state) == total.computed(state),
            Derived::Index(index) => {
                let rows = tables::walk(state, index.table);
                let right: std::collections::BTreeSet<Vec<u8>> = rows
                    .flat_map(|(key, value)| index.entries(&key, Some(&value)))
                    .collect();
                let prefix = text(INDEXED, &format!("{}/", index.name));
                tables::walk(state, &prefix).map(|(key, _)| key).eq(right)
            }
        };
        found.expect(holds, || {
            format!("The index {} does not match its table.", derived.name())
        });
    }
}
