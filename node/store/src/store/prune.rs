//! Deletes old blocks.

use std::sync::atomic::Ordering;

use dctrl_consensus::{BlockHeader, Limits};
use rocksdb::{Direction, IteratorMode, WriteBatch};

use super::Store;
use crate::batch::Parts;
use crate::columns::{self, number_key};
use crate::error::{StoreError, damaged};
use crate::journal::{BlockRow, journal_error};

const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// More than an epoch has. A block's transactions can lie in any earlier event of its epoch.
const EPOCH_BLOCKS_MAX: usize = 2 * Limits::STANDARD.seal_layers as usize;

/// Which blocks a node keeps. A block may go as soon as it passes one of the limits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Retention {
    /// How many of the newest blocks to keep, or 0 for all.
    pub blocks: u64,
    /// How much older than the newest one a block may be; 0 for any age.
    pub days: u64,
}

impl Store {
    /// The lowest height that is to be kept when `newest` is the last one.
    ///
    /// # Errors
    /// If headers cannot be read.
    pub fn first_to_keep(&self, retention: Retention, newest: u64) -> Result<u64, StoreError> {
        let snapshot = self.snapshot();
        let mut low = snapshot.first_block()?;
        if retention.blocks > 0 {
            low = low.max(newest.saturating_sub(retention.blocks));
        }
        if retention.days == 0 {
            return Ok(low);
        }
        let time_ms = |height| -> Result<u64, StoreError> {
            let header = snapshot
                .header(height)?
                .and_then(|it| BlockHeader::decode(&it).ok());
            Ok(header
                .ok_or_else(|| damaged(columns::HEADERS, height))?
                .time
                .as_millis())
        };
        let (since_ms, mut high) = (
            time_ms(newest)?.saturating_sub(retention.days * DAY_MS),
            newest,
        );
        while low < high {
            let middle = u64::midpoint(low, high);
            if time_ms(middle)? < since_ms {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        Ok(low)
    }

    /// Deletes blocks, headers, outputs and certificates below this height. Subscribers that lack
    /// them then get them elsewhere.
    /// Heights from the last final one on stay.
    ///
    /// # Errors
    /// If the disk fails: then nothing more is written until a restart.
    pub fn prune_blocks(&self, below: u64) -> Result<(), StoreError> {
        let mut writer = self.writer();
        if writer.tip.failed {
            return Err(StoreError::Failed);
        }
        let below = below.min(writer.tip.certificate);
        if below <= writer.tip.first_block {
            return Ok(());
        }
        let mut parts = Parts {
            queued: Some(Vec::new()),
            ..Parts::default()
        };
        let from = writer.tip.first_block.saturating_sub(1);
        self.forget_blocks(&mut parts.changes, from, below);
        let (meta, first) = (self.family(columns::META), number_key(below));
        parts.changes.put_cf(meta, columns::FIRST_BLOCK_KEY, first);
        dctrl_host::crash::point("store.prune.before");
        self.write(&mut writer, parts)?;
        dctrl_host::crash::point("store.prune.after");
        writer.tip.first_block = below;
        drop(writer);
        self.delete_segments_before(below)
    }

    /// Removes everything of the heights from `from` to before `to`.
    pub(crate) fn forget_blocks(&self, changes: &mut WriteBatch, from: u64, to: u64) {
        let (from, to) = (number_key(from), number_key(to));
        for name in [
            columns::BLOCKS,
            columns::HEADERS,
            columns::OUTPUTS,
            columns::CERTIFICATES,
        ] {
            changes.delete_range_cf(self.family(name), from, to);
        }
    }

    /// Deletes the files of the journal that hold only blocks below this height.
    fn delete_segments_before(&self, height: u64) -> Result<(), StoreError> {
        let from = number_key(height);
        let rows = self.0.db.iterator_cf(
            self.family(columns::BLOCKS),
            IteratorMode::From(&from, Direction::Forward),
        );
        let segment =
            |row: Result<(_, Box<[u8]>), _>| BlockRow::decode(&row.ok()?.1)?.first_segment();
        let first = rows
            .take(EPOCH_BLOCKS_MAX)
            .map(|row| segment(row).unwrap_or(0))
            .min()
            .unwrap_or(0);
        let writer = self.writer();
        if writer.journal.oldest() >= first {
            return Ok(());
        }
        let current = writer.journal.current();
        drop(writer);
        self.flush_now()?;
        self.0.flushed.fetch_max(current, Ordering::SeqCst);
        let mut writer = self.writer();
        if self.0.held.load(Ordering::SeqCst) {
            return Ok(());
        }
        let pruned = writer.pruned;
        let deleted = writer.journal.delete_before(first, pruned);
        deleted.map_err(journal_error(&self.0.folder))
    }
}
