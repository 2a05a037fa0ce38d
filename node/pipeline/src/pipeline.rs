//! The pipeline, which owns the consensus core and the pending writes.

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

/// Parameters that are fixed while the node runs.
#[derive(Debug, Clone, Copy)]
pub struct Rules {
    /// The federation, which each header names.
    pub cluster: ClusterId,
    /// Longest frame that peers take.
    pub frame_bytes_max: usize,
}

/// Runs one node's consensus, and executes and stores the resulting blocks.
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
    /// Creates a pipeline from the state that was restored from the disk in `around`. It does
    /// nothing until [`Pipeline::start`].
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

    /// Completes the work left over from the last run, then starts.
    ///
    /// # Errors
    /// Any error stops the node. No partial work is visible.
    pub fn start(&mut self, around: &mut W) -> Result<(), A::Error> {
        around.refresh(self.core.summary().final_index);
        self.note_standby(around);
        self.core.set_digest_kind(A::DIGEST_KIND);
        let restored = std::mem::take(&mut self.restored);
        self.settle(around, restored)?;
        let outputs = self.step(around, Input::Wake);
        self.settle(around, outputs)
    }

    /// The consensus core.
    pub fn core(&self) -> &Core {
        &self.core
    }

    /// Uses this disk instance from the next epoch on, if the roster names it.
    pub fn speak_from(&mut self, instance: u64) {
        self.core.speak_from(instance);
    }

    /// The members of the present epoch.
    pub fn roster(&self) -> &Roster {
        &self.roster
    }

    /// The application that executes the blocks.
    pub fn application(&mut self) -> &mut A {
        &mut self.application
    }

    /// Steps the core. What it asks for is done by [`Pipeline::settle`], for
    /// several steps together.
    pub fn step(&mut self, around: &W, input: Input) -> Vec<Output> {
        let now = self.now(around);
        self.core.step(now, input)
    }

    /// The wall clock time, clamped so that it never runs backwards.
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

    /// How long the caller may sleep, unless an input arrives or a batch becomes durable.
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
