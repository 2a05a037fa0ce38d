//! The task of a sink: connect, write a batch of each table, and again.

use std::{
    io, mem,
    sync::{Arc, Mutex},
    time::Duration,
};

use tokio::{sync::watch, task::spawn_blocking, time::timeout};
use tokio_postgres::error::SqlState;

use super::{
    Database, EventSource, SinkStatus,
    cursors::Cursors,
    link::{Link, Trouble},
    tables::{EVENTS, LOGS, Row, Table},
};
use crate::{Journal, lock, redact};

/// Between two polls for something new, and the first wait after a failure.
const PAUSE: Duration = Duration::from_millis(500);
const BACK_OFF_MAX: Duration = Duration::from_secs(15);
/// Of one statement. QuestDB takes messages of 1 MiB.
const INSERT_ROWS_MAX: usize = 200;
const INSERT_BYTES_MAX: usize = 512 << 10;
/// Kinds of refusal that are logged, each once.
const REFUSALS_MAX: usize = 16;

pub(super) struct Pump {
    pub(super) database: Database,
    pub(super) node: String,
    pub(super) journal: Journal,
    pub(super) events: EventSource,
    pub(super) cursors: Cursors,
    pub(super) status: Arc<Mutex<SinkStatus>>,
    /// Those that were logged.
    pub(super) refusals: Vec<SqlState>,
}

/// What became of a row.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    Written,
    WasThere,
    Refused,
}

impl Pump {
    pub(super) async fn run(mut self, mut stop: watch::Receiver<bool>) {
        let (mut link, mut back_off) = (None, PAUSE);
        // An error says that no handle is left.
        while stop.has_changed().is_ok() {
            let is_last = *stop.borrow();
            let before = self.cursors.clone();
            let outcome = self.round(&mut link).await;
            self.report_trouble(outcome.as_ref().err());
            if self.cursors != before {
                let cursors = self.cursors.clone();
                let _ = spawn_blocking(move || cursors.save()).await;
            }
            let pause = match outcome {
                Ok(true) => Duration::ZERO,
                _ if is_last => return,
                Ok(false) | Err(Trouble::Source(..)) => PAUSE,
                Err(_) => {
                    link = None;
                    let pause = back_off;
                    back_off = BACK_OFF_MAX.min(back_off * 2);
                    pause
                }
            };
            if link.is_some() {
                back_off = PAUSE;
            }
            let _ = timeout(pause, stop.wait_for(|stop| *stop)).await;
        }
    }

    /// Whether more may be waiting.
    async fn round(&mut self, link: &mut Option<Link>) -> Result<bool, Trouble> {
        let link = match link {
            Some(link) if link.is_closed() => return Err(Trouble::Closed),
            Some(link) => link,
            None => {
                let new = Link::open(&self.database, &self.node).await?;
                self.cursors.lines.meet(new.last(&LOGS).await?);
                self.cursors.events.meet(new.last(&EVENTS).await?);
                link.insert(new)
            }
        };
        match self.write_lines(link).await {
            Ok(more) => Ok(self.write_events(link).await? || more),
            // One source that fails does not hold up the other.
            Err(trouble @ Trouble::Source(..)) => self.write_events(link).await.and(Err(trouble)),
            Err(trouble) => Err(trouble),
        }
    }

    async fn write_lines(&mut self, link: &Link) -> Result<bool, Trouble> {
        let (journal, after) = (self.journal.clone(), self.cursors.lines.through.0);
        let later = read("the log", move || journal.later(after)).await?;
        let mut last = later.place.or(self.cursors.line_place);
        let row = |(place, line): (u64, _)| {
            let lost = last
                .replace(place)
                .map_or(0, |last| place.saturating_sub(last + 1));
            Row::of_line(line, place, lost)
        };
        let rows: Vec<Row> = later.lines.into_iter().map(row).collect();
        self.write(link, &LOGS, &rows).await?;
        // A trickle is gathered for a while, not written line by line.
        Ok(later.has_more)
    }

    async fn write_events(&mut self, link: &Link) -> Result<bool, Trouble> {
        let (source, after) = (Arc::clone(&self.events), self.cursors.events.through);
        let (rows, through, lost_behind) = read("the ledger's events", move || {
            let mut batch = source(after)?;
            let row = |event| Row::of_event(event, mem::take(&mut batch.lost_blocks));
            let rows: Vec<Row> = batch.events.iter().map(row).collect();
            Ok((rows, batch.through, batch.lost_blocks))
        })
        .await?;
        self.write(link, &EVENTS, &rows).await?;
        if through > after {
            self.cursors.events.through = through;
            lock(&self.status).blocks_lost += lost_behind;
        }
        Ok(through > after)
    }

    /// In as few statements as may be. One that is refused is halved until the row is found.
    async fn write(&mut self, link: &Link, table: &Table, mut rows: &[Row]) -> Result<(), Trouble> {
        let mut rows_max = INSERT_ROWS_MAX;
        while !rows.is_empty() {
            let mut bytes = 0;
            let fit = rows.iter().take(rows_max).take_while(|row| {
                bytes += row.text_bytes();
                bytes <= INSERT_BYTES_MAX
            });
            let (these, rest) = rows.split_at(fit.count().max(1));
            let fate = match link.insert(table, these).await {
                Ok(()) => Fate::Written,
                Err(trouble) => match trouble.of_row() {
                    None => return Err(trouble),
                    Some(_) if these.len() > 1 => {
                        rows_max = these.len() / 2;
                        continue;
                    }
                    Some(&SqlState::UNIQUE_VIOLATION) => Fate::WasThere,
                    Some(code) => self.refused(code, &trouble),
                },
            };
            these.iter().for_each(|row| self.settle(table, row, fate));
            if fate == Fate::Written {
                rows_max = INSERT_ROWS_MAX.min(rows_max * 2);
            }
            rows = rest;
        }
        Ok(())
    }

    /// Counts a row and the loss before it, which is thus counted once however often it was read.
    fn settle(&mut self, table: &Table, row: &Row, fate: Fate) {
        let (written, refused) = (
            u64::from(fate == Fate::Written),
            u64::from(fate == Fate::Refused),
        );
        let mut status = lock(&self.status);
        let cursor = if table.name == LOGS.name {
            status.lines_written += written;
            status.lines_lost += refused + row.lost_before;
            self.cursors.line_place = row.place;
            &mut self.cursors.lines
        } else {
            status.events_written += written;
            status.events_lost += refused;
            status.blocks_lost += row.lost_before;
            &mut self.cursors.events
        };
        cursor.through = row.position;
        if fate != Fate::Refused {
            cursor.stored = row.position;
        }
    }

    /// Each kind is logged once, since that line may be refused in its turn.
    fn refused(&mut self, code: &SqlState, trouble: &Trouble) -> Fate {
        if self.refusals.len() < REFUSALS_MAX && !self.refusals.contains(code) {
            self.refusals.push(code.clone());
            tracing::warn!(%trouble, "the database refuses a row; such rows are counted as lost");
        }
        Fate::Refused
    }

    fn report_trouble(&self, trouble: Option<&Trouble>) {
        let trouble = trouble.map(|trouble| redact(&trouble.to_string()).into_owned());
        let before = mem::replace(&mut lock(&self.status).trouble, trouble.clone());
        match trouble {
            _ if trouble == before => {}
            Some(trouble) => tracing::warn!(trouble, "log and events wait for the database"),
            None => tracing::info!("the database is written to again"),
        }
    }
}

async fn read<T: Send + 'static>(
    what: &'static str,
    source: impl FnOnce() -> io::Result<T> + Send + 'static,
) -> Result<T, Trouble> {
    let read = spawn_blocking(source).await;
    let read = read.unwrap_or_else(|_| Err(io::Error::other("the reader has panicked")));
    read.map_err(|error| Trouble::Source(what, error))
}
