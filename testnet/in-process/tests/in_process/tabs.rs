//! A member's money from the top-up address to the books.

use dctrl_in_process::{Federation, Options, User};
use serde_json::Value;

const PRICE_SATS: u64 = 1_500;

#[track_caller]
fn wait_for_balance(federation: &Federation, member_id: &str, sats: u64) {
    let rest = federation.operator().rest();
    rest.wait_for(&format!("tabs/{member_id}"), |reply| {
        reply["tab"]["balance_sats"] == sats
    });
}

#[track_caller]
fn wait_for_vend(federation: &Federation, id: &str, state: &str) -> Value {
    let rest = federation.operator().rest();
    let is_there = |reply: &Value| reply["vend"]["state"] == state;
    rest.wait_for(&format!("vends/{id}"), is_there)["vend"].take()
}

/// A guest pays 700 sats too much, and Alice redeems them.
fn redeem_a_surplus(federation: &Federation, alice: &User<'_>) {
    let operator = federation.operator();
    let quote = operator.json("sale quote --machine m1 --slot A1 --claim");
    let [code, id, address] = [
        &quote["claim_code"],
        &quote["vend"]["id"],
        &quote["vend"]["address"],
    ]
    .map(|value| value.as_str().unwrap());
    federation.pay(address, PRICE_SATS + 700);
    wait_for_vend(federation, id, "PaymentSeen");
    federation.mine(1);
    wait_for_vend(federation, id, "Dispensed");

    let redeem = |member, code| format!("claim redeem {id} --member {member} --code {code}");
    let wrong_code = "00".repeat(16);
    assert_eq!(alice.refusal(&redeem("alice", &*wrong_code)), "claim.proof");
    assert_eq!(alice.refusal(&redeem("operator", code)), "claim.member");
    alice.cli(&redeem("alice", code));
}

#[test]
fn a_tab_is_topped_up_spent_credited_shared_and_reconciles() {
    let mut federation = Federation::start_with(&Options {
        nodes: 4,
        ..Options::default()
    });
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    let top_up = alice.json("tab top-up");
    federation.pay(top_up["top_up"]["address"].as_str().unwrap(), 10_000);
    federation.mine(1);
    wait_for_balance(&federation, "alice", 10_000);

    let buy = || alice.create("sale buy --machine m1 --slot A1 --tab alice");
    let machine = federation.start_machine();
    wait_for_vend(&federation, &buy(), "Dispensed");
    assert_eq!(machine.pulses(), 1);
    wait_for_balance(&federation, "alice", 10_000 - PRICE_SATS);
    alice.cli("tab transfer --to operator --sats 500");
    wait_for_balance(&federation, "operator", 500);
    redeem_a_surplus(&federation, &alice);
    let balance = 10_000 - PRICE_SATS - 500 + 700;
    wait_for_balance(&federation, "alice", balance);

    drop(machine);
    // Only a drop sensor can tell that nothing fell.
    let jam = [
        ("actuator.physics", "jam"),
        ("actuator.fake_sensor", "true"),
    ];
    let jammed = federation.start_machine_with(&jam);
    let failed = wait_for_vend(&federation, &buy(), "Credited");
    assert_eq!(failed["credited_sats"], PRICE_SATS);
    wait_for_balance(&federation, "alice", balance);
    drop(jammed);

    let books = operator.json("export balances");
    let mut accounts = books["accounts"].as_array().unwrap().iter();
    let bitcoin = accounts.find(|account| account["name"] == "asset:bitcoin");
    assert_eq!(bitcoin.unwrap()["balance_sats"], 10_000 + PRICE_SATS + 700);
    let journal = operator.cli("export journal").stdout;
    assert!(journal.starts_with("number,time,reference,text,account,sats"));

    federation.restart_node(3);
    federation.assert_consistent();
}

#[test]
fn people_are_shown_only_to_those_whom_they_concern() {
    let federation = Federation::start();
    let alice = federation.user("alice");
    alice.cli("tab show alice");
    let members = alice.json("members list")["members"].take();
    assert_eq!(members.as_array().unwrap().len(), 1);
    assert_eq!(members[0]["id"], "alice");
    assert_eq!(alice.refusal("tab show operator"), "reader.role");
    assert_eq!(alice.refusal("trial-balance"), "reader.role");

    let stranger = federation.user("stranger");
    stranger.cli("products list");
    assert_eq!(stranger.refusal("members list"), "reader.unknown");
}

#[test]
fn a_members_history_has_only_their_purchases_and_only_those_that_the_reader_may_see() {
    let federation = crate::club::start_club();
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    let treasurer = federation.add_member("tom", "Tom");
    operator.cli("decisions propose-site beta --operator operator");
    operator.cli("sites grant beta tom --role treasurer");
    operator.cli("sites grant beta alice --role member");
    let top_up = alice.json("tab top-up");
    federation.pay(top_up["top_up"]["address"].as_str().unwrap(), 10_000);
    federation.mine(1);
    wait_for_balance(&federation, "alice", 10_000);
    let _machine = federation.start_machine();
    let vend = alice.create("sale buy --machine m1 --slot A1 --tab alice");
    wait_for_vend(&federation, &vend, "Dispensed");

    let mut admin = operator.browser();
    admin.open("/desk/members/alice").assert_shows("Bought ");
    admin.open("/desk/members/carla").assert_lacks("Bought ");
    // The machine is not at Tom's site.
    treasurer
        .browser()
        .open("/desk/members/alice")
        .assert_shows("History")
        .assert_lacks("Bought ");
}
