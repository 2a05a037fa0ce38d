//! Checks that the rows of the state are consistent with each other.
//!
//! [`block`] has the features check what a block changed. A failure stops the process and discards
//! the block. [`full`] recomputes everything, for tests and on-demand audits.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;

use dctrl_proto::v1::SignedSats;
use prost::Message;

use crate::StateRead;
use crate::core::scope::Scope;
use crate::core::{digest, feature, index, tables, tree};

/// Sums across features that must come to 0, such as bitcoin received minus bitcoin booked.
#[derive(Default)]
pub(crate) struct Sums(BTreeMap<&'static str, SignedSats>);

impl Sums {
    pub(crate) fn add(&mut self, what: &'static str, amount: SignedSats) {
        *self.0.entry(what).or_default() += amount;
    }

    fn problems(&self) -> impl Iterator<Item = String> + '_ {
        let wrong = self.0.iter().filter(|(_, sum)| **sum != SignedSats::ZERO);
        wrong.map(|(what, sum)| format!("The sum of {what} is {sum}, not 0."))
    }
}

/// A row that a block has changed.
pub(crate) struct ChangedRow<'c> {
    scope: &'c Scope<'c>,
    pub(crate) key: &'c [u8],
    value: Option<&'c [u8]>,
}

impl ChangedRow<'_> {
    pub(crate) fn is_of(&self, table: &[u8]) -> bool {
        self.key.starts_with(table)
    }

    /// The state after the block.
    pub(crate) fn state(&self) -> &dyn StateRead {
        self.scope
    }

    /// The row after the block, or `None` if it was deleted.
    pub(crate) fn now<M: Message + Default>(&self) -> Option<M> {
        self.value.map(|value| tables::decode(self.key, value))
    }

    /// The row before the block.
    pub(crate) fn before<M: Message + Default>(&self) -> Option<M> {
        tables::read(self.scope.overlay().base(), self.key)
    }
}

/// Audits what the block has touched.
///
/// # Panics
/// When something does not add up.
pub(crate) fn block(scope: &Scope<'_>) {
    let mut sums = Sums::default();
    let checks = Vec::from_iter(feature::all().filter_map(|feature| feature.check_invariants));
    for (key, value) in scope.overlay().changes() {
        let change = ChangedRow {
            scope,
            key,
            value: value.as_deref(),
        };
        for check in &checks {
            check(&change, &mut sums);
        }
    }
    let problems: Vec<String> = sums.problems().collect();
    assert!(problems.is_empty(), "the block is wrong: {problems:?}");
}

/// What the audit found wrong, one sentence each.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the audit found {} problems: {}", .problems.len(), .problems.join(" "))]
pub struct AuditFailure {
    /// The problems. There is always at least one.
    pub problems: Vec<String>,
}

/// The problems found so far.
#[derive(Default)]
pub(crate) struct Findings {
    problems: Vec<String>,
    pub(crate) sums: Sums,
}

impl Findings {
    pub(crate) fn expect(&mut self, holds: bool, problem: impl FnOnce() -> String) {
        if !holds {
            self.problems.push(problem());
        }
    }
}

/// Audits every row of the state.
///
/// # Errors
/// Every inconsistency that was found.
pub fn full(state: &dyn StateRead) -> Result<(), AuditFailure> {
    let mut found = Findings::default();
    for feature in feature::all() {
        (feature.audit)(state, &mut found);
    }
    every_row_has_a_home(state, &mut found);
    tree::audit(state, &mut found);
    index::audit(state, &mut found);
    found.expect(digest::kept(state) == digest::from_scratch(state), || {
        "The state digest does not cover the state.".to_owned()
    });
    let Findings { mut problems, sums } = found;
    problems.extend(sums.problems());
    if problems.is_empty() {
        Ok(())
    } else {
        Err(AuditFailure { problems })
    }
}

fn every_row_has_a_home(state: &dyn StateRead, found: &mut Findings) {
    static KNOWN: OnceLock<Vec<&[u8]>> = OnceLock::new();
    let known = KNOWN.get_or_init(|| Vec::from_iter(BTreeSet::from_iter(feature::tables())));
    for (key, _) in tables::walk(state, b"") {
        // A key nearly always belongs to the last table prefix that sorts before it.
        let table = known[..known.partition_point(|table| **table <= *key)].last();
        let mut candidates = table.into_iter().chain(known);
        found.expect(candidates.any(|table| key.starts_with(table)), || {
            format!("No feature has the table of {}.", key.escape_ascii())
        });
    }
}
