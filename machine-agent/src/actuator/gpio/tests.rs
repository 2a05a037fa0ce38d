//! What the lines see, from the first request to the release.

use dctrl_proto::v1::Outcome;

use super::line::{Chip, Purpose};
use super::recording::{Recording, Seen};
use super::*;
use crate::actuator::Actuator;

const RELAY: u32 = 5;
const MOTOR: u32 = 22;
const BARRIER: u32 = 6;

/// A relay that low switches on, next to a motor that high does.
fn board(recording: &Recording, sensor: Option<DropSensor>) -> Actuator {
    let lines = [(RELAY, Level::Low), (MOTOR, Level::High)].into();
    let chip = Chip::recorded(recording);
    Actuator::Gpio(GpioActuator::on(&chip, &lines, sensor).unwrap())
}

fn pulse(line: u32) -> Pulse {
    Pulse {
        slot: "A1".to_owned(),
        line,
        pulse_ms: 1,
        sequence: 1,
        incarnation: 1,
    }
}

fn barrier(falls: Level) -> Option<DropSensor> {
    Some(DropSensor {
        line: BARRIER,
        falls,
        wait: Duration::from_millis(1),
    })
}

#[test]
fn every_line_is_at_rest_from_its_request_to_its_release() {
    let recording = Recording::default();
    let mut actuator = board(&recording, None);
    let requested = [
        Seen::Requested(RELAY, Purpose::Output(Level::High)),
        Seen::Requested(MOTOR, Purpose::Output(Level::Low)),
    ];
    assert_eq!(recording.take(), requested);
    let rest = [Seen::Set(RELAY, Level::High), Seen::Set(MOTOR, Level::Low)];
    actuator.make_safe().unwrap();
    assert_eq!(recording.take(), rest);
    drop(actuator);
    let released = [Seen::Released(RELAY), Seen::Released(MOTOR)];
    assert_eq!(recording.take(), [rest, released].concat());
}

#[test]
fn a_pulse_touches_its_own_line_only_and_ends_at_rest() {
    for (line, on) in [(RELAY, Level::Low), (MOTOR, Level::High)] {
        let recording = Recording::default();
        let mut actuator = board(&recording, None);
        recording.take();
        let end = actuator.pulse(&pulse(line), &Cut::default());
        assert_eq!((end.outcome, end.pulses), (Outcome::Dispensed, 1));
        let seen = [Seen::Set(line, on), Seen::Set(line, on.other())];
        assert_eq!(recording.take(), seen);
    }
}

#[test]
fn a_pulse_that_is_cut_short_ends_at_rest() {
    let recording = Recording::default();
    let mut actuator = board(&recording, None);
    recording.take();
    let cut = Cut::default();
    let end = std::thread::scope(|scope| {
        scope.spawn(|| {
            while recording.level(RELAY) == Level::High {
                std::thread::yield_now();
            }
            assert!(cut.now());
            assert_eq!(recording.level(RELAY), Level::High);
        });
        let long = Pulse {
            pulse_ms: crate::actuator::PULSE_MS_MAX,
            ..pulse(RELAY)
        };
        actuator.pulse(&long, &cut)
    });
    assert_eq!(end.outcome, Outcome::Unknown);
    // Nothing is switched on any more.
    recording.take();
    let end = actuator.pulse(&pulse(MOTOR), &cut);
    assert_eq!((end.outcome, end.pulses), (Outcome::Failed, 0));
    assert!(recording.take().is_empty());
}

#[test]
fn only_a_line_of_the_settings_can_be_held() {
    let recording = Recording::default();
    let mut actuator = board(&recording, None);
    recording.take();
    assert!(actuator.hold(BARRIER, true).is_err());
    actuator.hold(RELAY, true).unwrap();
    assert_eq!(recording.take(), [Seen::Set(RELAY, Level::Low)]);
    actuator.make_safe().unwrap();
    assert_eq!(recording.level(RELAY), Level::High);
}

#[test]
fn a_light_barrier_may_rest_at_either_level() {
    for falls in [Level::Low, Level::High] {
        let recording = Recording::default();
        recording.put(BARRIER, falls.other());
        let mut actuator = board(&recording, barrier(falls));
        actuator.self_test().unwrap();
        let cut = Cut::default();
        assert_eq!(actuator.pulse(&pulse(RELAY), &cut).outcome, Outcome::Failed);
        recording.put(BARRIER, falls);
        assert!(actuator.self_test().is_err());
        let end = actuator.pulse(&pulse(RELAY), &cut);
        assert_eq!(end.outcome, Outcome::Dispensed);
    }
}
