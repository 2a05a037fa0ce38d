//! Installing a release approves its protocol version.

use std::fs;

use dctrl_in_process::{Federation, Options};
use dctrl_proto::protocol_version::{NEWEST, OLDEST};

fn start(nodes: u16) -> Federation {
    Federation::start_with(&Options {
        nodes,
        protocol_version: OLDEST,
        ..Options::default()
    })
}

fn version(federation: &Federation) -> serde_json::Value {
    federation.operator().json("status")["rules"].clone()
}

fn wait_for_the_switch(federation: &Federation) {
    let rest = federation.operator().rest();
    rest.wait_for("status", |status| status["rules"] == NEWEST);
}

fn approve(federation: &Federation, node: u16) -> dctrl_in_process::Output {
    federation.bare_cli(&format!(
        "nodes upgrade --config ./dctrl.toml --key ./node-{}/node.key",
        node + 1
    ))
}

fn buy(federation: &Federation) {
    let mut guest = federation.browser();
    guest.open("/m/m1").submit("Club-Mate", &[]);
    guest
        .submit("Pay with play money", &[])
        .wait_for("Payment seen");
    federation.mine(1);
    guest.wait_for("Take it");
}

#[test]
fn a_lone_server_switches_at_its_first_start_after_a_backup() {
    let mut federation = start(1);
    federation.upgrade_node(0);
    wait_for_the_switch(&federation);
    let backups = fs::read_dir(federation.path("node-1/log/undo")).unwrap();
    assert_eq!(backups.count(), 1);
    let alerts = federation.operator().json("status")["alerts"].to_string();
    assert!(!alerts.contains("protocol version"), "{alerts}");
}

#[test]
fn a_lone_server_that_cannot_make_a_backup_says_so_and_waits_for_its_operator() {
    let mut federation = start(1);
    federation.write("node-1/log/undo", "a file in place of the folder");
    federation.upgrade_node(0);
    let operator = federation.operator();
    operator.wait_for("status", "waits for a backup");
    operator.cli("sites set annex --name Annex");
    assert_eq!(version(&federation), OLDEST);

    approve(&federation, 0).assert_prints(&format!("uses protocol version {NEWEST}"));
    let rest = operator.rest();
    rest.wait_for("status", |it| {
        !it.to_string().contains("waits for a backup")
    });
}

#[test]
fn a_federation_says_whom_it_waits_for_and_switches_when_all_are_ready() {
    let mut federation = start(4);
    let machine = federation.start_machine();
    federation.upgrade_node(0);
    federation
        .operator()
        .wait_for("status", "runs on bravo, charlie, delta");
    federation.upgrade_node(1);
    federation.upgrade_node(2);
    federation
        .operator()
        .wait_for("status", "runs on delta, or else on");
    let mut admin = federation.operator().browser();
    admin
        .open("/desk")
        .assert_shows("The federation switches to protocol version")
        .assert_shows("runs on delta, or else on");
    buy(&federation);
    assert_eq!(version(&federation), OLDEST);

    federation.upgrade_node(3);
    wait_for_the_switch(&federation);
    buy(&federation);
    assert_eq!(machine.pulses(), 2);
    federation.assert_consistent();
}

#[test]
fn a_quorum_of_operators_switches_without_waiting() {
    let federation = start(4);
    approve(&federation, 0).assert_prints("approved by alpha; 2 more");
    approve(&federation, 0).assert_prints("approved by alpha; 2 more");
    approve(&federation, 1).assert_prints("approved by alpha, bravo; 1 more");
    approve(&federation, 2);
    wait_for_the_switch(&federation);
}

#[test]
fn before_the_switch_a_guests_unpaid_quote_makes_way_for_the_next_guest() {
    let federation = start(1);
    let _machine = federation.start_machine();
    let count = "stock visit m1 A1 --counted 1 --reason counted";
    federation.operator().cli(count);
    let mut guest = federation.browser();
    let form = guest.open("/m/m1").form("", "Club-Mate", &[]);
    for _ in 0..2 {
        assert!(guest.send(&form).path().starts_with("/pay/"));
    }
}
