//! The example as the cashless device of an existing machine. Slot A1 is item 7.

use std::thread;
use std::time::Duration;

use dctrl_driver::Vended;
use dctrl_driver::testing::Controller;

use crate::rig::{EXAMPLE, Rig, TIMEOUT, program, until};

const RESET: &[u8] = &[0x10];
const POLL: &[u8] = &[0x12];
const REQUEST: &[u8] = &[0x13, 0, 0, 0xFF, 0, 7];
const REQUEST_OTHER: &[u8] = &[0x13, 0, 0, 0xFF, 0, 8];
const CANCEL: &[u8] = &[0x13, 1];
const SUCCESS: &[u8] = &[0x13, 2, 0, 7];
const FAILURE: &[u8] = &[0x13, 3];
const COMPLETE: &[u8] = &[0x13, 4];

const JUST_RESET: &[u8] = &[0];
const BEGIN: &[u8] = &[3, 1, 0x2C];
const PLEASE_END: &[u8] = &[4];
const APPROVED: &[u8] = &[5, 0, 0xFF];
const DENIED: &[u8] = &[6];
const END: &[u8] = &[7];

fn machine() -> (Controller, Rig) {
    let mut bus = Controller::start().unwrap();
    let mut arguments = bus.arguments();
    arguments.extend(["--slot", "A1=7"].map(str::to_owned));
    let rig = Rig::start(program(&EXAMPLE, arguments));
    // Once the driver itself refuses a slot, it has opened the line.
    until(
        || matches!(rig.driver.vend("B2", TIMEOUT), Vended::Failed(why) if why.contains("--slot")),
    );
    leads_to(&mut bus, RESET, JUST_RESET);
    assert_eq!(
        bus.ask(&[0x11, 0, 1, 0, 0, 0]).unwrap(),
        [1, 1, 0x19, 0x78, 1, 2, 5, 1]
    );
    assert_eq!(bus.ask(&[0x11, 1, 1, 0x2C, 0, 10]).unwrap(), []);
    let identity = bus.ask(&[&[0x17, 0][..], &[b'0'; 29]].concat()).unwrap();
    assert_eq!((identity[0], identity.len()), (9, 30));
    assert!(rig.driver.health().is_err());
    leads_to(&mut bus, &[0x14, 1], &[]);
    rig.becomes_healthy();
    (bus, rig)
}

/// The command is acknowledged, and the next poll gets this answer.
#[track_caller]
fn leads_to(bus: &mut Controller, command: &[u8], answer: &[u8]) {
    assert_eq!(bus.ask(command).unwrap(), []);
    assert_eq!(bus.ask(POLL).unwrap(), answer);
}

fn session(timeout: Duration, play: impl FnOnce(&mut Controller)) -> Vended {
    let (mut bus, rig) = machine();
    thread::scope(|scope| {
        let vend = scope.spawn(|| rig.driver.vend("A1", timeout));
        assert_eq!(bus.news().unwrap(), BEGIN);
        play(&mut bus);
        vend.join().unwrap()
    })
}

#[test]
fn only_the_item_of_the_slot_is_approved_and_only_once() {
    let vended = session(TIMEOUT, |bus| {
        leads_to(bus, REQUEST_OTHER, DENIED);
        leads_to(bus, COMPLETE, END);
        assert_eq!(bus.news().unwrap(), BEGIN);
        leads_to(bus, REQUEST, APPROVED);
        leads_to(bus, SUCCESS, PLEASE_END);
        leads_to(bus, REQUEST, DENIED);
        leads_to(bus, COMPLETE, END);
        leads_to(bus, POLL, &[]);
    });
    assert_eq!(vended, Vended::Dispensed);
}

#[test]
fn a_failure_of_the_machine_is_certain() {
    let vended = session(TIMEOUT, |bus| {
        assert_eq!(bus.ask(REQUEST).unwrap(), []);
        leads_to(bus, CANCEL, DENIED);
        leads_to(bus, REQUEST, APPROVED);
        leads_to(bus, FAILURE, PLEASE_END);
    });
    assert!(matches!(vended, Vended::Failed(_)));
}

#[test]
fn an_approval_without_a_result_is_unknown() {
    for (command, answer) in [(RESET, JUST_RESET), (COMPLETE, END)] {
        let vended = session(TIMEOUT, |bus| {
            leads_to(bus, REQUEST, APPROVED);
            leads_to(bus, command, answer);
        });
        assert!(matches!(vended, Vended::Unknown(_)));
    }
}

#[test]
fn a_timeout_is_a_failure_only_before_the_approval() {
    let timeout = Duration::from_secs(4);
    let approved = thread::spawn(move || session(timeout, |bus| leads_to(bus, REQUEST, APPROVED)));
    let unchosen = session(timeout, |bus| {
        assert_eq!(bus.news().unwrap(), PLEASE_END);
        leads_to(bus, REQUEST, DENIED);
    });
    assert!(matches!(unchosen, Vended::Failed(_)));
    assert!(matches!(approved.join().unwrap(), Vended::Unknown(_)));
}

#[test]
fn a_vend_survives_noise_and_lost_acks() {
    let vended = session(TIMEOUT, |bus| {
        for noise in [
            &[0x10, 0x11][..],
            &[0x08, 0x08],
            &[0x13, 0, 0],
            &[0x17; 100],
        ] {
            bus.say(noise).unwrap();
        }
        assert_eq!(bus.ask(REQUEST).unwrap(), []);
        assert_eq!(bus.ask(REQUEST).unwrap(), []);
        assert_eq!(bus.ask_without_ack(POLL).unwrap(), APPROVED);
        assert_eq!(bus.ask_again().unwrap(), APPROVED);
        assert_eq!(bus.ask_without_ack(POLL).unwrap(), APPROVED);
        assert_eq!(bus.ask(SUCCESS).unwrap(), []);
        leads_to(bus, SUCCESS, PLEASE_END);
    });
    assert_eq!(vended, Vended::Dispensed);
}

#[test]
fn a_request_without_a_session_is_out_of_sequence() {
    let (mut bus, _rig) = machine();
    leads_to(&mut bus, REQUEST, &[0x0B]);
}

#[test]
fn a_silent_controller_degrades_until_it_polls_again() {
    let (mut bus, rig) = machine();
    rig.is_degraded("controller is silent");
    assert!(matches!(rig.driver.vend("A1", TIMEOUT), Vended::Failed(_)));
    leads_to(&mut bus, POLL, &[]);
    rig.becomes_healthy();
}
