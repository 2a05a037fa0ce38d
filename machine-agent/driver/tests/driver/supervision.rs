//! A driver in C that crashes, hangs or floods when it is told to.

use std::path::Path;
use std::time::{Duration, Instant};

use dctrl_driver::{Event, Program, Vended};
use nix::sys::signal::{SigSet, Signal};

use crate::rig::{PUPPET, Rig, TIMEOUT, program, until};

fn puppet(silence_max: Duration) -> Rig {
    let rig = Rig::start(Program {
        silence_max,
        ..program(&PUPPET, Vec::new())
    });
    rig.becomes_healthy();
    rig
}

fn sensor(name: &str, value: i64) -> Event {
    let name = name.to_owned();
    Event::Sensor { name, value }
}

fn vends(rig: &Rig, slot: &str) {
    assert_eq!(rig.driver.vend(slot, TIMEOUT), Vended::Dispensed);
}

fn leaves_open(rig: &Rig, slot: &str) {
    assert!(matches!(rig.driver.vend(slot, TIMEOUT), Vended::Unknown(_)));
}

fn reported_process(rig: &Rig) -> std::path::PathBuf {
    let Event::Sensor { value, .. } = rig.next() else {
        panic!("no process id")
    };
    format!("/proc/{value}").into()
}

#[test]
fn events_arrive_whatever_the_driver_prints() {
    let rig = puppet(TIMEOUT);
    vends(&rig, "print-events");
    assert_eq!(rig.next(), sensor("cold-1", -5));
    assert_eq!(rig.next(), Event::Fob(vec![1, 0, 255]));
    assert_eq!(rig.next(), Event::Key("A1".to_owned()));
    assert_eq!(rig.driver.health(), Err("jam??".to_owned()));
    assert!(matches!(
        rig.driver.vend(&"x".repeat(300), Duration::MAX),
        Vended::Failed(_)
    ));
}

#[test]
fn a_crash_keeps_the_last_coin_and_what_is_due_but_not_the_vend() {
    let rig = puppet(TIMEOUT);
    rig.driver.accept(150);
    assert_eq!(rig.next(), sensor("due", 150));
    leaves_open(&rig, "coin-crash");
    assert_eq!(rig.next(), Event::CashIn { minor: 50 });
    rig.is_degraded("died (signal: 9");
    rig.becomes_healthy();
    assert_eq!(rig.next(), sensor("due", 100));
    vends(&rig, "A1");
}

#[test]
fn a_payout_is_not_repeated_after_a_crash() {
    let rig = puppet(TIMEOUT);
    rig.driver.pay_out(13);
    assert_eq!(rig.next(), sensor("paying", 13));
    rig.is_degraded("died");
    rig.becomes_healthy();
    rig.driver.pay_out(20);
    rig.driver.pay_out(30);
    for minor in [20, 30] {
        assert_eq!(rig.next(), sensor("paying", minor.into()));
        assert_eq!(rig.next(), Event::CashOut { minor });
    }
}

#[test]
fn a_driver_that_hangs_is_replaced_but_not_one_whose_listener_blocks() {
    let silence_max = Duration::from_secs(3);
    let (unheard, hanging) = (puppet(silence_max), puppet(silence_max));
    vends(&unheard, "coin");
    leaves_open(&hanging, "pid-hang");
    assert!(!reported_process(&hanging).exists());
    hanging.is_degraded("hangs");
    hanging.becomes_healthy();
    vends(&unheard, "coin");
    assert_eq!(unheard.next(), Event::CashIn { minor: 50 });
    assert_eq!(unheard.next(), Event::CashIn { minor: 50 });
}

#[test]
fn a_program_that_never_speaks_hangs() {
    let mut mute = program(Path::new("/bin/sleep"), vec!["100".to_owned()]);
    mute.silence_max = Duration::from_millis(50);
    Rig::start(mute).is_degraded("hangs");
}

#[test]
fn a_driver_that_owes_a_vend_cannot_do_it_later() {
    let rig = puppet(TIMEOUT);
    // On a busy computer the time may be over before the driver is asked.
    until(|| {
        matches!(
            rig.driver.vend("forget", Duration::from_millis(200)),
            Vended::Unknown(_)
        )
    });
    rig.is_degraded("did not end a vend");
    rig.becomes_healthy();
}

#[test]
fn a_flood_ends_with_its_driver() {
    let rig = puppet(TIMEOUT);
    leaves_open(&rig, "flood");
    let end = (0..5000)
        .map(|_| rig.next())
        .find(|event| *event != Event::ReturnLever);
    assert_eq!(
        end,
        Some(Event::Health(Err("the driver floods the agent".to_owned())))
    );
    rig.becomes_healthy();
}

#[test]
fn a_slow_listener_skips_readings_but_gets_the_last() {
    let rig = puppet(TIMEOUT);
    vends(&rig, "chatter");
    assert!((0..300).any(|_| rig.next() == sensor("heat", 600)));
}

#[test]
fn a_missing_program_moves_nothing_until_it_is_there() {
    let (dir, puppet) = (crate::rig::scratch(), &*PUPPET);
    let path = dir.path().join("driver");
    let rig = Rig::start(program(&path, Vec::new()));
    rig.is_degraded("cannot be started");
    assert!(matches!(rig.driver.vend("A1", TIMEOUT), Vended::Failed(_)));
    rig.driver.pay_out(50);
    assert_eq!(rig.next(), Event::CashOut { minor: 0 });
    std::os::unix::fs::symlink(puppet, path).unwrap();
    rig.becomes_healthy();
}

#[test]
fn sigterm_reaches_a_driver_although_the_agent_blocks_it() {
    SigSet::from(Signal::SIGTERM).thread_block().unwrap();
    let rig = puppet(TIMEOUT);
    SigSet::from(Signal::SIGTERM).thread_unblock().unwrap();
    vends(&rig, "term");
    rig.is_degraded("died");
}

#[test]
fn a_drop_reaps_the_process_even_while_the_listener_blocks() {
    let rig = puppet(TIMEOUT);
    vends(&rig, "pid-coin");
    let process = reported_process(&rig);
    assert!(process.exists());
    drop(rig.driver);
    until(|| !process.exists());
}

#[test]
fn the_wait_for_a_key_ends_with_the_vend_or_the_driver() {
    let rig = puppet(TIMEOUT);
    vends(&rig, "press");
    leaves_open(&rig, "press-crash");
    for _ in 0..2 {
        assert_eq!(rig.next(), Event::AwaitsChoice(Some("A1".to_owned())));
        assert_eq!(rig.next(), Event::AwaitsChoice(None));
    }
    rig.is_degraded("died");
}

#[test]
fn a_vend_gets_more_time_but_only_once() {
    let vend = |rig: Rig| rig.driver.vend("more-slow", Duration::from_secs(3));
    let slow = std::thread::spawn(move || vend(puppet(TIMEOUT)));
    let rig = puppet(TIMEOUT);
    let began = Instant::now();
    let twice = rig.driver.vend("twice-moreforget", Duration::from_secs(3));
    assert!(matches!(twice, Vended::Unknown(_)) && began.elapsed() < Duration::from_secs(40));
    assert_eq!(slow.join().unwrap(), Vended::Dispensed);
}
