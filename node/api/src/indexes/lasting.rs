//! The indexes that outlast a restart, in one SQLite file: the words of sales and payouts, the owners of
//! rows, and the sums for reports.
//!
//! The file has nothing that the state does not have in clear, and nothing that an erasure removes. It
//! names the block that it has reached, and is made anew unless the store has that very block.

use std::cell::RefCell;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Instant;

use dctrl_ledger::personal::Viewer;
use dctrl_ledger::personal::owners::{self, Owned, OwnerIndex};
use dctrl_ledger::{StateRead, query, search};
use dctrl_proto::{topic::matches_any, v1::BusBody};
use dctrl_store::Snapshot;
use rusqlite::{Connection, OptionalExtension, Result, params};

use crate::Decryptor;
use crate::read::ReadError;
use crate::reading::{Next, Reading};
use crate::search::Index;

const FILE: &str = "indexes.sqlite";

/// Raise the number when the tables, the words or the sums change within a version of the program.
const FORMAT: &str = concat!("2 ", env!("CARGO_PKG_VERSION"));

/// A power cut can undo the last transactions, but cannot damage the file.
const SETTINGS: &str = "
    PRAGMA locking_mode = EXCLUSIVE;
    PRAGMA journal_mode = WAL;
    PRAGMA journal_size_limit = 4000000;
    PRAGMA synchronous = NORMAL;";

const SCHEMA: &str = "
    CREATE TABLE IF NOT EXISTS progress (one INTEGER PRIMARY KEY, block BLOB, height INTEGER, cursor BLOB);
    CREATE TABLE IF NOT EXISTS appended (name BLOB PRIMARY KEY, last BLOB);
    CREATE TABLE IF NOT EXISTS owners (owner BLOB, key BLOB, PRIMARY KEY (owner, key)) WITHOUT ROWID;
    CREATE TABLE IF NOT EXISTS sums (number INTEGER PRIMARY KEY, bytes BLOB);";

/// Rows of an appended table that are indexed together.
const STEP_ROWS: usize = 5_000;

/// While blocks bring nothing new, the progress is written only after so many. An idle node then hardly
/// writes to the file.
const UNSAVED_BLOCKS_MAX: u64 = 2_000;

pub(super) struct Lasting {
    /// `None` if the file is temporary.
    folder: Option<PathBuf>,
    pub(super) search: Index,
    reading: Reading,
    /// The height that the file names.
    saved_height: u64,
    /// Whether rows were added since the sums were saved.
    has_news: bool,
}

/// Tells a block from any other, and this program's files from those of others.
fn mark(snapshot: &Snapshot<'_>, height: u64) -> Result<Vec<u8>, ReadError> {
    let header = snapshot.header(height)?.unwrap_or_default();
    Ok([FORMAT.into(), query::meta(snapshot).cluster, header].concat())
}

fn connect(folder: Option<&Path>) -> Result<Index> {
    let connection = match folder {
        // If the folder cannot be made, SQLite says so.
        Some(folder) => {
            let _ = fs::create_dir_all(folder);
            let connection = Connection::open(folder.join(FILE))?;
            connection.execute_batch(SETTINGS)?;
            connection
        }
        None => Connection::open("")?,
    };
    connection.execute_batch(SCHEMA)?;
    Index::within(connection)
}

fn remove(folder: Option<&Path>) {
    if let Some(Err(error)) = folder.filter(|it| it.exists()).map(fs::remove_dir_all) {
        tracing::warn!(%error, "the indexes cannot be deleted");
    }
}

impl Lasting {
    /// Goes on with the file if it fits the store, and otherwise makes an empty one.
    pub(super) fn open(folder: Option<&Path>, snapshot: &Snapshot<'_>) -> Result<Self, ReadError> {
        let read = |search: Index| {
            let (block, height, cursor): (Vec<u8>, _, _) = search.connection().query_row(
                "SELECT block, height, cursor FROM progress",
                [],
                |row| row.try_into(),
            )?;
            Ok((search, block, Reading { height, cursor }))
        };
        if let Ok((search, block, reading)) = connect(folder).and_then(read)
            && reading.height <= snapshot.height()?
            && block == mark(snapshot, reading.height)?
        {
            return Ok(Self::new(folder, search, reading));
        }
        Self::empty(folder, snapshot)
    }

    fn empty(folder: Option<&Path>, snapshot: &Snapshot<'_>) -> Result<Self, ReadError> {
        remove(folder);
        Ok(Self::new(folder, connect(folder)?, Reading::new(snapshot)?))
    }

    fn new(folder: Option<&Path>, search: Index, reading: Reading) -> Self {
        Self {
            folder: folder.map(Path::to_owned),
            search,
            saved_height: reading.height,
            reading,
            has_news: true,
        }
    }

    pub(super) fn delete(self) {
        drop(self.search);
        remove(self.folder.as_deref());
    }

    /// Indexes until `until`, and returns whether it has caught up.
    pub(super) fn update(
        &mut self,
        snapshot: &Snapshot<'_>,
        until: Instant,
    ) -> Result<bool, ReadError> {
        let searched = search::topics(|kind| kind == search::EVENT);
        let topics = [searched.clone(), owners::topics()].concat();
        self.search.connection().execute_batch("BEGIN")?;
        let (mut is_whole, mut has_news) = (false, false);
        while !is_whole && Instant::now() < until {
            match self.reading.next(snapshot, &topics)? {
                Next::Take(events) => {
                    has_news |= !events.is_empty();
                    self.take(snapshot, events, &searched)?;
                }
                Next::Rest => {
                    let (has_owned, has_more) = self.take_appended(snapshot)?;
                    (has_news, is_whole) = (has_news || has_owned, !has_more);
                }
                Next::StartAgain => {
                    // The old file has to be closed before a new one gets its name.
                    self.search = Index::new()?;
                    *self = Self::empty(self.folder.clone().as_deref(), snapshot)?;
                    return self.update(snapshot, until);
                }
            }
        }
        self.has_news |= has_news;
        if has_news || !is_whole || self.reading.height > self.saved_height + UNSAVED_BLOCKS_MAX {
            self.commit(snapshot)?;
        } else {
            self.search.connection().execute_batch("ROLLBACK")?;
        }
        Ok(is_whole)
    }

    /// Ends a transaction, with the progress that belongs to it.
    fn commit(&mut self, snapshot: &Snapshot<'_>) -> Result<(), ReadError> {
        let (connection, Reading { height, cursor }) = (self.search.connection(), &self.reading);
        let block = mark(snapshot, *height)?;
        connection.execute(
            "REPLACE INTO progress VALUES (1, ?1, ?2, ?3)",
            params![block, height, cursor],
        )?;
        connection.execute_batch("COMMIT")?;
        self.saved_height = *height;
        Ok(())
    }

    fn take(
        &self,
        state: &dyn StateRead,
        mut bodies: Vec<BusBody>,
        searched: &[String],
    ) -> Result<()> {
        let events = bodies.iter().filter_map(|body| body.event.as_ref());
        self.add(
            events
                .flat_map(|event| owners::of_event(state, event))
                .collect(),
        )?;
        bodies.retain(|body| matches_any(searched, &body.topic));
        // It has no keys, so nothing that it decrypts can get into the file.
        let decryptor = Decryptor::new(state, None, Viewer::default());
        self.search.hear(&decryptor, &bodies)
    }

    /// Indexes further rows of the tables without events. Returns whether any had an owner, and whether
    /// there may be more.
    fn take_appended(&self, state: &dyn StateRead) -> Result<(bool, bool)> {
        let (connection, mut has_owned, mut has_more) = (self.search.connection(), false, false);
        for table in owners::APPENDED {
            let last: Option<Vec<u8>> = connection
                .query_row(
                    "SELECT last FROM appended WHERE name = ?1",
                    [table],
                    |row| row.get(0),
                )
                .optional()?;
            let rows = state.scan(table, last.as_deref(), STEP_ROWS);
            let Some((last, _)) = rows.last() else {
                continue;
            };
            let owned = Vec::from_iter(
                rows.iter()
                    .flat_map(|(key, value)| owners::of_row(key, value)),
            );
            has_more |= rows.len() == STEP_ROWS;
            has_owned |= has_more || !owned.is_empty();
            self.add(owned)?;
            connection.execute("REPLACE INTO appended VALUES (?1, ?2)", [table, last])?;
        }
        Ok((has_owned, has_more))
    }

    fn add(&self, mut all: Vec<Owned>) -> Result<()> {
        all.sort_unstable();
        all.dedup();
        let connection = self.search.connection();
        let mut add = connection.prepare_cached("INSERT OR IGNORE INTO owners VALUES (?1, ?2)")?;
        all.into_iter()
            .try_for_each(|Owned { owner, key }| add.execute([owner, key]).map(drop))
    }

    /// Calls `read` with the index of owners. Its result counts only if no lookup has failed.
    pub(super) fn with_owners<T>(&self, read: impl FnOnce(&dyn OwnerIndex) -> T) -> Result<T> {
        let lookup = Lookup {
            connection: self.search.connection(),
            outcome: RefCell::new(Ok(())),
        };
        let found = read(&lookup);
        lookup.outcome.into_inner().map(|()| found)
    }

    /// What [`Self::save_sums`] has written.
    pub(super) fn sums(&self) -> Result<Vec<Vec<u8>>> {
        let connection = self.search.connection();
        let mut all = connection.prepare("SELECT bytes FROM sums ORDER BY number")?;
        all.query_map([], |row| row.get(0))?.collect()
    }

    /// Writes the parts that have changed, unless nothing has happened since the last time.
    pub(super) fn save_sums(
        &mut self,
        snapshot: &Snapshot<'_>,
        parts: &[Vec<u8>],
    ) -> Result<(), ReadError> {
        if !std::mem::take(&mut self.has_news) {
            return Ok(());
        }
        let connection = self.search.connection();
        connection.execute_batch("BEGIN")?;
        for (number, bytes) in parts.iter().enumerate() {
            connection.execute(
                "INSERT INTO sums VALUES (?1, ?2) ON CONFLICT DO UPDATE SET bytes = ?2 WHERE bytes != ?2",
                params![number, bytes],
            )?;
        }
        self.commit(snapshot)
    }
}

struct Lookup<'c> {
    connection: &'c Connection,
    outcome: RefCell<Result<()>>,
}

impl OwnerIndex for Lookup<'_> {
    fn keys(&self, owner: &[u8]) -> Vec<Vec<u8>> {
        let found = (self.connection)
            .prepare_cached("SELECT key FROM owners WHERE owner = ?1")
            .and_then(|mut keys| keys.query_map([owner], |row| row.get(0))?.collect());
        found.unwrap_or_else(|error| {
            *self.outcome.borrow_mut() = Err(error);
            Vec::new()
        })
    }
}
