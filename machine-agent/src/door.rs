//! What a door decides: a pure state machine.
//!
//! It goes by the last signed list, if it can tell that the list has not ended ([`time`]). Else it
//! stays closed, and says why. It asks no node, so it answers at once and nobody learns who came.

mod contact;
pub mod memory;
pub(crate) mod openings;
#[cfg(test)]
mod tests;
pub mod time;

use contact::Contact;
use dctrl_proto::phone::DIGEST_BYTES;
use dctrl_proto::v1::{DoorList, LogKey, Passage, Verdict};

use crate::phone::Request;

/// The sensor that is 1 while the exit button is pressed.
pub const EXIT: &str = "exit";
/// The sensor that is 1 while the door stands open.
pub const CONTACT: &str = "contact";
/// A door that is pulled at the last moment leaves its contact so much later.
const LATE_MS: u64 = 1_000;
/// Of a sign, and of the pause behind it.
const SIGN_MS: u64 = 200;

/// How long things take, milliseconds.
#[derive(Clone, Copy, Debug)]
pub struct Times {
    /// How long the lock is released.
    pub open_ms: u64,
    /// How long the door may stand open, or 0 for no limit.
    pub held_ms: u64,
    /// Whether the lock can stay released for hours.
    pub can_stay_unlocked: bool,
}

/// What happened.
#[derive(Debug)]
pub enum Input {
    /// The fob with this id was read.
    Fob(Vec<u8>),
    /// The ledger has let a member in by phone, just now.
    Open,
    /// A member whose pass is on the list has asked by phone, and whether that came in time.
    Phone(Request, bool),
    /// A certified list that is newer than all before.
    List(DoorList),
    /// Whether the exit button is pressed.
    Exit(bool),
    /// Whether the door stands open.
    Contact(bool),
    /// Time has passed.
    Tick,
}

/// What to do, after the lines have followed [`Doorkeeper::lines`].
#[derive(Debug, PartialEq)]
pub enum Effect {
    /// Report and display an access log entry.
    Passed(Passage),
    /// The door's current status: forced, held open, or normal.
    Stands(Option<Verdict>),
    /// The door is to be open to everyone, or no longer.
    Unlocked(bool),
}

/// The state machine of a door.
pub struct Doorkeeper {
    times: Times,
    list: Option<DoorList>,
    open_until_ms: u64,
    /// The lock gave way while the door stood open for somebody else.
    is_for_the_next: bool,
    /// The signs of a refusal: from, until.
    signs_ms: (u64, u64),
    /// Whether the list says that the door is open to everyone now; unknown before the first time.
    is_to_be_unlocked: Option<bool>,
    /// It has heard of that only when whoever asked may have left.
    is_late: bool,
    is_pressed: bool,
    contact: Contact,
}

impl Doorkeeper {
    /// Without an exit button people leave by the handle, so that nothing counts as forced.
    #[must_use]
    pub fn new(times: Times, has_exit_button: bool) -> Self {
        Self {
            times,
            list: None,
            open_until_ms: 0,
            is_for_the_next: false,
            signs_ms: (0, 0),
            is_to_be_unlocked: None,
            is_late: false,
            // A button that is stuck, or wired the wrong way round, opens nothing at each start.
            is_pressed: true,
            contact: Contact::new(has_exit_button, times.held_ms),
        }
    }

    /// Whether the lock is released, and whether the signal is on.
    #[must_use]
    pub fn lines(&self, now_ms: u64) -> [bool; 2] {
        let (from, until) = self.signs_ms;
        let signs =
            (from..until).contains(&now_ms) && ((now_ms - from) / SIGN_MS).is_multiple_of(2);
        [
            now_ms < self.open_until_ms || self.is_unlocked(),
            signs || self.contact.alarm().is_some(),
        ]
    }

    /// Whether the door is open to everyone.
    #[must_use]
    pub fn is_unlocked(&self) -> bool {
        self.is_to_be_unlocked == Some(true) && self.times.can_stay_unlocked && !self.is_late
    }

    /// Says whether the next list's opening to everyone has come too late to be followed.
    pub fn set_late(&mut self, is_late: bool) {
        if std::mem::replace(&mut self.is_late, is_late) != is_late {
            self.is_to_be_unlocked = None;
        }
    }

    /// What [`Self::set_late`] has said.
    #[must_use]
    pub fn is_late(&self) -> bool {
        self.is_late
    }

    /// Whether the list has the pass with this digest.
    #[must_use]
    pub fn has_pass(&self, digest: &[u8]) -> bool {
        let mut all = self
            .list
            .iter()
            .flat_map(|it| it.phones.chunks(DIGEST_BYTES));
        all.any(|it| it == digest)
    }

    /// For whom the list says to encrypt.
    #[must_use]
    pub fn log_key(&self) -> Option<&LogKey> {
        self.list.as_ref()?.log_key.as_ref()
    }

    /// Whether nothing is due soon.
    #[must_use]
    pub fn is_at_rest(&self, now_ms: u64) -> bool {
        now_ms > self.open_until_ms.max(self.signs_ms.1) + LATE_MS
    }

    /// Processes an input. `now_ms` is monotonic time, and `time_ms` is an upper bound on the
    /// federation's time.
    pub fn step(&mut self, now_ms: u64, time_ms: Option<u64>, input: Input) -> Vec<Effect> {
        let mut out = Vec::new();
        match input {
            Input::Fob(fob_id) => {
                let verdict = self.by_list(time_ms, |list, time_ms| list.verdict(&fob_id, time_ms));
                out.push(self.answer(
                    now_ms,
                    verdict,
                    Passage {
                        fob_id,
                        ..Passage::default()
                    },
                ));
            }
            Input::Phone(Request { key, member_id, .. }, is_in_time) => {
                let verdict = self.by_list(time_ms, |list, time_ms| match key.hours {
                    _ if !is_in_time => Verdict::TooLate,
                    0 => Verdict::Open,
                    bits => list.during(bits as u16, time_ms),
                });
                out.push(self.answer(
                    now_ms,
                    verdict,
                    Passage {
                        member_id,
                        ..Passage::default()
                    },
                ));
            }
            Input::Open => self.open(now_ms),
            Input::List(list) => self.list = Some(list),
            Input::Exit(is_pressed) => {
                if !std::mem::replace(&mut self.is_pressed, is_pressed) && is_pressed {
                    self.open(now_ms);
                }
            }
            Input::Contact(is_open) => {
                // Nobody follows through a door that has fallen shut.
                if self.contact.is_open() && !is_open && !self.is_for_the_next {
                    self.open_until_ms = self.open_until_ms.min(now_ms);
                }
                self.is_for_the_next &= is_open;
                let is_allowed = now_ms < self.open_until_ms + LATE_MS || self.is_unlocked();
                self.contact.set(now_ms, is_open, is_allowed);
            }
            Input::Tick => {}
        }
        out.extend(self.follow_switch(now_ms, time_ms));
        if self.contact.has_news(now_ms) {
            out.push(Effect::Stands(self.contact.alarm()));
        }
        out
    }

    /// A door that does not know the time stays locked. The first state is news, too: an alarm may
    /// be from before the start.
    fn follow_switch(&mut self, now_ms: u64, time_ms: Option<u64>) -> Option<Effect> {
        if self.is_unlocked() {
            self.contact.excuse(now_ms);
        }
        let until_ms = self.list.as_ref()?.unlocked_until_ms;
        if time_ms.is_none() && self.is_to_be_unlocked.is_none() {
            return None;
        }
        let wanted = time_ms.is_some_and(|time_ms| time_ms < until_ms);
        (self.is_to_be_unlocked.replace(wanted) != Some(wanted)).then_some(Effect::Unlocked(wanted))
    }

    fn by_list(&self, time_ms: Option<u64>, decide: impl Fn(&DoorList, u64) -> Verdict) -> Verdict {
        match (&self.list, time_ms) {
            (None, _) => Verdict::NoList,
            (_, None) => Verdict::NoTime,
            (Some(list), Some(time_ms)) if time_ms >= list.ends_ms => Verdict::ListTooOld,
            (Some(list), Some(time_ms)) => decide(list, time_ms),
        }
    }

    fn open(&mut self, now_ms: u64) {
        self.open_until_ms = now_ms + self.times.open_ms;
        self.is_for_the_next = self.contact.is_open();
    }

    fn answer(&mut self, now_ms: u64, verdict: Verdict, who: Passage) -> Effect {
        match verdict {
            Verdict::Open => self.open(now_ms),
            Verdict::NoList | Verdict::NoTime | Verdict::ListTooOld => {
                self.signs_ms = (now_ms, now_ms + 10 * SIGN_MS)
            }
            _ => self.signs_ms = (now_ms, now_ms + 4 * SIGN_MS),
        }
        Effect::Passed(Passage {
            verdict: verdict.into(),
            // Until a node has heard of it in time.
            offline: true,
            ..who
        })
    }
}
