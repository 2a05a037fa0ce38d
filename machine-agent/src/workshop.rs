//! What a workshop's agent decides: a pure state machine over all its tools.
//!
//! Every fob is judged by the federation's last certified list, so a tool starts equally fast with
//! and without a network. Each tool's power is the business of its [`controller`].

mod bills;
mod bookings;
pub mod controller;
mod fobs;
mod phones;
pub mod plug;
mod testing;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use dctrl_proto::v1::{
    ToolCommand, ToolEvent, ToolList, ToolOrder, ToolReport, ToolSession, ToolTestResult,
    ToolWiring, WorkshopReport,
};
use dctrl_proto::workshop::DEVICES_MAX;
use serde::{Deserialize, Serialize};

use crate::phone::Request;
use controller::{Controller, Session};
pub use fobs::{Answer, Fob};
use plug::{Command, Plug, Signal};

/// How many sessions are reported again after a restore, which may have lost them.
const ENDED_MAX: usize = 200;
/// Devices that appear within this time are reported together.
const GATHER_MS: u64 = 1_000;

/// The two clocks.
#[derive(Clone, Copy, Debug)]
pub struct Time {
    /// Monotonic time.
    pub now_ms: u64,
    /// An upper bound on the federation's time, if there is one.
    pub federation_ms: Option<u64>,
}

/// What happened. Devices are written like `tasmota:laser`.
#[derive(Debug)]
pub enum Input {
    /// A certified list that is newer than all before.
    List(ToolList),
    /// A certified order that is fresh.
    Order(ToolOrder),
    /// A request by phone that has not been here before, and is in time.
    Phone(Request),
    /// A fob was held to this reader.
    Fob(String, Fob),
    /// A device has said something.
    Device(String, Signal),
    /// The broker has come or gone, so nothing is known about its plugs.
    Reconnected,
    /// The machine was reset, perhaps after a restore.
    Reset,
    /// Time has passed.
    Tick,
}

/// What to do, in this order.
#[derive(Debug, PartialEq)]
pub enum Effect {
    /// Write [`Workshop::saved`] to disk.
    Save,
    /// Tell a plug something now, or never.
    Command(String, Command),
    /// Journal a report about what happened at this time, or now for 0.
    Report(u64, ToolReport),
    /// Journal what the ledger has to know of the sessions in the access log.
    Tell(WorkshopReport),
    /// Add a session that has ended to the access log.
    Log(ToolSession),
    /// Tell the person at this reader what their fob did.
    Answer(String, Answer),
}

/// What survives a restart.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Saved {
    tools: BTreeMap<String, Controller>,
    /// The extractors that this agent has switched on, each with the seconds that it runs on.
    extractors: BTreeMap<String, u32>,
    ended: VecDeque<(u64, ToolReport)>,
    /// The devices of doors. A tool's session would hold a door open, and remove its lock's timer.
    at_doors: BTreeSet<String>,
    #[serde(default)]
    bills: bills::Bills,
    #[serde(default)]
    bookings: bookings::Bookings,
}

/// The state machine.
#[derive(Default)]
pub struct Workshop {
    saved: Saved,
    list: ToolList,
    plugs: BTreeMap<String, Plug>,
    /// Since when no tool has needed each extractor.
    unneeded_since: BTreeMap<String, u64>,
    found: BTreeSet<String>,
    /// When `found` is to be reported.
    found_due_ms: Option<u64>,
    /// By tool.
    tests: BTreeMap<String, testing::Test>,
    readers: BTreeMap<String, fobs::Recent>,
    out: Vec<Effect>,
}

impl Workshop {
    /// Starts with what was saved, and with the devices that are wired to the agent.
    #[must_use]
    pub fn new(now_ms: u64, saved: Saved, list: ToolList, wired: BTreeSet<String>) -> Self {
        Self {
            saved,
            list,
            found: wired,
            found_due_ms: Some(now_ms + GATHER_MS),
            ..Self::default()
        }
    }

    /// What [`Effect::Save`] writes.
    #[must_use]
    pub fn saved(&self) -> &Saved {
        &self.saved
    }

    /// The last list.
    #[must_use]
    pub fn list(&self) -> &ToolList {
        &self.list
    }

    /// Whether a tool has a session.
    #[must_use]
    pub fn is_in_use(&self, tool_id: &str) -> bool {
        self.session(tool_id).is_some()
    }

    fn session(&self, tool_id: &str) -> Option<&Session> {
        self.saved.tools.get(tool_id)?.session()
    }

    /// Processes an input.
    pub fn step(&mut self, time: Time, input: Input) -> Vec<Effect> {
        self.close_day(time);
        match input {
            Input::List(list) => self.set_list(list),
            Input::Phone(request) => self.on_phone(time, request),
            Input::Order(order) => self.obey(time, order),
            Input::Fob(reader, fob) => self.on_fob(time, &reader, fob),
            Input::Device(device, signal) => self.on_signal(time, device, &signal),
            Input::Reconnected => self.plugs.values_mut().for_each(Plug::reset),
            Input::Reset => {
                let again = self.saved.ended.iter().cloned();
                self.out
                    .extend(again.map(|(at_ms, report)| Effect::Report(at_ms, report)));
                self.out
                    .extend(self.saved.bills.reported().map(Effect::Tell));
                self.found_due_ms = Some(time.now_ms);
                // A door that still has its devices claims them again.
                self.saved.at_doors.clear();
                self.out.push(Effect::Save);
            }
            Input::Tick => {}
        }
        self.follow_list();
        self.keep_bookings(time);
        self.go_on_testing(time);
        self.ask_plugs(time.now_ms);
        if self
            .found_due_ms
            .take_if(|at_ms| time.now_ms >= *at_ms)
            .is_some()
        {
            let devices = self.found.iter().cloned().collect();
            self.out.push(Effect::Report(
                0,
                ToolReport {
                    devices,
                    ..ToolReport::default()
                },
            ));
        }
        std::mem::take(&mut self.out)
    }

    /// A tool keeps its wiring for as long as a session runs, and no other tool gets its plug meanwhile.
    fn follow_list(&mut self) {
        let tools = &mut self.saved.tools;
        let listed = |id: &str| {
            let wiring = self.list.tool(id)?.wiring.as_ref()?;
            let devices = [&wiring.plug, &wiring.reader, &wiring.extractor];
            (!devices.iter().any(|it| self.saved.at_doors.contains(*it))).then_some(wiring)
        };
        tools.retain(|id, it| it.session().is_some() || listed(id) == Some(&it.wiring));
        for tool in &self.list.tools {
            let is_free =
                |wiring: &ToolWiring| tools.values().all(|it| it.wiring.plug != wiring.plug);
            if let Some(wiring) = listed(&tool.id).cloned().filter(is_free) {
                tools
                    .entry(tool.id.clone())
                    .or_insert_with(|| Controller::new(wiring));
            }
        }
    }

    fn ask_plugs(&mut self, now_ms: u64) {
        let mut wanted = BTreeMap::from_iter(self.saved.extractors.keys().map(|it| (it, true)));
        for tool in self.saved.tools.values() {
            for device in [&tool.wiring.plug, &tool.wiring.extractor] {
                *wanted.entry(device).or_default() |= tool.is_active();
            }
        }
        wanted.retain(|device, _| !device.is_empty());
        self.plugs.retain(|device, _| wanted.contains_key(device));
        for (device, is_active) in wanted {
            let due = self
                .plugs
                .entry(device.clone())
                .or_default()
                .due(now_ms, is_active);
            self.out
                .extend(due.map(|it| Effect::Command(device.clone(), it)));
        }
    }

    fn on_signal(&mut self, time: Time, device: String, signal: &Signal) {
        if let Some(plug) = self.plugs.get_mut(&device) {
            plug.hear(time.now_ms, signal);
        }
        if let Signal::Read(reading) = signal {
            let mut tools = self.saved.tools.iter();
            match tools
                .find(|(_, it)| it.wiring.plug == device)
                .map(|(id, _)| id.clone())
            {
                Some(id) => self.control(time, &id, controller::Input::Read(*reading)),
                None => self.stop_extractor(time.now_ms, &device, reading.is_on),
            }
        }
        let is_news = match signal {
            Signal::Online(true) if !self.saved.at_doors.contains(&device) => {
                self.found.len() < DEVICES_MAX && self.found.insert(device)
            }
            Signal::AtDoor if self.saved.at_doors.len() < DEVICES_MAX => {
                if self.saved.at_doors.insert(device.clone()) {
                    self.out.push(Effect::Save);
                }
                self.found.remove(&device)
            }
            _ => false,
        };
        if is_news {
            self.found_due_ms.get_or_insert(time.now_ms + GATHER_MS);
        }
    }

    fn stop_extractor(&mut self, now_ms: u64, device: &str, is_on: Option<bool>) {
        let Some(seconds) = self.saved.extractors.get(device).copied() else {
            return;
        };
        let mut tools = self.saved.tools.values();
        if tools.any(|it| it.wiring.extractor == device && it.is_active()) {
            self.unneeded_since.remove(device);
        } else if is_on == Some(false) {
            self.saved.extractors.remove(device);
            self.out.push(Effect::Save);
        } else if now_ms
            >= *self
                .unneeded_since
                .entry(device.to_owned())
                .or_insert(now_ms)
                + u64::from(seconds) * 1_000
        {
            self.out
                .push(Effect::Command(device.to_owned(), Command::Switch(false)));
        }
    }

    fn obey(&mut self, time: Time, order: ToolOrder) {
        let (id, running) = (&order.tool_id, self.session(&order.tool_id));
        match order.command() {
            ToolCommand::Start => {
                let listed = self.list.tool(id).filter(|it| it.is_tested);
                if let Some(is_repair) = listed.map(|it| it.is_locked) {
                    let session = Session {
                        id: order.session_id,
                        fobs: order.fobs,
                        member_id: order.member_id,
                        is_repair,
                        ..Session::default()
                    };
                    self.start(time, id, session);
                }
            }
            ToolCommand::Stop if running.is_some_and(|it| it.id == order.session_id) => {
                self.stop(time, id)
            }
            // It may have been lost with a disk. If it has ended, the federation has heard that already.
            ToolCommand::Stop => {
                let session = Session {
                    id: order.session_id,
                    started_ms: time.federation_ms.unwrap_or_default(),
                    ..Session::default()
                };
                self.out
                    .push(Effect::Report(0, report(ToolEvent::Ended, id, &session)));
            }
            ToolCommand::Test => self.begin_test(time.now_ms, order),
            ToolCommand::Unspecified => {}
        }
    }

    /// The plugs that a tool needs: its own, and its extractor's.
    fn plugs_of(&self, wiring: &ToolWiring) -> Vec<Option<&Plug>> {
        let devices = [&wiring.plug, &wiring.extractor].into_iter();
        devices
            .filter(|it| !it.is_empty())
            .map(|it| self.plugs.get(it))
            .collect()
    }

    /// Starts a session if the tool is free and its plugs are ready, and returns whether it has.
    fn start(&mut self, time: Time, tool_id: &str, mut session: Session) -> bool {
        let free = self
            .saved
            .tools
            .get(tool_id)
            .filter(|it| it.session().is_none());
        let Some(wiring) = free.map(|it| it.wiring.clone()) else {
            return false;
        };
        let is_ready = |plug: &Option<&Plug>| plug.is_some_and(|it| it.is_ready(time.now_ms));
        let is_a_tool = self
            .saved
            .tools
            .values()
            .any(|it| it.wiring.plug == wiring.extractor);
        if is_a_tool || !self.plugs_of(&wiring).iter().all(is_ready) {
            return false;
        }
        session.started_ms = time.federation_ms.unwrap_or_default();
        if !wiring.extractor.is_empty() {
            let seconds = if session.is_test {
                0
            } else {
                wiring.run_on_seconds
            };
            let longest = self
                .saved
                .extractors
                .entry(wiring.extractor.clone())
                .or_default();
            *longest = seconds.max(*longest);
            self.unneeded_since.remove(&wiring.extractor);
        }
        self.control(time, tool_id, controller::Input::Start(Box::new(session)));
        if !wiring.extractor.is_empty() {
            self.out
                .push(Effect::Command(wiring.extractor, Command::Switch(true)));
        }
        self.plugs.entry(wiring.plug).or_default().poll_soon();
        true
    }

    fn stop(&mut self, time: Time, tool_id: &str) {
        self.control(time, tool_id, controller::Input::Stop);
        let device = self.saved.tools.get(tool_id).map(|it| &it.wiring.plug);
        device
            .and_then(|it| self.plugs.get_mut(it))
            .into_iter()
            .for_each(Plug::poll_soon);
    }

    fn control(&mut self, time: Time, tool_id: &str, input: controller::Input) {
        let Some(tool) = self.saved.tools.get_mut(tool_id) else {
            return;
        };
        let (effects, plug) = (tool.step(time.now_ms, input), tool.wiring.plug.clone());
        for effect in effects {
            match effect {
                controller::Effect::Save => self.out.push(Effect::Save),
                controller::Effect::Switch(is_on) => {
                    self.out
                        .push(Effect::Command(plug.clone(), Command::Switch(is_on)));
                }
                controller::Effect::Ended(it) if it.is_test => {
                    let result = if it.was_on {
                        ToolTestResult::Passed
                    } else {
                        ToolTestResult::NoAnswer
                    };
                    self.out
                        .push(testing::result(tool_id, &it.id, &plug, result));
                }
                controller::Effect::Ended(it) if it.was_on && it.payer.is_some() => {
                    self.bill(time, tool_id, &it)
                }
                controller::Effect::Started(it) if !it.is_test && it.payer.is_none() => {
                    self.out
                        .push(Effect::Report(0, report(ToolEvent::Started, tool_id, &it)));
                }
                controller::Effect::Ended(it) if it.was_on => {
                    let at_ms = time.federation_ms.unwrap_or(it.started_ms + it.used_ms);
                    let report = ToolReport {
                        other_free_minutes: self.other_free_minutes(tool_id, &it),
                        ..report(ToolEvent::Ended, tool_id, &it)
                    };
                    self.saved.ended.push_back((at_ms, report.clone()));
                    self.saved
                        .ended
                        .drain(..self.saved.ended.len().saturating_sub(ENDED_MAX));
                    self.out.push(Effect::Report(at_ms, report));
                }
                controller::Effect::Started(_) | controller::Effect::Ended(_) => {}
            }
        }
    }
}

fn report(event: ToolEvent, tool_id: &str, session: &Session) -> ToolReport {
    ToolReport {
        event: event.into(),
        tool_id: tool_id.to_owned(),
        session_id: session.id.clone(),
        fob_id: session.fob_id.clone(),
        proof: session.proof.clone(),
        started_ms: session.started_ms,
        used_seconds: u32::try_from(session.used_ms / 1_000).unwrap_or(u32::MAX),
        watt_hours: session.milliwatt_hours / 1_000,
        is_repair: session.is_repair,
        ..ToolReport::default()
    }
}
