//! What is limited is limited by operator, and removing frees it.

use dctrl_ledger::StateRead;
use dctrl_proto::protocol_version::OLDEST;
use prost::Message;

use super::*;
use crate::sites::machine;

/// Orders one action of Mallory's for each number, which must all be carried out.
fn fill(all: &mut Federation, name: &str, count: usize, json: impl Fn(usize) -> Value) {
    let actions: Vec<_> = (0..count)
        .map(|number| all.written(MALLORY, name, &json(number)))
        .collect();
    for part in actions.chunks(250) {
        let receipts = all.block(part);
        assert_eq!(
            receipts.iter().filter(|one| one.refusal.is_none()).count(),
            part.len()
        );
    }
}

#[test]
fn an_operator_who_has_all_her_doors_leaves_the_others_theirs() {
    let mut all = federation();
    let door = |number| json!({"machine_id": format!("d{number}"), "name": "Door"});
    let seed = |number| 100 + u8::try_from(number).unwrap();
    fill(&mut all, "machine.set", 101, |number| {
        machine(&format!("d{number}"), seed(number), "south")
    });
    fill(&mut all, "door.set", 100, door);
    assert_eq!(all.says(MALLORY, "door.set", &door(100)), "door.count");

    all.does(OPERATOR, "machine.set", machine("d101", 250, "hall"));
    all.does(OPERATOR, "door.set", door(101));
    all.does(
        MALLORY,
        "door.set",
        json!({"machine_id": "d0", "name": "Door", "remove": true}),
    );
    all.does(MALLORY, "door.set", door(100));
}

#[test]
fn a_new_site_brings_no_new_quota() {
    let mut all = federation();
    let site =
        |number| json!({"site": {"id": format!("s{number}"), "name": "Site", "parent": "south"}});
    fill(&mut all, "site.set", 1_000, site);
    let top = json!({"site": {"id": "top", "name": "Top"}});
    assert_eq!(
        [site(1_000), top.clone()].map(|json| all.says(MALLORY, "site.set", &json)),
        ["site.quota"; 2]
    );
    all.does(OPERATOR, "site.set", top);
    all.does(MALLORY, "site.remove", json!({"site_id": "s0"}));
    all.does(MALLORY, "site.set", site(1_000));
}

#[test]
fn routes_and_allowed_addresses_are_counted_by_operator() {
    let mut all = federation();
    let route = |number, machine| json!({"id": format!("r{number}"), "machine_ids": [machine]});
    fill(&mut all, "route.set", 256, |number| route(number, "m1"));
    assert_eq!(
        all.says(MALLORY, "route.set", &route(256, "m1")),
        "route.count"
    );
    all.does(OPERATOR, "route.set", route(256, "m2"));

    let allow = |number: usize| {
        let script = bitcoin::ScriptBuf::from(number.to_be_bytes().to_vec());
        json!({"address": bitcoin::Address::p2wsh(&script, bitcoin::Network::Regtest).to_string(), "name": "x"})
    };
    fill(&mut all, "payout.allow", 1_000, allow);
    let last = allow(1_000);
    assert_eq!(
        [MALLORY, OPERATOR].map(|by| all.says(by, "payout.allow", &last)),
        ["payout.allow_list", ""]
    );
}

#[test]
fn routes_closed_side_chains_and_text_keys_go_with_a_site_that_is_handed_over() {
    for version in [OLDEST, NEWEST] {
        let mut all = founded(|genesis| genesis.rules = version);
        all.announce();
        all.does(MALLORY, "club.set", club("south", 0));
        all.does(
            MALLORY,
            "route.set",
            json!({"id": "r", "machine_ids": ["m1"]}),
        );
        all.does(
            MALLORY,
            "chains.create",
            json!({"name": "c", "site_id": "south", "port_offset": 6}),
        );
        all.does(MALLORY, "chains.close", json!({"name": "c"}));
        let owner = json!({"kind": "AtSite", "site_id": "south", "member_id": "pupa"});
        let wraps = &crate::clubs::sealed(&[0])["wraps"];
        all.does(
            NODES[0],
            "text_key.add",
            json!({"owner": owner, "check": "01".repeat(32), "wraps": wraps}),
        );
        all.overrule(json!({"site": {"site_id": "south", "operator_id": "otto"}}));
        if version == OLDEST {
            all.upgrade_to(NEWEST);
        }
        all.wait(1);
        let counts = |id: &str| {
            let keys = all
                .state
                .get(format!("text-key-count/node-0/{id}").as_bytes());
            let keys = u64::decode(&*keys.unwrap_or_default()).unwrap();
            [
                all.counted("routes", id),
                all.counted("running and closed side chains", id),
                keys,
            ]
        };
        assert_eq!(["mallory", "otto"].map(counts), [[0; 3], [1; 3]]);
    }
}
