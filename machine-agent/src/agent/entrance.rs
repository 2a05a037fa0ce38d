//! Performs what a door decides. The lock moves first, because writing to an SD card can take long.

use std::sync::atomic::Ordering;

use dctrl_client::follow::Verified;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Passage, Verdict};

use super::{Agent, AgentError};
use crate::clock;
use crate::door::memory::Memory;
use crate::door::openings::{Opening, Openings};
use crate::door::{CONTACT, Doorkeeper, EXIT, Effect, Input, Times};
use crate::machine::Report;
use crate::screen::ScreenContext;

/// The name under which the switch is reported.
const LOCK: &str = "open-to-everyone";
const CANNOT_STAY_UNLOCKED: &str = "it stays locked: if its lock is made for continuous power, set door.can_stay_unlocked = true in the agent's settings";

const TOO_LATE: &str = "it stays locked: it heard too late that it was to be open to everyone";

pub(super) struct Entrance {
    pub(super) doorkeeper: Doorkeeper,
    memory: Memory,
    openings: Openings,
    /// Of lock and signal.
    lines: [Option<u32>; 2],
    are_on: [bool; 2],
}

impl Entrance {
    pub(super) fn open(context: &ScreenContext<'_>) -> Result<Option<Self>, AgentError> {
        let (config, rosters) = (context.config, &context.rosters);
        if !config.is_door() {
            return Ok(None);
        }
        let door = &config.door;
        let (memory, list) = Memory::open(
            &config.journal,
            &door.clock,
            &config.machine,
            rosters.clone(),
        )
        .map_err(AgentError::Memory)?;
        let times = Times {
            open_ms: door.open_ms,
            held_ms: door.held_s * 1000,
            can_stay_unlocked: door.can_stay_unlocked,
        };
        let exit = config
            .sensor
            .iter()
            .find(|row| row.name.eq_ignore_ascii_case(EXIT));
        let mut doorkeeper = Doorkeeper::new(times, exit.is_some());
        // Only a line reports its state at the start.
        doorkeeper.step(
            0,
            None,
            Input::Exit(exit.is_some_and(|row| row.line.is_some())),
        );
        doorkeeper.set_late(list.iter().any(|it| !memory.may_unlock(it)));
        doorkeeper.step(0, None, list.map_or(Input::Tick, Input::List));
        Ok(Some(Self {
            doorkeeper,
            memory,
            openings: Openings::open(&config.journal),
            lines: [door.lock_line, door.signal_line],
            are_on: [false; 2],
        }))
    }
}

impl Agent {
    /// After a recovery, reports the fobs that the lost blocks had taken off the list.
    fn report_missing_fobs(&mut self, frame: &Verified) -> Result<(), AgentError> {
        let (Some(entrance), Some(Event::DoorList(list))) = (&mut self.entrance, &frame.body.event)
        else {
            return Ok(());
        };
        let Some(Event::DoorList(lost)) = entrance.memory.take_lost(frame).and_then(|it| it.event)
        else {
            return Ok(());
        };
        self.report(list.missing_from(&lost).into_iter().map(|passage| Report {
            sensor: "fob".to_owned(),
            passage: Some(passage),
            ..Report::default()
        }))
    }

    /// The access log already says that a phone has opened the door, so it is told if that is not so.
    fn account_for_opening(&mut self, frame: &Verified, is_fresh: bool) -> Result<(), AgentError> {
        let (Some(entrance), Some(Event::Door(order))) = (&self.entrance, &frame.body.event) else {
            return Ok(());
        };
        let (time_ms, number) = (frame.body.time_ms, order.entry_number);
        let opening = Opening { time_ms, number };
        if number == 0 || !(is_fresh || entrance.openings.is_new(opening)) {
            return Ok(());
        }
        // The report comes first. After a crash it is made again, which changes nothing.
        self.report((!is_fresh).then(|| Report {
            sensor: "fob".to_owned(),
            observed_at_ms: time_ms,
            passage: Some(Passage {
                number,
                verdict: Verdict::TooLate.into(),
                ..Passage::default()
            }),
            ..Report::default()
        }))?;
        let noted = self.entrance.as_mut().map(|it| it.openings.note(opening));
        noted.unwrap_or(Ok(())).map_err(AgentError::Memory)
    }

    pub(super) fn door_hears(&mut self, frame: &Verified) -> Result<(), AgentError> {
        self.report_missing_fobs(frame)?;
        let is_fresh = self.machine.is_fresh(clock::now(), frame);
        self.account_for_opening(frame, is_fresh)?;
        let Some(entrance) = &mut self.entrance else {
            return Ok(());
        };
        let input = match &frame.body.event {
            Some(Event::DoorList(list))
                if entrance.memory.keep(frame).map_err(AgentError::Memory)? =>
            {
                if self.machine.is_before(clock::now(), list.unlock_by_ms) {
                    (entrance.memory.note_unlocking(list)).map_err(AgentError::Memory)?;
                }
                (entrance.doorkeeper).set_late(!entrance.memory.may_unlock(list));
                self.with_log(|log| log.follow(list.log_key.as_ref()))?;
                Input::List(list.clone())
            }
            Some(Event::Door(order))
                if is_fresh && order.nonce == 0 && order.verdict() == Verdict::Open =>
            {
                Input::Open
            }
            _ => Input::Tick,
        };
        self.at_door(input)
    }

    pub(super) fn at_door(&mut self, input: Input) -> Result<(), AgentError> {
        let (Some(entrance), now) = (&mut self.entrance, clock::now()) else {
            return Ok(());
        };
        let certified_ms = self.machine.time_ms(now);
        (entrance.openings.begin(certified_ms)).map_err(AgentError::Memory)?;
        let time_ms = (entrance.memory.time_ms(now, certified_ms)).map_err(AgentError::Memory)?;
        let effects = (entrance.doorkeeper).step(clock::now().boot_ms, time_ms, input);
        self.move_lock()?;
        for effect in effects {
            let report = match effect {
                Effect::Passed(mut passage) => {
                    let verdict = passage.verdict();
                    tracing::info!("{}", dctrl_ui::features::door::why(verdict));
                    self.broker
                        .iter()
                        .for_each(|it| it.answer_door(verdict == Verdict::Open));
                    self.screen
                        .iter()
                        .for_each(|it| it.screen_state.show_verdict(verdict));
                    passage.time_ms = time_ms.unwrap_or(now.wall_ms);
                    self.with_log(|log| Vec::from_iter(log.add(passage)))?;
                    None
                }
                Effect::Unlocked(is_wanted) => self.on_switch(is_wanted),
                Effect::Stands(None) => {
                    self.alarms
                        .says(CONTACT, false, "neither forced nor held open".to_owned())
                }
                Effect::Stands(Some(verdict)) => {
                    let passage = Passage {
                        verdict: verdict.into(),
                        ..Passage::default()
                    };
                    let report = self.alarms.says(
                        CONTACT,
                        true,
                        dctrl_ui::features::door::log_entry(&passage).to_lowercase(),
                    );
                    report.map(|report| Report {
                        passage: Some(passage),
                        ..report
                    })
                }
            };
            if let (Some(screen), Some(passage)) = (
                &self.screen,
                report.as_ref().and_then(|it| it.passage.as_ref()),
            ) {
                screen.screen_state.show_verdict(passage.verdict());
            }
            self.report(report.map(|report| Report {
                observed_at_ms: time_ms.unwrap_or_default(),
                ..report
            }))?;
        }
        Ok(())
    }

    /// The door is to be open to everyone, or no longer. It is an alarm if it cannot be.
    fn on_switch(&mut self, is_wanted: bool) -> Option<Report> {
        let is_unlocked = self.entrance.iter().any(|it| it.doorkeeper.is_unlocked());
        if let Some(screen) = &self.screen {
            screen.screen_state.show_unlocked(is_unlocked);
        }
        let words = match (is_wanted, is_unlocked) {
            (true, false) if self.entrance.iter().any(|it| it.doorkeeper.is_late()) => TOO_LATE,
            (true, false) => CANNOT_STAY_UNLOCKED,
            (_, true) => "open to everyone",
            (false, false) => "not open to everyone",
        };
        self.alarms
            .says(LOCK, is_wanted && !is_unlocked, words.to_owned())
    }

    fn move_lock(&mut self) -> Result<(), AgentError> {
        let Some(entrance) = self
            .entrance
            .as_mut()
            .filter(|_| !self.stop.load(Ordering::Relaxed))
        else {
            return Ok(());
        };
        let wanted = entrance.doorkeeper.lines(clock::now().boot_ms);
        self.broker
            .iter_mut()
            .for_each(|it| it.move_lock(wanted[0]));
        let were = std::mem::replace(&mut entrance.are_on, wanted);
        for ((line, on), was) in entrance.lines.into_iter().zip(wanted).zip(were) {
            if let Some(line) = line.filter(|_| on != was) {
                self.actuator.hold(line, on).map_err(AgentError::NotReady)?;
            }
        }
        Ok(())
    }
}
