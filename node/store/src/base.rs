//! The base: the state from which this program can replay, if the genesis is too old for that.
//!
//! It is the state at this program's first start, or right after the switch block. Audits and rewinds
//! begin there, and so does a node that has no state which it can execute. Once its block has been
//! pruned, the present state takes its place, so it keeps nothing for longer than the blocks do.

use std::path::{Path, PathBuf};

use dctrl_consensus::BlockHeader;
use dctrl_ledger::query;
use dctrl_proto::protocol_version::OLDEST;

use crate::error::StoreError;
use crate::export::{FOLDER, at};
use crate::snapshot::Snapshot;
use crate::state_file::StateFile;
use crate::store::Store;

/// Where the store in this folder keeps its base.
pub(crate) fn path(home: &Path) -> PathBuf {
    home.join(FOLDER).join("base")
}

impl Snapshot<'_> {
    /// Whether the next final block would be of a protocol version that this program has retired.
    ///
    /// # Errors
    /// If the disk cannot be read.
    pub fn needs_switch(&self) -> Result<bool, StoreError> {
        Ok(self.is_retired(self.final_height()? + 1))
    }

    /// Whether a replay has to begin at the base, because the first blocks cannot be executed.
    #[must_use]
    pub fn needs_base(&self) -> bool {
        query::has_genesis(self) && query::genesis(self).rules < OLDEST
    }

    pub(crate) fn is_retired(&self, height: u64) -> bool {
        query::has_genesis(self) && query::protocol_version_at(self, height) < OLDEST
    }

    /// The base, if this store has one from which it can replay.
    ///
    /// # Errors
    /// If the disk cannot be read.
    pub fn base(&self) -> Result<Option<StateFile>, StoreError> {
        let Some(base) = StateFile::open(&path(self.store().home())) else {
            return Ok(None);
        };
        let (header, first) = (base.header(), self.first_to_transfer()?);
        // A node that copies it also needs the seal that began its epoch.
        let has_seal = |it: BlockHeader| {
            it.index == 1 || it.seals() || header.seals() || it.epoch < header.epoch
        };
        let is_usable = first <= header.index
            && self.decoded_header(first)?.is_some_and(has_seal)
            && self.decoded_header(header.index)?.as_ref() == Some(header)
            && !self.is_retired(header.index + 1);
        Ok(is_usable.then_some(base))
    }
}

impl Store {
    /// Makes the present state the base, if one is needed and there is none that can be used.
    ///
    /// # Errors
    /// If the disk fails.
    pub fn keep_base(&self) -> Result<(), StoreError> {
        let snapshot = self.snapshot();
        if snapshot.needs_base() && !snapshot.needs_switch()? && snapshot.base()?.is_none() {
            snapshot.save_state(&path(self.home()))?;
        }
        Ok(())
    }

    /// Gives the copy of this store in `folder` the same base.
    pub(crate) fn link_base(&self, folder: &Path) -> Result<(), StoreError> {
        let (from, to) = (path(self.home()), path(folder));
        if from.exists() {
            std::fs::create_dir_all(folder.join(FOLDER)).map_err(at(folder))?;
            std::fs::hard_link(from, to).map_err(at(folder))?;
        }
        Ok(())
    }
}
