//! The log's few rows about clubs and machines. Every report needs them, so a node keeps their numbers.

use dctrl_proto::v1::BusBody;
use dctrl_proto::v1::bus_body::Event;
use serde::{Deserialize, Serialize};

use super::{LOG, key};
use crate::StateRead;
use crate::core::tables;

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Outline {
    /// The number of the last row that has been looked at.
    last: u64,
    numbers: Vec<u64>,
}

impl Outline {
    /// Looks at up to `most` further rows, and returns how many there were.
    fn extend(&mut self, state: &dyn StateRead, most: usize) -> usize {
        let rows = tables::rows_after(state, LOG.to_vec(), key(self.last));
        let mut count = 0;
        for BusBody { event, .. } in rows.take(most) {
            (self.last, count) = (self.last + 1, count + 1);
            if matches!(event, Some(Event::Club(_) | Event::Machine(_))) {
                self.numbers.push(self.last);
            }
        }
        count
    }
}

/// Reads a part of the log ahead of the first report, and returns whether more may be left.
pub(crate) fn prepare_outline(state: &dyn StateRead) -> bool {
    const STEP_ROWS: usize = 20_000;
    state.cache().is_some_and(|(cache, _)| {
        cache.with(|outline: &mut Outline| outline.extend(state, STEP_ROWS) == STEP_ROWS)
    })
}

/// Those rows up to a height, oldest first.
pub(crate) fn outline(state: &dyn StateRead, height: u64) -> impl Iterator<Item = BusBody> {
    let all = |outline: &mut Outline| {
        outline.extend(state, usize::MAX);
        outline.numbers.clone()
    };
    let mut numbers = match state.cache() {
        Some((cache, _)) => cache.with(all),
        None => all(&mut Outline::default()),
    };
    // A state that is older than the cache lacks the last ones.
    while numbers
        .pop_if(|last| state.get(&key(*last)).is_none())
        .is_some()
    {}
    let rows = tables::read_all(state, numbers.into_iter().map(key));
    rows.take_while(move |row: &BusBody| row.height <= height)
}
