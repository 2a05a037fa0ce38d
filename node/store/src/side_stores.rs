//! The stores of a node's side chains, which lie in one folder within its data folder.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use crate::{Options, Store, StoreError};

/// The stores by name. Each is opened once, since a store has one owner at a time. Clones share them.
#[derive(Clone)]
pub struct SideStores {
    folder: PathBuf,
    open: Arc<Mutex<BTreeMap<String, Store>>>,
}

impl SideStores {
    /// Their folder's name in the data folder.
    pub const FOLDER: &str = "chains";

    /// The stores in this data folder. Nothing is opened yet.
    #[must_use]
    pub fn new(data: &Path) -> Self {
        Self {
            folder: data.join(Self::FOLDER),
            open: Arc::default(),
        }
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<String, Store>> {
        self.open.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The names of those that exist.
    #[must_use]
    pub fn names(&self) -> Vec<String> {
        let entries = fs::read_dir(&self.folder).into_iter().flatten().flatten();
        entries
            .filter_map(|it| it.file_name().into_string().ok())
            .collect()
    }

    /// The store with this name, which is created if there is none.
    ///
    /// # Errors
    /// If it cannot be opened.
    pub fn get(&self, name: &str) -> Result<Store, StoreError> {
        let mut open = self.lock();
        if let Some(store) = open.get(name) {
            return Ok(store.clone());
        }
        let store = Store::open(&self.folder.join(name), &Options::default())?;
        open.insert(name.to_owned(), store.clone());
        Ok(store)
    }

    /// Closes a store once nobody uses it, so that it is opened anew after a failure.
    pub fn close(&self, name: &str) {
        self.lock().remove(name);
    }

    /// Deletes a store.
    ///
    /// # Errors
    /// If its files cannot be removed.
    pub fn remove(&self, name: &str) -> std::io::Result<()> {
        let mut open = self.lock();
        open.remove(name);
        fs::remove_dir_all(self.folder.join(name))
    }
}
