//! The worker that writes the event log.
//!
//! Other workers begin with the current state. This one needs every frame after the end of its log,
//! so it has a follower of its own and waits for frames inside its step.

use std::{
    path::PathBuf,
    time::{Duration, Instant},
};

use dctrl_client::follow::{Follower, Position};
use dctrl_client::subscriber::Common;
use dctrl_client::worker::{self, Context, Error, Health, IDLE_MAX, Next, Running, Worker};

use super::{
    assemble::Assembly,
    entry::Gap,
    segment::{Log, LogError},
};
use crate::StartError;

/// Frames written before they are synced together, at most.
const BATCH_MAX: usize = 512;
/// How long a hole may stay open before everything after the log's end is
/// asked for anew.
const HOLE_MAX: Duration = Duration::from_secs(15);
/// How often the logger checks whether a hole is that old.
const HOLE_POLL: Duration = Duration::from_millis(250);

/// Why frames are missing.
const FORGOTTEN: &str = "the nodes that are followed do not keep these blocks any more";

/// How the logger works.
#[derive(Clone, Debug)]
pub struct EventLoggerConfig {
    /// The folder of the segments.
    pub folder: PathBuf,
    /// A segment is closed when it has reached this size, bytes.
    pub segment_bytes_max: u64,
}

impl EventLoggerConfig {
    /// Segments of 64 MiB in a folder.
    #[must_use]
    pub fn new(folder: PathBuf) -> Self {
        Self {
            folder,
            segment_bytes_max: 64 << 20,
        }
    }
}

/// Starts the logger after the last entry of its log.
///
/// # Errors
/// The log is damaged or cannot be opened, or the bus cannot be followed.
pub fn start(common: Common, config: EventLoggerConfig) -> Result<Running, StartError> {
    let writer = Writer::open(&common, &config)?;
    let mut running = Running::new("event-logger", Health::default()).unhurried();
    running.stop_flag().wakes_follower(&writer.follower);
    running.start(Logger {
        common,
        config,
        writer: Some(writer),
        hole_after: None,
    })?;
    Ok(running)
}

struct Logger {
    common: Common,
    config: EventLoggerConfig,
    /// Missing after a failure: only what is on the disk says where to go on.
    writer: Option<Writer>,
    /// The height of the log's end, if missing frames were the failure.
    hole_after: Option<u64>,
}

impl Logger {
    /// A node that was removed receives only public frames, so its log cannot go on.
    fn require_seat(&self) -> Result<(), Error> {
        match self.hole_after {
            Some(height) if (self.common.seat)().is_none() => Err(Error::Alert(format!(
                "this node has no seat: its log ends at {height}"
            ))),
            _ => Ok(()),
        }
    }
}

impl Worker for Logger {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let failed = |error| Error::Alert(format!("events are not logged: {error}"));
        self.require_seat()?;
        self.hole_after = None;
        let mut writer = match self.writer.take() {
            Some(writer) => writer,
            None => {
                let writer = Writer::open(&self.common, &self.config).map_err(failed)?;
                context.stop_flag().wakes_follower(&writer.follower);
                writer
            }
        };
        let outcome = writer.turn(context);
        // A failure has an alert of its own, and is no lag.
        context.health().waiting();
        match outcome {
            Ok(()) => {
                self.writer = Some(writer);
                Ok(Next::After(Duration::ZERO))
            }
            Err(Trouble::Hole) => {
                let height = writer.assembly.last().height;
                self.hole_after = Some(height);
                self.require_seat()?;
                Err(Error::Alert(format!(
                    "frames after {height} are missing: asking anew"
                )))
            }
            Err(Trouble::Start(error)) => Err(failed(error)),
        }
    }
}

enum Trouble {
    /// Frames are missing and do not come.
    Hole,
    Start(StartError),
}

impl From<LogError> for Trouble {
    fn from(error: LogError) -> Self {
        Self::Start(error.into())
    }
}

struct Writer {
    log: Log,
    assembly: Assembly,
    follower: Follower,
    hole_since: Option<Instant>,
}

impl Writer {
    fn open(common: &Common, config: &EventLoggerConfig) -> Result<Self, StartError> {
        let log = Log::open(&config.folder, config.segment_bytes_max)?;
        let after = Position {
            height: log.end.height,
            sub_index: log.end.sub_index,
        };
        Ok(Self {
            follower: common.follow(&[], after)?,
            assembly: Assembly::after(after, log.end.ends_block),
            log,
            hole_since: None,
        })
    }

    /// Writes and syncs what comes together.
    fn turn(&mut self, context: &Context) -> Result<(), Trouble> {
        let health = context.health();
        let mut wait = if self.assembly.has_hole() {
            HOLE_POLL
        } else {
            IDLE_MAX
        };
        let mut written = 0;
        while written < BATCH_MAX && context.keep_going() {
            health.waiting();
            let frame = self.follower.next(wait);
            let lost = |error| Trouble::Start(worker::StartError::Follow(error).into());
            let Some(frame) = frame.map_err(lost)? else {
                if let Some(forgotten) = self.follower.forgotten() {
                    self.pass_over(forgotten.go_on)?;
                    wait = Duration::ZERO;
                    continue;
                }
                break;
            };
            wait = Duration::ZERO;
            health.received(frame.body.height);
            if !self.assembly.take(frame) {
                return Err(Trouble::Hole);
            }
            written += self.write()?;
        }
        if written > 0 {
            health.received(self.assembly.last().height);
            self.log.sync()?;
        }
        if written > 0 || !self.assembly.has_hole() {
            self.hole_since = None;
            return Ok(());
        }
        let since = *self.hole_since.get_or_insert_with(Instant::now);
        if since.elapsed() > HOLE_MAX {
            return Err(Trouble::Hole);
        }
        Ok(())
    }

    /// Writes what is next; returns how much that is.
    fn write(&mut self) -> Result<usize, LogError> {
        let mut written = 0;
        while let Some(next) = self.assembly.next() {
            self.log.append(&next.body, &next.frame.body)?;
            written += 1;
        }
        Ok(written)
    }

    /// The nodes have forgotten what stands up to `to`: the log says so, and goes
    /// on behind it.
    fn pass_over(&mut self, to: Position) -> Result<(), LogError> {
        let missing_from = self.assembly.next_height();
        if missing_from <= to.height {
            tracing::warn!(
                missing_from,
                missing_to = to.height,
                "events are not in the log"
            );
            self.log.append_gap(&Gap {
                missing_from,
                missing_to: to.height,
                why: FORGOTTEN.to_owned(),
            })?;
            self.assembly.pass_over(to);
            self.write()?;
            self.log.sync()?;
        }
        self.follower.skip_to(to);
        Ok(())
    }
}
