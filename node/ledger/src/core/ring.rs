//! The last rows of a log for each of many, newest first.

use prost::Message;

use crate::StateRead;
use crate::core::scope::Scope;
use crate::core::tables;

pub(crate) struct Ring {
    pub(crate) table: &'static [u8],
    pub(crate) rows_max: u64,
}

impl Ring {
    fn of(&self, id: &str) -> Vec<u8> {
        [self.table, id.as_bytes(), b"/"].concat()
    }

    pub(crate) fn key(&self, id: &str, number: u64) -> Vec<u8> {
        [self.of(id), (!number).to_be_bytes().to_vec()].concat()
    }

    /// The number that the next row gets, from 1.
    pub(crate) fn next(&self, state: &dyn StateRead, id: &str) -> u64 {
        let newest = state.scan(&self.of(id), None, 1);
        newest
            .first()
            .and_then(|(key, _)| key.last_chunk())
            .map_or(1, |end| !u64::from_be_bytes(*end) + 1)
    }

    pub(crate) fn add(&self, scope: &mut Scope<'_>, id: &str, row: &impl Message) {
        let number = self.next(scope, id);
        scope.put(self.key(id, number), row);
        if number > self.rows_max {
            scope.delete(self.key(id, number - self.rows_max));
        }
    }

    pub(crate) fn newest<M: Message + Default>(
        &self,
        state: &dyn StateRead,
        id: &str,
        count: usize,
    ) -> Vec<M> {
        tables::rows(state, &self.of(id)).take(count).collect()
    }
}
