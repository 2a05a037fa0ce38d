//! The example as the controller of a changer and a validator.

use std::thread;
use std::time::Duration;

use dctrl_driver::Event;
use dctrl_driver::testing::{CashBus, Controller, Mishap};

use crate::rig::{EXAMPLE, Rig, program, until};

const FILLED: [u8; 5] = [20; 5];

struct Checkout {
    rig: Rig,
    bus: CashBus,
}

impl Checkout {
    fn with(tubes: [u8; 5]) -> Self {
        let bus = CashBus::start().unwrap();
        bus.fill_tubes(tubes);
        let rig = Rig::start(program(&EXAMPLE, bus.arguments()));
        rig.becomes_healthy();
        Self { rig, bus }
    }

    fn enabled(&self) -> Vec<u32> {
        let pieces = [10, 20, 50, 100, 200, 500, 1000].into_iter();
        pieces.filter(|minor| self.bus.takes(*minor)).collect()
    }

    #[track_caller]
    fn takes(&self, minor: u32) {
        until(|| self.bus.takes(minor));
        assert!(self.bus.insert_coin(minor) || self.bus.insert_note(minor));
        assert_eq!(self.rig.next(), Event::CashIn { minor });
    }

    #[track_caller]
    fn pays(&self, asked: u32, given: u32) {
        let before = self.bus.paid_out();
        self.rig.driver.pay_out(asked);
        assert_eq!(self.rig.next(), Event::CashOut { minor: given });
        assert_eq!(self.bus.paid_out() - before, given);
    }

    /// The device says no more about the fault, and that must not clear it.
    #[track_caller]
    fn stays_degraded(&self) {
        thread::sleep(Duration::from_millis(2500));
        self.bus.settle();
        assert!(self.rig.driver.health().is_err());
    }

    /// The lever is the next event, so there was no other; and MDB was kept.
    #[track_caller]
    fn is_in_order(&self) {
        self.bus.press_return();
        assert_eq!(self.rig.next(), Event::ReturnLever);
        assert_eq!(self.bus.faults(), [""; 0]);
    }
}

#[test]
fn cash_is_taken_while_something_is_due_and_change_is_given() {
    let checkout = Checkout::with(FILLED);
    assert!(!checkout.bus.insert_coin(50));
    checkout.rig.driver.accept(220);
    for minor in [50, 50, 500] {
        checkout.takes(minor);
    }
    assert_eq!(checkout.enabled(), []);
    checkout.pays(380, 380);
    checkout.is_in_order();
}

#[test]
fn nothing_is_taken_for_which_there_is_no_change() {
    let checkout = Checkout::with([0; 5]);
    checkout.pays(100, 0);
    checkout.rig.driver.accept(200);
    until(|| checkout.enabled() == [10, 20, 50, 100, 200]);
    checkout.takes(20);
    assert_eq!(checkout.enabled(), [10, 20, 50, 100, 200]);
    checkout.takes(100);
    checkout.takes(50);
    assert_eq!(checkout.enabled(), [10, 20, 50, 100, 200]);
    checkout.pays(1000, 170);
    until(|| checkout.enabled() == [10, 20]);
    checkout.is_in_order();
}

#[test]
fn change_is_found_if_the_largest_coin_misleads() {
    let checkout = Checkout::with([0, 3, 1, 0, 0]);
    checkout.pays(60, 60);
    checkout.pays(u32::MAX, 50);
    checkout.is_in_order();
}

#[test]
fn neither_noise_nor_a_lost_ack_changes_the_credit() {
    // The tube of 100 is full, so the reports of these coins are all alike.
    let checkout = Checkout::with([20, 20, 20, 50, 20]);
    checkout.rig.driver.accept(10_000);
    for minor in [20, 100, 100, 500, 500] {
        checkout.bus.plan(&[Mishap::Noise; 4]);
        checkout.bus.plan(&[Mishap::LostAck; 3]);
        checkout.takes(minor);
    }
    checkout.is_in_order();
}

#[test]
fn a_late_note_goes_back_and_a_late_coin_counts() {
    let checkout = Checkout::with(FILLED);
    checkout.bus.slip_in(500);
    checkout.bus.slip_in(20);
    checkout.bus.settle();
    assert_eq!(checkout.rig.next(), Event::CashIn { minor: 20 });
    checkout.is_in_order();
}

#[test]
fn a_troubled_payout_says_what_really_fell() {
    let checkout = Checkout::with(FILLED);
    for mishap in [
        Mishap::DispenseRefused,
        Mishap::DispenseUnanswered,
        Mishap::ResetAfterCoin,
    ] {
        checkout.bus.plan(&[mishap]);
        checkout.pays(250, 250);
    }
    checkout
        .bus
        .plan(&[Mishap::ResetAfterCoin, Mishap::ResetBeforeCoin]);
    checkout.pays(250, 200);
    checkout.is_in_order();
}

#[test]
fn a_coin_stuck_in_its_tube_is_not_counted_and_other_tubes_pay_what_they_can() {
    let checkout = Checkout::with([0, 0, 1, 1, 20]);
    checkout.bus.plan(&[Mishap::TubeJam]);
    checkout.rig.driver.pay_out(200);
    checkout
        .rig
        .is_degraded("tube of the coin changer is jammed");
    assert_eq!(checkout.rig.next(), Event::CashOut { minor: 150 });
    assert_eq!(checkout.bus.paid_out(), 150);
    checkout.stays_degraded();
    checkout.bus.fill_tubes(FILLED);
    checkout.rig.becomes_healthy();
    checkout.pays(200, 200);
    checkout.is_in_order();
}

#[test]
fn a_coin_jam_holds_until_a_coin_gets_through() {
    let checkout = Checkout::with(FILLED);
    checkout.bus.jam(true);
    checkout.rig.is_degraded("a coin is jammed");
    checkout.stays_degraded();
    checkout.bus.jam(false);
    checkout.bus.drop_test_coin();
    checkout.rig.becomes_healthy();
    checkout.is_in_order();
}

#[test]
fn a_note_jam_holds_until_the_validator_can_be_enabled_again() {
    let checkout = Checkout::with(FILLED);
    checkout.bus.jam_notes(true);
    checkout.rig.is_degraded("a note is jammed");
    checkout.stays_degraded();
    checkout.bus.jam_notes(false);
    checkout.bus.slip_in(500);
    checkout.rig.becomes_healthy();
    checkout.bus.settle();
    assert_eq!(checkout.enabled(), []);
    checkout.is_in_order();
}

#[test]
fn a_jammed_or_missing_changer_degrades_until_it_is_back() {
    let checkout = Checkout::with(FILLED);
    checkout.rig.driver.accept(100);
    checkout.takes(10);
    checkout.bus.jam(true);
    checkout.rig.is_degraded("a coin is jammed");
    assert!(!checkout.bus.takes(500));
    checkout.bus.unplug(true);
    checkout.bus.jam(false);
    checkout.rig.is_degraded("the coin changer does not answer");
    checkout.pays(50, 0);
    checkout.bus.unplug(false);
    checkout.rig.becomes_healthy();
    checkout.takes(500);
    checkout.is_in_order();
}

#[test]
fn acceptance_ends_with_the_agent_and_the_next_driver_reports_a_last_coin() {
    let checkout = Checkout::with(FILLED);
    checkout.rig.driver.accept(100);
    checkout.takes(10);
    let Checkout { rig, bus } = checkout;
    drop(rig);
    until(|| !bus.takes(10) && !bus.takes(500));
    bus.slip_in(20);
    let rig = Rig::start(program(&EXAMPLE, bus.arguments()));
    assert_eq!(rig.next(), Event::CashIn { minor: 20 });
    rig.becomes_healthy();
    Checkout { rig, bus }.is_in_order();
}

#[test]
fn a_coin_below_the_minor_unit_is_not_taken() {
    let bus = CashBus::start().unwrap();
    let mut arguments = bus.arguments();
    arguments.extend(["--decimals", "0"].map(str::to_owned));
    let rig = Rig::start(program(&EXAMPLE, arguments));
    rig.becomes_healthy();
    rig.driver.accept(5);
    until(|| bus.insert_coin(200));
    assert_eq!(rig.next(), Event::CashIn { minor: 2 });
    assert!(!bus.takes(50));
}

#[test]
fn a_line_that_cannot_work_is_named() {
    let mute = Controller::start().unwrap();
    let device = &mute.arguments()[1];
    for (arguments, words) in [
        ("cash no-device".to_owned(), "no-device: No such file"),
        (format!("cash {device}"), "no mark and space parity"),
        (format!("cash {device} --decimals 9"), "died"),
        (format!("cash {device} --escaped"), "does not answer"),
    ] {
        let arguments = arguments.split(' ').map(str::to_owned).collect();
        Rig::start(program(&EXAMPLE, arguments)).is_degraded(words);
    }
}
