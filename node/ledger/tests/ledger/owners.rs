//! A member's copy of their data is the same with a node's index of owners as without, and much cheaper.

use std::collections::BTreeSet;

use dctrl_ledger::personal::owners::{self, Owned, OwnerIndex};
use dctrl_ledger::personal::personal_data;
use dctrl_ledger::{Cache, StateRead, audience::Reader, query};
use dctrl_proto::v1::PersonalData;

use crate::common::{Federation, cached::Cached};

struct Index(BTreeSet<Owned>);

impl OwnerIndex for Index {
    fn keys(&self, owner: &[u8]) -> Vec<Vec<u8>> {
        let own = self.0.iter().filter(|it| it.owner == owner);
        own.map(|it| it.key.clone()).collect()
    }
}

impl Federation {
    /// Checks everybody's copy, and returns one member's with the rows that it has read: with the index,
    /// and without.
    pub(crate) fn indexed_data(&self, member_id: &str) -> (PersonalData, [usize; 2]) {
        // An empty state cannot say who owns a sale today, so each event has to speak for itself.
        let (then, state) = (dctrl_ledger::MemoryState::default(), &self.state);
        let events = self.emitted.iter().filter_map(|it| it.event.as_ref());
        let rows = owners::APPENDED.map(|table| state.scan(table, None, usize::MAX));
        let of_rows = rows
            .iter()
            .flatten()
            .flat_map(|(key, row)| owners::of_row(key, row));
        let index = Index(
            events
                .flat_map(|it| owners::of_event(&then, it))
                .chain(of_rows)
                .collect(),
        );
        let read = |id: &str, index: Option<&dyn OwnerIndex>| {
            let cache = Cache::default();
            let counted = Cached::new(state, &cache);
            let data = personal_data(&counted, index, &Reader::Officer, &id.into(), false);
            (data.unwrap(), counted.rows.get())
        };
        for member in query::members(state, &Reader::Officer, 100, "").rows {
            assert_eq!(read(&member.id, Some(&index)).0, read(&member.id, None).0);
        }
        let (data, indexed) = read(member_id, Some(&index));
        (data, [indexed, read(member_id, None).1])
    }
}
