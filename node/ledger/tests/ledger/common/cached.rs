//! A state as a node's store shows it: with the node's cache.

use std::cell::Cell;

use dctrl_ledger::{Cache, StateRead, query};

pub(crate) struct Cached<'s> {
    state: &'s dyn StateRead,
    cache: &'s Cache,
    /// How many rows were read.
    pub(crate) rows: Cell<usize>,
    /// How many of them were invoices that were looked up one by one.
    pub(crate) invoices: Cell<usize>,
}

impl<'s> Cached<'s> {
    pub(crate) fn new(state: &'s dyn StateRead, cache: &'s Cache) -> Self {
        Self {
            state,
            cache,
            rows: Cell::new(0),
            invoices: Cell::new(0),
        }
    }
}

impl StateRead for Cached<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.rows.update(|rows| rows + 1);
        self.invoices
            .update(|count| count + usize::from(key.starts_with(b"dues/")));
        self.state.get(key)
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        let found = self.state.scan(prefix, after, limit);
        self.rows.update(|rows| rows + found.len());
        found
    }

    fn cache(&self) -> Option<(&Cache, u64)> {
        Some((self.cache, query::meta(self.state).height))
    }
}
