//! The updates that a subscriber receives: its node's current records, then what happens.
//!
//! A [`Feed`] reads the ledger's present state at its node's RPC socket, page by page,
//! and follows the frames from the height of the first page on. So a start does
//! not grow with the blocks there have been, and needs none that the nodes have
//! forgotten. Pages may come from later states, and the frames between repeat
//! what came before. A subscriber that keeps the newest update of each item
//! ends with the state, and acts only from [`Feed::is_caught_up`] on. If the
//! nodes have forgotten what comes next (a node that took over a state, a worker
//! that ran alone and stood still), the records are read again.
//!
//! No certificate covers the records. A worker speaks for its own node, so it may
//! believe that one; if it runs alone, it believes the nodes it is told to
//! follow.

use std::{
    collections::VecDeque,
    sync::Arc,
    time::{Duration, Instant},
};

use crate::follow::{Follower, Position, RpcClient, Verified, Waker};
use dctrl_proto::v1::{BusBody, GetFacts};

use crate::worker::{Health, Stop};

/// How often a worker checks whether it has caught up.
const CATCH_UP_POLL: Duration = Duration::from_millis(250);
/// How long a page may take.
const PAGE_TIMEOUT: Duration = Duration::from_secs(3);
/// Pause before a page is asked for again that did not come.
const PAGE_AGAIN: Duration = Duration::from_millis(500);
/// Pages that did not come after which it is said.
const PAGE_FAILURES: u32 = 6;
/// If frames up to the last page do not come for so long, because the nodes
/// cannot certify them now, a worker acts on the records alone.
const GIVE_UP_AFTER: Duration = Duration::from_secs(10);

/// One thing that a subscriber learns.
#[derive(Debug)]
pub enum Update {
    /// A current record; its height is the state's height.
    Record(BusBody),
    /// A certified event.
    Frame(Verified),
}

impl Update {
    /// The update's body.
    #[must_use]
    pub fn body(&self) -> &BusBody {
        match self {
            Self::Record(body) => body,
            Self::Frame(frame) => &frame.body,
        }
    }

    /// Converts the update into its body.
    #[must_use]
    pub fn into_body(self) -> BusBody {
        match self {
            Self::Record(body) => body,
            Self::Frame(frame) => frame.body,
        }
    }
}

/// The bus cannot be followed any more; the health says why.
#[derive(Debug)]
pub struct Lost;

/// Records that are being read.
#[derive(Debug, Default)]
struct Reading {
    cursor: Vec<u8>,
    /// A state before this height is of no use.
    height_min: u64,
    /// Heights of the first and of the last page.
    heights: Option<(u64, u64)>,
    failures: u32,
    /// The subscriber has had no earlier records, so it need not hear of the sales that are over.
    is_first: bool,
}

/// Current records and frames of some topics.
pub struct Feed {
    topics: Vec<String>,
    rpc: RpcClient,
    follower: Follower,
    health: Health,
    stop: Arc<Stop>,
    page: VecDeque<BusBody>,
    reading: Option<Reading>,
    /// What stands up to here may contradict the records, and comes before they
    /// are acted on.
    until: Position,
    give_up_at: Option<Instant>,
    caught_up: bool,
}

impl Feed {
    /// `follower` follows these topics and was not asked for anything yet.
    #[must_use]
    pub fn new(
        topics: Vec<String>,
        rpc: RpcClient,
        follower: Follower,
        health: Health,
        stop: Arc<Stop>,
    ) -> Self {
        Self {
            topics,
            rpc,
            follower,
            health,
            stop,
            page: VecDeque::new(),
            reading: Some(Reading {
                is_first: true,
                ..Reading::default()
            }),
            until: Position::default(),
            give_up_at: None,
            caught_up: false,
        }
    }

    /// Ends a wait in [`Self::next`] from another thread.
    #[must_use]
    pub fn waker(&self) -> Waker {
        self.follower.waker()
    }

    /// Everything up to the present has been delivered once. Stays true.
    #[must_use]
    pub fn is_caught_up(&self) -> bool {
        self.caught_up
    }

    /// The next update; nothing after `rest`, when woken, and now and then
    /// before everything has been delivered.
    ///
    /// # Errors
    /// ZeroMQ is gone.
    pub fn next(&mut self, rest: Duration) -> Result<Option<Update>, Lost> {
        self.health.waiting();
        let next = self.take(rest)?;
        Ok(next.inspect(|update| self.health.received(update.body().height)))
    }

    fn take(&mut self, rest: Duration) -> Result<Option<Update>, Lost> {
        if self.page.is_empty() && self.reading.is_some() {
            self.read_page();
        }
        if let Some(record) = self.page.pop_front() {
            return Ok(Some(Update::Record(record)));
        }
        // On a busy bus there is never nothing.
        if self.reading.is_none() && !self.caught_up {
            self.check_caught_up();
            if self.caught_up {
                return Ok(None);
            }
        }
        if self.reading.is_some() {
            return Ok(None);
        }
        let wait = match self.caught_up {
            true => rest,
            false => rest.min(CATCH_UP_POLL),
        };
        let next = self.follower.next(wait).map_err(|error| {
            let sentence = format!("the bus cannot be followed: {error}");
            self.health.raise("bus", sentence);
            Lost
        })?;
        if next.is_none() {
            self.check_caught_up();
        }
        Ok(next.map(Update::Frame))
    }

    /// Whether what has come is all, or the way on is lost.
    fn check_caught_up(&mut self) {
        if let Some(forgotten) = self.follower.forgotten() {
            tracing::info!(
                height = forgotten.height,
                kept_after = forgotten.go_on.height,
                "frames are forgotten: reading the node's state instead"
            );
            self.reading = Some(Reading {
                height_min: forgotten.go_on.height,
                ..Reading::default()
            });
            return;
        }
        let over = self.give_up_at.is_some_and(|at| Instant::now() >= at);
        self.caught_up |= over || self.follower.settled() >= self.until;
    }

    fn read_page(&mut self) {
        let Some(reading) = &mut self.reading else {
            return;
        };
        let wanted = GetFacts {
            topics: self.topics.clone(),
            cursor: reading.cursor.clone(),
            events_max: 0,
            skips_finished_sales: reading.is_first,
        };
        let least = reading.heights.map_or(0, |(first, _)| first);
        let least = least.max(reading.height_min);
        let page = match self.rpc.facts(&wanted, PAGE_TIMEOUT) {
            Ok(page) if page.height >= least => page,
            other => {
                let why = match other {
                    Ok(page) => format!("its state is at {}, not yet at {least}", page.height),
                    Err(error) => error.to_string(),
                };
                self.page_failed(&why);
                return;
            }
        };
        reading.failures = 0;
        self.health.clear("facts");
        let (first, _) = *reading.heights.get_or_insert((page.height, page.height));
        reading.heights = Some((first, page.height));
        reading.cursor = page.cursor;
        self.page = page.events.into();
        if !page.more {
            self.reading = None;
            self.follower.skip_to(Position::end_of(first));
            self.until = Position::end_of(page.height);
            self.give_up_at = Some(Instant::now() + GIVE_UP_AFTER);
        }
    }

    /// The node may be starting, or be too far behind; another one, or a later
    /// try, may answer. Then the records are read from the first page on.
    fn page_failed(&mut self, why: &str) {
        let Some(reading) = &mut self.reading else {
            return;
        };
        reading.failures += 1;
        if reading.failures >= PAGE_FAILURES {
            let sentence = format!("the node does not tell its state: {why}");
            self.health.raise("facts", sentence);
        }
        *reading = Reading {
            failures: reading.failures,
            height_min: reading.height_min,
            is_first: reading.is_first && reading.heights.is_none(),
            ..Reading::default()
        };
        self.rpc.prefer_next();
        self.stop.wait(PAGE_AGAIN);
    }
}

#[cfg(test)]
mod tests;
