//! Each quota takes exactly as much as it says, and refuses the next one.

use bitcoin::{Address, Network, ScriptBuf};
use dctrl_proto::v1::{Member, Node, SignedAction};
use serde_json::{Value, json};

use crate::clubs::club;
use crate::common::nodes::{ECHO, add, row, rule};
use crate::common::payouts::CAROL;
use crate::common::{ALICE, Federation, Key, NODES, OPERATOR, payment};
use crate::decisions::propose;
use crate::programs::deploy;
use crate::sites::{BOB, decide, machine, two_sites};

/// Orders the actions with the numbers below `count`, which must all be carried out.
#[track_caller]
fn repeat(
    all: &mut Federation,
    count: usize,
    action: impl Fn(&mut Federation, usize) -> SignedAction,
) {
    for first in (0..count).step_by(50) {
        let numbers = first..count.min(first + 50);
        let actions: Vec<_> = numbers.map(|number| action(all, number)).collect();
        let receipts = all.block(&actions);
        assert_eq!(receipts.len(), actions.len());
        assert_eq!(receipts.into_iter().find_map(|it| it.refusal), None);
    }
}

/// Carries out `count` numbered actions, and returns the error code of the next one.
#[track_caller]
pub(crate) fn fill(
    all: &mut Federation,
    seed: u8,
    name: &str,
    count: usize,
    payload: impl Fn(usize) -> Value,
) -> String {
    repeat(all, count, |all, number| {
        all.written(seed, name, &payload(number))
    });
    all.says(seed, name, &payload(count))
}

#[test]
fn a_member_reserves_an_asset_five_times() {
    let mut all = club();
    all.does(
        OPERATOR,
        "asset.set",
        json!({"asset_id": "saw", "site_id": "hall", "name": "Saw"}),
    );
    let day = |number| json!({"asset_id": "saw", "from_on": format!("2027-02-1{number}")});
    assert_eq!(
        fill(&mut all, BOB, "asset.reserve", 5, day),
        "asset.reservations"
    );
}

#[test]
fn eight_side_chains_run_at_once() {
    let chain = |number| json!({"name": format!("c{number}"), "site_id": "hall", "port_offset": 6 + number});
    // One signer's share of a block does not pay for all of them.
    let mut all = two_sites();
    for number in 0..8 {
        all.does(OPERATOR, "chains.create", chain(number));
    }
    assert_eq!(
        all.says(OPERATOR, "chains.create", &chain(8)),
        "chain.count"
    );
}

#[test]
fn a_federation_has_a_hundred_doors() {
    let mut all = two_sites();
    repeat(&mut all, 101, |all, number| {
        let seed = 100 + u8::try_from(number).unwrap();
        all.written(
            OPERATOR,
            "machine.set",
            &machine(&format!("d{number}"), seed, "hall"),
        )
    });
    let door = |number| json!({"machine_id": format!("d{number}"), "name": "Door", "roles": ["member"], "offline_hours": 24});
    assert_eq!(
        fill(&mut all, OPERATOR, "door.set", 100, door),
        "door.count"
    );
}

#[test]
fn a_member_has_sixteen_keys() {
    let mut all = Federation::new();
    let mut add = |seed| crate::member_keys::add(&mut all, ALICE, "alice", seed, None);
    for seed in 100..115 {
        add(seed).unwrap();
    }
    assert_eq!(rule(add(115)), "key.count");
}

#[test]
fn a_slot_has_sixteen_lots() {
    let lot =
        |number| json!({"machine_id": "m1", "slot": "A3", "added": 1, "lot": format!("L{number}")});
    assert_eq!(
        fill(&mut two_sites(), OPERATOR, "slot.visit", 16, lot),
        "lot.count"
    );
}

#[test]
fn a_message_is_edited_ten_times() {
    let mut all = two_sites();
    all.does(
        BOB,
        "message.post",
        json!({"site_id": "hall", "text": "Hello"}),
    );
    let time_ms = all.now_ms;
    let edit = |number| json!({"site_id": "hall", "time_ms": time_ms, "expected_version": number + 1, "text": format!("Hello {number}")});
    assert_eq!(
        fill(&mut all, BOB, "message.edit", 10, edit),
        "message.edits"
    );
}

#[test]
fn a_federation_has_128_nodes() {
    let mut all = Federation::with(|genesis| {
        genesis.nodes.extend((100..224).map(|seed| Node {
            name: format!("more-{seed}"),
            key: Key::new(seed).public(),
            curve_key: Key::new(seed).public(),
            gossip_endpoint: format!("tcp://203.0.113.{seed}:7000"),
            bus_endpoint: format!("tcp://203.0.113.{seed}:7001"),
            door_endpoint: format!("tcp://203.0.113.{seed}:7002"),
        }));
    });
    assert_eq!(rule(all.force(OPERATOR, add(ECHO))), "node.count");
    assert!(!all.names().contains(&row(ECHO).name));
}

#[test]
fn a_node_reports_a_thousand_payments_that_no_other_has_seen() {
    let mut all = Federation::new();
    let vend = all.quote();
    let seen = |number: usize| {
        let mut seen = payment(&vend, 1, 1000);
        seen.outpoint.as_mut().unwrap().vout = u32::try_from(number).unwrap();
        seen
    };
    repeat(&mut all, 1000, |all, number| {
        all.action(NODES[0], &seen(number))
    });
    assert_eq!(rule(all.submit(NODES[0], &seen(1000))), "payment.reported");
}

#[test]
fn a_copayer_has_four_payouts_that_wait_for_approval() {
    let mut all = Federation::rich(&[50_000; 5]);
    for _ in 0..4 {
        all.propose_payout(CAROL, &[10_000]).unwrap();
    }
    assert_eq!(rule(all.propose_payout(CAROL, &[10_000])), "payout.open");
}

#[test]
fn the_allow_list_has_a_thousand_addresses() {
    let allow = |number: usize| {
        let script = ScriptBuf::from_bytes(number.to_string().into_bytes());
        json!({"address": Address::p2wsh(&script, Network::Regtest).to_string()})
    };
    assert_eq!(
        fill(
            &mut Federation::rich(&[]),
            OPERATOR,
            "payout.allow",
            1000,
            allow
        ),
        "payout.allow_list"
    );
}

#[test]
fn a_site_has_twenty_price_lists() {
    let list = |number: usize| {
        let prices = json!([{"product_id": "mate", "price": {"sats": 900}}]);
        let from_on = format!("2027-02-{:02}", number + 1);
        json!({"list": {"site_id": "hall", "id": format!("l{number}"), "from_on": from_on, "prices": prices}})
    };
    assert_eq!(
        fill(&mut two_sites(), OPERATOR, "prices.set", 20, list),
        "prices.count"
    );
}

#[test]
fn a_site_has_four_programs() {
    let mut all = two_sites();
    let program = |number| deploy(&format!("p{number}"), &[("alert", "i64.const 1")]);
    for number in 0..4 {
        decide(&mut all, program(number));
    }
    assert_eq!(
        rule(propose(&mut all, OPERATOR, program(4))),
        "program.count"
    );
}

#[test]
fn a_list_has_two_thousand_tasks() {
    let mut all = two_sites();
    let list = all.makes(
        OPERATOR,
        "list.set",
        json!({"name": "Chores", "site_id": "hall"}),
    );
    let chore = |number| json!({"list_id": list, "promise_id": format!("t{number}"), "kind": "Chore", "fields": {"title": "Sweep"}});
    assert_eq!(
        fill(&mut all, OPERATOR, "promise.make", 2000, chore),
        "promise.count"
    );
}

#[test]
fn sites_are_nested_eight_deep() {
    let id = |number| {
        if number == 0 {
            "hall".into()
        } else {
            format!("s{number}")
        }
    };
    let site =
        |number| json!({"site": {"id": id(number + 1), "name": "Room", "parent": id(number)}});
    assert_eq!(
        fill(&mut two_sites(), OPERATOR, "site.set", 7, site),
        "site.depth"
    );
}

#[test]
fn a_member_has_roles_at_256_sites() {
    let mut all = Federation::with(|genesis| {
        genesis.members.push(Member {
            id: "otto".into(),
            key: Key::new(60).public(),
            ..genesis.members[0].clone()
        });
        let owner = |number| crate::sites::owner(&format!("s{number}"), "otto");
        genesis.sites = (0..100).map(owner).collect();
    });
    let site = |number| json!({"site": {"id": format!("t{number}"), "name": "Site"}});
    assert_eq!(fill(&mut all, 60, "site.set", 156, site), "site.count");
}

#[test]
fn a_machine_counts_cash_in_four_currencies() {
    let currencies = ["EUR", "USD", "CHF", "GBP", "JPY"];
    let count = |number: usize| json!({"machine_id": "m1", "currency": currencies[number], "counted": 100, "left": 100, "reason": "float"});
    assert_eq!(
        fill(&mut two_sites(), OPERATOR, "cash.count", 4, count),
        "cash.currency"
    );
}

#[test]
fn a_member_has_a_hundred_lists() {
    let list = |number| json!({"name": format!("List {number}")});
    assert_eq!(
        fill(&mut two_sites(), BOB, "list.set", 100, list),
        "list.count"
    );
}

#[test]
fn a_member_pays_for_twenty_others() {
    let child = |number| json!({"member_id": format!("kid-{number}"), "site_id": "hall", "terms": {"payer_id": "bob"}});
    assert_eq!(
        fill(&mut club(), OPERATOR, "membership.set", 20, child),
        "membership.family"
    );
}

#[test]
fn a_task_keeps_sixteen_conflicting_edits() {
    let mut all = two_sites();
    let list = all.makes(BOB, "list.set", json!({"name": "Chores"}));
    let chore =
        json!({"list_id": list, "promise_id": "t", "kind": "Chore", "fields": {"title": "Sweep"}});
    all.does(BOB, "promise.make", chore);
    let edit = |number| json!({"list_id": list, "promise_id": "t", "before": {"notes": "stale"}, "after": {"notes": format!("{number}")}});
    assert_eq!(
        fill(&mut all, BOB, "promise.edit", 16, edit),
        "promise.conflicts"
    );
}

#[test]
fn a_federation_has_256_routes() {
    let route = |number| json!({"id": format!("r{number}"), "machine_ids": ["m1"]});
    assert_eq!(
        fill(&mut two_sites(), OPERATOR, "route.set", 256, route),
        "route.count"
    );
}

#[test]
fn a_member_revokes_a_thousand_tokens_a_month() {
    let token = |number| json!({"id": format!("t{number}")});
    assert_eq!(
        fill(&mut two_sites(), BOB, "token.revoke", 1000, token),
        "token.count"
    );
}
