//! The example as the controller of a changer and a validator.

use dctrl_driver::Event;
use dctrl_driver::testing::{CashBus, Controller, Mishap};

use crate::rig::{EXAMPLE, Rig, program, until};

const FILLED: [u8; 5] = [20; 5];

struct Till {
    rig: Rig,
    bus: CashBus,
}

impl Till {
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
    let till = Till::with(FILLED);
    assert!(!till.bus.insert_coin(50));
    till.rig.driver.accept(220);
    for minor in [50, 50, 500] {
        till.takes(minor);
    }
    assert_eq!(till.enabled(), []);
    till.pays(380, 380);
    till.is_in_order();
}

#[test]
fn nothing_is_taken_for_which_there_is_no_change() {
    let till = Till::with([0; 5]);
    till.pays(100, 0);
    till.rig.driver.accept(200);
    until(|| till.enabled() == [10, 20, 50, 100, 200]);
    till.takes(20);
    assert_eq!(till.enabled(), [10, 20, 50, 100, 200]);
    till.takes(100);
    till.takes(50);
    assert_eq!(till.enabled(), [10, 20, 50, 100, 200]);
    till.pays(1000, 170);
    until(|| till.enabled() == [10, 20]);
    till.is_in_order();
}

#[test]
fn change_is_found_where_the_largest_coin_misleads() {
    let till = Till::with([0, 3, 1, 0, 0]);
    till.pays(60, 60);
    till.pays(u32::MAX, 50);
    till.is_in_order();
}

#[test]
fn neither_noise_nor_a_lost_ack_changes_the_credit() {
    // The tube of 100 is full, so the reports of these coins are all alike.
    let till = Till::with([20, 20, 20, 50, 20]);
    till.rig.driver.accept(10_000);
    for minor in [20, 100, 100, 500, 500] {
        till.bus.plan(&[Mishap::Noise; 4]);
        till.bus.plan(&[Mishap::LostAck; 3]);
        till.takes(minor);
    }
    till.is_in_order();
}

#[test]
fn a_late_note_goes_back_and_a_late_coin_counts() {
    let till = Till::with(FILLED);
    till.bus.slip_in(500);
    till.bus.slip_in(20);
    till.bus.settle();
    assert_eq!(till.rig.next(), Event::CashIn { minor: 20 });
    till.is_in_order();
}

#[test]
fn a_troubled_payout_says_what_really_fell() {
    let till = Till::with(FILLED);
    for mishap in [
        Mishap::DispenseRefused,
        Mishap::DispenseUnanswered,
        Mishap::ResetAfterCoin,
    ] {
        till.bus.plan(&[mishap]);
        till.pays(250, 250);
    }
    till.bus
        .plan(&[Mishap::ResetAfterCoin, Mishap::ResetBeforeCoin]);
    till.pays(250, 200);
    till.is_in_order();
}

#[test]
fn other_tubes_stand_in_for_a_jammed_one() {
    let till = Till::with(FILLED);
    till.bus.plan(&[Mishap::TubeJam]);
    till.rig.driver.pay_out(200);
    till.rig.is_degraded("tube of the coin changer is jammed");
    assert!((0..2).any(|_| till.rig.next() == Event::CashOut { minor: 200 }));
    assert_eq!(till.bus.paid_out(), 200);
}

#[test]
fn a_jammed_or_missing_changer_degrades_until_it_is_back() {
    let till = Till::with(FILLED);
    till.rig.driver.accept(100);
    till.takes(10);
    till.bus.jam(true);
    till.rig.is_degraded("a coin is jammed");
    assert_eq!(till.enabled(), []);
    till.bus.unplug(true);
    till.bus.jam(false);
    till.rig.is_degraded("the coin changer does not answer");
    till.pays(50, 0);
    till.bus.unplug(false);
    till.rig.becomes_healthy();
    till.takes(500);
    till.is_in_order();
}

#[test]
fn acceptance_ends_with_the_agent_and_the_next_driver_tells_a_last_coin() {
    let till = Till::with(FILLED);
    till.rig.driver.accept(100);
    till.takes(10);
    let Till { rig, bus } = till;
    drop(rig);
    until(|| !bus.takes(10) && !bus.takes(500));
    bus.slip_in(20);
    let rig = Rig::start(program(&EXAMPLE, bus.arguments()));
    assert_eq!(rig.next(), Event::CashIn { minor: 20 });
    rig.becomes_healthy();
    Till { rig, bus }.is_in_order();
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
