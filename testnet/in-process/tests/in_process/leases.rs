//! A federation at rest makes no blocks for heartbeats, and still notices a machine that is gone.

use std::collections::BTreeSet;

use dctrl_in_process::{Federation, Options};

#[test]
fn heartbeats_need_no_block_and_a_machine_that_is_switched_off_is_noticed_before_its_lease_ends() {
    // The lease lasts three minutes, which is longer than any wait here.
    let federation = Federation::start_with(&Options {
        nodes: 4,
        heartbeat_ms_max: Some(6_000),
        ..Options::default()
    });
    let machine = federation.start_machine_with(&[("heartbeat_s", "1")]);
    let operator = federation.operator();
    let (rest, mut height, mut heard) = (operator.at_node(3).rest(), None, BTreeSet::new());
    dctrl_in_process::wait_until("four heartbeats without a block", || {
        let mut list = rest.get("machines?machine_id=m1").json();
        if height.replace(list["height"].take()) != Some(rest.get("status").json()["height"].take())
        {
            heard.clear();
        }
        heard.insert(list["machines"][0]["machine"]["heartbeat_at_ms"].as_u64());
        (heard.len() > 4)
            .then_some(())
            .ok_or_else(|| format!("{heard:?}"))
    });

    drop(machine);
    rest.wait_for("machines?machine_id=m1", |list| {
        list["machines"][0]["not_sellable"]
            .to_string()
            .contains("silent")
    });
    rest.wait_for("status", |status| {
        status["alerts"].to_string().contains("m1 ")
    });
    let _machine = federation.start_machine_with(&[("heartbeat_s", "1")]);
    federation.assert_consistent();
}
