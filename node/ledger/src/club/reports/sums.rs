//! What a node adds up ahead of its reports, and saves so that it has it after a restart.
//!
//! The sums have ids, amounts and the numbers of rows, but nothing that an erasure removes.

use serde::{Serialize, de::DeserializeOwned};

use super::log::{self, Outline};
use super::opening::Kept;
use super::running::Incomes;
use crate::{Cache, StateRead};

/// Does one step of adding up. Returns whether more steps remain.
pub fn prepare_reports(state: &dyn StateRead) -> bool {
    state.cache().is_some_and(|(cache, _)| {
        log::prepare_outline(state)
            || cache.with(|kept: &mut Kept| kept.prepare(state))
            || cache.with(|incomes: &mut Incomes| incomes.prepare(state))
    })
}

/// The sums so far. They come in parts, because the largest changes only once a month.
#[must_use]
pub fn saved_sums(state: &dyn StateRead) -> Vec<Vec<u8>> {
    fn save<T: Serialize + Default + Send + 'static>(cache: &Cache) -> Vec<u8> {
        cache.with(|part: &mut T| postcard::to_allocvec(part).unwrap_or_default())
    }
    let parts = [save::<Outline>, save::<Kept>, save::<Incomes>];
    (state.cache()).map_or_else(Vec::new, |(cache, _)| parts.map(|save| save(cache)).into())
}

/// Takes back what [`saved_sums`] of this program has given for an earlier state of the same history.
pub fn restore_sums(state: &dyn StateRead, saved: &[Vec<u8>]) {
    fn restore<T: DeserializeOwned + Default + Send + 'static>(cache: &Cache, bytes: &[u8]) {
        cache.with(|part: &mut T| *part = postcard::from_bytes(bytes).unwrap_or_default());
    }
    if let (Some((cache, _)), [outline, kept, incomes]) = (state.cache(), saved) {
        restore::<Outline>(cache, outline);
        restore::<Kept>(cache, kept);
        restore::<Incomes>(cache, incomes);
    }
}
