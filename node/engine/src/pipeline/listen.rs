//! What other nodes and other threads have to say, for the core.
//!
//! What has come since the last turn is checked together and stepped in order.

use std::time::Duration;

use dctrl_consensus::{Input, Message, Output, PublicKey, Recipient, message::VerifiedMessage};

use super::{Driver, Ordered, PipelineError};
use crate::checker::Left;

/// An event that took longer was not sent when it was made.
const ARRIVAL_MAX: Duration = Duration::from_secs(1);

impl<A: Ordered> Driver<A> {
    /// Sleeps until there is something to do, and puts what peers sent into
    /// the inbox.
    pub(super) fn listen(&mut self) -> Result<(), PipelineError> {
        let timeout = self.timeout();
        let inbox = self.checker.inbox();
        let mut deliver = |from, bytes| inbox.put(from, bytes);
        Ok(self.around.gossip.turn(timeout, &mut deliver)?)
    }

    /// What peers sent and is short, checked; the rest comes as commands.
    pub(super) fn take_batches(&mut self) -> Vec<(PublicKey, VerifiedMessage)> {
        let mut checked = Vec::new();
        let mut sink = |from, message, _bytes| checked.push((from, message));
        // Nothing is made before the last of them is there.
        let gathers = self.pipeline.core().expects_event();
        match self.checker.take(gathers, &mut sink) {
            Left::More => self.more = true,
            Left::NothingFor(timeout) => self.peers_wait = timeout,
        }
        checked
    }

    pub(super) fn receive(&mut self, from: PublicKey, message: VerifiedMessage) -> Vec<Output> {
        if let Message::Events(events) = message.message()
            && let [event] = events.as_slice()
            && self.pipeline.roster().index_of(&from) == Some(event.header().creator)
        {
            let now = self.pipeline.now(&self.around);
            let took = Duration::from_nanos(now.since(event.header().timestamp));
            if took < ARRIVAL_MAX {
                self.around.views.meters.arrival.note(took);
            }
        }
        self.pipeline
            .step(&self.around, Input::Receive { from, message })
    }

    /// Sends what was read for peers, and hands on how a take-over goes.
    pub(super) fn take_from_states(&mut self, outputs: &mut Vec<Output>) {
        while let Some((to, answer)) = self.around.states.answer() {
            self.pipeline.send(Recipient::One(to), answer);
        }
        while let Some((manifest, progress)) = self.around.states.progress() {
            let input = Input::Install { manifest, progress };
            outputs.extend(self.pipeline.step(&self.around, input));
        }
    }
}
