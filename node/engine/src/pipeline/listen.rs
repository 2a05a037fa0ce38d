//! What other nodes and other threads have to say, for the core.
//!
//! What has come since the last turn is checked together and stepped in order.

use std::time::{Duration, Instant};

use dctrl_consensus::{Certificate, Input, Message, Output, PublicKey, message::VerifiedMessage};
use dctrl_pipeline::Superseded;

use super::{Driver, Ordered, PipelineError};
use crate::{checker::Left, switch::Body};

/// An event that took longer was not sent when it was made.
const ARRIVAL_MAX: Duration = Duration::from_secs(1);
/// Judging a recovery checks every change of membership, and peers repeat theirs for ever.
const JUDGE_EVERY: Duration = Duration::from_secs(20);

impl<A: Ordered> Driver<A> {
    /// Sleeps until there is something to do, and puts what peers sent into
    /// the inbox.
    pub(super) fn listen(&mut self) -> Result<(), PipelineError> {
        let timeout = self.timeout();
        let inbox = self.checker.inbox();
        let label = &self.around.label;
        let mut deliver = |from, mut bytes: Vec<u8>| match Body::kind(&bytes) {
            Some(_) => self.switch_server.put(from, bytes),
            None if bytes.starts_with(label) => {
                bytes.drain(..label.len());
                inbox.put(from, bytes);
            }
            None => {}
        };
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

    fn judge_recovery(&mut self, from: PublicKey, certificate: &Certificate) {
        if self
            .judged
            .get(&from)
            .is_some_and(|at| at.elapsed() < JUDGE_EVERY)
        {
            return;
        }
        self.judged.insert(from, Instant::now());
        if crate::recovery::gives_way(&self.around.store.snapshot(), from, certificate) {
            let header = &certificate.header;
            self.superseded = Some(Superseded {
                index: header.index,
                time_ms: header.time.as_millis(),
            });
        }
    }

    pub(super) fn receive(&mut self, from: PublicKey, message: VerifiedMessage) -> Vec<Output> {
        if let Message::Recovery(certificate) = message.message() {
            self.judge_recovery(from, certificate);
        }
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
        while let Some(answer) = self.around.states.answer() {
            outputs.extend(self.pipeline.step(&self.around, answer));
        }
        while let Some((manifest, progress)) = self.around.states.progress() {
            let input = Input::Install { manifest, progress };
            outputs.extend(self.pipeline.step(&self.around, input));
        }
    }
}
