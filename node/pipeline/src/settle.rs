//! What follows from a step: outputs performed, batches made durable, and what
//! waited for that.

use std::{collections::VecDeque, time::Duration};

use dctrl_consensus::{Input, Output};

use crate::{Application, Pipeline, Surroundings};

/// Bytes that may come together while a batch is made durable; with more the
/// pipeline waits for the disk. A batch exceeds this by one block at most.
pub(crate) const BYTES_FILLING_MAX: usize = 16 << 20;

/// A batch of up to so many bytes is short: no other work runs while it is written.
const BYTES_SHORT_MAX: usize = 128 << 10;

/// Batches that a stop waits for: what is in flight, what has come together
/// since, and what follows from both.
const FINISHING_BATCHES: usize = 4;

impl<A: Application, W: Surroundings<A>> Pipeline<A, W> {
    /// Performs the outputs and any that they cause, and syncs the writes that something waits for.
    /// A short batch is synced immediately, and a long one in the background. Otherwise it blocks
    /// on the disk only when too much has accumulated.
    ///
    /// Call it again, with no outputs, when the disk has made a batch durable.
    ///
    /// # Errors
    /// Any error stops the node. No partial work is visible.
    pub fn settle(&mut self, around: &mut W, outputs: Vec<Output>) -> Result<(), A::Error> {
        let mut queue = VecDeque::from(outputs);
        loop {
            while let Some(output) = queue.pop_front() {
                self.perform(around, output, &mut queue)?;
            }
            self.release(around);
            if self.in_flight.is_some() {
                if self.filling.bytes > BYTES_FILLING_MAX {
                    around.wait()?;
                } else if !around.is_kept()? {
                    break;
                }
                self.kept(around, &mut queue)?;
            } else if !self.keep(around, false)? {
                break;
            }
        }
        around.settled(&self.core);
        Ok(())
    }

    /// Whether somebody waits for something in the batch, or it is old.
    fn is_due(&mut self, around: &W) -> bool {
        let event_waits = self.core.event_awaits_sync();
        let bytes_max = self.sync_time.lazy_bytes_max();
        self.filling
            .is_due(around, event_waits, self.event_wait(), bytes_max)
    }

    /// How long a block waits to be synced with an own event.
    pub(crate) fn event_wait(&self) -> Duration {
        self.sync_time.event_wait(self.core.expects_event())
    }

    /// Hands the batch to the disk if the disk is free and the batch is due;
    /// with `all` anything that is in it. False if it stays.
    pub(crate) fn keep(&mut self, around: &mut W, all: bool) -> Result<bool, A::Error> {
        let goes = self.in_flight.is_none() && self.filling.any && (all || self.is_due(around));
        if goes {
            let batch = std::mem::replace(&mut self.batch, around.begin());
            let filled = std::mem::take(&mut self.filling);
            self.sync_time.begin(around);
            if filled.bytes > BYTES_SHORT_MAX || filled.checkpoint {
                around.keep_aside(batch, filled.checkpoint)?;
            } else {
                around.keep(batch)?;
            }
            self.in_flight = Some(filled);
        }
        Ok(goes)
    }

    /// Waits until everything that has been performed is durable.
    ///
    /// # Errors
    /// Any error stops the node. No partial work is visible.
    pub fn finish(&mut self, around: &mut W) -> Result<(), A::Error> {
        for _ in 0..FINISHING_BATCHES {
            self.keep(around, true)?;
            if self.in_flight.is_some() {
                around.wait()?;
                let mut queue = VecDeque::new();
                self.kept(around, &mut queue)?;
                self.settle(around, queue.into())?;
            }
        }
        Ok(())
    }

    /// The batch in flight is durable: lets the world know.
    pub(crate) fn kept(
        &mut self,
        around: &mut W,
        queue: &mut VecDeque<Output>,
    ) -> Result<(), A::Error> {
        let Some(done) = self.in_flight.take() else {
            return Ok(());
        };
        self.sync_time.end(around);
        if self.filling.bytes > BYTES_SHORT_MAX {
            // The disk is idle now, and what follows takes a while.
            self.keep(around, false)?;
        }
        around.passes("node.acknowledge.before")?;
        if let Some(through) = done.through {
            queue.extend(self.step(around, Input::Persisted { through }));
        }
        for (height, notice) in done.executed {
            self.application.durable(height, notice);
        }
        if let Some(height) = done.certified {
            self.application.certified(height)?;
        }
        around.passes("node.acknowledge.after")?;
        if done.checkpoint {
            around.refresh(self.core.summary().final_index);
        }
        Ok(())
    }
}
