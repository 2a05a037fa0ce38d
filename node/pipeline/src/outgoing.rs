//! What is said to the same peers at once leaves in one frame.

use bytes::Bytes;
use dctrl_consensus::{Recipient, message::travels_alone};

use crate::{Application, Network, Pipeline, Surroundings, frame};

impl<A: Application, W: Surroundings<A>> Pipeline<A, W> {
    /// Queues a message for the next frame.
    pub(crate) fn send(&mut self, to: Recipient, message: Bytes) {
        self.outgoing.push((to, message));
    }

    /// Sends what was left, in as few frames as hold it.
    pub(crate) fn release(&mut self, around: &mut W) {
        if self.outgoing.is_empty() {
            return;
        }
        let mut waiting: Vec<Bytes> = Vec::new();
        let mut last = None;
        for (to, message) in std::mem::take(&mut self.outgoing) {
            waiting.push(message);
            let fits = last.is_none_or(|last| last == to)
                && (waiting.len() == 1 || !waiting.iter().any(|it| travels_alone(it)))
                && waiting.len() <= frame::MESSAGES_MAX
                && frame::length(&waiting) <= self.rules.frame_bytes_max;
            if !fits {
                let next = waiting.pop();
                send_frame(around, last, &waiting);
                waiting.clear();
                waiting.extend(next);
            }
            last = Some(to);
        }
        send_frame(around, last, &waiting);
        around.flush();
    }
}

fn send_frame(around: &mut impl Network, to: Option<Recipient>, messages: &[Bytes]) {
    if let Some(to) = to.filter(|_| !messages.is_empty()) {
        around.send(to, frame::join(messages));
    }
}
