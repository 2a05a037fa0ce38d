//! One simulated node: a process with the real pipeline and the real ledger, and
//! its notifiers.

use dctrl_ledger::{Admitted, admit_all};
use dctrl_proto::v1::{Refusal, SignedAction};

use super::ledger::Ledger;
use super::notifier::Notifier;
use super::parties::Verifier;
use crate::disk::Fate;
use crate::marks::Marks;
use crate::people::Seat;
use crate::prng::Prng;
use crate::process::{Around, Process, Store};

/// A node, up or down.
pub(super) struct Node {
    pub(super) process: Process<Ledger>,
    /// Frames up to this height were published by this process.
    pub(super) published: u64,
    pub(super) notifier: Notifier,
}

impl Node {
    pub(super) fn new(seat: Seat, around: Around) -> Self {
        Self {
            process: Process::new(seat, around),
            published: 0,
            notifier: Notifier::new(seat),
        }
    }

    pub(super) fn seat(&self) -> Seat {
        self.process.seat
    }

    /// How often it was started.
    pub(super) fn life(&self) -> u64 {
        self.process.life
    }

    pub(super) fn is_up(&self) -> bool {
        self.process.is_up()
    }

    pub(super) fn store(&self) -> &Store {
        self.process.store()
    }

    pub(super) fn now_ms(&self, now: u64) -> u64 {
        self.process.date(now).as_millis()
    }

    /// What the guard says to an action that is handed in here.
    pub(super) fn admit(
        &self,
        now: u64,
        action: &SignedAction,
        verifier: &Verifier,
    ) -> Result<Admitted, Refusal> {
        let mut all = admit_all(
            &self.store().state,
            self.now_ms(now),
            std::slice::from_ref(action),
            verifier,
        );
        let Some(verdict) = all.pop() else {
            unreachable!("each action has a verdict")
        };
        verdict
    }

    pub(super) fn crash(&mut self, fate: Fate, chance: &mut Prng, marks: &mut Marks) {
        self.process.crash(fate, chance, marks);
        self.notifier = Notifier::new(self.seat());
    }
}
