//! What the threads share: orders that no driver has seen, and events that the
//! caller has not. Nobody blocks while holding it.

use std::collections::VecDeque;
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError, mpsc};
use std::time::{Duration, Instant};

use crate::{ChoiceId, Event, Vended};

/// With so many events waiting, a reading replaces the last one of its sensor.
const EVENTS_CROWDED: usize = 256;
/// With so many, the driver is stopped until there is room. Only what is
/// already in its pipe comes on top.
const EVENTS_MAX: usize = 4096;
/// Payouts that wait for the one at hand; a further one gives nothing.
const PAYOUTS_MAX: usize = 64;
const _: () = assert!(EVENTS_CROWDED + PAYOUTS_MAX < EVENTS_MAX);

#[derive(Default)]
pub(crate) struct Shared {
    queues: Mutex<Queues>,
    changed: Condvar,
}

#[derive(Default)]
pub(crate) struct Queues {
    /// The caller wants the end.
    pub(crate) stopping: bool,
    /// The last process is gone, so no further event comes.
    pub(crate) stopped: bool,
    /// A driver has shaken hands, and takes orders.
    pub(crate) connected: bool,
    pub(crate) due_minor: u32,
    pub(crate) due_sent: bool,
    last_choice: ChoiceId,
    choice: Choice,
    pub(crate) payouts: VecDeque<u32>,
    /// One for each thread that waits in a vend.
    pub(crate) vends: VecDeque<Vend>,
    health: Option<Result<(), String>>,
    events: VecDeque<Event>,
}

/// What has become of the last choice. The frame that declines a choice does not name it, so it may
/// only be sent while that choice keeps the machine from taking another.
#[derive(Default, PartialEq, Eq)]
enum Choice {
    #[default]
    Settled,
    Waiting,
    ToBeDeclined,
}

pub(crate) struct Vend {
    pub(crate) slot: String,
    pub(crate) deadline: Instant,
    pub(crate) extended: bool,
    pub(crate) answer: mpsc::Sender<Progress>,
}

/// News for the thread that waits in a vend.
pub(crate) enum Progress {
    Extended(Instant),
    Ended(Vended),
}

impl Shared {
    pub(crate) fn lock(&self) -> MutexGuard<'_, Queues> {
        self.queues.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Changes the queues, and wakes who waits for that.
    pub(crate) fn change(&self, change: impl FnOnce(&mut Queues)) {
        change(&mut self.lock());
        self.changed.notify_all();
    }

    pub(crate) fn emit(&self, event: Event) {
        self.change(|queues| queues.emit(event));
    }

    /// Waits for an event; `None` after the last.
    pub(crate) fn next_event(&self) -> Option<Event> {
        let idle = |queues: &mut Queues| queues.events.is_empty() && !queues.stopped;
        let queues = self.changed.wait_while(self.lock(), idle);
        queues
            .unwrap_or_else(PoisonError::into_inner)
            .events
            .pop_front()
    }

    /// Sleeps, unless the caller wants the end.
    pub(crate) fn pause(&self, pause: Duration) {
        drop(
            self.changed
                .wait_timeout_while(self.lock(), pause, |queues| !queues.stopping),
        );
    }
}

impl Queues {
    pub(crate) fn health(&self) -> Result<(), String> {
        let starting = || Err("the driver is starting".to_owned());
        self.health.clone().unwrap_or_else(starting)
    }

    pub(crate) fn is_full(&self) -> bool {
        self.events.len() >= EVENTS_MAX
    }

    pub(crate) fn order_payout(&mut self, minor: u32) {
        if self.connected && self.payouts.len() < PAYOUTS_MAX {
            self.payouts.push_back(minor);
        } else {
            self.emit(Event::CashOut { minor: 0 });
        }
    }

    pub(crate) fn choose(&mut self, slot: String) {
        let id = ChoiceId(self.last_choice.0 + 1);
        (self.last_choice, self.choice) = (id, Choice::Waiting);
        self.emit(Event::Chosen { slot, id });
    }

    pub(crate) fn decline(&mut self, choice: ChoiceId) {
        if choice == self.last_choice && self.choice == Choice::Waiting {
            self.choice = Choice::ToBeDeclined;
        }
    }

    /// Whether the driver is to be told now that its waiting choice is declined.
    pub(crate) fn take_decline(&mut self) -> bool {
        let is_due = self.choice == Choice::ToBeDeclined;
        if is_due {
            self.choice = Choice::Settled;
        }
        is_due
    }

    pub(crate) fn order_vend(&mut self, vend: Vend) {
        if self.connected {
            if self.choice == Choice::Waiting {
                self.choice = Choice::Settled;
            }
            self.vends.push_back(vend);
        } else {
            let reason = self.health().err();
            vend.end(Vended::Failed(
                reason.unwrap_or_else(|| "the driver has ended".to_owned()),
            ));
        }
    }

    /// Refuses the orders that wait: the next process gets none of them.
    pub(crate) fn disconnect(&mut self) {
        self.connected = false;
        self.due_sent = false;
        self.choice = Choice::Settled;
        for minor in std::mem::take(&mut self.payouts) {
            self.order_payout(minor);
        }
        for vend in std::mem::take(&mut self.vends) {
            self.order_vend(vend);
        }
    }

    fn emit(&mut self, event: Event) {
        match &event {
            Event::Health(health) if self.health.as_ref() == Some(health) => return,
            Event::Health(health) => self.health = Some(health.clone()),
            Event::ChoiceCancelled => self.choice = Choice::Settled,
            Event::CashIn { minor } => self.due_minor = self.due_minor.saturating_sub(*minor),
            Event::Sensor { name, .. } if self.events.len() >= EVENTS_CROWDED => {
                let same =
                    |old: &Event| matches!(old, Event::Sensor { name: old, .. } if old == name);
                if let Some(index) = self.events.iter().rposition(same) {
                    self.events.remove(index);
                }
            }
            _ => {}
        }
        self.events.push_back(event);
    }
}

impl Vend {
    /// Moves the deadline to `time` from now, unless it is later or was moved before.
    pub(crate) fn extend(&mut self, time: Duration) {
        if !std::mem::replace(&mut self.extended, true) {
            self.deadline = self.deadline.max(Instant::now() + time);
            let _ = self.answer.send(Progress::Extended(self.deadline));
        }
    }

    pub(crate) fn end(self, vended: Vended) {
        // A caller that has given up has taken the result as unknown.
        let _ = self.answer.send(Progress::Ended(vended));
    }
}
