//! What the agent knows about one plug: whether it answers, and whether its settings are safe.

use std::collections::BTreeSet;

use super::controller::Reading;

/// How often a plug is asked while its tool is on, and otherwise.
const POLL_ACTIVE_MS: u64 = 2_000;
const POLL_MS: u64 = 10_000;
/// A plug that has said nothing for so long is not switched on.
const SILENT_MS: u64 = 25_000;

/// What a plug or reader has said.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Signal {
    /// It has connected to the broker, or is gone.
    Online(bool),
    /// Its present state.
    Read(Reading),
    /// Whether it stays off after a power cut, and does not switch itself on.
    StaysOff(bool),
    /// One of several settings that it confirms one by one, and which together mean that it stays off.
    Safeguard {
        /// The setting.
        name: &'static str,
        /// Whether it has the safe value.
        is_set: bool,
        /// How many such settings this kind of plug has.
        of: usize,
    },
    /// Whether it keeps running without a network.
    KeepsRunning(bool),
    /// After how many tenths of a second it switches itself off, or 0 for never.
    Timer(u64),
    /// Somebody has held a fob with this number to it.
    Fob(u128),
    /// A Shelly of the first generation takes its settings at this address.
    Address(std::net::SocketAddr),
    /// The agent of a door says that it is that door's lock or reader.
    AtDoor,
}

/// What to tell a plug.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Close or open its relay.
    Switch(bool),
    /// Send a reading.
    Poll,
    /// Stay off after a power cut, switch off after so many seconds (0 for never), and confirm that.
    Configure(u64),
}

/// The state of one plug.
#[derive(Debug, Default)]
pub struct Plug {
    /// A door's plug switches itself off, in case the agent cannot. A tool's must not.
    timer_s: u64,
    stays_off: bool,
    /// Those that it has confirmed.
    safeguards: BTreeSet<&'static str>,
    keeps_running: bool,
    timer: Option<u64>,
    heard_ms: Option<u64>,
    polled_ms: Option<u64>,
    configured_ms: Option<u64>,
    /// All that it has said, each part as it was last.
    pub(crate) known: Reading,
}

impl Plug {
    /// A plug that should switch itself off after so many seconds, or never for 0.
    #[must_use]
    pub fn with_timer(timer_s: u64) -> Self {
        Self {
            timer_s,
            ..Self::default()
        }
    }

    /// Forgets all that it has said.
    pub fn reset(&mut self) {
        *self = Self::with_timer(self.timer_s);
    }

    /// Takes in what it has said.
    pub fn hear(&mut self, now_ms: u64, signal: &Signal) {
        match *signal {
            // It may have restarted, and lost its settings.
            Signal::Online(_) => self.reset(),
            Signal::Read(it) => {
                // The same may have happened unnoticed while it was silent.
                if self.heard_ms.is_some() && !self.answers(now_ms) {
                    self.reset();
                }
                self.heard_ms = Some(now_ms);
                self.known = Reading {
                    is_on: it.is_on.or(self.known.is_on),
                    watts: it.watts.or(self.known.watts),
                    meter: it.meter.or(self.known.meter),
                };
            }
            Signal::StaysOff(it) => self.stays_off = it,
            Signal::Safeguard { name, is_set, of } => {
                if is_set {
                    self.safeguards.insert(name);
                } else {
                    self.safeguards.remove(name);
                }
                self.stays_off = self.safeguards.len() == of;
            }
            Signal::KeepsRunning(it) => self.keeps_running = it,
            Signal::Timer(it) => self.timer = Some(it),
            Signal::Fob(_) | Signal::Address(_) | Signal::AtDoor => {}
        }
    }

    /// Whether it has said something lately.
    #[must_use]
    pub fn answers(&self, now_ms: u64) -> bool {
        self.heard_ms
            .is_some_and(|at_ms| now_ms < at_ms + SILENT_MS)
    }

    fn is_safe(&self) -> bool {
        self.stays_off && self.keeps_running && self.timer == Some(self.timer_s * 10)
    }

    /// Whether it may be switched on.
    #[must_use]
    pub fn is_ready(&self, now_ms: u64) -> bool {
        self.answers(now_ms) && self.is_safe()
    }

    /// Has the next call of [`Self::due`] ask for a reading.
    pub fn poll_soon(&mut self) {
        self.polled_ms = None;
    }

    /// What it should be told now.
    pub fn due(&mut self, now_ms: u64, is_active: bool) -> impl Iterator<Item = Command> + use<> {
        let is_due = |last: &mut Option<u64>, pause_ms| {
            let is_due = last.is_none_or(|at_ms| now_ms >= at_ms + pause_ms);
            if is_due {
                *last = Some(now_ms);
            }
            is_due
        };
        let configures = !self.is_safe() && is_due(&mut self.configured_ms, POLL_MS);
        let polls = is_due(
            &mut self.polled_ms,
            if is_active { POLL_ACTIVE_MS } else { POLL_MS },
        );
        let configure = configures.then_some(Command::Configure(self.timer_s));
        configure.into_iter().chain(polls.then_some(Command::Poll))
    }
}
