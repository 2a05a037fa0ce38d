//! What buyers, staff and monitors are told when an agent, a slot or the quorum is away.

use dctrl_in_process::{Federation, Options, wait_until};
use tonic_health::pb::health_check_response::ServingStatus;
use tonic_health::pb::{HealthCheckRequest, health_client::HealthClient};

const BUY: &str = "sale buy --machine m1 --slot A1 --tab alice";

fn with_operator_email(nodes: u16) -> Federation {
    let federation = Federation::start_with(&Options {
        nodes,
        settings: "[operator]\nemail = 'root@example.org'\nalert_after_s = 1".to_owned(),
        ..Options::default()
    });
    let deposit = "tab cash alice --sats 15000 --reason coins";
    federation.operator().cli(deposit);
    federation
}

#[test]
fn a_stopped_agent_sells_nothing_and_an_open_checkout_says_so() {
    let federation = with_operator_email(1);
    let machine = federation.start_machine();
    let mut guest = federation.browser();
    guest.open("/m/m1").submit("Club-Mate", &[]);
    let address = guest.text_of("address");
    drop(machine);
    guest
        .wait_for("Please do not pay now")
        .assert_lacks(&address);
    assert_eq!(federation.user("alice").refusal(BUY), "machine.ready");
    federation.pay(&address, 1_500);
    federation.mine(1);
    guest.wait_for("It is paid, but cannot come out right now");
    let machine = federation.start_machine();
    guest.wait_for("Take it");
    assert_eq!(machine.pulses(), 1);
}

#[test]
fn browsing_keeps_nobody_from_buying_the_last_one() {
    let federation = with_operator_email(1);
    let _machine = federation.start_machine();
    federation
        .operator()
        .cli("stock visit m1 A1 --counted 1 --reason counted");
    let mut guests = [(); 3].map(|()| federation.browser());
    for guest in &mut guests {
        guest.open("/m/m1").submit("Club-Mate", &[]);
    }
    federation.user("alice").cli(BUY);
    for guest in &mut guests {
        guest.wait_for("The last one has gone meanwhile. Please do not pay.");
    }
}

#[test]
fn a_jammed_slot_is_off_sale_and_the_operator_hears_of_it_and_of_its_end() {
    let federation = with_operator_email(1);
    let _machine = federation.start_machine_with(&[
        ("actuator.physics", "jam"),
        ("actuator.fake_sensor", "true"),
        ("actuator.sensor_wait_ms", "100"),
    ]);
    let (alice, operator) = (federation.user("alice"), federation.operator());
    (0..2).for_each(|_| drop(alice.cli(BUY)));
    let mailbox = federation.mailbox();
    mailbox.take("root@example.org", "m1: slot A1 is jammed");
    assert_eq!(alice.refusal(BUY), "slot.jammed");
    federation
        .browser()
        .open("/m/m1")
        .assert_shows("Out of order");
    let mut admin = operator.browser();
    admin
        .open("/desk")
        .assert_shows("It has failed twice in a row");
    operator.cli("stock visit m1 A1 --counted 20");
    mailbox.take("root@example.org", "This is over: m1: slot A1 is jammed");
    admin.reload().assert_lacks("twice in a row");
}

#[test]
fn without_a_quorum_every_status_says_so_and_a_purchase_gets_one_answer() {
    let mut federation = with_operator_email(2);
    let _machine = federation.start_machine();
    federation.stop_last_node();
    let (alice, rest) = (federation.user("alice"), federation.operator().rest());
    let why = "The servers cannot take orders right now";
    rest.wait_for("machines?machine_id=m1", |list| {
        list["machines"][0]["not_sellable"]
            .to_string()
            .contains(why)
    });
    federation.browser().open("/m/m1").assert_shows(why);
    let both = format!("--node {} {BUY}", federation.api_url(1));
    let said = alice.try_cli(&both).stderr;
    assert!(said.contains(why) && !said.contains("open"), "{said}");

    let runtime = tokio::runtime::Runtime::new().unwrap();
    let node = tonic::transport::Endpoint::from_shared(federation.api_url(0)).unwrap();
    let mut health = HealthClient::new(runtime.block_on(node.connect()).unwrap());
    wait_until("the health check to fail", || {
        let answer = runtime.block_on(health.check(HealthCheckRequest::default()));
        let status = answer.unwrap().into_inner().status();
        (status == ServingStatus::NotServing)
            .then_some(())
            .ok_or(format!("{status:?}"))
    });
}
