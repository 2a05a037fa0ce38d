//! A guest buys with a browser that runs no scripts.

use dctrl_in_process::{Federation, snapshot};

#[test]
fn a_guest_chooses_pays_and_gets_one_can() {
    let federation = Federation::start();
    let mut guest = federation.browser();
    snapshot!("shop_machine_off", guest.open("/m/m1"));

    let machine = federation.start_machine();
    snapshot!("shop_home", guest.open("/"));
    snapshot!("shop_machine", guest.open("/m/m1"));
    snapshot!("shop_checkout", guest.submit("Club-Mate", &[]));
    guest
        .submit("Pay with play money", &[])
        .wait_for("Payment seen");
    federation.mine(1);
    snapshot!("shop_dispensed", guest.wait_for("Take it"));
    assert_eq!(machine.pulses(), 1);

    guest.open("/m/m1").submit("Soldering kit", &[]);
    snapshot!("shop_cancelled", guest.submit("Cancel", &[]));
    snapshot!("shop_unknown_machine", guest.open("/m/m999"));
    snapshot!("unknown_page", guest.open("/nowhere"));
    assert_eq!(machine.pulses(), 1);
}

#[test]
fn an_empty_slot_and_an_unknown_machine_are_refused_without_an_address() {
    let federation = Federation::start();
    let _machine = federation.start_machine();
    let operator = federation.operator();
    for (machine, slot, exit_code, code) in [
        ("m1", "A3", 3, "PRECOND"),
        ("m999", "A1", 4, "NOTFOUND"),
        ("m1", "Z9", 4, "NOTFOUND"),
    ] {
        let output = operator.try_cli(&format!(
            "sale quote --machine {machine} --slot {slot} --json"
        ));
        let error = output.json()["error"].take();
        assert!(
            output.code == exit_code && error["code"] == code,
            "{output}"
        );
        assert!(error["rule"].as_str().is_some_and(|rule| !rule.is_empty()));
        assert!(!output.stdout.contains("bcrt1"), "{output}");
    }
    let vends = operator.rest().get("vends").json();
    assert_eq!(vends["vends"], serde_json::json!([]));
}
