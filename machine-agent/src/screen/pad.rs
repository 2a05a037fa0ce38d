//! A fob at a vending machine, and its PIN: a pure state machine.

#[cfg(test)]
mod tests;

use super::keys::Key;
use dctrl_proto::fob::Tap;
use dctrl_ui::t;

/// So long after the last touch a fob is forgotten: the next one must not buy with it.
const TIMEOUT_MS: u64 = 20_000;
/// A price that has stood for longer may be that of somebody who has gone.
const OWN_MS: u64 = 30_000;
const DIGITS: std::ops::RangeInclusive<usize> = 4..=8;

/// What the federation is asked.
#[derive(PartialEq)]
pub(super) struct Wish {
    pub(super) tap: Tap,
    pub(super) vend_id: String,
    pub(super) pin: Option<String>,
}

impl std::fmt::Debug for Wish {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:?} for {}", self.tap, self.vend_id)
    }
}

/// Why a fob has not paid.
pub(super) enum Hitch {
    Pin,
    NewPin,
    WrongPin,
    Refused(String),
}

/// What the buyer is asked to type.
#[derive(Clone, Copy)]
enum Prompt {
    Pin,
    NewPin,
    WrongPin,
    Again,
    Differed,
}

impl Prompt {
    fn text(self) -> String {
        match self {
            Self::Pin => t!("pad-your-pin-please"),
            Self::NewPin => t!("pad-choose-pin-of-4"),
            Self::WrongPin => t!("pad-that-pin-was-wrong"),
            Self::Again => t!("pad-same-pin-again"),
            Self::Differed => t!("pad-two-pins-were-different"),
        }
    }
}

#[derive(Default)]
enum State {
    #[default]
    Free,
    /// It pays for the next price.
    Shown(Tap),
    /// The price is old, so the fob has to be shown again.
    Unconfirmed,
    Paying,
    Typing {
        wish: Wish,
        prompt: Prompt,
        typed: String,
        is_new: bool,
    },
    Refused(String),
}

#[derive(Default)]
pub(super) struct Pad {
    state: State,
    /// The purchase that waits for money.
    vend_id: Option<String>,
    /// When it came, or a fob was last held to it.
    seen_ms: u64,
    until_ms: u64,
}

impl Pad {
    fn go(&mut self, now_ms: u64, state: State) {
        (self.state, self.until_ms) = (state, now_ms + TIMEOUT_MS);
    }

    pub(super) fn forget(&mut self) {
        self.state = State::Free;
    }

    /// Returns whether something was forgotten.
    pub(super) fn tick(&mut self, now_ms: u64) -> bool {
        now_ms >= self.until_ms && !matches!(std::mem::take(&mut self.state), State::Free)
    }

    pub(super) fn tap(&mut self, now_ms: u64, tap: Tap) -> Option<Wish> {
        let is_old = now_ms >= std::mem::replace(&mut self.seen_ms, now_ms) + OWN_MS;
        match (&self.state, self.vend_id.clone()) {
            (State::Paying, _) => {}
            (State::Typing { wish, .. }, _) if wish.tap == tap => {}
            (_, None) => self.go(now_ms, State::Shown(tap)),
            _ if is_old => self.go(now_ms, State::Unconfirmed),
            (_, Some(vend_id)) => {
                self.go(now_ms, State::Paying);
                return Some(Wish {
                    tap,
                    vend_id,
                    pin: None,
                });
            }
        }
        None
    }

    /// Which purchase waits for money now. Nothing of one goes over to the next.
    pub(super) fn follow(&mut self, now_ms: u64, vend_id: Option<String>) -> Option<Wish> {
        if self.vend_id == vend_id {
            return None;
        }
        self.vend_id = vend_id;
        self.seen_ms = now_ms;
        match std::mem::take(&mut self.state) {
            State::Shown(tap) if now_ms < self.until_ms => self.tap(now_ms, tap),
            _ => None,
        }
    }

    pub(super) fn hitch(&mut self, now_ms: u64, wish: Wish, hitch: Hitch) {
        if self.vend_id.as_ref() != Some(&wish.vend_id) || !matches!(self.state, State::Paying) {
            return;
        }
        let (prompt, is_new) = match hitch {
            Hitch::Pin => (Prompt::Pin, false),
            Hitch::NewPin => (Prompt::NewPin, true),
            Hitch::WrongPin => (Prompt::WrongPin, false),
            Hitch::Refused(why) => return self.go(now_ms, State::Refused(why)),
        };
        self.go(
            now_ms,
            State::Typing {
                wish: Wish { pin: None, ..wish },
                prompt,
                typed: String::new(),
                is_new,
            },
        );
    }

    /// A key, while a PIN is asked for.
    pub(super) fn press(&mut self, now_ms: u64, key: &Key) -> Option<Wish> {
        let State::Typing {
            mut wish,
            mut prompt,
            mut typed,
            is_new,
        } = std::mem::take(&mut self.state)
        else {
            return None;
        };
        match key {
            Key::Back if typed.is_empty() => return None,
            Key::Back => typed.clear(),
            Key::Choose if DIGITS.contains(&typed.len()) => {
                let first = wish.pin.replace(std::mem::take(&mut typed));
                if !is_new || first == wish.pin {
                    self.go(now_ms, State::Paying);
                    return Some(wish);
                }
                prompt = Prompt::Again;
                if first.is_some() {
                    (wish.pin, prompt) = (None, Prompt::Differed);
                }
            }
            _ => typed.extend(key.digit().filter(|_| typed.len() < *DIGITS.end())),
        }
        self.go(
            now_ms,
            State::Typing {
                wish,
                prompt,
                typed,
                is_new,
            },
        );
        None
    }

    /// What is asked, and how many digits were typed.
    pub(super) fn prompt(&self) -> Option<(String, usize)> {
        match &self.state {
            State::Typing { prompt, typed, .. } => Some((prompt.text(), typed.len())),
            _ => None,
        }
    }

    /// It is the same for a fob that nobody knows.
    pub(super) fn hint(&self) -> Option<String> {
        match &self.state {
            State::Shown(_) => Some(t!("pad-fob-is-read-it")),
            State::Paying => Some(t!("basket-page-fob-is-read-one")),
            State::Refused(why) => Some(why.clone()),
            State::Unconfirmed => Some(t!("pad-did-you-choose-this")),
            State::Free | State::Typing { .. } => None,
        }
    }
}
