//! Results that must agree: f+1 equal ones count, since one of them is an honest node's.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::v1::{Errand, ExecutorFaultKind, ExecutorResult, ExecutorValue};

use super::blame;
use crate::StateRead;
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::nodes;

pub(super) const JOBS: &[u8] = b"errand/";

/// How a turn stands.
pub(crate) enum Tally {
    Open,
    /// The result that has just come is the one that counts.
    Agreed,
    /// None can count any more; these keys differ.
    Split(Vec<String>),
}

/// The results of one turn of a job.
pub(crate) struct Turn<'e> {
    name: &'e str,
    row: Errand,
}

/// The keys in which some of them differ.
fn differing(results: &[&ExecutorResult]) -> Vec<String> {
    let values = results.iter().flat_map(|one| &one.values);
    let odd = values.filter(|value| results.iter().any(|one| !one.values.contains(value)));
    Vec::from_iter(odd.map(|value| value.key.clone()).collect::<BTreeSet<_>>())
}

fn result(node: &str, values: BTreeMap<String, String>) -> ExecutorResult {
    ExecutorResult {
        node: node.to_owned(),
        values: values
            .into_iter()
            .map(|(key, value)| ExecutorValue { key, value })
            .collect(),
    }
}

impl<'e> Turn<'e> {
    pub(crate) fn of(state: &dyn StateRead, name: &'e str, turn: u64) -> Self {
        let kept = tables::read(state, &text(JOBS, name)).filter(|one: &Errand| one.turn == turn);
        Self {
            name,
            row: Errand {
                turn,
                ..kept.unwrap_or_default()
            },
        }
    }

    pub(crate) fn has(&self, node: &str) -> bool {
        self.row.results.iter().any(|one| one.node == node)
    }

    /// Whether it is over without this node.
    pub(crate) fn has_missed(&self, node: &str) -> bool {
        self.row.over && !self.has(node)
    }

    /// Takes a node's result. A second one ends the turn: the caller allows that when all have had
    /// their time.
    pub(crate) fn vote(
        mut self,
        scope: &mut Scope<'_>,
        node: &str,
        values: BTreeMap<String, String>,
    ) -> Tally {
        let (own, is_second) = (result(node, values), self.has(node));
        let present: BTreeSet<String> = nodes::names(scope).into_values().collect();
        self.row.results.retain(|one| present.contains(&one.node));
        if !is_second {
            self.row.results.push(own.clone());
        }
        let equal = self
            .row
            .results
            .iter()
            .filter(|one| one.values == own.values);
        let tally = if !is_second && equal.count() >= scope.federation().one_honest() {
            self.row
                .results
                .iter()
                .for_each(|one| self.compare(scope, &own, one));
            self.row.agreed = Some(own);
            Tally::Agreed
        } else if is_second || self.row.results.len() == present.len() {
            Tally::Split(differing(&Vec::from_iter(&self.row.results)))
        } else {
            Tally::Open
        };
        self.row.over = !matches!(tally, Tally::Open);
        scope.put(text(JOBS, self.name), &self.row);
        tally
    }

    /// Counts a result that changes nothing any more.
    pub(crate) fn late(
        mut self,
        scope: &mut Scope<'_>,
        node: &str,
        values: BTreeMap<String, String>,
    ) {
        let own = result(node, values);
        blame(scope, node, self.name, ExecutorFaultKind::Late, Vec::new());
        if let Some(agreed) = &self.row.agreed {
            self.compare(scope, agreed, &own);
        }
        self.row.results.push(own);
        scope.put(text(JOBS, self.name), &self.row);
    }

    fn compare(&self, scope: &mut Scope<'_>, agreed: &ExecutorResult, other: &ExecutorResult) {
        let keys = differing(&[agreed, other]);
        if !keys.is_empty() {
            blame(
                scope,
                &other.node,
                self.name,
                ExecutorFaultKind::Differed,
                keys,
            );
        }
    }
}

/// The job is gone for good.
pub(crate) fn forget(scope: &mut Scope<'_>, name: &str) {
    scope.delete(text(JOBS, name));
}
