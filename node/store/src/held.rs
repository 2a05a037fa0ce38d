//! Freezes a copy of the store for a backup, while writes continue.
//!
//! The held folder is the store at one moment. It consists mostly of hard links to files that do
//! not change any more, so commits wait only while what is in memory is written, and while the
//! journal's last segment is copied.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;

use rocksdb::checkpoint::Checkpoint;

use crate::columns::JOURNAL;
use crate::error::{StoreError, read_error};
use crate::side_stores::SideStores;
use crate::store::Store;

/// In the store's folder.
pub(crate) const FOLDER: &str = "held";

/// The store as it was, until this is dropped.
pub struct Held {
    store: Store,
    height: u64,
    /// The stores whose copies lie within this one's.
    included: Vec<Self>,
}

impl Held {
    /// Adds a copy of a side chain's store, where it belongs in a data folder.
    ///
    /// # Errors
    /// As [`Store::hold`].
    pub fn include(&mut self, name: &str, store: &Store) -> Result<(), StoreError> {
        let (held, folder) = (store.hold()?, self.folder().join(SideStores::FOLDER));
        fs::create_dir_all(&folder).map_err(at(&folder))?;
        fs::rename(held.folder(), folder.join(name)).map_err(at(&folder))?;
        self.included.push(held);
        Ok(())
    }

    /// The folder of the frozen copy.
    #[must_use]
    pub fn folder(&self) -> PathBuf {
        self.store.home().join(FOLDER)
    }

    /// The last block that was carried out.
    #[must_use]
    pub fn height(&self) -> u64 {
        self.height
    }
}

impl Drop for Held {
    fn drop(&mut self) {
        if let Err(error) = forget(self.store.home()) {
            tracing::warn!(%error, "what was held for a backup stays until the next start");
        }
        self.store.held().store(false, Ordering::SeqCst);
    }
}

impl Store {
    /// Freezes a copy of the store. None of its files is overwritten or removed until the returned
    /// guard is dropped.
    ///
    /// # Errors
    /// If it is held already, or if the disk fails.
    pub fn hold(&self) -> Result<Held, StoreError> {
        let folder = self.home().join(FOLDER);
        if self.held().swap(true, Ordering::SeqCst) {
            return Err(StoreError::InUse { folder });
        }
        let mut held = Held {
            store: self.clone(),
            height: 0,
            included: Vec::new(),
        };
        forget(self.home()).map_err(at(&folder))?;
        // Held so that no batch is written in between, and no segment given up.
        let writer = self.writer();
        held.height = writer.tip.executed.unwrap_or(0);
        let made = Checkpoint::new(self.db()).and_then(|one| one.create_checkpoint(&folder));
        made.map_err(read_error("checkpoint"))?;
        let to = folder.join(JOURNAL);
        fs::create_dir_all(&to).map_err(at(&folder))?;
        for (file, used) in writer.journal.files() {
            hold_segment(&file, used, &to).map_err(at(&file))?;
        }
        drop(writer);
        self.link_base(&folder)?;
        Ok(held)
    }
}

/// Removes what is held, or what a crash left of it.
pub(crate) fn forget(home: &Path) -> io::Result<()> {
    match fs::remove_dir_all(home.join(FOLDER)) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        _ => Ok(()),
    }
}

/// Links a segment that is full, or copies the bytes that are used of the last one.
fn hold_segment(file: &Path, used: Option<u64>, to: &Path) -> io::Result<()> {
    let to = to.join(file.file_name().unwrap_or_default());
    let Some(used) = used else {
        return fs::hard_link(file, to);
    };
    let mut from = File::open(file)?.take(used);
    io::copy(&mut from, &mut File::create(to)?).map(drop)
}

fn at(folder: &Path) -> impl Fn(io::Error) -> StoreError {
    let folder = folder.to_owned();
    move |source| StoreError::Folder {
        folder: folder.clone(),
        source,
    }
}
