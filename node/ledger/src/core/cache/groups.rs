//! Indexes that group the rows of a table by one of their fields.

use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;
use std::sync::Arc;

use prost::Message;

use super::Cached;
use crate::StateRead;
use crate::core::tables;

/// A record whose key is its table and its id.
pub(crate) trait Grouped: Message + Default + Clone + 'static {
    const TABLE: &'static [u8];

    fn group(self) -> String;
}

#[derive(Clone, Default)]
pub(crate) struct Groups<R> {
    group_by_id: BTreeMap<String, String>,
    ids_by_group: BTreeMap<String, BTreeSet<String>>,
    record: PhantomData<R>,
}

impl<R: Grouped> Groups<R> {
    pub(crate) fn contains(&self, id: &str) -> bool {
        self.group_by_id.contains_key(id)
    }

    /// The ids in a group, ascending.
    pub(crate) fn ids<'i>(&'i self, group: &str) -> impl Iterator<Item = &'i String> + use<'i, R> {
        self.ids_by_group.get(group).into_iter().flatten()
    }

    pub(crate) fn groups(&self) -> impl Iterator<Item = &String> {
        self.ids_by_group.keys()
    }

    fn id(key: &[u8]) -> String {
        String::from_utf8_lossy(&key[R::TABLE.len()..]).into_owned()
    }

    fn set(&mut self, id: String, group: Option<String>) {
        if let Some(before) = self.group_by_id.remove(&id)
            && let Some(ids) = self.ids_by_group.get_mut(&before)
        {
            ids.remove(&id);
            if ids.is_empty() {
                self.ids_by_group.remove(&before);
            }
        }
        if let Some(group) = group {
            self.group_by_id.insert(id.clone(), group.clone());
            self.ids_by_group.entry(group).or_default().insert(id);
        }
    }
}

impl<R: Grouped> Cached for Groups<R> {
    const TABLE: &'static [u8] = R::TABLE;

    fn build(state: &dyn StateRead) -> Self {
        let mut index = Self::default();
        for (key, value) in tables::walk(state, R::TABLE) {
            let row: R = tables::decode(&key, &value);
            index.set(Self::id(&key), Some(row.group()));
        }
        index
    }

    fn update(index: &mut Arc<Self>, state: &dyn StateRead, key: &[u8]) {
        let (id, group) = (Self::id(key), tables::read(state, key).map(R::group));
        // Most changes are heartbeats, for which an index that is in use need not be copied.
        if index.group_by_id.get(&id) != group.as_ref() {
            Arc::make_mut(index).set(id, group);
        }
    }
}
