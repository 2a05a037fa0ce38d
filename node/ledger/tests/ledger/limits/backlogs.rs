//! Work that one block has no room for is done in the next ones, and comes to the same end.

use std::iter::once;

use dctrl_ledger::{StateRead, audit, query};
use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use dctrl_proto::v1::Site;
use dctrl_proto::v1::{Door, PaymentState};
use prost::Message;
use serde_json::{Value, json};

use super::records::hall;
use super::{By, key_of, member};
use crate::common::{Federation, NODES, OPERATOR, in_block, tip};
use crate::released::states::STARTS;
use crate::sites::{BOB, grant, machine, two_sites};
use crate::tabs::{paying, top_up};

/// The work of one queue and one sweep, with room for what else a block does.
const STEP_WORK_MAX: u64 = 130_000;

fn members_with_fobs(all: &mut Federation, count: usize) {
    let ids = || (0..count).map(|number| format!("member-{number}"));
    all.does_all(OPERATOR, "member.set", ids().map(|id| member(&id)));
    let fob = |id: String| json!({"site_id": "hall", "fob_id": key_of(&id), "member_id": id});
    all.does_all(OPERATOR, "fob.add", ids().map(fob));
}

fn listed(all: &Federation, door: &str) -> u32 {
    let row = all.state.get(format!("door/{door}").as_bytes()).unwrap();
    Door::decode(row.as_slice()).unwrap().listed
}

#[test]
fn many_doors_of_a_large_club_get_their_lists_over_several_blocks() {
    let mut all = hall(NEWEST);
    members_with_fobs(&mut all, 1200);
    let doors: Vec<String> = (0..8).map(|number| format!("door-{number}")).collect();
    all.does_all(
        OPERATOR,
        "machine.set",
        (90..)
            .zip(&doors)
            .map(|(seed, id)| machine(id, seed, "hall")),
    );
    for (role, fobs) in [("member", 1200), ("treasurer", 0)] {
        let set =
            |id| json!({"machine_id": id, "name": "Door", "roles": [role], "offline_hours": 24});
        let block: Vec<_> = doors
            .iter()
            .map(|id| all.signed(By::Seed(OPERATOR), "door.set", &set(id)))
            .collect();
        let mut work = vec![all.unaudited(&block).work];
        work.extend(all.catch_up());
        assert!(
            work.len() > 2 && work.iter().all(|work| *work < 2 * STEP_WORK_MAX),
            "{work:?}"
        );
        assert!(doors.iter().all(|id| listed(&all, id) == fobs));
        audit::full(&all.state).unwrap();
    }
}

#[test]
fn the_cost_of_reviewing_a_fob_covers_many_doors() {
    let mut all = hall(NEWEST);
    let doors = Vec::from_iter((0..60).map(|number| format!("door-{number}")));
    for (id, parent) in [("wing", "hall"), ("floor", "wing"), ("room", "floor")] {
        let site = json!({"site": {"id": id, "name": id, "parent": parent}});
        all.does_all(OPERATOR, "site.set", once(site));
    }
    let machines = (100..)
        .zip(&doors)
        .map(|(seed, id)| machine(id, seed, "room"));
    all.does_all(OPERATOR, "machine.set", machines);
    let set =
        |id| json!({"machine_id": id, "name": "Door", "roles": ["treasurer"], "offline_hours": 24});
    all.does_all(OPERATOR, "door.set", doors.iter().map(set));
    all.catch_up();
    // The fob opens none of them, so no written row pays for the reads.
    members_with_fobs(&mut all, 1);
    all.catch_up();
    assert_eq!(listed(&all, "door-0"), 0);
}

#[test]
fn many_members_who_lose_their_role_leave_a_doors_list_over_several_blocks() {
    for version in [OLDEST, NEWEST] {
        take_the_role_from_many_members(version);
    }
}

fn take_the_role_from_many_members(version: u32) {
    let mut all = hall(version);
    members_with_fobs(&mut all, 800);
    let fob = |number: usize| {
        let id = format!("member-{}", number % 800);
        json!({"site_id": "hall", "fob_id": key_of(&number.to_string()), "member_id": id})
    };
    all.does_all(OPERATOR, "fob.add", (1..=2400).map(fob));
    all.does_all(OPERATOR, "machine.set", once(machine("front", 90, "hall")));
    let door =
        json!({"machine_id": "front", "name": "Door", "roles": ["member"], "offline_hours": 24});
    all.does_all(OPERATOR, "door.set", once(door));
    all.catch_up();
    assert_eq!(listed(&all, "front"), 3200);
    let grant = |number| {
        let id = format!("member-{number}");
        let grant = json!({"site_id": "hall", "member_id": id, "roles": ["guest"]});
        all.signed(By::Seed(OPERATOR), "site.grant", &grant)
    };
    let grants: Vec<_> = (0..800).map(grant).collect();
    assert_eq!(all.unaudited(&grants).deferred.len(), 0);
    for queue in ["door-review-member/", "door-review-fob/"] {
        let waiting = all.state.scan(queue.as_bytes(), None, 1);
        assert!(!waiting.is_empty(), "{queue}");
    }
    all.catch_up();
    // Changes are gathered for a moment before the list is signed.
    all.now_ms += 60_000;
    all.catch_up();
    assert_eq!(listed(&all, "front"), 0);
}

#[test]
fn a_flood_of_small_payments_does_not_hold_up_the_chains_tip() {
    let mut all = Federation::new();
    let address = top_up(&mut all);
    let payment = |vout: u32| {
        let mut payment = in_block(&paying(&address, 1, 1000), 100);
        payment.outpoint.as_mut().unwrap().vout = vout;
        payment
    };
    let payments: Vec<Value> = (0..900)
        .map(|vout| serde_json::to_value(payment(vout)).unwrap())
        .collect();
    for node in &NODES[..2] {
        all.does_all(*node, "payment.observe", payments.iter().cloned());
    }
    for height in [100, 105] {
        let block: Vec<_> = NODES
            .iter()
            .map(|node| all.action(*node, &tip(height)))
            .collect();
        let first = all.unaudited(&block);
        assert!(
            first
                .receipts
                .iter()
                .all(|receipt| receipt.refusal.is_none())
        );
        let later = all.catch_up();
        assert!(
            first.work < STEP_WORK_MAX && !later.is_empty(),
            "{}, {later:?}",
            first.work
        );
    }
    for vout in 0..900 {
        let found = query::payment(&all.state, payment(vout).outpoint.as_ref().unwrap());
        assert_eq!(found.unwrap().state(), PaymentState::Final);
    }
    audit::full(&all.state).unwrap();
}

#[test]
fn an_upgraded_federation_builds_its_indexes_while_it_goes_on_working() {
    let mut all = Federation::from_state(STARTS.named("5000 sites"));
    // More sites than one block can index. The state's digest does not cover them.
    let room = Site::decode(&*all.state.get(b"site/room-0").unwrap()).unwrap();
    let more = (5000..12_000).map(|number| {
        let site = Site {
            id: format!("room-{number}").into(),
            ..room.clone()
        };
        (
            format!("site/{}", site.id).into_bytes(),
            Some(site.encode_to_vec()),
        )
    });
    all.state.apply(&more.collect());
    let is_built =
        |all: &Federation| all.state.get(b"index-progress/sites-by-parent") == Some(Vec::new());
    let cash = json!({"member_id": "alice", "sats": 5000, "reason": "coins"});
    let mut blocks = 0;
    while !is_built(&all) {
        // One site that the build has passed goes, and one that it has not reached.
        let gone =
            [blocks, 999 - blocks].map(|number| json!({"site_id": format!("room-{number}")}));
        all.does_all(OPERATOR, "site.remove", gone.into_iter());
        if blocks == 0 {
            let refusal = all.admits(OPERATOR, "tab.cash", &cash).unwrap_err();
            assert_eq!(refusal.rule, "debt.upgrade");
        }
        blocks += 1;
    }
    assert!(blocks > 1, "it takes more than one block");
    all.catch_up();
    let problems = audit::full(&all.state).unwrap_err().problems;
    assert!(
        problems
            .iter()
            .all(|it| it.contains("digest") || it.contains("proofs")),
        "{problems:?}"
    );
    let action = all.signed(
        By::Seed(OPERATOR),
        "site.remove",
        &json!({"site_id": "room-3000"}),
    );
    let applied = all.unaudited(&[action]);
    assert!(
        applied.receipts[0].refusal.is_none() && applied.work < 1000,
        "{}",
        applied.work
    );
}

#[test]
fn a_payment_that_is_withdrawn_while_the_recount_pauses_is_passed_over() {
    let mut all = Federation::new();
    let address = top_up(&mut all);
    let payment = |vout: u32| {
        let mut payment = paying(&address, 1, 1000);
        payment.outpoint.as_mut().unwrap().vout = vout;
        payment
    };
    for (node, first) in [(NODES[2], 0), (NODES[3], 1000)] {
        let reports =
            (first..first + 1000).map(|vout| serde_json::to_value(payment(vout)).unwrap());
        all.does_all(node, "payment.observe", reports);
    }
    let leave = all.signed(
        By::Seed(NODES[3]),
        "node.leave",
        &json!({"name": "node-3", "force": true}),
    );
    assert!(all.unaudited(&[leave]).next_roster.is_some());
    let withdrawal = all.action(NODES[0], &crate::common::absent(&payment(1999)));
    assert_eq!(all.unaudited(&[withdrawal]).receipts[0].refusal, None);
    assert!(!all.catch_up().is_empty());
    // Three nodes believe a single report, and those of the fourth are forgotten.
    assert_eq!(all.state.scan(b"reported/", None, 1), []);
}

#[test]
fn a_federation_that_skips_version_2_takes_no_cash_until_it_knows_its_debts() {
    let mut all = Federation::from_state(STARTS.named("5000 sites"));
    all.unaudited(&[]);
    let cash = json!({"member_id": "bob", "sats": 5000, "reason": "coins"});
    let action = all.written(OPERATOR, "tab.cash", &cash);
    let refusal = all.unaudited(&[action]).receipts.remove(0).refusal;
    assert_eq!(refusal.unwrap().rule, "debt.upgrade");
    all.catch_up();
    all.does(OPERATOR, "tab.cash", cash);
}

#[test]
fn the_many_api_keys_of_a_former_manager_stop_over_several_blocks() {
    let mut all = two_sites();
    let rooms = Vec::from_iter((0..15).map(|number| format!("room-{number}")));
    let site = |id| json!({"site": {"id": id, "name": "Room", "parent": "hall"}});
    all.does_all(OPERATOR, "site.set", rooms.iter().map(site));
    assert_eq!(grant(&mut all, OPERATOR, "hall", "bob", &["operator"]), "");
    let key = |number: usize| {
        json!({
            "site_id": "hall", "more_site_ids": rooms, "id": format!("key-{number}"),
            "topics": ["vend."], "node": "node-0",
            "token_digest": format!("a{number:063}"), "curve_key": format!("b{number:063}"),
        })
    };
    all.does_all(BOB, "api_key.create", (0..50).map(key));
    let demotion = json!({"site_id": "hall", "member_id": "bob", "roles": ["member"]});
    all.does_all(OPERATOR, "site.grant", once(demotion));
    assert!((1..800).contains(&all.waiting().len()));
    assert_eq!(query::api_key_subscriptions(&all.state), []);
    all.catch_up();
    assert_eq!(all.waiting().len(), 800);
    assert_eq!(query::api_key_subscriptions(&all.state), []);
    audit::full(&all.state).unwrap();
}
