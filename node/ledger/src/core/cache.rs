//! What a node keeps in memory so that a read does not have to walk a whole table.
//!
//! Pages ask which sites lie below a site, which machines stand at one, and what a member has
//! bought. That has to be fast under every protocol version, but the [indexes](super::index) in the
//! state exist only from version 2 on. So the store tells a [`Cache`] which keys each commit
//! changes, and a [`Cached`] index reads only those rows again when it is used. It is built by one
//! walk on first use, and again if it has missed changes.
//!
//! Only queries use this. `apply` never does, so nothing here can affect a digest.

mod changes;
mod groups;

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use crate::vends::recent::RecentVends;
use crate::{ChangeSet, StateRead, clubs, doors, machines, persons, sites, vends};
use changes::Changes;
pub(crate) use groups::{Doors, MachinesBySite, SitesByParent};

/// The tables whose changes are noted.
const WATCHED: [&[u8]; 7] = [
    sites::keys::SITES,
    sites::keys::MEMBERSHIPS,
    machines::keys::MACHINES,
    doors::DOORS,
    vends::keys::VENDS,
    persons::PERSONS,
    clubs::MEMBERSHIPS,
];

/// The indexes over one node's state, and the recent changes that keep them up to date.
#[derive(Default)]
pub struct Cache {
    changes: Mutex<Changes>,
    sites: Slot<SitesByParent>,
    machines: Slot<MachinesBySite>,
    doors: Slot<Doors>,
    pub(crate) vends: Slot<RecentVends>,
}

/// An index, with the height of the state that it describes.
pub(crate) type Slot<I> = Mutex<Option<(u64, Arc<I>)>>;

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Cache {
    /// The keys among these changes that [`Cache::note`] needs.
    pub fn watched(changes: &ChangeSet) -> impl Iterator<Item = Vec<u8>> {
        WATCHED.into_iter().flat_map(|table| {
            let keys = changes.range(table.to_vec()..).map(|(key, _)| key);
            keys.take_while(move |key| key.starts_with(table)).cloned()
        })
    }

    /// Notes the keys that change between the heights `from` and `to`. Call it before anybody can
    /// read the state at `to`.
    pub fn note(&self, from: u64, to: u64, keys: Vec<Vec<u8>>) {
        if from < to {
            lock(&self.changes).note(from, to, keys);
        } else if !keys.is_empty() {
            // The genesis changes the state without a new height.
            *lock(&self.sites) = None;
            *lock(&self.machines) = None;
            *lock(&self.doors) = None;
            *lock(&self.vends) = None;
        }
    }

    /// The keys of a watched table whose rows may differ between two heights, if that is known.
    pub(crate) fn changed(&self, table: &[u8], one: u64, other: u64) -> Option<Vec<Vec<u8>>> {
        debug_assert!(WATCHED.contains(&table));
        lock(&self.changes).between(table, one.min(other), one.max(other))
    }
}

/// Something that is derived from one watched table.
pub(crate) trait Cached: Clone {
    const TABLE: &'static [u8];

    fn slot(cache: &Cache) -> &Slot<Self>;

    fn build(state: &dyn StateRead) -> Self;

    /// Takes in the row at `key`, which may be unchanged or gone.
    fn update(index: &mut Arc<Self>, state: &dyn StateRead, key: &[u8]);

    /// The index for this state. Without a cache, it is built for this one use.
    fn of(state: &dyn StateRead) -> Arc<Self> {
        let Some((cache, height)) = state.cache() else {
            return Arc::new(Self::build(state));
        };
        let mut slot = lock(Self::slot(cache));
        let updated = slot.take().and_then(|(before, mut index)| {
            for key in cache.changed(Self::TABLE, before, height)? {
                Self::update(&mut index, state, &key);
            }
            Some(index)
        });
        let index = updated.unwrap_or_else(|| Arc::new(Self::build(state)));
        *slot = Some((height, Arc::clone(&index)));
        index
    }
}
