//! Whose the newest vends are, so that a member's list reads only their own.

use std::collections::BTreeMap;
use std::sync::Arc;

use dctrl_proto::v1::{MachineId, MemberId, Vend};

use crate::StateRead;
use crate::core::audience::Whose;
use crate::core::cache::Cached;
use crate::core::page::FILTERED_ROWS_MAX;
use crate::core::tables;
use crate::money::vend_records;

/// As many vends as one page of a list would read.
#[derive(Clone, Default)]
pub(crate) struct RecentVends {
    /// By address index, which grows with each vend.
    pub(super) vends: BTreeMap<u32, Arc<RecentVend>>,
    /// Whether the state has older ones.
    pub(super) has_older: bool,
}

#[derive(PartialEq)]
pub(super) struct RecentVend {
    pub(super) id: String,
    pub(super) machine_id: MachineId,
    pub(super) member_ids: Vec<MemberId>,
}

impl From<Vend> for RecentVend {
    fn from(vend: Vend) -> Self {
        let member_ids = match vend_records::whose(&vend) {
            Whose::Members(ids) => ids,
            _ => Vec::new(),
        };
        Self {
            id: vend.id,
            machine_id: vend.machine_id,
            member_ids,
        }
    }
}

impl RecentVends {
    fn insert(&mut self, address_index: u32, vend: RecentVend) {
        self.vends.insert(address_index, Arc::new(vend));
        if self.vends.len() > FILTERED_ROWS_MAX {
            self.vends.pop_first();
            self.has_older = true;
        }
    }
}

impl Cached for RecentVends {
    const TABLE: &'static [u8] = vend_records::VENDS;

    fn build(state: &dyn StateRead) -> Self {
        let mut index = Self::default();
        for (_, id) in tables::walk(state, vend_records::VENDS_NEWEST).take(FILTERED_ROWS_MAX + 1) {
            let vend = tables::must(vend_records::find(state, &String::from_utf8_lossy(&id)));
            index.insert(vend.address_index, vend.into());
        }
        index
    }

    /// Vends are never deleted. One that is missing belongs to a later state, and readers skip it.
    fn update(index: &mut Arc<Self>, state: &dyn StateRead, key: &[u8]) {
        let Some(vend) = tables::read::<Vend>(state, key) else {
            return;
        };
        let (address_index, vend) = (vend.address_index, RecentVend::from(vend));
        if index.vends.get(&address_index).map(Arc::as_ref) != Some(&vend) {
            Arc::make_mut(index).insert(address_index, vend);
        }
    }
}
