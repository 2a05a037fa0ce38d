//! Decides when one tool is switched on and off: a pure state machine.
//!
//! It switches on only for [`Input::Start`], and then only once. It switches off only in answer to a
//! reading, so a restart, a lost network or a silent meter can never cut a tool's power.

mod meter;
#[cfg(test)]
mod tests;

use dctrl_proto::v1::{MemberId, ToolWiring};
use dctrl_proto::workshop::MINUTE_MS;
use serde::{Deserialize, Serialize};

use super::bills::Payer;
pub use meter::Meter;

/// After a longer pause between two readings, nobody knows what the tool did meanwhile.
pub(super) const GAP_MS: u64 = 15_000;
/// A plug that keeps saying "off" for so long has not obeyed. A single "off" can be an old answer that
/// the network has held up.
const OBEY_MS: u64 = 3_000;
/// A tool that was still working when its user left has to be idle for so long. It may only pause.
pub(super) const SETTLE_MS: u64 = 30_000;
/// How long a test keeps the plug on.
const TEST_MS: u64 = 2_000;

/// One use of a tool. It is saved before the tool is switched on, and survives a restart.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Session {
    /// The federation bills each id once.
    pub id: String,
    /// The fob that started it. Empty after a start by phone.
    pub fob_id: Vec<u8>,
    /// That fob's signature for this session.
    pub proof: Vec<u8>,
    /// The agent had no network then, so that fob may have been blocked already.
    pub is_offline: bool,
    /// All fobs of its user, as in a list.
    pub fobs: Vec<u8>,
    /// Missing if it is reported in clear, for the ledger to bill.
    pub(super) payer: Option<Payer>,
    /// Whom the ledger has named in its order to start it.
    pub member_id: MemberId,
    /// Its user can record the tool's training.
    pub is_trainer: bool,
    /// The tool was locked.
    pub is_repair: bool,
    /// It only tests the plug, and ends by itself.
    pub is_test: bool,
    /// In the federation's time.
    pub started_ms: u64,
    /// The plug has confirmed that it is on.
    pub was_on: bool,
    /// Its user wants it to end.
    pub is_ending: bool,
    /// The tool was working then, or has worked since.
    pub works_on: bool,
    /// For how long the tool has worked.
    pub used_ms: u64,
    /// The energy that it has used.
    pub milliwatt_hours: u64,
    /// What is known about the plug's energy counter.
    pub counter: Meter,
}

/// What a plug has just said. A message may have only some of it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// Whether its relay is closed.
    pub is_on: Option<bool>,
    /// The power that flows, rounded up.
    pub watts: Option<u32>,
    /// Its energy counter in milliwatt-hours, which may also fall or jump.
    pub meter: Option<u64>,
}

/// What happened.
#[derive(Clone, Debug)]
pub enum Input {
    /// Somebody who is allowed to wants to start it. This is ignored during a session.
    Start(Box<Session>),
    /// Its user has ended the session.
    Stop,
    /// Its plug has said something.
    Read(Reading),
}

/// What to do, in this order.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Write the session to disk.
    Save,
    /// Switch the plug on or off. A command that cannot be sent now must never be sent later.
    Switch(bool),
    /// Report that the session has begun.
    Started(Box<Session>),
    /// Report that it has ended. A crash before the next [`Effect::Save`] repeats this.
    Ended(Box<Session>),
}

/// The state of one tool. Only the wiring and the session are saved.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Controller {
    /// It does not change during a session.
    pub wiring: ToolWiring,
    session: Option<Session>,
    #[serde(skip)]
    switched_ms: Option<u64>,
    /// When the plug first said "off" after it was switched on.
    #[serde(skip)]
    off_since_ms: Option<u64>,
    #[serde(skip)]
    is_on: Option<bool>,
    /// When the last reading came, and whether the tool was working.
    #[serde(skip)]
    last: Option<(u64, bool)>,
    #[serde(skip)]
    idle_since_ms: u64,
}

impl Controller {
    /// A tool without a session, about which nothing is known yet.
    #[must_use]
    pub fn new(wiring: ToolWiring) -> Self {
        Self {
            wiring,
            ..Self::default()
        }
    }

    /// The session that is running.
    #[must_use]
    pub fn session(&self) -> Option<&Session> {
        self.session.as_ref()
    }

    /// Whether the tool has power, or may have.
    #[must_use]
    pub fn is_active(&self) -> bool {
        self.session.is_some() || self.is_on == Some(true)
    }

    /// Processes an input. `now_ms` is monotonic time.
    pub fn step(&mut self, now_ms: u64, input: Input) -> Vec<Effect> {
        match (input, &mut self.session) {
            (Input::Start(session), None) => {
                self.session = Some(*session);
                (self.switched_ms, self.last, self.is_on) = (Some(now_ms), None, None);
                self.off_since_ms = None;
                vec![Effect::Save, Effect::Switch(true)]
            }
            (Input::Stop, Some(session)) => {
                let was_busy = self.last.map_or(session.used_ms > 0, |(_, it)| it);
                session.is_ending = true;
                session.works_on |= was_busy && self.wiring.busy_watts > 0;
                vec![Effect::Save]
            }
            (Input::Read(reading), _) => self.read(now_ms, reading),
            _ => Vec::new(),
        }
    }

    fn is_measured(&self) -> bool {
        self.wiring.busy_watts > 0
    }

    fn read(&mut self, now_ms: u64, reading: Reading) -> Vec<Effect> {
        let mut out = Vec::new();
        self.is_on = reading.is_on.or(self.is_on);
        if let Some(session) = &mut self.session {
            session.milliwatt_hours += session.counter.read(now_ms, reading);
        }
        if reading.is_on == Some(false) {
            self.count(now_ms, false);
            self.last = None;
            let may_be_older = now_ms < *self.off_since_ms.get_or_insert(now_ms) + OBEY_MS;
            if let Some(session) = self.session.take_if(|it| it.was_on || !may_be_older) {
                out.extend([Effect::Ended(Box::new(session)), Effect::Save]);
            }
            return out;
        }
        if self.is_on != Some(true) {
            return out;
        }
        if let Some(session) = self.session.as_mut().filter(|it| !it.was_on) {
            session.was_on = true;
            out.extend([Effect::Started(Box::new(session.clone())), Effect::Save]);
        }
        let is_tested = self
            .switched_ms
            .is_none_or(|at_ms| now_ms >= at_ms + TEST_MS);
        if let Some(session) = self.session.as_mut().filter(|it| it.is_test && is_tested) {
            session.is_ending = true;
        }
        let is_busy = match reading.watts {
            _ if !self.is_measured() => !self.session.iter().any(|it| it.is_ending),
            Some(watts) => watts > self.wiring.busy_watts,
            None => return out,
        };
        out.extend(self.count(now_ms, is_busy));
        if !is_busy
            && self
                .wait_ms()
                .is_some_and(|wait_ms| now_ms >= self.idle_since_ms + wait_ms)
        {
            out.push(Effect::Switch(false));
        }
        out
    }

    /// For how long the tool has to be idle before it is switched off, if it ever is.
    fn wait_ms(&self) -> Option<u64> {
        match &self.session {
            Some(session) if session.is_ending => Some(u64::from(session.works_on) * SETTLE_MS),
            _ => Some(u64::from(self.wiring.idle_minutes) * MINUTE_MS).filter(|it| *it > 0),
        }
    }

    /// Adds the time since the last reading. An outage counts only if the tool worked before and after.
    fn count(&mut self, now_ms: u64, is_busy: bool) -> Option<Effect> {
        let last = self.last.replace((now_ms, is_busy));
        let (passed_ms, was_busy) =
            last.map_or((u64::MAX, false), |(at_ms, it)| (now_ms - at_ms, it));
        if was_busy || passed_ms > GAP_MS {
            self.idle_since_ms = now_ms;
        }
        let session = self.session.as_mut()?;
        let saved = (session.used_ms / MINUTE_MS, session.works_on);
        session.works_on |= session.is_ending && is_busy;
        if was_busy && (is_busy || passed_ms <= GAP_MS) {
            session.used_ms += passed_ms;
        }
        ((session.used_ms / MINUTE_MS, session.works_on) != saved).then_some(Effect::Save)
    }
}
