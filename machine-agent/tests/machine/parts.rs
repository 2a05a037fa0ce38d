//! Interlocks and drivers in the running agent.

use std::fs;

use dctrl_agent::config::Config;
use dctrl_proto::v1::{DoorOrder, Outcome, Verdict, bus_body::Event};

use crate::world::{Ledger, World, topic};

fn fit(world: &World, more: &str) {
    let file = world.path("agent.toml");
    fs::write(&file, fs::read_to_string(&file).unwrap() + more).unwrap();
}

#[test]
fn an_order_that_was_on_its_way_turns_no_motor_while_the_machine_is_open() {
    let world = World::new();
    fit(
        &world,
        "[[sensor]]\nname = 'door'\nactive_low = true\nstops_sales = true",
    );
    let _agent = world.agent(&[]);
    world.until_ready();
    fs::write(world.path("lines"), "door 0\n").unwrap();
    world.until("the alarm", |ledger| {
        ledger.reports.iter().any(|one| one.alarm)
    });
    world.issue(1);
    assert_eq!(
        (world.receipt(1).reason.as_str(), world.pulses()),
        ("door is open", vec![])
    );
}

#[test]
fn a_driver_that_dies_in_a_vend_makes_it_uncertain_and_serves_the_next() {
    let world = World::new();
    let source = r#"
        #include <stdio.h>
        #include <stdlib.h>
        #include "dctrl_driver.h"
        static const char *on_open(void *board) { dctrl_health(NULL); return NULL; }
        static void on_vend(void *board, const char *slot, uint32_t ms) {
            if (fopen(MARK, "wx")) _Exit(1);
            dctrl_vended(DCTRL_DISPENSED, NULL);
        }
        int main(void) { return dctrl_run(&(struct dctrl_driver){.open = on_open, .vend = on_vend}); }
    "#;
    fs::write(
        world.path("motors.c"),
        source.replace("MARK", &format!("{:?}", world.path("mark"))),
    )
    .unwrap();
    fs::write(
        world.path("dctrl_driver.h"),
        include_str!("../../driver/include/dctrl_driver.h"),
    )
    .unwrap();
    fs::write(
        world.path("dctrl_driver.c"),
        include_str!("../../driver/include/dctrl_driver.c"),
    )
    .unwrap();
    let mut cc = std::process::Command::new("cc");
    assert!(
        cc.args(["motors.c", "dctrl_driver.c", "-o", "motors"])
            .current_dir(world.path(""))
            .status()
            .unwrap()
            .success()
    );
    fit(
        &world,
        "driver = 'motors'\n[[driver]]\nname = 'motors'\nprogram = 'motors'",
    );
    let agent = world.agent(&[("DCTRL_AGENT__ACTUATOR__KIND", "driver")]);
    world.until_ready();
    world.issue(1);
    assert_eq!(world.receipt(1).outcome(), Outcome::Unknown);
    world.until("degraded, and well again", |ledger| {
        ledger
            .reports
            .iter()
            .map(|one| one.alarm)
            .eq([false, true, false])
    });
    world.issue(2);
    assert_eq!(world.receipt(2).outcome(), Outcome::Dispensed);
    agent.stop();
}

#[test]
fn the_manuals_door_loads_and_what_does_not_fit_is_named_at_once() {
    let folder = tempfile::tempdir().unwrap();
    let (_, rest) = include_str!("../../../docs/installers/door-wiring.md")
        .split_once("```toml")
        .unwrap();
    let load = |more: &str| {
        let file = folder.path().join("agent.toml");
        fs::write(&file, rest.split("```").next().unwrap().to_owned() + more).unwrap();
        Config::load(&file, std::iter::empty())
    };
    assert!(load("").unwrap().is_door());
    let said = load("[[slot]]\nname = 'A1'\n[[sensor]]\nname = 'tilt'")
        .unwrap_err()
        .to_string();
    assert!(
        said.contains("no [[slot]]") && said.contains("`line` or a `file`"),
        "{said}"
    );
}

#[test]
fn a_door_reports_the_openings_by_phone_that_it_has_missed_and_no_others() {
    let world = World::new();
    fit(&world, "[door]\nlock_line = 5\nopen_ms = 100");
    let open = |entry_number| {
        let order = Event::Door(DoorOrder {
            verdict: Verdict::Open.into(),
            entry_number,
            ..DoorOrder::default()
        });
        let time_ms = world.ledger.lock().unwrap().time_ms();
        world.fake.commit(time_ms, vec![(topic("door"), order)]);
    };
    // The door's clock is behind, and it cannot know what became of an opening before its first start.
    world.ledger.lock().unwrap().ahead_ms = 60_000;
    open(1);
    let start = || {
        let agent = world.agent(&[]);
        // By the second heartbeat, the door knows the time.
        world.until_ready();
        world.until_ready();
        agent
    };
    drop(start());
    open(2);
    let agent = start();
    open(3);
    world.until("the opening", |_| !world.pulses().is_empty());
    drop(agent);
    open(4);
    let _agent = world.agent(&[]);
    let missed = |ledger: &Ledger| {
        let passages = ledger.reports.iter().flat_map(|it| &it.passage);
        Vec::from_iter(passages.map(|it| (it.number, it.verdict())))
    };
    let late = |number| (number, Verdict::TooLate);
    world.until("a report", |ledger| missed(ledger).contains(&late(4)));
    assert_eq!(missed(&world.ledger.lock().unwrap()), [2, 4].map(late));
    assert_eq!(world.pulses().len(), 1);
}
