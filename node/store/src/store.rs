//! Open a node's folder, and write to it.

mod prune;

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock};
use std::thread;

use dctrl_ledger::Cache;
use rocksdb::{ColumnFamily, DB, FlushOptions, WriteBatch};

use crate::batch::{Batch, Part, Parts, follows};
use crate::columns::{self, JOURNAL, family, number_key};
use crate::error::{StoreError, damaged};
use crate::frames::OpenRows;
use crate::held;
use crate::journal::{self, BlockRow, Journal, Segments, entry_bytes, journal_error};
use crate::limits::{BATCH_RESERVED_BYTES_MAX, STATE_KEY_BYTES_MAX, UNFLUSHED_SEGMENTS_MAX};
use crate::log::Records;
use crate::migrate;
use crate::open::{
    Lock, check_schema, last_number, live_state, lock, read_mark, read_number, read_pruned,
    refuse_foreign, refuse_headless, replay,
};
use crate::options::{self, Options};
use crate::queue_heads::QueueHeads;
use crate::snapshot::Snapshot;

pub use prune::Retention;

/// Bytes of one row that a commit adds itself: key, value and their lengths.
const ROW_BYTES_MAX: usize = 64;

/// A node's database. Clones share it; it closes with the last of them.
#[derive(Clone)]
pub struct Store(Arc<Inner>);

struct Inner {
    db: DB,
    /// The database's.
    home: PathBuf,
    /// The journal's.
    folder: PathBuf,
    writer: Mutex<Writer>,
    cache: Cache,
    queue_heads: QueueHeads,
    /// Written only while a state that was taken over becomes the present one.
    live: RwLock<Live>,
    /// Batches in segments below this one are in RocksDB's files.
    flushed: AtomicU64,
    flushing: AtomicBool,
    /// About the most that recent batches have changed: the next ones need not grow to it.
    usual_bytes: AtomicUsize,
    history_bytes: u64,
    /// No segment is given up while a backup copies them.
    held: AtomicBool,
    /// Rows of outputs that readers are in the middle of.
    open_rows: OpenRows,
    _lock: Lock,
}

/// Which column family holds the state.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Live {
    pub(crate) state: &'static str,
    /// Grows with each state that is taken over.
    pub(crate) generation: u64,
}

/// Who writes next.
pub(crate) struct Writer {
    pub(crate) tip: Tip,
    pub(crate) journal: Journal,
    pruned: u64,
}

/// The last number of everything that has no gaps.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Tip {
    pub(crate) record: u64,
    /// `None` before genesis.
    pub(crate) executed: Option<u64>,
    pub(crate) certificate: u64,
    /// 0 for the roster of the genesis.
    pub(crate) roster: u64,
    /// Outputs are kept from this height on.
    pub(crate) first_block: u64,
    /// A write failed: what is on disk is unknown.
    failed: bool,
}

impl Store {
    /// Opens the database in `folder`, making it if there is none.
    ///
    /// # Errors
    /// If the folder is in use, damaged, or of another version or program.
    pub fn open(folder: &Path, options: &Options) -> Result<Self, StoreError> {
        let lock = lock(folder)?;
        held::forget(folder).map_err(|source| StoreError::Folder {
            folder: folder.to_owned(),
            source,
        })?;
        let rocks = options::database(options);
        refuse_foreign(folder, &rocks)?;
        refuse_headless(folder, &folder.join(JOURNAL))?;
        let open_error = |source| StoreError::Open {
            folder: folder.to_owned(),
            source,
        };
        let families = options::families(options);
        let db = DB::open_cf_descriptors(&rocks, folder, families).map_err(open_error)?;
        let schema = check_schema(&db, folder)?;
        let journal_folder = folder.join(JOURNAL);
        let mark = read_mark(&db)?;
        let replay = replay(&db, &journal_folder, mark)?;
        if schema != columns::SCHEMA_VERSION {
            migrate::migrate(&db, folder, schema, migrate::STEPS)?;
        }
        let (pruned, _) = read_pruned(&db)?;
        let tip = Tip {
            record: replay.last_record.max(pruned),
            executed: read_number(&db, columns::EXECUTED_KEY)?,
            certificate: last_number(&db, columns::CERTIFICATES)?.unwrap_or(0),
            roster: last_number(&db, columns::ROSTERS)?.unwrap_or(0),
            first_block: read_number(&db, columns::FIRST_BLOCK_KEY)?.unwrap_or(1),
            failed: false,
        };
        let journal = Journal::resume(&journal_folder, replay, tip.record, options);
        let mut journal = journal.map_err(journal_error(&journal_folder))?;
        journal.forget(pruned);
        tracing::info!(folder = %folder.display(), ?tip, "store opened");
        let live = Live {
            state: live_state(&db)?,
            generation: 0,
        };
        Ok(Self(Arc::new(Inner {
            db,
            home: folder.to_owned(),
            cache: Cache::default(),
            queue_heads: QueueHeads::default(),
            live: RwLock::new(live),
            folder: journal_folder,
            writer: Mutex::new(Writer {
                tip,
                journal,
                pruned,
            }),
            flushed: AtomicU64::new(mark.segment),
            flushing: AtomicBool::new(false),
            usual_bytes: AtomicUsize::new(0),
            history_bytes: options.history_bytes,
            held: AtomicBool::new(false),
            open_rows: OpenRows::default(),
            _lock: lock,
        })))
    }

    /// Where the node keeps what it derives from this store. A backup leaves it out.
    #[must_use]
    pub fn index_folder(&self) -> PathBuf {
        self.0.home.join(columns::INDEX_FOLDER)
    }

    /// An empty batch.
    #[must_use]
    pub fn begin(&self) -> Batch {
        Batch::new(self.clone(), self.0.usual_bytes.load(Ordering::Relaxed))
    }

    /// Writes all of `batch`, or nothing, and returns when it is synced. A batch may
    /// have any size: what consensus has ordered cannot be refused.
    ///
    /// # Errors
    /// If the batch would leave a gap, in which case nothing is written. If the disk fails, in
    /// which case all writes are refused until a restart.
    pub fn commit(&self, mut batch: Batch) -> Result<(), StoreError> {
        // Held while writing, so that two batches cannot both be the next one.
        let mut writer = self.writer();
        if writer.tip.failed {
            return Err(StoreError::Failed);
        }
        if batch.is_outdated(self.live().generation) {
            return Err(StoreError::Outdated);
        }
        let next = batch.check(writer.tip)?;
        let [from, to] = [writer.tip, next].map(|tip| tip.executed.unwrap_or(0));
        self.cache()
            .note(from, to, std::mem::take(&mut batch.watched));
        let parts = batch.into_parts();
        if parts.is_empty() {
            return Ok(());
        }
        let usual = self.0.usual_bytes.load(Ordering::Relaxed) / 8 * 7;
        let usual = usual.max(parts.changes.size_in_bytes() / 4 * 5);
        let usual = usual.min(BATCH_RESERVED_BYTES_MAX);
        self.0.usual_bytes.store(usual, Ordering::Relaxed);
        self.write(&mut writer, parts)?;
        writer.tip = next;
        self.tidy(&mut writer)
    }

    /// The column family that does not hold the present state.
    pub(crate) fn other_state(&self) -> &'static str {
        columns::STATES[usize::from(self.live().state == columns::STATES[0])]
    }

    /// Shows the state that is being taken over. Only single rows may be read from it.
    pub(crate) fn other_snapshot(&self) -> Snapshot<'_> {
        Snapshot::new(self, self.0.db.snapshot(), self.other_state(), 0)
    }

    pub(crate) fn forget_state(&self, changes: &mut WriteBatch, state: &'static str) {
        // Above every key that an entry may have.
        let end = [u8::MAX; STATE_KEY_BYTES_MAX + 1];
        changes.delete_range_cf(self.family(state), &[][..], &end[..]);
    }

    /// Makes the other state the present one, together with `parts` and the tip that `next` makes,
    /// in one synced write.
    pub(crate) fn swap_state(
        &self,
        mut parts: Parts,
        next: impl FnOnce(&mut Tip),
    ) -> Result<(), StoreError> {
        self.forget_state(&mut parts.changes, self.live().state);
        parts.queued = None;
        // What the journal does not have must be in RocksDB's files first.
        dctrl_host::crash::point("store.swap.before_flush");
        self.flush_now()?;
        dctrl_host::crash::point("store.swap.flushed");
        let mut writer = self.writer();
        if writer.tip.failed {
            return Err(StoreError::Failed);
        }
        // Nobody takes a snapshot between the write and the change of name.
        let mut live = self.0.live.write().unwrap_or_else(PoisonError::into_inner);
        let other = u8::from(live.state == columns::STATES[0]);
        let meta = self.family(columns::META);
        parts.changes.put_cf(meta, columns::LIVE_KEY, [other]);
        let mut last = writer.tip.record;
        for record in &parts.records {
            follows("record", last, last + 1, record.number)?;
            last += 1;
        }
        self.write(&mut writer, parts)?;
        dctrl_host::crash::point("store.swap.written");
        writer.tip.record = last;
        next(&mut writer.tip);
        live.state = columns::STATES[usize::from(other)];
        live.generation += 1;
        Ok(())
    }

    /// Writes to where nobody reads yet. Not in the journal: what a crash
    /// takes of it comes again from peers.
    pub(crate) fn write_aside(&self, changes: WriteBatch) -> Result<(), StoreError> {
        let written = self.0.db.write_opt(changes, &options::journalled());
        written.map_err(|error| {
            self.writer().tip.failed = true;
            StoreError::Write(error)
        })
    }

    /// Writes, or closes the store for writing.
    fn write(&self, writer: &mut Writer, parts: Parts) -> Result<(), StoreError> {
        self.write_parts(writer, parts).inspect_err(|error| {
            writer.tip.failed = true;
            tracing::error!(%error, "a write failed; nothing is written until a restart");
        })
    }

    /// Into the journal, synced, and from there into RocksDB.
    fn write_parts(&self, writer: &mut Writer, mut parts: Parts) -> Result<(), StoreError> {
        let error = || journal_error(&self.0.folder);
        let of_records = parts.blocks_of_records.iter();
        let of_records = of_records.map(|(_, parts)| BlockRow::bytes_of_records(parts.len()));
        let of_records: usize = of_records.map(|bytes| bytes + ROW_BYTES_MAX).sum();
        let rows = (2 + parts.blocks.len()) * ROW_BYTES_MAX + of_records;
        let bytes = parts.long_bytes() + entry_bytes(parts.changes.size_in_bytes() + rows);
        let mark = writer.journal.prepare(bytes).map_err(error())?;
        let mut before = writer.journal.locate_records(&parts.records);
        let blocks = self.family(columns::BLOCKS);
        for block in &parts.blocks {
            let row = BlockRow::Own(writer.journal.location(before, block.bytes.len()));
            before += entry_bytes(block.bytes.len());
            let key = number_key(block.number);
            parts.changes.put_cf(blocks, key, row.encode());
        }
        for (height, of_records) in &parts.blocks_of_records {
            let row = block_row(&writer.journal, of_records)?;
            let key = number_key(*height);
            parts.changes.put_cf(blocks, key, row.encode());
        }
        let meta = self.family(columns::META);
        parts.changes.put_cf(meta, columns::MARK_KEY, mark.encode());
        if let Some(through) = parts.pruned {
            let first = writer.journal.first_with_record_above(through);
            let row = [through.to_be_bytes(), first.to_be_bytes()].concat();
            parts.changes.put_cf(meta, columns::PRUNED_KEY, row);
            writer.pruned = writer.pruned.max(through);
            writer.journal.forget(through);
        }
        let changes = parts.changes.data();
        let written = writer.journal.write(&parts.records, &parts.blocks, changes);
        written.map_err(error())?;
        let write = || self.0.db.write_opt(parts.changes, &options::journalled());
        let rocks = self.queue_heads().around(parts.queued, write);
        rocks.map_err(StoreError::Write)?;
        dctrl_host::crash::point("store.commit.applied");
        Ok(())
    }

    /// Lets go of old segments, and of what keeps them.
    fn tidy(&self, writer: &mut Writer) -> Result<(), StoreError> {
        let flushed = self.0.flushed.load(Ordering::SeqCst);
        if !self.0.held.load(Ordering::SeqCst) {
            let (pruned, history) = (writer.pruned, self.0.history_bytes);
            let tidied = writer.journal.prune(pruned, flushed, history);
            tidied.map_err(journal_error(&self.0.folder))?;
        }
        if writer.journal.closed_since(flushed) > UNFLUSHED_SEGMENTS_MAX
            && !self.0.flushing.swap(true, Ordering::SeqCst)
        {
            let (store, segment) = (self.clone(), writer.journal.current());
            thread::spawn(move || store.flush(segment));
        }
        Ok(())
    }

    /// Makes RocksDB write its files; batches below `segment` are in them then.
    fn flush(&self, segment: u64) {
        dctrl_host::crash::point("store.flush.before");
        let flushed = self.flush_now();
        dctrl_host::crash::point("store.flush.after");
        match flushed {
            Ok(()) => drop(self.0.flushed.fetch_max(segment, Ordering::SeqCst)),
            // Nobody knows what the disk holds, so nothing is tried again.
            Err(error) => {
                tracing::error!(%error, "the database cannot write its files");
                self.writer().tip.failed = true;
            }
        }
        self.0.flushing.store(false, Ordering::SeqCst);
    }

    /// Makes RocksDB write its files, and waits for it.
    fn flush_now(&self) -> Result<(), StoreError> {
        let families: Vec<_> = columns::ALL
            .iter()
            .map(|(name, _)| self.family(name))
            .collect();
        let flushed = self.0.db.flush_cfs_opt(&families, &FlushOptions::default());
        flushed.map_err(StoreError::Write)
    }

    /// All consensus records that are still needed, ascending, as they are on
    /// disk now. They are read from the journal while the iterator advances;
    /// call it before anything is written.
    ///
    /// # Errors
    /// If the journal cannot be listed.
    pub fn records(&self) -> Result<Records, StoreError> {
        let (pruned, first) = read_pruned(&self.0.db)?;
        let end = self.writer().journal.location(0, 0);
        let segments = Segments::list(&self.0.folder, first)?;
        Ok(Records::behind(pruned, segments, end))
    }

    pub(crate) fn read_block(
        &self,
        height: u64,
        row: &[u8],
    ) -> Result<Option<Vec<u8>>, StoreError> {
        let row = BlockRow::decode(row).ok_or_else(|| damaged(columns::BLOCKS, height))?;
        journal::read_block(&self.0.folder, height, &row)
    }

    /// A consistent view that later commits do not change. A snapshot keeps old versions on disk,
    /// so hold it only for one request.
    #[must_use]
    pub fn snapshot(&self) -> Snapshot<'_> {
        // Held so that the state does not change its name in between.
        let live = self.0.live.read().unwrap_or_else(PoisonError::into_inner);
        let version = self.queue_heads().version();
        Snapshot::new(self, self.0.db.snapshot(), live.state, version)
    }

    pub(crate) fn live(&self) -> Live {
        *self.0.live.read().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn queue_heads(&self) -> &QueueHeads {
        &self.0.queue_heads
    }

    pub(crate) fn cache(&self) -> &Cache {
        &self.0.cache
    }

    /// The database, for what only one module does with it.
    pub(crate) fn db(&self) -> &DB {
        &self.0.db
    }

    /// The folder of the journal.
    pub(crate) fn journal_folder(&self) -> &Path {
        &self.0.folder
    }

    pub(crate) fn held(&self) -> &AtomicBool {
        &self.0.held
    }

    pub(crate) fn open_rows(&self) -> &OpenRows {
        &self.0.open_rows
    }

    /// The segment that is being written.
    pub(crate) fn current_segment(&self) -> u64 {
        self.writer().journal.current()
    }

    /// The folder of the database.
    pub(crate) fn home(&self) -> &Path {
        &self.0.home
    }

    /// The column family of this name, which is one of [`columns::ALL`].
    pub(crate) fn family(&self, name: &'static str) -> &ColumnFamily {
        family(&self.0.db, name)
    }

    pub(crate) fn writer(&self) -> MutexGuard<'_, Writer> {
        self.0.writer.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The row of a block whose transactions these records hold.
fn block_row(journal: &Journal, parts: &[Part]) -> Result<BlockRow, StoreError> {
    let part = |part: &Part| {
        let location = journal.location_of(part.record);
        let location = location.ok_or_else(|| damaged("record", part.record))?;
        Ok((location, part.bytes as u64))
    };
    let parts = parts.iter().map(part).collect::<Result<_, StoreError>>();
    parts.map(BlockRow::OfRecords)
}
