//! Copy the log and the ledger's events into a database that speaks PostgreSQL's protocol.
//!
//! Nothing waits in memory: the journal and the ledger's log are the buffer. On each new
//! connection the database says where to go on, so nothing comes twice.

mod cursors;
mod database;
mod link;
mod pump;
mod tables;
mod tls;

use std::{
    io,
    path::PathBuf,
    sync::{Arc, Mutex},
    time::Duration,
};

use thiserror::Error;
use tokio::{sync::watch, task::AbortHandle, time::timeout};

use crate::{Journal, lock};
pub use database::Database;
use pump::Pump;

/// How long a stop waits for the last rows.
const STOP_GRACE: Duration = Duration::from_secs(3);

/// An event of the ledger, as a row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Event {
    /// The height of its block.
    pub height: u64,
    /// Its position there; no two events have the same.
    pub sub_index: u32,
    /// Since 1970.
    pub time_ms: u64,
    /// What it is published under.
    pub topic: String,
    /// The machine that it concerns. May be empty.
    pub machine: String,
    /// What happened.
    pub kind: String,
    /// What a chart would show of it.
    pub value: Option<i64>,
    /// The whole event as JSON.
    pub body: String,
}

/// A batch of events, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Events {
    /// May be empty though `through` has moved.
    pub events: Vec<Event>,
    /// All up to this height and index is dealt with.
    pub through: (u64, u32),
    /// Blocks before these events that the node had forgotten.
    pub lost_blocks: u64,
}

/// Gives a bounded batch of the events after a height and index, which is `(0, 0)` at first.
/// It may block. If there is nothing new, `through` is what it was given.
pub type EventSource = Arc<dyn Fn((u64, u32)) -> io::Result<Events> + Send + Sync>;

/// The status of a sink, with counts since it started.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SinkStatus {
    /// Why it does not write at present.
    pub trouble: Option<String>,
    /// Rows of `dctrl_logs`.
    pub lines_written: u64,
    /// Rows of `dctrl_events`.
    pub events_written: u64,
    /// Lines that retention deleted before they were written, or that the database refused.
    pub lines_lost: u64,
    /// Refused by the database.
    pub events_lost: u64,
    /// Forgotten by the node before their events were written.
    pub blocks_lost: u64,
}

/// What is wrong with the settings of a database. None shows a password.
#[derive(Debug, Error)]
pub enum SinkError {
    /// No database URL is set.
    #[error("no database is named: set database.url")]
    NoUrl,
    /// The error says no more, since any part of a wrong URL may be a password.
    #[error(
        "database.url is not understood: write postgresql://USER@HOST:PORT/NAME, \
         with the password in database.password_file and certificates in database.authority"
    )]
    Url,
    /// The `sslmode` is not one that libpq defines.
    #[error(
        "the sslmode in database.url is unknown: write disable, allow, prefer, require, verify-ca or verify-full"
    )]
    SslMode,
    /// A file that a setting names is missing or unfit.
    #[error("{path} cannot be used as database.{setting}: {problem}")]
    File {
        /// Its key under `[database]`.
        setting: &'static str,
        /// The file.
        path: PathBuf,
        /// What is wrong with it.
        problem: String,
    },
    /// TLS could not be set up.
    #[error("TLS to the database cannot be set up")]
    Tls(#[source] tokio_rustls::rustls::Error),
    /// The folder of the cursors cannot be made.
    #[error("cannot make {path}, where the node notes what the database has")]
    Folder {
        /// The folder.
        path: PathBuf,
        /// The operating system's error.
        source: io::Error,
    },
}

/// A task that writes until it is stopped, or its last clone is dropped.
#[derive(Clone, Debug)]
pub struct Sink {
    status: Arc<Mutex<SinkStatus>>,
    /// The task has the only receiver.
    stop: watch::Sender<bool>,
    task: AbortHandle,
}

impl Sink {
    /// Starts writing as `node`, even if the database is down. `folder` is for this sink alone.
    ///
    /// # Errors
    /// As [`Database::check`], and if there is no URL or the folder cannot be made.
    ///
    /// # Panics
    /// Outside of a Tokio runtime.
    pub fn start(
        database: Database,
        node: String,
        journal: Journal,
        events: EventSource,
        folder: PathBuf,
    ) -> Result<Self, SinkError> {
        database.prepare()?;
        let cursors = cursors::Cursors::open(&folder, journal.forgotten());
        let cursors = cursors.map_err(|source| SinkError::Folder {
            path: folder,
            source,
        })?;
        let status = Arc::default();
        let (stop, stopped) = watch::channel(false);
        let pump = Pump {
            database,
            node,
            journal,
            events,
            cursors,
            status: Arc::clone(&status),
            refusals: Vec::new(),
        };
        let task = tokio::spawn(pump.run(stopped)).abort_handle();
        Ok(Self { status, stop, task })
    }

    /// The sink's current status.
    #[must_use]
    pub fn status(&self) -> SinkStatus {
        lock(&self.status).clone()
    }

    /// Writes what is left, for three seconds at most, and ends.
    pub async fn stop(&self) {
        self.stop.send_replace(true);
        if timeout(STOP_GRACE, self.stop.closed()).await.is_err() {
            self.task.abort();
            self.stop.closed().await;
        }
    }
}
