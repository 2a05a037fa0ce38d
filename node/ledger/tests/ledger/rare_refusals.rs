//! Refusals that need a state which no other test comes to.

use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{DebtLimit, Member, MemberRelease, NodeRenew, Refusal, Sats};
use serde_json::{Value, json};

use crate::clubs::{HOUR, club};
use crate::common::nodes::{ALPHA, rule};
use crate::common::payouts::{CAROL, with_payouts};
use crate::common::{Federation, Key, MACHINE, OPERATOR};
use crate::decisions::propose;
use crate::programs::deploy;
use crate::sites::{BOB, OTTO, bob, machine, two_sites};

/// Orders an action that must be refused.
#[track_caller]
fn refusal(all: &mut Federation, seed: u8, name: &str, json: Value) -> Refusal {
    let action = all.written(seed, name, &json);
    all.block(&[action]).remove(0).refusal.unwrap()
}

#[test]
fn a_machine_that_is_switched_off_sells_nothing() {
    let mut all = two_sites();
    let mut off = machine("m1", MACHINE, "hall");
    off["machine"]["enabled"] = json!(false);
    all.does(OPERATOR, "machine.set", off);
    let quote = json!({"machine_id": "m1", "slot": "A1"});
    assert_eq!(all.says(BOB, "vend.quote", &quote), "machine.enabled");
}

#[test]
fn a_decision_is_not_approved_in_the_block_in_which_it_expires() {
    let mut all = two_sites();
    let id = propose(
        &mut all,
        OPERATOR,
        deploy("late", &[("price", "i64.const 1")]),
    )
    .unwrap();
    all.now_ms += 72 * HOUR;
    let approval = json!({"decision_id": id});
    assert_eq!(
        all.says(OTTO, "decision.approve", &approval),
        "decision.expired"
    );
}

#[test]
fn a_copayer_without_a_key_in_the_wallet_approves_no_payout() {
    let mut all = Federation::with(|genesis| {
        with_payouts(genesis);
        genesis.members.push(Member {
            id: "fred".into(),
            key: Key::new(43).public(),
            ..genesis.members.last().unwrap().clone()
        });
    });
    all.earn(&[50_000]);
    let payout = all.propose_payout(CAROL, &[10_000]).unwrap();
    assert_eq!(rule(all.approve_payout(43, &payout)), "payout.copayer");
}

#[test]
fn nothing_is_lent_to_a_suspended_member() {
    let mut all = club();
    all.does(
        OPERATOR,
        "asset.set",
        json!({"asset_id": "saw", "site_id": "hall", "name": "Saw"}),
    );
    all.does(OPERATOR, "member.set", bob("Suspended"));
    let loan = json!({"asset_id": "saw", "member_id": "bob"});
    assert_eq!(all.says(OPERATOR, "asset.lend", &loan), "member.status");
}

#[test]
fn a_member_who_is_locked_out_opens_no_door() {
    let mut all = club();
    all.does(OPERATOR, "machine.set", machine("front", 80, "hall"));
    let door =
        json!({"machine_id": "front", "name": "Front", "roles": ["member"], "offline_hours": 24});
    all.does(OPERATOR, "door.set", door);
    all.lock_bob();
    let open = json!({"machine_id": "front"});
    assert_eq!(all.says(BOB, "door.open", &open), "member.locked");
}

#[test]
fn a_node_that_leaves_in_this_block_does_not_renew_its_disk() {
    let mut all = Federation::of(5);
    let leave = all.written(
        ALPHA,
        "node.leave",
        &json!({"name": "node-0", "force": true}),
    );
    let renew = all.action(
        ALPHA,
        &NodeRenew {
            incarnation: 1,
            instance: 9,
        },
    );
    let receipts = all.block(&[leave, renew]);
    let codes = receipts
        .into_iter()
        .map(|it| it.refusal.unwrap_or_default().rule);
    assert_eq!(codes.collect::<Vec<_>>(), ["", "node.leave"]);
}

#[test]
fn a_program_asks_only_https_urls() {
    let Kind::Program(mut program) = deploy("weather", &[("beside", "i64.const 0")]) else {
        unreachable!("it deploys a program");
    };
    program.terms.as_mut().unwrap().urls = vec!["ftp://example.org/".into()];
    let refusal = propose(&mut two_sites(), OPERATOR, Kind::Program(program)).unwrap_err();
    assert!(refusal.message.contains("https://"), "{refusal}");
}

#[test]
fn a_site_with_a_price_list_or_a_side_chain_is_not_removed() {
    let mut all = two_sites();
    all.does(
        OPERATOR,
        "site.set",
        json!({"site": {"id": "shed", "name": "Shed"}}),
    );
    let prices = json!([{"product_id": "mate", "price": {"sats": 900}}]);
    all.does(
        OPERATOR,
        "prices.set",
        json!({"list": {"site_id": "shed", "id": "all", "prices": prices}}),
    );
    all.does(
        OPERATOR,
        "chains.create",
        json!({"name": "shed", "site_id": "shed", "port_offset": 6}),
    );
    let message = refusal(
        &mut all,
        OPERATOR,
        "site.remove",
        json!({"site_id": "shed"}),
    )
    .message;
    assert!(
        message.contains("price lists") && message.contains("a chain"),
        "{message}"
    );
}

#[test]
fn a_retired_asset_is_not_lent() {
    let mut all = two_sites();
    let saw = json!({"asset_id": "saw", "site_id": "hall", "name": "Saw", "retired": true});
    all.does(OPERATOR, "asset.set", saw);
    let loan = json!({"asset_id": "saw", "member_id": "bob"});
    assert_eq!(all.says(OPERATOR, "asset.lend", &loan), "asset.retired");
}

#[test]
fn no_decision_sets_an_impossible_debt_limit_or_releases_a_member_into_the_same_site() {
    let limit = Kind::DebtLimit(DebtLimit {
        sats_max: Sats(u64::MAX),
        ..DebtLimit::default()
    });
    let release = Kind::Release(MemberRelease {
        member_id: "alice".into(),
        site_id: "hall".into(),
        home_site_id: "hall".into(),
    });
    let mut all = two_sites();
    assert_eq!(rule(propose(&mut all, OPERATOR, limit)), "debt.sats");
    assert_eq!(rule(propose(&mut all, OPERATOR, release)), "release.home");
}
