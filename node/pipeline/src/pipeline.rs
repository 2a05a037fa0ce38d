//! The one owner of the consensus core and of what waits for the disk.

use std::time::Duration;

use bytes::Bytes;
use dctrl_consensus::{
    Certificate, ClusterId, Core, Digest, Input, Output, Recipient, Roster, Timestamp,
};

use crate::{
    Application, Restored, Surroundings,
    pending::{Pending, SyncTime},
};

/// Longest sleep if nothing waits.
pub(crate) const IDLE_WAIT: Duration = Duration::from_secs(60);

/// What is the same as long as the node runs.
#[derive(Debug, Clone, Copy)]
pub struct Rules {
    /// The federation, which each header names.
    pub cluster: ClusterId,
    /// Longest frame that peers take.
    pub frame_bytes_max: usize,
}

/// One node's consensus, and all that follows from it.
pub struct Pipeline<A: Application, W: Surroundings<A>> {
    pub(crate) core: Core,
    pub(crate) application: A,
    pub(crate) rules: Rules,
    /// The members of the present epoch.
    pub(crate) roster: Roster,
    /// Hash of the header before the next block's.
    pub(crate) previous: Digest,
    /// The certificate that sealed the epoch, until the next one begins.
    pub(crate) seal: Option<Certificate>,
    /// What goes out in the next frames.
    pub(crate) outgoing: Vec<(Recipient, Bytes)>,
    /// The latest time that the core was given.
    now: Timestamp,
    pub(crate) wake_at: Option<Timestamp>,
    /// What fills while the one before is made durable.
    pub(crate) batch: W::Batch,
    pub(crate) filling: Pending<A::Notice>,
    /// What the disk makes durable now.
    pub(crate) in_flight: Option<Pending<A::Notice>>,
    pub(crate) sync_time: SyncTime,
    /// What was not done before the last stop.
    restored: Vec<Output>,
}

impl<A: Application, W: Surroundings<A>> Pipeline<A, W> {
    /// Goes on from what the disk in `around` led to. Nothing moves before
    /// [`Pipeline::start`].
    pub fn new(restored: Restored, application: A, rules: Rules, around: &W) -> Self {
        Self {
            roster: restored.core.epoch().roster.clone(),
            core: restored.core,
            application,
            rules,
            previous: restored.previous,
            seal: None,
            outgoing: Vec::new(),
            now: Timestamp(0),
            wake_at: None,
            batch: around.begin(),
            filling: Pending::default(),
            in_flight: None,
            sync_time: SyncTime::default(),
            restored: restored.outputs,
        }
    }

    /// Does what was not done before the last stop, and begins to work.
    ///
    /// # Errors
    /// What makes the node stop; nothing half done is visible.
    pub fn start(&mut self, around: &mut W) -> Result<(), A::Error> {
        around.refresh(self.core.summary().final_index);
        self.note_standby(around);
        let restored = std::mem::take(&mut self.restored);
        self.settle(around, restored)?;
        let outputs = self.step(around, Input::Wake);
        self.settle(around, outputs)
    }

    /// What the core knows.
    pub fn core(&self) -> &Core {
        &self.core
    }

    /// From the next epoch on the node speaks from this disk, if the roster
    /// names it.
    pub fn speak_from(&mut self, instance: u64) {
        self.core.speak_from(instance);
    }

    /// The members of the present epoch.
    pub fn roster(&self) -> &Roster {
        &self.roster
    }

    /// Who executes the blocks.
    pub fn application(&mut self) -> &mut A {
        &mut self.application
    }

    /// Steps the core. What it asks for is done by [`Pipeline::settle`], for
    /// several steps together.
    pub fn step(&mut self, around: &W, input: Input) -> Vec<Output> {
        let now = self.now(around);
        self.core.step(now, input)
    }

    /// The node's time: what the wall shows, but it never runs backwards.
    pub fn now(&mut self, around: &W) -> Timestamp {
        self.now = self.now.max(around.wall());
        self.now
    }

    /// Wakes the core if its time has come.
    pub fn take_time(&mut self, around: &W, outputs: &mut Vec<Output>) {
        let now = self.now(around);
        if self.wake_at.is_some_and(|at| at <= now) {
            self.wake_at = None;
            outputs.extend(self.core.step(now, Input::Wake));
        }
    }

    /// How long there is nothing to do unless something comes, or the disk has
    /// made a batch durable.
    pub fn timeout(&mut self, around: &W) -> Duration {
        let longest = match self.in_flight {
            Some(_) => IDLE_WAIT,
            None => self.filling.timeout(around, self.event_wait()),
        };
        let now = self.now(around);
        self.wake_at.map_or(longest, |at| {
            Duration::from_nanos(at.0.saturating_sub(now.0)).min(longest)
        })
    }
}
