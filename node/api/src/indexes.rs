//! What a node derives from its state so that searches, reports and members' data come quickly.
//!
//! Whatever grows with the years is kept in a file, and is ready after a start. The words of personal
//! texts never go there: their index is temporary, and is built again after each start or erasure.

mod lasting;

use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use dctrl_auth::text_cipher::Keyring;
use dctrl_ledger::{personal::owners::OwnerIndex, query};
use dctrl_store::{Snapshot, Store};

use crate::read::ReadError;
use crate::search::{Index, Temporary};
use lasting::Lasting;

/// How long a question may spend bringing the indexes up to date.
const QUESTION_TIME: Duration = Duration::from_secs(2);
/// How long a step in the background holds them.
const STEP_TIME: Duration = Duration::from_millis(100);

/// The indexes of one node. By default, they are all temporary.
#[derive(Default)]
pub struct Indexes {
    folder: Option<PathBuf>,
    lasting: Mutex<Option<Lasting>>,
    /// The file has failed. Questions do without it until the next round in the background, or on a full
    /// disk each of them would begin to build it.
    has_failed: AtomicBool,
    temporary: Mutex<Option<Temporary>>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    // An index is taken out while it changes, so a panic leaves none behind.
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Indexes {
    /// Opens those in a store's folder, and gives the ledger back the sums that it had for reports.
    #[must_use]
    pub fn of(store: &Store) -> Self {
        let indexes = Self {
            folder: Some(store.index_folder()),
            ..Self::default()
        };
        match indexes.with_lasting(store, |lasting, _| Ok(lasting.sums()?)) {
            Ok(sums) => query::restore_sums(&store.snapshot(), &sums),
            Err(error) => tracing::warn!(?error, "the indexes cannot be opened"),
        }
        indexes
    }

    /// Calls `work` with the newest snapshot. After an error the file is opened again, and after one of
    /// its own it is made anew.
    fn with_lasting<T>(
        &self,
        store: &Store,
        work: impl FnOnce(&mut Lasting, &Snapshot<'_>) -> Result<T, ReadError>,
    ) -> Result<T, ReadError> {
        let mut slot = lock(&self.lasting);
        let snapshot = store.snapshot();
        let mut lasting = match slot.take() {
            Some(lasting) => lasting,
            None => Lasting::open(self.folder.as_deref(), &snapshot)?,
        };
        let result = work(&mut lasting, &snapshot);
        match &result {
            Ok(_) => *slot = Some(lasting),
            Err(ReadError::Index(_)) => {
                self.has_failed.store(true, Ordering::Relaxed);
                lasting.delete();
            }
            Err(_) => {}
        }
        result
    }

    /// Like [`Self::with_lasting`], for a question that can also be answered without the file.
    fn ask_lasting<T>(
        &self,
        store: &Store,
        work: impl FnOnce(&mut Lasting, &Snapshot<'_>) -> Result<Option<T>, ReadError>,
    ) -> Option<T> {
        if self.has_failed.load(Ordering::Relaxed) {
            return None;
        }
        let found = self.with_lasting(store, work);
        found
            .inspect_err(|error| tracing::warn!(?error, "an index cannot be used"))
            .ok()?
    }

    /// Does some of the work that a question would otherwise wait for. Returns whether more is left.
    ///
    /// # Errors
    /// If the store or an index cannot be read or written.
    pub fn prepare(&self, store: &Store, keyring: Option<Arc<Keyring>>) -> Result<bool, ReadError> {
        let until = Instant::now() + STEP_TIME;
        self.has_failed.store(false, Ordering::Relaxed);
        if !Temporary::update(&mut lock(&self.temporary), store, keyring, until)? {
            return Ok(true);
        }
        let update = |lasting: &mut Lasting, snapshot: &Snapshot<'_>| {
            lasting.update(snapshot, Instant::now() + STEP_TIME)
        };
        if query::prepare_reports(&store.snapshot()) || !self.with_lasting(store, update)? {
            return Ok(true);
        }
        // The sums are taken first, so that they are of no later block than the one that the file names.
        let sums = query::saved_sums(&store.snapshot());
        self.with_lasting(store, |lasting, snapshot| {
            let is_whole = update(lasting, snapshot)?;
            if is_whole {
                lasting.save_sums(snapshot, &sums)?;
            }
            Ok(!is_whole)
        })
    }

    /// Calls `find` with the temporary and the lasting search index. Also returns whether they have all
    /// records.
    pub(crate) fn search<T>(
        &self,
        store: &Store,
        keyring: Option<Arc<Keyring>>,
        find: impl Fn([&Index; 2]) -> rusqlite::Result<T>,
    ) -> Result<(T, bool), ReadError> {
        let (mut slot, until) = (lock(&self.temporary), Instant::now() + QUESTION_TIME);
        let is_whole = Temporary::update(&mut slot, store, keyring, until)?;
        let temporary = &slot.as_ref().expect("it has just been updated").index;
        let without_file = || find([temporary, temporary]);
        let found = self.ask_lasting(store, |lasting, snapshot| {
            let is_whole = lasting.update(snapshot, until)? && is_whole;
            match find([temporary, &lasting.search]) {
                // The fault lies with the other index.
                Err(_) if without_file().is_err() => Ok(None),
                found => Ok(Some((found?, is_whole))),
            }
        });
        let found = found.map_or_else(|| without_file().map(|found| (found, false)), Ok);
        Ok(found.inspect_err(|_| *slot = None)?)
    }

    /// Calls `read` with the index of owners, which covers every snapshot taken so far. If that is not
    /// ready, `read` has to do without it.
    pub(crate) fn with_owners<T>(
        &self,
        store: &Store,
        read: impl Fn(Option<&dyn OwnerIndex>) -> T,
    ) -> T {
        let found = self.ask_lasting(store, |lasting, snapshot| {
            match lasting.update(snapshot, Instant::now() + QUESTION_TIME)? {
                true => Ok(Some(lasting.with_owners(|index| read(Some(index)))?)),
                false => Ok(None),
            }
        });
        found.unwrap_or_else(|| read(None))
    }
}
