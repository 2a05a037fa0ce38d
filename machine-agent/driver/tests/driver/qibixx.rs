//! The MDB driver behind a Qibixx adapter. Slot A1 is item 7, A2 is 9.

use std::fs;
use std::io::Write;
use std::os::unix::fs::symlink;
use std::process::{Command, Stdio};

use dctrl_driver::testing::QibixxMachine;
use dctrl_driver::{ChoiceId, Event, Vended};

use crate::rig::{EXAMPLE, Rig, TIMEOUT, awaits, mdb, scratch, sold, until};

const SLOTS: &str = "--slot A1=7 --slot A2=9";

fn connect(machine: &QibixxMachine, options: &str) -> Rig {
    let rig = mdb(machine.arguments(), &format!("{SLOTS} {options}"));
    rig.becomes_healthy();
    rig
}

#[track_caller]
fn chooses(machine: &QibixxMachine, rig: &Rig) -> ChoiceId {
    assert!(machine.press(7));
    rig.hears_choice("A1")
}

#[test]
fn the_buyer_chooses_and_then_pays_or_cancels() {
    for (machine, options) in [
        (QibixxMachine::start(), ""),
        (QibixxMachine::start_without_always_idle(), "--keep-session"),
    ] {
        let machine = machine.unwrap();
        let rig = connect(&machine, options);
        chooses(&machine, &rig);
        assert_eq!(rig.driver.vend("A1", TIMEOUT), Vended::Dispensed);
        chooses(&machine, &rig);
        machine.cancel();
        assert_eq!(rig.next(), Event::ChoiceCancelled);
        rig.driver.decline(chooses(&machine, &rig));
        assert!(machine.press(8));
        until(|| machine.denied() == 2);
        assert!(machine.sell_for_cash(8) && machine.sell_for_cash(9));
        assert_eq!(rig.next(), sold("A2"));
        assert_eq!((machine.dispensed(), machine.faults()), (1, vec![]));
    }
}

#[test]
fn declining_a_choice_that_is_over_does_not_deny_the_next_one() {
    let machine = QibixxMachine::start().unwrap();
    let rig = connect(&machine, "");
    let abandoned = chooses(&machine, &rig);
    machine.time_out();
    let mut previous = abandoned;
    for _ in 0..2 {
        let next = chooses(&machine, &rig);
        rig.driver.decline(previous);
        assert_eq!(rig.driver.vend("A1", TIMEOUT), Vended::Dispensed);
        previous = next;
    }
    assert_eq!((machine.dispensed(), machine.denied()), (2, 0));
}

#[test]
fn on_an_old_machine_the_buyer_pays_and_then_presses_the_right_key() {
    let machine = QibixxMachine::start_without_always_idle().unwrap();
    let rig = connect(&machine, "");
    rig.driver.decline(ChoiceId::default());
    let vended = rig.vend("A1", TIMEOUT, || {
        assert_eq!(rig.next(), awaits("A1"));
        assert!(machine.press(9) && machine.press(7));
    });
    assert_eq!(vended, Vended::Dispensed);
    assert_eq!(rig.next(), Event::AwaitsChoice(None));
    assert_eq!((machine.dispensed(), machine.denied()), (1, 1));
}

#[test]
fn a_vend_for_another_slot_denies_the_choice() {
    let machine = QibixxMachine::start().unwrap();
    let rig = connect(&machine, "");
    chooses(&machine, &rig);
    let vended = rig.vend("A2", TIMEOUT, || {
        assert_eq!(rig.next(), awaits("A2"));
        assert!(machine.press(9));
    });
    assert_eq!(vended, Vended::Dispensed);
    assert_eq!((machine.dispensed(), machine.denied()), (1, 1));
}

#[test]
fn only_a_reported_failure_is_certain() {
    let machine = QibixxMachine::start().unwrap();
    let rig = connect(&machine, "");
    let vend = |line| {
        machine.fail_next_vend(line);
        chooses(&machine, &rig);
        rig.driver.vend("A1", TIMEOUT)
    };
    assert!(matches!(vend("c,ERR,VEND 3"), Vended::Jammed(_)));
    assert!(matches!(vend("c,ERR,VEND 1"), Vended::Failed(_)));
    assert!(matches!(vend("c,ERR,VEND 5"), Vended::Unknown(_)));
}

#[test]
fn lines_that_are_old_or_garbled_lead_to_no_sale() {
    let machine = QibixxMachine::start().unwrap();
    machine.say("c,STATUS,VEND,1.50,9");
    let rig = connect(&machine, "--address 0x60 --set mdb-timeout=90");
    assert_eq!(machine.setting("mdb-addr").unwrap(), "0x60");
    assert_eq!(machine.setting("mdb-timeout").unwrap(), "90");
    for line in [
        "c,VEND,SUCCESS",
        "c,SALE,1.50,9x",
        "c,STATUS,VEND,-1,9",
        "c,STATUS,VEND,1.50",
        &"c,SALE,1.50,9".repeat(30),
    ] {
        machine.say(line);
    }
    assert!(machine.sell_for_cash(7));
    assert_eq!(rig.next(), sold("A1"));
}

#[test]
fn an_unplugged_adapter_is_named_and_picked_up_again() {
    let dir = scratch();
    let device = dir.path().join("adapter");
    let rig = mdb(vec!["qibixx".into(), device.display().to_string()], SLOTS);
    rig.is_degraded("adapter: No such file");
    let machine = QibixxMachine::start().unwrap();
    symlink(machine.path(), &device).unwrap();
    rig.becomes_healthy();
    let vended = rig.vend("A1", TIMEOUT, || {
        assert_eq!(rig.next(), awaits("A1"));
        // The link goes first, because another test may get the same pseudo-terminal next.
        fs::remove_file(&device).unwrap();
        drop(machine);
    });
    assert!(matches!(vended, Vended::Failed(_)));
    rig.is_degraded("adapter: it was unplugged");
    assert_eq!(rig.next(), Event::AwaitsChoice(None));
    let machine = QibixxMachine::start().unwrap();
    symlink(machine.path(), &device).unwrap();
    rig.becomes_healthy();
    chooses(&machine, &rig);
}

#[test]
fn a_silent_adapter_is_named_and_set_up_again() {
    let machine = QibixxMachine::start().unwrap();
    let rig = connect(&machine, "");
    machine.freeze(true);
    rig.is_degraded(&format!("adapter at {} does not answer", machine.path()));
    machine.freeze(false);
    rig.becomes_healthy();
    chooses(&machine, &rig);
}

#[test]
fn unknown_items_are_logged_with_their_number() {
    let machine = QibixxMachine::start().unwrap();
    let mut driver = Command::new(&*EXAMPLE)
        .args(machine.arguments())
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut agent = driver.stdin.take().unwrap();
    agent.write_all(b"\0\0\0\x0a\x01\0\x01\0\0DCTRL").unwrap();
    assert!(machine.sell_for_cash(12) && machine.press(11));
    until(|| machine.denied() == 1);
    drop(agent);
    let log = String::from_utf8(driver.wait_with_output().unwrap().stderr).unwrap();
    assert!(log.contains("item 11 is denied") && log.contains("item 12 was sold for cash"));
}
