//! The example as the cashless device of an existing machine. Slot A1 is item 7, A2 is 9.

use std::process::Command;
use std::thread;
use std::time::Duration;

use dctrl_driver::testing::Controller;
use dctrl_driver::{Event, Vended};

use crate::rig::{EXAMPLE, Rig, TIMEOUT, awaits, mdb, sold, until};

const RESET: &[u8] = &[0x10];
const POLL: &[u8] = &[0x12];
const REQUEST: &[u8] = &[0x13, 0, 0, 0xFF, 0, 7];
const REQUEST_OTHER: &[u8] = &[0x13, 0, 0, 0xFF, 0, 8];
const REQUEST_UNDEFINED: &[u8] = &[0x13, 0, 0, 0xFF, 0xFF, 0xFF];
const CASH_SALE: &[u8] = &[0x13, 5, 0, 0xFF, 0, 7];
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

fn started(options: &str) -> (Controller, Rig) {
    let bus = Controller::start().unwrap();
    let slots = "--slot A1=7 --slot A2=9 --slot no_word=8";
    let rig = mdb(bus.arguments(), &format!("{slots} {options}"));
    // Once the driver itself refuses a slot, it has opened the line.
    until(
        || matches!(rig.driver.vend("B2", TIMEOUT), Vended::Failed(why) if why.contains("--slot")),
    );
    (bus, rig)
}

/// Sets the driver up as a controller of this level does. Returns its configuration and identity.
fn set_up(bus: &mut Controller, level: u8) -> (Vec<u8>, Vec<u8>) {
    leads_to(bus, RESET, JUST_RESET);
    let configuration = bus.ask(&[0x11, 0, level, 0, 0, 0]).unwrap();
    assert_eq!(bus.ask(&[0x11, 1, 1, 0x2C, 0, 10]).unwrap(), []);
    let identity = bus.ask(&[&[0x17, 0][..], &[b'0'; 29]].concat()).unwrap();
    if level == 3 {
        assert_eq!(bus.ask(&[0x17, 4, 0, 0, 0, 0x20]).unwrap(), []);
    }
    (configuration, identity)
}

fn machine(level: u8, options: &str) -> (Controller, Rig) {
    let (mut bus, rig) = started(options);
    set_up(&mut bus, level);
    assert!(rig.driver.health().is_err());
    assert_eq!(bus.ask(&[0x14, 1]).unwrap(), []);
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
    let (mut bus, rig) = machine(1, "--vend-seconds 1");
    rig.vend("A1", timeout, || {
        assert_eq!(bus.news().unwrap(), BEGIN);
        play(&mut bus);
    })
}

fn ends_session(bus: &mut Controller) {
    assert_eq!(bus.news().unwrap(), PLEASE_END);
    leads_to(bus, COMPLETE, END);
}

#[test]
fn only_the_item_of_the_slot_is_approved_and_only_once() {
    let vended = session(TIMEOUT, |bus| {
        leads_to(bus, REQUEST_OTHER, DENIED);
        leads_to(bus, COMPLETE, END);
        assert_eq!(bus.news().unwrap(), BEGIN);
        leads_to(bus, REQUEST, APPROVED);
        leads_to(bus, SUCCESS, PLEASE_END);
        leads_to(bus, REQUEST, &[]);
        leads_to(bus, CANCEL, DENIED);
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
    assert!(matches!(vended, Vended::Jammed(_)));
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
        leads_to(bus, REQUEST, &[]);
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
    let (mut bus, _rig) = machine(1, "");
    leads_to(&mut bus, REQUEST, &[0x0B]);
}

#[test]
fn a_silent_controller_degrades_until_it_polls_again() {
    let (mut bus, rig) = machine(1, "");
    rig.is_degraded("controller is silent");
    assert!(matches!(rig.driver.vend("A1", TIMEOUT), Vended::Failed(_)));
    leads_to(&mut bus, POLL, &[]);
    rig.becomes_healthy();
}

#[test]
fn the_setup_fits_the_level_of_the_controller_and_asks_for_cash_sales() {
    let (mut bus, _rig) = started("");
    let (configuration, identity) = set_up(&mut bus, 2);
    assert_eq!(configuration, [1, 1, 0x19, 0x78, 1, 2, 5, 9]);
    assert_eq!((identity[0], identity.len()), (9, 30));
    let (configuration, identity) = set_up(&mut bus, 3);
    assert_eq!(configuration, [1, 3, 0x19, 0x78, 1, 2, 65, 9]);
    assert_eq!(identity[30..], [0, 0, 0, 0x20]);
    assert_eq!(bus.ask(&[0x15, 0, 0, 50]).unwrap(), [0x0E]);
    assert_eq!(bus.ask_without_ack(&[0x15, 1]).unwrap(), [0x0E]);
    assert_eq!(bus.ask(POLL).unwrap(), [0x0E]);
    leads_to(&mut bus, REQUEST, &[0x0B, 2]);
}

#[test]
fn the_second_address_can_be_set() {
    let (mut bus, _rig) = started("--address 0x60");
    bus.say(&[0x12, 0x12]).unwrap();
    assert_eq!(bus.ask(&[0x60]).unwrap(), []);
    assert_eq!(bus.ask(&[0x62]).unwrap(), JUST_RESET);
}

#[test]
fn an_undefined_item_is_approved_only_for_a_paid_vend() {
    let vended = session(TIMEOUT, |bus| {
        leads_to(bus, REQUEST_UNDEFINED, APPROVED);
        leads_to(bus, SUCCESS, PLEASE_END);
        leads_to(bus, REQUEST_UNDEFINED, DENIED);
    });
    assert_eq!(vended, Vended::Dispensed);
}

#[test]
fn a_paid_vend_asks_for_the_key_and_has_its_own_time_after_the_approval() {
    let (mut bus, rig) = machine(1, "");
    let vended = rig.vend("A1", Duration::from_secs(5), || {
        assert_eq!(rig.next(), awaits("A1"));
        assert_eq!(bus.news().unwrap(), BEGIN);
        leads_to(&mut bus, REQUEST, APPROVED);
        assert_eq!(rig.next(), Event::AwaitsChoice(None));
        thread::sleep(Duration::from_secs(7));
        leads_to(&mut bus, SUCCESS, PLEASE_END);
    });
    assert_eq!(vended, Vended::Dispensed);
}

#[test]
fn with_always_idle_the_buyer_chooses_first() {
    let (mut bus, rig) = machine(3, "");
    leads_to(&mut bus, REQUEST_OTHER, DENIED);
    ends_session(&mut bus);

    assert_eq!(bus.ask(REQUEST).unwrap(), []);
    leads_to(&mut bus, REQUEST, &[]);
    rig.hears_choice("A1");
    leads_to(&mut bus, CANCEL, DENIED);
    assert_eq!(rig.next(), Event::ChoiceCancelled);
    ends_session(&mut bus);

    leads_to(&mut bus, REQUEST, &[]);
    rig.driver.decline(rig.hears_choice("A1"));
    assert_eq!(bus.news().unwrap(), DENIED);
    ends_session(&mut bus);

    leads_to(&mut bus, REQUEST, &[]);
    rig.hears_choice("A1");
    let vended = rig.vend("A1", TIMEOUT, || {
        assert_eq!(bus.news().unwrap(), APPROVED);
        leads_to(&mut bus, SUCCESS, PLEASE_END);
    });
    assert_eq!(vended, Vended::Dispensed);
    leads_to(&mut bus, REQUEST, &[]);
    rig.hears_choice("A1");
}

#[test]
fn a_choice_that_ran_out_is_asked_for_again_when_it_is_paid() {
    let (mut bus, rig) = machine(3, "--pay-seconds 1");
    assert_eq!(bus.ask(REQUEST).unwrap(), []);
    assert_eq!(bus.news().unwrap(), DENIED);
    ends_session(&mut bus);
    rig.hears_choice("A1");
    let vended = rig.vend("A1", TIMEOUT, || {
        assert_eq!(rig.next(), awaits("A1"));
        assert_eq!(bus.news().unwrap(), [BEGIN, &[0xFF; 4], &[0; 3]].concat());
        leads_to(&mut bus, REQUEST, APPROVED);
        leads_to(&mut bus, SUCCESS, PLEASE_END);
    });
    assert_eq!(vended, Vended::Dispensed);
}

#[test]
fn a_session_that_is_kept_open_lets_the_buyer_of_an_old_machine_choose_first() {
    let (mut bus, rig) = machine(1, "--keep-session");
    for _ in 0..2 {
        assert_eq!(bus.news().unwrap(), [3, 0xFF, 0xFF]);
        leads_to(&mut bus, REQUEST, &[]);
        rig.hears_choice("A1");
        let vended = rig.vend("A1", TIMEOUT, || {
            assert_eq!(bus.news().unwrap(), APPROVED);
            leads_to(&mut bus, SUCCESS, PLEASE_END);
        });
        assert_eq!(vended, Vended::Dispensed);
        leads_to(&mut bus, COMPLETE, END);
    }
    assert_eq!(bus.news().unwrap(), [3, 0xFF, 0xFF]);
    leads_to(&mut bus, &[0x14, 0], PLEASE_END);
}

#[test]
fn a_cash_sale_counts_once() {
    let (mut bus, rig) = machine(1, "");
    let vended = rig.vend("A1", TIMEOUT, || {
        assert_eq!(bus.news().unwrap(), BEGIN);
        leads_to(&mut bus, REQUEST, APPROVED);
        assert_eq!(bus.ask(SUCCESS).unwrap(), []);
        // The cash share of a mixed payment is no second sale.
        leads_to(&mut bus, CASH_SALE, PLEASE_END);
        leads_to(&mut bus, COMPLETE, END);
    });
    assert_eq!(vended, Vended::Dispensed);
    assert_eq!(bus.ask(CASH_SALE).unwrap(), []);
    leads_to(&mut bus, CASH_SALE, &[]);
    leads_to(&mut bus, CASH_SALE, &[]);
    leads_to(&mut bus, &[0x13, 5, 0, 0xFF, 0, 8], &[]);
    leads_to(&mut bus, &[0x13, 5, 0, 0xFF, 0, 9], &[]);
    let prompt = [awaits("A1"), Event::AwaitsChoice(None)];
    for event in prompt.into_iter().chain(["A1", "A1", "A2"].map(sold)) {
        assert_eq!(rig.next(), event);
    }
}

#[test]
fn help_is_printed_to_stdout() {
    let output = Command::new(&*EXAMPLE).arg("--help").output().unwrap();
    assert!(output.status.success());
    assert!(output.stdout.starts_with(b"usage: dctrl-mdb"));
}
