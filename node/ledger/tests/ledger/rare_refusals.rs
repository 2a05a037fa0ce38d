//! Refusals that need a state which no other test comes to.

use dctrl_ledger::query;
use dctrl_proto::server::LEAP_MS;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{DebtLimit, Member, MemberRelease, NodeRenew, Refusal, Sats};
use serde_json::{Value, json};

use crate::clubs::{HOUR, club, merged, rules};
use crate::common::nodes::{ALPHA, rule};
use crate::common::payouts::{CAROL, with_payouts};
use crate::common::{Federation, Key, MACHINE, OPERATOR};
use crate::decisions::propose;
use crate::programs::deploy;
use crate::sites::{BOB, OTTO, bob, machine, owner, two_sites};
use crate::without_bitcoin::remove_wallet;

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

#[test]
fn no_decision_forgives_more_than_one_percent_of_a_price() {
    let mut all = two_sites();
    let mut policy = query::decided_genesis(&all.state).policy.unwrap();
    for (basis_points, code) in [(101, "policy.underpaid"), (100, "")] {
        policy.money.get_or_insert_default().underpaid_bps_max = basis_points;
        let result = propose(&mut all, OPERATOR, Kind::Policy(policy.clone()));
        assert_eq!(result.err().unwrap_or_default().rule, code);
    }
}

#[test]
fn a_duplicate_with_bitcoin_on_its_tab_is_not_merged() {
    let mut all = club();
    all.enrol("twin", json!({"terms": {"plan_id": "year"}}));
    all.fill_tab(1_000);
    let merge = json!({"member_id": "bob", "into_member_id": "twin"});
    assert_eq!(
        all.says(OPERATOR, "membership.merge", &merge),
        "merge.bitcoin"
    );
}

#[test]
fn applicants_are_asked_only_for_fields_that_members_may_change() {
    let mut all = club();
    for (access, code) in [
        ("Read", "club.field_access"),
        ("Hidden", "club.field_access"),
        ("Change", ""),
    ] {
        let field =
            json!({"id": "size", "label": "Size", "access": access, "in_application": true});
        let fields = json!({"site_id": "hall", "fields": [field]});
        assert_eq!(all.says(OPERATOR, "club.fields", &fields), code);
    }
}

#[test]
fn the_board_keeps_fifty_notes_about_a_member() {
    let mut all = club();
    let note = json!({"member_id": "bob", "text": "Has helped."});
    all.does_all(
        OPERATOR,
        "membership.note",
        std::iter::repeat_n(note.clone(), 50),
    );
    assert_eq!(
        all.says(OPERATOR, "membership.note", &note),
        "membership.notes"
    );
    all.does(
        OPERATOR,
        "membership.note",
        json!({"member_id": "bob", "remove": 1}),
    );
    all.does(OPERATOR, "membership.note", note);
}

#[test]
fn after_a_leap_of_the_clock_no_year_is_closed_and_no_plan_is_changed() {
    let mut all = Federation::with(|genesis| {
        remove_wallet(genesis);
        genesis.nodes.truncate(1);
        genesis.sites = vec![owner("hall", "olga")];
    });
    all.does(ALPHA, "keeper.announce", json!({"key": "00".repeat(32)}));
    let mut club = merged(rules(), json!({"currency": "EUR", "decimals": 2}));
    club["keepers"] = json!(["node-0"]);
    all.does(OPERATOR, "club.set", json!({"club": club}));
    all.enrol("carl", json!({"terms": {"plan_id": "month"}}));
    all.does(ALPHA, "clock.confirm", json!({"time_ms": all.now_ms}));
    all.wait(LEAP_MS + HOUR);
    let close = json!({"site_id": "hall", "year": 2026});
    let change = json!({"member_id": "carl", "change": {"plan_id": "year"}});
    assert_eq!(all.says(OPERATOR, "books.close", &close), "books.clock");
    assert_eq!(
        all.says(OPERATOR, "membership.change", &change),
        "membership.clock"
    );
    all.does(ALPHA, "clock.confirm", json!({"time_ms": all.now_ms}));
    all.does(OPERATOR, "books.close", close);
    all.does(OPERATOR, "membership.change", change);
}
