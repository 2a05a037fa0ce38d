//! What a node keeps in memory so that a read does not have to walk a whole table.
//!
//! Pages ask which sites lie below a site, which machines stand at one, and what a member has
//! bought. An [index](super::index) in the state would be part of the protocol, and add to the
//! cost of actions. So the store tells a [`Cache`] which keys each commit
//! changes, and a [`Cached`] index reads only those rows again when it is used. It is built by one
//! walk on first use, and again if it has missed changes.
//!
//! Only queries use this. `apply` never does, so nothing here can affect a digest.

mod changes;
mod groups;

use std::any::{Any, TypeId};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use crate::core::feature;
use crate::{ChangeSet, StateRead};
use changes::Changes;

pub(crate) use groups::{Grouped, Groups};

/// The tables whose changes are noted.
fn watched() -> impl Iterator<Item = &'static [u8]> {
    feature::all().flat_map(|feature| feature.watched).copied()
}

/// The indexes over one node's state, and the recent changes that keep them up to date.
pub struct Cache {
    changes: Mutex<Changes>,
    /// By watched table, of which each has at most one index.
    slots: BTreeMap<&'static [u8], Slot>,
    /// What features keep apart from indexes, by its type.
    others: Mutex<BTreeMap<TypeId, Arc<dyn Any + Send + Sync>>>,
}

/// An index, with the height of the state that it describes.
type Slot = Mutex<Option<(u64, Arc<dyn Any + Send + Sync>)>>;

impl Default for Cache {
    fn default() -> Self {
        Self {
            changes: Mutex::default(),
            others: Mutex::default(),
            slots: watched().map(|table| (table, Slot::default())).collect(),
        }
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Cache {
    /// The keys among these changes that [`Cache::note`] needs.
    pub fn watched(changes: &ChangeSet) -> impl Iterator<Item = Vec<u8>> {
        watched().flat_map(|table| {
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
            for slot in self.slots.values() {
                *lock(slot) = None;
            }
        }
    }

    /// Works on the one value of this type, which each type has a lock of its own for.
    pub(crate) fn with<T: Default + Send + 'static, R>(&self, work: impl FnOnce(&mut T) -> R) -> R {
        let new = || Arc::new(Mutex::new(T::default())) as Arc<dyn Any + Send + Sync>;
        let value = Arc::clone(
            lock(&self.others)
                .entry(TypeId::of::<T>())
                .or_insert_with(new),
        );
        work(&mut lock(
            value.downcast_ref().expect("a value has its type"),
        ))
    }

    /// The keys of a watched table whose rows may differ between two heights, if that is known.
    pub(crate) fn changed(&self, table: &[u8], one: u64, other: u64) -> Option<Vec<Vec<u8>>> {
        development_assert!(self.slots.contains_key(table));
        lock(&self.changes).between(table, one.min(other), one.max(other))
    }
}

/// Something that is derived from one watched table.
pub(crate) trait Cached: Clone + Send + Sync + 'static {
    const TABLE: &'static [u8];

    fn build(state: &dyn StateRead) -> Self;

    /// Takes in the row at `key`, which may be unchanged or gone.
    fn update(index: &mut Arc<Self>, state: &dyn StateRead, key: &[u8]);

    /// The index for this state. Without a cache, it is built for this one use.
    fn of(state: &dyn StateRead) -> Arc<Self> {
        let Some((cache, height)) = state.cache() else {
            return Arc::new(Self::build(state));
        };
        let mut slot = lock(&cache.slots[Self::TABLE]);
        let updated = slot.take().and_then(|(before, index)| {
            let mut index = index.downcast().expect("a table has one index");
            for key in cache.changed(Self::TABLE, before, height)? {
                Self::update(&mut index, state, &key);
            }
            Some(index)
        });
        let index = updated.unwrap_or_else(|| Arc::new(Self::build(state)));
        *slot = Some((height, index.clone()));
        index
    }
}
