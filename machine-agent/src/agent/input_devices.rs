//! Sensors, readers and drivers: their threads, and how their events are handled.

use dctrl_auth::Identity;
use dctrl_driver::{Event as DriverEvent, Program};
use std::io;
use std::sync::atomic::AtomicBool;
use std::sync::mpsc::SyncSender;
use std::sync::{Arc, OnceLock};
use std::thread::JoinHandle;
use std::time::Duration;

use dctrl_driver::Driver;
use dctrl_proto::v1::Passage;

use super::{Agent, AgentError, Event};
use crate::config::Config;
use crate::door;
use crate::machine::Report;
use crate::reader::Read;
use crate::screen::{Key, ScreenState};
use crate::{clock, reader, sensor};

/// Starts a thread for each source of sensors, and for each reader.
pub(super) fn listen(
    config: &Config,
    events: &SyncSender<Event>,
    stop: &Arc<AtomicBool>,
) -> Result<Vec<JoinHandle<()>>, AgentError> {
    let mut threads = Vec::new();
    for source in config.sources() {
        let events = events.clone();
        let deliver = Box::new(move |report| events.send(Event::Sensed(Box::new(report))).is_ok());
        threads.push(sensor::start(
            &source,
            config.debounce_ms,
            Arc::clone(stop),
            deliver,
        )?);
    }
    for row in &config.sensor {
        let (events, name) = (events.clone(), row.name.clone());
        let deliver = move |value| events.send(Event::Gauge(name.clone(), value)).is_ok();
        threads.extend(
            row.file
                .clone()
                .map(|file| sensor::gauge::start(file, Arc::clone(stop), deliver)),
        );
    }
    for (row, number) in config.reader.iter().zip(1..) {
        let events = events.clone();
        let deliver = Box::new(move |read| events.send(Event::Read(number, read)).is_ok());
        threads.push(reader::start(config, row, Arc::clone(stop), deliver)?);
    }
    Ok(threads)
}

/// Starts each driver. `shown` gets the screen once there is one.
pub(super) fn drivers(
    config: &Config,
    events: &SyncSender<Event>,
    shown: &Arc<OnceLock<Arc<ScreenState>>>,
) -> io::Result<Vec<Arc<Driver>>> {
    let mut drivers = Vec::new();
    for row in config.driver.iter().cloned() {
        let (events, name, shown) = (events.clone(), row.name.clone(), Arc::clone(shown));
        let conversion = row.bits.conversion(row.reversed);
        let program = Program {
            name: row.name,
            path: row.program,
            arguments: row.arguments,
            silence_max: Duration::from_millis(row.silence_ms),
        };
        let emit = Box::new(move |event| match event {
            // The loop is waiting for that very vend, so it could not pass this on.
            DriverEvent::AwaitsChoice(slot) => shown
                .get()
                .into_iter()
                .for_each(|it| it.await_key(slot.clone())),
            DriverEvent::Fob(uid) => {
                let number = conversion.apply(reader::number_of(&uid));
                drop(events.send(Event::Fob(number)));
            }
            event => drop(events.send(Event::Driver(name.clone(), event))),
        });
        drivers.push(Arc::new(Driver::start(program, emit)?));
    }
    Ok(drivers)
}

pub(super) fn fob_key(config: &Config) -> Result<Option<Identity>, AgentError> {
    Ok(config.fob_key.as_deref().map(Identity::load).transpose()?)
}

impl Agent {
    /// Journals reports; the next step sends them. One without a time is of this moment.
    pub(super) fn report(
        &mut self,
        reports: impl IntoIterator<Item = Report>,
    ) -> Result<(), AgentError> {
        for mut report in reports {
            if report.observed_at_ms == 0 {
                let now = clock::now();
                report.observed_at_ms = self.machine.time_ms(now).unwrap_or(now.wall_ms);
            }
            if report.alarm {
                tracing::warn!("{}", report.words);
            }
            // It may stop sales.
            if !report.words.is_empty() {
                self.tested = None;
            }
            for effect in self.machine.keep(report) {
                self.carry_out(effect)?;
            }
        }
        Ok(())
    }

    /// [`Self::report`] for what sensors say, of which a side chain may take the most.
    pub(super) fn measured(
        &mut self,
        reports: impl IntoIterator<Item = Report>,
    ) -> Result<(), AgentError> {
        let Some(telemetry) = &mut self.telemetry else {
            return self.report(reports);
        };
        let now = clock::now();
        let time_ms = self.machine.time_ms(now).unwrap_or(now.wall_ms);
        let mut main = Vec::new();
        for mut report in reports {
            report.observed_at_ms = in_federation_time(report.observed_at_ms, now.wall_ms, time_ms);
            main.extend(telemetry.take(now.boot_ms, report));
        }
        main.extend(telemetry.due(now.boot_ms));
        self.report(main)
    }

    pub(super) fn on_sensor(
        &mut self,
        name: &str,
        shown: i64,
        observed_at_ms: u64,
    ) -> Result<(), AgentError> {
        let value = self.alarms.meant(name, shown);
        if self.circuit_senses(name, value)? {
            return Ok(());
        }
        match name.to_lowercase().as_str() {
            door::EXIT if self.entrance.is_some() => self.at_door(door::Input::Exit(value != 0)),
            door::CONTACT if self.entrance.is_some() => {
                self.at_door(door::Input::Contact(value != 0))
            }
            _ => {
                let report = self.alarms.feed(clock::now().boot_ms, name, value);
                self.measured(report.map(|report| Report {
                    observed_at_ms,
                    ..report
                }))
            }
        }
    }

    /// A part without which the machine does less.
    pub(super) fn on_health(
        &mut self,
        part: &str,
        health: Result<(), String>,
    ) -> Result<(), AgentError> {
        if let Some(telemetry) = self.telemetry.as_mut().filter(|_| health.is_err()) {
            telemetry.forget(part);
        }
        if health.is_err() {
            self.circuit_loses(part);
        }
        let report = match health {
            Ok(()) => self.alarms.says(part, false, format!("{part} works")),
            Err(why) => self
                .alarms
                .says(part, true, format!("degraded, {part}: {why}")),
        };
        self.report(report)
    }

    pub(super) fn on_read(&mut self, reader: usize, read: Read) -> Result<(), AgentError> {
        match read {
            Read::Fob(number) if self.tools.is_some() => {
                return self.fob_at_tool(format!("reader:{reader}"), number);
            }
            Read::Fob(number) => return self.on_fob(number),
            Read::Health(health) => return self.on_health(&format!("reader-{reader}"), health),
            Read::Barcode(code) => self
                .screen
                .iter()
                .for_each(|screen| screen.screen_state.scan(&code)),
            Read::Digit(digit) => self.press(&Key::Digit(digit)),
            Read::Enter => self.press(&Key::Choose),
            Read::Clear => self.press(&Key::Back),
        }
        Ok(())
    }

    pub(super) fn on_driver(&mut self, driver: &str, event: DriverEvent) -> Result<(), AgentError> {
        match event {
            DriverEvent::Health(health) => self.on_health(&format!("driver-{driver}"), health)?,
            DriverEvent::CashIn { minor } => self.on_cash(minor, 0)?,
            DriverEvent::CashOut { minor } => self.on_cash(0, minor)?,
            DriverEvent::Sensor { name, value } => self.on_sensor(&name, value, 0)?,
            DriverEvent::Chosen { slot, id } => self.on_chosen(slot, id),
            DriverEvent::ChoiceCancelled => self.on_choice_cancelled(),
            DriverEvent::SoldForCash { slot } => self.on_sold_for_cash(slot)?,
            // These are handled where they are emitted.
            DriverEvent::AwaitsChoice(_) | DriverEvent::Fob(_) => {}
            DriverEvent::ReturnLever => self
                .screen
                .iter()
                .for_each(|screen| screen.screen_state.give_up()),
            DriverEvent::Key(name) => self.press(&Key::named(&name)),
        }
        Ok(())
    }

    fn press(&self, key: &Key) {
        if let Some(screen) = &self.screen {
            screen.screen_state.press(key);
        }
    }

    pub(super) fn on_fob(&mut self, number: u128) -> Result<(), AgentError> {
        let Some(key) = &self.fob_key else {
            tracing::warn!("a fob was read, but the settings have no `fob_key`");
            return Ok(());
        };
        let tap = key.fob(number);
        tracing::info!(fob = ?tap, "a fob was read");
        let fob_id = tap.id();
        if self.entrance.is_some() {
            return self.at_door(door::Input::Fob(fob_id));
        }
        if let Some(screen) = &self.screen {
            screen.screen_state.tap(tap);
        }
        let passage = Some(Passage {
            fob_id,
            ..Passage::default()
        });
        self.report([Report {
            sensor: "fob".to_owned(),
            passage,
            ..Report::default()
        }])
    }
}

/// Converts a sensor's time, which is by this computer's clock and may be far off. That clock now
/// shows `wall_ms`, and the federation's shows `time_ms`. A time of 0 means now.
fn in_federation_time(observed_at_ms: u64, wall_ms: u64, time_ms: u64) -> u64 {
    match observed_at_ms {
        0 => time_ms,
        _ => time_ms.saturating_sub(wall_ms.saturating_sub(observed_at_ms)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reading_keeps_its_age_however_wrong_the_machines_clock_is() {
        let time_ms = 1_750_000_000_000;
        for wall_ms in [60_000, time_ms, 2 * time_ms] {
            let convert = |observed_at_ms| in_federation_time(observed_at_ms, wall_ms, time_ms);
            assert_eq!(convert(wall_ms - 300), time_ms - 300);
            assert_eq!(convert(wall_ms + 300), time_ms, "the clock was set back");
            assert_eq!(convert(0), time_ms);
        }
    }
}
